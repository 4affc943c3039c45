/** Liveness without dead messages, at full size. */
import assert from 'node:assert/strict'
import { check } from '../../../../server/engine/checker/index.js'
import { longTest } from '../../../effort.js'
import { lwt } from '../../../models/designs/scylla.js'
import { compareDeadLetters, compareDrawnPaths } from './pathSearches.js'

longTest('the default check decides the liveness of Scylla with two readers', async () => {
  const predicate = ({ client }: { client: { matches(state: string): boolean }[] }) =>
    client.some((node) => node.matches('done'))
  const protocol = { ...lwt({ readers: 2 }), properties: { done: { kind: 'eventually', predicate } } }
  const { verdict, statistics } = await check(protocol as never, { threads: 1 })
  assert.equal(verdict, 'holds')
  assert.ok(statistics.distinct < 1_500_000, `${statistics.distinct} states`)
})

longTest('liveness has the same verdicts without dead messages, in 10,000 random protocols', async (t) => {
  const tally = await compareDrawnPaths({
    compared: 10_000,
    'fewer states': 6000,
    'fewer states, and a property without a violation': 5000,
    'fewer states, and a loop': 1000,
    'fewer states, after several rounds': 30,
  })
  t.diagnostic(JSON.stringify(tally))
})

longTest('liveness has the verdicts of the reference, in 2,000 random protocols that drop dead letters', async (t) => {
  const minimums = {
    dropped: 2000,
    'dropped, and all states are too many': 200,
    'dropped, and a property holds': 1000,
    'dropped, and a loop': 400,
    'fewer states than the search of all': 1000,
  }
  t.diagnostic(JSON.stringify(await compareDrawnPaths(minimums, compareDeadLetters)))
})
