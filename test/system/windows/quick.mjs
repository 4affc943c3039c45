/** Runs the batch of quick files that PROTOCOL_NOTEBOOK_SUBJECT names. Each batch is a part of the long tests. */
import { test } from 'node:test'
import { quickParts } from '../../support/run/parts.mjs'
import { assertPassOnWindows } from './run.mjs'

const { name, command } = quickParts().find(({ name }) => name === process.env.PROTOCOL_NOTEBOOK_SUBJECT)
const [_node, _runner, ...files] = command

test(`the quick tests of ${name} pass on Windows`, (context) => assertPassOnWindows(context, files))
