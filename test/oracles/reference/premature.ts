/** Which timeouts are premature. The reference searches each round completely. */
import { type Budget, type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { type Budgets, datedKey, type GlobalState, idsOf } from './globalState.js'
import type { Timer } from './localStep.js'
import { durationsOf } from './time/clock.js'

/** A round is too long for the reference, or never comes to rest. */
export class UnclearRound extends ProtocolError {}

export interface Rules {
  /** The states after each step that keeps a state from being at rest. */
  pending(state: GlobalState): GlobalState[]
  fired(state: GlobalState, node: string, timer: Timer): GlobalState[]
}

const maxStatesOfRound = 60

const timersOf = ({ nodes }: GlobalState) =>
  Object.entries(nodes).flatMap(([node, local]) => (local.up ? local.timers.map((timer) => ({ node, timer })) : []))

/** The timeouts that are not premature, each with the number of losses that it needs. */
export function allowedTimers(protocol: Protocol, state: GlobalState, rules: Rules): Map<Timer, number> {
  if (rules.pending(state).length > 0) return new Map()
  const all = timersOf(state)
  const waiting = (of: GlobalState, link: { from: string; to: string }) =>
    of.network.filter(({ from, to, arrived, isOld }) => from === link.from && to === link.to && !arrived && !isOld)
      .length
  // Each timer has an event object of its own.
  const keptIn = (end: GlobalState) =>
    all.map(({ timer }) => timersOf(end).some((each) => each.timer.event === timer.event))
  const pilesUpIn = (end: GlobalState) =>
    state.network.some((link) => waiting(state, link) > 0 && waiting(end, link) > waiting(state, link))
  const roundOf = ({ node, timer }: (typeof all)[number]) => {
    const fired = rules.fired(state, node, timer)
    const states = [...fired]
    const seen = new Set<string>()
    const ends: GlobalState[] = []
    for (const each of states) {
      const key = `${keptIn(each)} ${datedKey(protocol, each)}`
      if (seen.size > maxStatesOfRound) throw new UnclearRound('A round is too long.')
      if (seen.has(key)) continue
      seen.add(key)
      const next = rules.pending(each)
      states.push(...next)
      if (next.length === 0) ends.push(each)
    }
    if (ends.length === 0) throw new UnclearRound('A round has no end.')
    return { fired: fired.map(keptIn), ends: ends.map(keptIn), pilesUp: ends.every(pilesUpIn) }
  }
  const rounds = all.map(roundOf)
  const durations = all.map(({ timer }) => durationsOf(timer.delay!))
  const lossesOf = (at: number): number => {
    if (rounds[at]!.pilesUp) return Infinity
    const against = rounds.map(({ fired, ends }, other) => {
      const [period, delay] = [durations[other]![1], durations[at]![0]]
      if (period >= delay || ends.some((kept) => kept[at]) || lossesOf(other) > 0) return 0
      if (!fired.some((kept) => kept[at])) return Infinity
      return period === 0 ? Number.MAX_VALUE : Math.ceil(delay / period) - 1
    })
    return Math.max(...against)
  }
  return new Map(all.flatMap(({ timer }, at) => (lossesOf(at) < Infinity ? [[timer, lossesOf(at)] as const] : [])))
}

/** The budgets after a timeout of a node. @param losses what it needs to be timely; `undefined` if none would do */
export function afterTimeout(
  { network }: Protocol,
  budgets: Budgets,
  node: string,
  losses: number | undefined,
): Budgets {
  if (losses === 0) return budgets
  const spent = (declared: Budget | undefined, left: number) =>
    declared === 'unbounded' ? Infinity : (declared?.max ?? 0) - left
  const lost = spent(network.loss, budgets.loss) + spent(network.connections?.breaks, budgets.breaks)
  return losses !== undefined && lost >= losses && budgets.excused.includes(node)
    ? { ...budgets, excused: budgets.excused.filter((other) => other !== node) }
    : { ...budgets, premature: budgets.premature - 1 }
}

/** The budgets after a loss or a broken connection, which gives each node an excuse for one timeout. */
export const afterLoss = (protocol: Protocol, budgets: Budgets, kind: 'loss' | 'breaks'): Budgets => ({
  ...budgets,
  [kind]: budgets[kind] - 1,
  excused: protocol.prematureTimeouts === undefined ? [] : idsOf(protocol),
})
