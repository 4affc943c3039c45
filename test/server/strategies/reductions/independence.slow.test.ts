/** Partial-order reduction of many small protocols: what is reachable in full is reachable in the reduced search. */

import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { pure, restartFor } from '../../../../server/engine/confinement/index.js'
import { coreSearch, directSearch } from '../../../../server/engine/search/assemble.js'
import { Model } from '../../../../server/engine/semantics/index.js'
import { effort, longTest, scaledTest } from '../../../effort.js'
import { Counts, type Minimums, seedOr } from '../../../seeded.js'
import { onStuck, reducedBy, type SearchKind } from '../../engine/search/searches.js'
import { type Tables, tableProtocol, tables } from './tables.js'

const seed = seedOr(20261224)

/** Searches a protocol. `undefined` if it has too many states. */
function searched(create: SearchKind, spec: Tables) {
  return pure(() => {
    const model = new Model(tableProtocol(spec))
    const stuck = new Set<string>()
    const search = create(model, { states: 1500, inFlight: 6, complete: true })
    // Partial order refuses deadlocks in a set of messages.
    if (model.mailboxes.discipline !== 'set')
      onStuck(search, ({ configuration, network }) => stuck.add(textOf(model, configuration, network)))
    search.run(() => 0, 1)
    if (search.cutByStates || search.cutByInFlight) return undefined
    const found = search.findings.map(({ property }) => property).sort()
    return { found, stuck: [...stuck].sort(), states: search.states.size, isCut: search.outside > 0 }
  })
}

/** Text of a state that does not depend on the numbers in the tables of a model. */
function textOf({ nodes, localStates, mailboxes, envelopes }: Model, configuration: Int32Array, network: Int32Array) {
  return JSON.stringify(
    nodes.map((_, node) => {
      const { up, chart, context, timers } = localStates.all[configuration[node]!]!
      const messages = Array.from({ length: mailboxes.count(network[node]!) }, (_, at) => {
        const { from, sent } = envelopes.all[mailboxes.at(network[node]!, at)]!
        return `${from} ${sent.type}`
      })
      if (mailboxes.discipline !== 'fifo') messages.sort()
      return [up, chart?.value, context, timers.map(({ event, to }) => [event, to]), messages]
    }),
  )
}

scaledTest('small random protocols: the same findings and the same stuck states', async () => {
  await compare(tables, effort({ compared: 7, smaller: 6 }, { compared: 202, smaller: 114 }))
})

longTest('the same for machines that count, whose sets come from the links of a fifo network', async () => {
  const counting = tables.map((spec): Tables => {
    const machines = spec.machines.map((machine) => ({ ...machine, counts: true }))
    return { ...spec, order: 'fifo', machines }
  })
  await compare(counting, { compared: 184, smaller: 81 })
})

async function compare(specs: fc.Arbitrary<Tables>, minimums: Minimums): Promise<void> {
  const counts = new Counts(minimums)
  const seen = { plain: 0, reduced: 0 }
  const property = fc.property(specs, (spec) => {
    const full = searched(directSearch, spec)
    if (!full) return counts.add('tooLarge')
    const [plain, reduced] = [directSearch, coreSearch].map((engine) =>
      reducedLike(full, reducedBy(engine, { partialOrder: true }), spec),
    )
    if (!plain || !reduced) return counts.add('refused')
    seen.plain += plain.states
    counts.add('compared')
    if (reduced.states < full.states) counts.add('smaller')
    seen.reduced += reduced.states
  })
  await counts.draw(property, { seed })
  assert.ok(seen.reduced < 1.1 * seen.plain, `the core leaves ${seen.reduced} states, the plain search ${seen.plain}`)
}

/** Result of a reduced search, which must agree with the full one. `undefined` if the reduction saves too little. */
function reducedLike(full: NonNullable<ReturnType<typeof searched>>, ...how: Parameters<typeof searched>) {
  try {
    const reduced = searched(...how)
    assert.ok(reduced, 'the reduced search is larger')
    assert.deepEqual({ ...reduced, states: full.states }, full)
    return reduced
  } catch (error) {
    if (restartFor(error, 'savesTooLittle')) return undefined
    throw error
  }
}
