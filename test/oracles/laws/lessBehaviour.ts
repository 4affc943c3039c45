/**
 * Law 9: less behaviour loses no proof. What holds alone, or in a looser model, also holds beside other properties and
 * in the stricter model, within the same limit on states. Nothing else comes to hold that way.
 */
import assert from 'node:assert/strict'
import type { Timing } from '../../../protocols/model/index.js'
import type { CheckReport } from '../../../server/common/report/report.js'
import { protocolSpec } from './random/drawProtocols.js'
import { kinds, type PropertySpec, readsMessages } from './random/properties.js'
import { type ProtocolSpec, propertyName, protocolOf } from './random/protocols.js'
import { boundsMessages } from './random/within.js'
import { assertNothingHidden, checked, isOpenQuestion, type Law, pick } from './support/law.js'
import { aimedAt, loopFinders, watched } from './support/probes.js'

const maxStates = 60

/** Two checks. The first properties of `strict` are those of `loose`. */
interface Pair {
  readonly loose: ProtocolSpec
  readonly strict: ProtocolSpec
  /** Is a `holds` of `loose` owed to `strict`? Default: yes. */
  readonly isOwed?: (property: PropertySpec) => boolean
}

/** It holds, and reads every node. A random invariant seldom holds. */
const invariant = aimedAt('always', [])

function pairsOf(spec: ProtocolSpec, choice: number): Record<string, Pair | false> {
  const { network, timing, capacity, within, inputs } = spec
  const isSafety = ({ kind }: PropertySpec) => kinds[kind].about === 'states' && kind !== 'reachable'
  const properties = [...spec.properties.filter((each) => isSafety(each) && each.kind !== 'causally'), invariant]
  const kind = choice % 2 ? 'synchronous' : 'partially synchronous'
  const timed: Timing = timing.kind === 'asynchronous' ? { kind, delta: 20, tick: 10 } : timing
  // Clocks need the timing, and connections need `fifo` and exclude a timing.
  if (timed.skew !== undefined || network.connections) return {}
  const model = (changes: Partial<ProtocolSpec>): ProtocolSpec => ({
    ...{ ...spec, properties, timing: { kind: 'asynchronous' } },
    ...changes,
  })
  const [unordered, fifo] = (['unordered', 'fifo'] as const).map((order) => ({ network: { ...network, order } }))
  // A set has few states. It has more with `fifo`, and if a property asks which of its messages have arrived.
  const [set, queues] = [unordered, fifo].map((each) => ({
    network: { ...each.network, duplication: 'unbounded' as const },
  }))
  const mayUnorder = !capacity
  // Ticks are steps, too, and a set has other messages and other actions.
  const readsNetwork = boundsMessages(within) || inputs.some(({ when }) => when?.of === 'messages')
  const isOwed = (each: PropertySpec) => !readsNetwork && !readsMessages(each) && each.kind !== 'step'
  const beside = (other: PropertySpec) =>
    mayUnorder && { loose: model(set), strict: model({ ...set, properties: [...properties, other] }) }
  return {
    timing: { loose: model({}), strict: model({ timing: timed }), isOwed },
    fifo: mayUnorder && { loose: model(set), strict: model(queues), isOwed },
    'fifo and timing': mayUnorder && { loose: model(unordered), strict: model({ ...fifo, timing: timed }), isOwed },
    liveness: beside(loopFinders[0]!),
    deadlocks: beside(aimedAt('quiescent', [])),
  }
}

/** An error of a looser model may be one of the stricter, and reports omit the implied property if it is unknown. */
const hasFailure = ({ properties }: CheckReport): boolean =>
  Object.entries(properties).some(([name, { trace }]) => trace && !/^\d/.test(name))

/** With one more invariant, which is false in the last state that the search of all states has seen. */
async function assertNoneInvented(strict: ProtocolSpec, states: number): Promise<void> {
  const { protocol, seen } = watched({ ...strict, properties: [] })
  if (!(await checked(protocol, { reductions: 'none' }))) return
  const aimed = protocolOf({ ...strict, properties: [...strict.properties, aimedAt('always', [...seen].slice(-1))] })
  const [full, cut] = [await checked(aimed, { reductions: 'none' }), await checked(aimed, { states })]
  if (full && cut) assertNothingHidden(full, cut, 'by a variant')
}

export const lessBehaviour: Law = {
  protocols: protocolSpec,
  async verify({ spec, choice }) {
    const pair = pick(pairsOf(spec, choice), choice >> 1)
    if (!pair) return undefined
    const [change, { loose, strict, isOwed = () => true }] = pair
    const first = await checked(protocolOf(loose), { states: maxStates })
    // Ids that come again need searches of other sizes.
    if (!first?.statistics.complete || first.assumed!.some(({ kind }) => kind === 'reusedIds')) return undefined
    const states = first.statistics.distinct
    // Only a check whose own search is too large shows anything.
    const own = await checked(protocolOf(strict), { states, reductions: 'none' })
    if (!own?.limits.length) return undefined
    await assertNoneInvented(strict, states)
    const second = !hasFailure(first) && (await checked(protocolOf(strict), { states }))
    if (!second) return undefined
    const owed = loose.properties
      .flatMap((each, index) => (isOwed(each) ? propertyName(each, index) : []))
      .filter((name) => first.properties[name]!.verdict === 'holds')
    for (const name of owed) {
      const { verdict, text, hints = [], untested = [] } = second.properties[name]!
      // The proof is there. But a looser model cannot show that a premise occurs, and the limit has left that open.
      const isProved = hints.some(({ kind }) => kind === 'untried') && untested.some(isOpenQuestion)
      assert.ok(verdict === 'holds' || isProved, `"${name}" holds, but is ${verdict} with ${change}: ${text}`)
    }
    return owed.length > 0 ? change : undefined
  },
}
