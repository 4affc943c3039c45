/** The two actions of timed models: a tick, and the stabilisation of the network. */
import { orderOf, type Protocol } from '../../../../protocols/model/index.js'
import { datelessKey, distinct, type Envelope, type GlobalState, idsOf, isSet, keyOfState } from '../globalState.js'
import { isDown, type Local, stagesOf } from '../localStep.js'
import type { Successor } from '../successor.js'
import { tickOf } from './clock.js'
import { type Passage, passages } from './drift.js'
import { movedOn } from './nodeClocks.js'

/** Do the bounds of time hold in this state? */
export const isTimed = (protocol: Protocol, state: GlobalState) =>
  protocol.timing.kind === 'synchronous' || state.stabilised === true

/** Is the message stuck, because its receiver is down or its link is blocked? An order also reaches a node that is down. */
const standsStill = ({ nodes, blocked }: GlobalState, { from, to, event }: Envelope) =>
  (isDown(nodes[to]!) && !orderOf(event)) || blocked.some((link) => link[0] === from && link[1] === to)

/**
 * The ways in which a tick may go. There is none if something is due first, or if the only one leads to an equal state.
 *
 * @param due the messages whose delivery is possible
 */
export function ticks(protocol: Protocol, state: GlobalState, due: readonly Envelope[]): Successor[] {
  const timed = isTimed(protocol, state)
  if (!timed && !state.clocks) return []
  if (timed && Object.values(state.nodes).some((local) => stagesOf(local).length > 0)) return []
  const counting = timed ? state.network.filter((envelope) => !standsStill(state, envelope)) : undefined
  const whole = 1000 * tickOf(protocol)
  let isResting = false
  const all = passages(protocol, state, counting).flatMap((passage): Successor[] => {
    const later = timed ? counted(protocol, state, due, passage) : state
    const clocks = state.clocks && movedOn(protocol, state.clocks, passage.by)
    if (!later || (state.clocks && !clocks)) return []
    const after = { ...later, clocks }
    const isIdle = datelessKey(protocol, state) === datelessKey(protocol, after)
    isResting ||= isIdle && [passage.real, ...Object.values(passage.by)].every((time) => time === whole)
    return [{ action: { type: 'tick', milliseconds: passage.real / 1000 }, state: after, isIdle }]
  })
  if (all.length === 1 && keyOfState(protocol, all[0]!.state) === keyOfState(protocol, state)) return []
  // That clocks may drift is no progress.
  return isResting ? all.map((tick) => ({ ...tick, isIdle: true })) : all
}

/** The state after a tick, apart from its clocks; `undefined` if something is due first. */
function counted(
  protocol: Protocol,
  state: GlobalState,
  due: readonly Envelope[],
  { real, by }: Passage,
): GlobalState | undefined {
  const { nodes, network } = state
  const tick = 1000 * tickOf(protocol)
  const less = (ticks: number, micros: number) => Math.max(0, Math.round(ticks * tick - micros) / tick)
  if (Object.values(nodes).some((local) => local.up && local.timers.some(({ due }) => due!.latest === 0)))
    return undefined
  if (due.some(({ left, arrived }) => left === 0 && !arrived)) return undefined
  const later = network
    .filter((envelope) => !(envelope.arrived && envelope.left === 0 && due.includes(envelope)))
    .map((envelope) => (standsStill(state, envelope) ? envelope : { ...envelope, left: less(envelope.left!, real) }))
  const ofNode = (local: Local, passed: number): Local =>
    local.up
      ? {
          ...local,
          timers: local.timers.map(({ due, ...timer }) => ({
            ...timer,
            due: { ...due!, earliest: less(due!.earliest, passed), latest: less(due!.latest, passed) },
          })),
        }
      : local
  return {
    ...state,
    nodes: Object.fromEntries(idsOf(protocol).map((id) => [id, ofNode(nodes[id]!, by[id]!)])),
    network: isSet(protocol) ? distinct(later) : later,
  }
}

/** The moment after which the bounds hold. */
export function stabilisations(protocol: Protocol, state: GlobalState): Successor[] {
  if (protocol.timing.kind !== 'partially synchronous' || state.stabilised) return []
  const early = (local: Local): Local =>
    local.up
      ? {
          ...local,
          timers: local.timers.map((timer) => ({ ...timer, due: { ...timer.due!, earliest: 0, exact: false } })),
        }
      : local
  const nodes = Object.fromEntries(idsOf(protocol).map((id) => [id, early(state.nodes[id]!)]))
  return [{ action: { type: 'stabilise' }, state: { ...state, nodes, stabilised: true } }]
}
