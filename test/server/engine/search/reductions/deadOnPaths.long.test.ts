/** Liveness without dead messages, at full size. */
import assert from 'node:assert/strict'
import { check } from '../../../../../server/engine/checker/index.js'
import { longTest } from '../../../../effort.js'
import { lwt } from '../../../../models/designs/scylla.js'
import { compareDrawnPaths } from './pathSearches.js'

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
