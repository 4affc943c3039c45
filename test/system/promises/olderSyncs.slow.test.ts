/** Checkpoints that release 0.8.0 wrote in the middle of its searches, when no crash came between two syncs. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as library from '../../../server/api.js'
import { recordedCheckpoints } from './recordedCheckpoints.js'
import { savedCounters } from './savedCounters.js'

const checkpointOf = recordedCheckpoints('0.8.0-bfa8920d', 'savedCounters.json')

const resumed = (syncs: 'once' | 'twice', order: 'breadth-first' | 'depth-first') =>
  library.check(savedCounters(library, syncs === 'twice'), { order, checkpoint: checkpointOf(`${syncs} ${order}`) })

for (const order of ['breadth-first', 'depth-first'] as const) {
  test(`a ${order} search of 0.8.0 resumes if no step is split`, async () => {
    const { verdict, warnings } = await resumed('once', order)
    assert.deepEqual([verdict, warnings], ['holds', undefined])
  })

  test(`a ${order} search of 0.8.0 begins again if it has taken a step with two syncs as a whole`, async () => {
    const { verdict, warnings } = await resumed('twice', order)
    assert.equal(verdict, 'violated')
    assert.match(String(warnings), /let no crash come between two syncs.* The search began again/)
  })
}
