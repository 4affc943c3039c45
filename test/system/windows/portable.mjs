/** Runs the batch of portable files that PROTOCOL_NOTEBOOK_SUBJECT names. Each batch is a part of the long tests. */
import { test } from 'node:test'
import { files, isShared } from '../../support/run/files.mjs'
import { batchesOf } from '../../support/run/parts.mjs'
import { assertPassOnWindows } from './run.mjs'

const batch = batchesOf(files.filter(isShared)).find(({ name }) => name === process.env.PROTOCOL_NOTEBOOK_SUBJECT)

test(`the quick tests of ${batch.name} pass on Windows`, (context) => assertPassOnWindows(context, batch.files))
