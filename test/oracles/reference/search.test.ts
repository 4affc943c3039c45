/** Compares the reference with published numbers, before other tests compare the checker with the reference. */
import assert from 'node:assert/strict'
import { effort, scaledTest, test } from '../../effort.js'
import { twoPhaseCommit } from '../../models/twoPhaseCommit.js'
import { search } from './search.js'
import { withoutOrders } from './values.js'

const published = [
  { distinct: 12, generated: 20, depth: 5 },
  { distinct: 56, generated: 154, depth: 8 },
  { distinct: 288, generated: 1146, depth: 11 },
]

scaledTest('two-phase commit has as many states as TLC counts', () => {
  for (const [index, expected] of published.slice(0, effort(2, 3)).entries()) {
    // TLC's sets have no order.
    const { distinct, generated, depth, properties } = withoutOrders(() => search(twoPhaseCommit(index + 1)))
    assert.deepEqual({ distinct, generated, depth }, expected)
    assert.deepEqual(properties, { consistent: { verdict: 'holds' } })
  }
})

test('limits cut whole levels, single states, or messages too many', () => {
  const protocol = twoPhaseCommit(2)
  const levels = search(protocol, { depth: 3 })
  assert.equal(levels.depth, 3)
  assert.ok(levels.cut.depth > 0 && levels.distinct < 56)
  assert.deepEqual(levels.properties, { consistent: { verdict: 'unknown' } })
  assert.equal(search(protocol, { states: 20 }).distinct, 20)
  assert.ok(search(protocol, { inFlight: 1 }).cut.inFlight > 0)
})
