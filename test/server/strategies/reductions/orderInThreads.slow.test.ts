/** Partial-order reduction in the core: the same states, counts and traces for any number of threads. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import type { Protocol } from '../../../../protocols/model/index.js'
import { ComponentIds } from '../../../../server/engine/search/core/componentIds.js'
import { effort, longTest, scaledTest } from '../../../effort.js'
import { shardedTickets } from '../../../models/shardedTickets.js'
import { replay } from '../../../oracles/reference/replay.js'
import { Counts, seedOr } from '../../../seeded.js'
import { searchedReduced } from './reducedSearches.js'
import { tableProtocol, tables } from './tables.js'

const seed = seedOr(20261225)
const reductions = { partialOrder: true }

scaledTest('random protocols have the same result in two threads as in one', async () => {
  const counts = new Counts({ compared: effort(2, 11) })
  const property = fc.property(tables, fc.boolean(), async (spec, complete) => {
    const declared = tableProtocol(spec)
    const wanted = { reductions, limits: { inFlight: 5, depth: 8 }, complete }
    const alone = await searchedReduced(declared, { ...wanted, threads: 1 })
    assert.deepEqual(await searchedReduced(declared, { ...wanted, threads: 2 }), alone)
    counts.add(typeof alone === 'string' ? 'refused' : 'compared')
  })
  await counts.draw(property, { seed, endOnFailure: true })
})

longTest('wide levels are sampled in samples, and keys are repacked meanwhile', async (t) => {
  const { maxStatesRepackedAtOnce } = ComponentIds
  ComponentIds.maxStatesRepackedAtOnce = 0
  t.after(() => {
    ComponentIds.maxStatesRepackedAtOnce = maxStatesRepackedAtOnce
  })
  const tickets = shardedTickets(4) as unknown as Protocol
  const predicate = ({ client }: { client: readonly { context: { ticket: number } }[] }) =>
    client.filter(({ context }, index) => context.ticket === 1 && index % 3 === 0).length < 3
  const properties = { ...tickets.properties, 'few of the first clients win': { kind: 'quiescent', predicate } }
  const declared = { ...tickets, properties } as Protocol
  const alone = await searchedReduced(declared, { reductions, threads: 1 })
  assert.ok(typeof alone !== 'string')
  assert.ok(alone.counts.distinct > 6 ** 4 && alone.counts.distinct < 8000, `${alone.counts.distinct} states`)
  assert.deepEqual(Object.keys(alone.traces), ['few of the first clients win'])
  replay(declared, alone.traces['few of the first clients win'])
  assert.deepEqual(await searchedReduced(declared, { reductions, threads: 3 }), alone)
})
