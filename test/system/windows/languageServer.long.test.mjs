import { test } from 'node:test'
import { assertPassOnWindows } from './run.mjs'

test('the language server works on Windows', (context) =>
  assertPassOnWindows(context, ['test/system/windows/cases/languageServer.mjs']))
