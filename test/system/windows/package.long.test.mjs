import { test } from 'node:test'
import { assertPassOnWindows } from './run.mjs'

test('the installed package works on Windows', (context) =>
  assertPassOnWindows(context, ['test/system/windows/cases/package.mjs']))
