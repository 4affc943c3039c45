/** Laws 1, 2 and 4 for message sets and for proofs: they miss no configuration, and what they find is real. */
import assert from 'node:assert/strict'
import type { Protocol } from '../../../protocols/model/index.js'
import { scopeOfSets } from '../../../server/engine/checker/anyMessages.js'
import { withOnlyProperties } from '../../../server/engine/checker/attempts/attempt.js'
import { inTask, pure, restartFor } from '../../../server/engine/confinement/index.js'
import { directSearch } from '../../../server/engine/search/assemble.js'
import type { Search } from '../../../server/engine/search/index.js'
import { pairOf } from '../../../server/engine/search/vectorPairs.js'
import type { VectorPair } from '../../../server/engine/semantics/index.js'
import { compareProofs } from '../../server/strategies/messageSets/proofs/compareProofs.js'
import { searchedSets } from '../../server/strategies/messageSets/searchedSets.js'
import { protocolSpec } from './random/drawProtocols.js'
import { type ProtocolSpec, protocolOf } from './random/protocols.js'
import { withSlip } from './random/slips.js'
import { assertNoNewTick, assertNothingHidden, checked, type Law, unlessRefused } from './support/law.js'

const states = 400

/** This outcome is counted by itself, so that neither search can hide that the other compares nothing. */
export const onlyProofs = 'only proofs'

function compareConfigurations(declared: Protocol, spec: ProtocolSpec, choice: number): string | undefined {
  const isSet = spec.network.duplication === 'unbounded'
  const counted = isSet ? [] : ['a', 'b'].filter((_, index) => (choice >> index) & 1)
  const symmetry = spec.symmetric && spec.roles[0]!.count > 1
  const sets = searchedSets(
    withOnlyProperties(declared, scopeOfSets(declared)),
    { states, reductions: { symmetry } },
    counted,
  )
  if (!sets.done) return undefined
  const { model, expander } = sets
  const all = directSearch(model, { states, complete: true })
  all.run(() => 0, 1)
  // Budgets are left out, because sets do not spend those of the network.
  const keyOf = ({ configuration, network }: VectorPair) => {
    configuration[model.nodes.length] = model.environment.initial
    return String(
      expander.edges.symmetry?.canonicalise({ configuration, network: network.fill(0) }).configuration ?? configuration,
    )
  }
  const [covered, real] = [sets, all].map(
    (search: Search) => new Set(Array.from({ length: search.states.size }, (_, state) => keyOf(pairOf(search, state)))),
  )
  for (const key of real) assert.ok(covered.has(key), 'a configuration is missed')
  if (isSet && all.done) assert.equal(covered.size, real.size)
  const [found, shown] = [sets, all].map(({ findings }) => findings.map(({ property }) => property))
  for (const name of shown) assert.ok(found.includes(name) || expander.task.abandoned.has(name), `"${name}" is missed`)
  if (all.done) for (const name of found) assert.ok(shown.includes(name), `"${name}" has no such run`)
  return symmetry ? 'symmetry' : counted.length > 0 ? 'counted messages' : 'configurations'
}

async function compareVerdicts(spec: ProtocolSpec, length: number): Promise<string | undefined> {
  const bounded = await checked(protocolOf({ ...spec, within: { length } }), { states })
  const isLifted = (name: string) => bounded?.properties[name].anyMessages === true
  if (!bounded || !Object.keys(bounded.properties).some(isLifted)) return undefined
  const free = await checked(protocolOf(spec), { states, reductions: 'none' })
  if (!free) return undefined
  assertNothingHidden(free, bounded, 'with message sets', isLifted)
  assertNothingHidden(bounded, free, 'without message sets', isLifted)
  await assertNoNewTick(protocolOf(spec), free, bounded, 'message sets')
  return 'verdicts'
}

function compareWithSets(spec: ProtocolSpec, choice: number): Promise<string | undefined> {
  if (choice % 3 === 0) return compareVerdicts(withSlip(spec, choice >> 5), 1 + (choice % 2))
  return unlessRefused(async () => {
    const declared = protocolOf(spec)
    return inTask(() => pure(() => compareConfigurations(declared, spec, choice)))
  }).catch((error) => {
    // Symmetry is refused if an order matters.
    if (restartFor(error, 'order')) return undefined
    throw error
  })
}

/** Every other trial has the network for which proofs admit exactly the real configurations. */
async function compareWithProofs(spec: ProtocolSpec, choice: number): Promise<boolean> {
  const network = choice % 2 === 0 ? spec.network : { ...spec.network, duplication: 'unbounded' as const }
  const declared = protocolOf({ ...spec, network })
  return inTask(() => pure(() => compareProofs(declared, states) !== undefined))
}

export const messageSets: Law = {
  protocols: protocolSpec
    .filter(({ timing, capacity }) => timing.kind === 'asynchronous' && !capacity)
    .map((spec) => ({
      ...spec,
      network: { ...spec.network, order: 'unordered' },
      growing: undefined,
      within: undefined,
    })),
  async verify({ spec, choice }) {
    // A database brings an ordered network with it, where a check never uses sets.
    if (spec.network.order === 'fifo') return undefined
    const ofSets = await compareWithSets(spec, choice)
    if (!(await unlessRefused(() => compareWithProofs(spec, choice)))) return ofSets
    return ofSets ? `${ofSets} and proofs` : onlyProofs
  },
}
