/** Checkpoints that release 0.8.0 wrote in the middle of its searches, when a crash lost no message. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as library from '../../../server/api.js'
import { numberedPuts } from './numberedPuts.js'
import { recordedCheckpoints } from './recordedCheckpoints.js'

const checkpointOf = recordedCheckpoints('0.8.0-bfa8920d', 'numberedPuts.json')

for (const order of ['breadth-first', 'depth-first'] as const) {
  const resumed = (network: 'fifo' | 'unordered') =>
    library.check(numberedPuts(library, network === 'fifo'), { order, checkpoint: checkpointOf(`${network} ${order}`) })

  test(`a ${order} search of 0.8.0 resumes if no property can tell a loss from a delay`, async () => {
    const { verdict, warnings } = await resumed('unordered')
    assert.deepEqual([verdict, warnings], ['holds', undefined])
  })

  test(`a ${order} search of 0.8.0 begins again if losses matter`, async () => {
    const { verdict, warnings } = await resumed('fifo')
    assert.equal(verdict, 'violated')
    assert.match(String(warnings), /lost fewer messages.* The search began again/)
  })
}
