/** Law 10 on random protocols, whose machines fail on each event that no run gives them in that local state. */

import assert from 'node:assert/strict'
import { inspect } from 'node:util'
import * as fc from 'fast-check'
import { type AnyStateMachine, StateMachine } from 'xstate'
import type { Protocol } from '../../../../../protocols/model/index.js'
import type { CheckOptions } from '../../../../../server/engine/checker/index.js'
import { longTest } from '../../../../effort.js'
import { protocolSpec } from '../../../../oracles/laws/random/drawProtocols.js'
import { type ProtocolSpec, protocolOf } from '../../../../oracles/laws/random/protocols.js'
import { assertSameVerdicts, checked, limits, unlessRefused } from '../../../../oracles/laws/support/law.js'
import { aimedAt } from '../../../../oracles/laws/support/probes.js'
import { Counts, seedOr } from '../../../../seeded.js'
import { checkAt } from '../withThresholds.js'
import { Trap, ways } from './traps.js'

type Config = AnyStateMachine['config']

/** Without times and bounds, all that a plain search runs is reachable. An invariant that holds keeps all searches going. */
const specs = protocolSpec
  .filter(({ timing }) => timing.kind === 'asynchronous')
  // The numbers of calls depend on the search, so an occasion with one could not be recognised.
  .filter(({ roles }) => roles.every(({ machine }) => !machine.actors))
  .map(
    (spec): ProtocolSpec => ({
      ...spec,
      growing: undefined,
      within: undefined,
      capacity: undefined,
      membership: undefined,
      properties: [aimedAt('always', [])],
    }),
  )

/** Shows each occasion on which a machine has a transition to `meet`, and changes nothing. */
function watched(declared: Protocol, meet: (occasion: string) => void): Protocol {
  const guard = ({ context, event }: { context: object; event: object }) => {
    meet(inspect([context, event], { sorted: true, depth: 4 }))
    return false
  }
  const mapped = <T>(record: Record<string, T> = {}, map: (value: T) => unknown) =>
    Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value)]))
  const guarded = (config: Config): Config => ({
    ...config,
    on: mapped(config.on, (transitions) => [{ guard }, transitions].flat()) as never,
    states: mapped(config.states as Record<string, Config>, guarded) as never,
  })
  const nodes = mapped(declared.nodes, (role) => ({
    ...role,
    machine: new StateMachine(guarded(role.machine.config), role.machine.implementations as never),
  }))
  return { ...declared, nodes } as Protocol
}

async function compare(spec: ProtocolSpec, way: Trap['way'], counts: Counts): Promise<void> {
  const declared = protocolOf(spec)
  const reachable = new Set<string>()
  const recording = watched(declared, (occasion) => reachable.add(occasion))
  const plain = await checked(recording, { reductions: 'none', complete: true })
  if (!plain?.statistics.complete) return
  const trap = new Trap(way)
  const trapped = watched(declared, (occasion) => trap.unless(reachable.has(occasion)))
  const compareWith = async (options: CheckOptions, sizes = {}) => {
    const before = trap.sprung
    const report = await checkAt(sizes, trapped, { ...limits, ...options })
    assertSameVerdicts(plain, report, `traps and ${inspect(options)}`)
    if (trap.sprung > before) counts.add('sprung')
    return report
  }
  const reduced = await compareWith({ reductions: 'auto' }, { some: 2 })
  assert.equal(reduced.verdict, plain.verdict)
  await unlessRefused(() => compareWith({ reductions: { partialOrder: true } }))
  // A search that is cut gives the looser models their turn.
  await compareWith({ states: Math.ceil(plain.statistics.distinct / 2) })
}

for (const way of ways) {
  longTest(`code that ${way} in unreachable states changes no verdict of a random protocol`, () => {
    const counts = new Counts({ sprung: way === 'loops' ? 4 : 8 })
    const property = fc.property(specs, (spec) => compare(spec, way, counts))
    return counts.draw(property, { seed: seedOr(10), endOnFailure: true })
  })
}
