/** The ways in which a tick may go if machines read clocks that drift. All times here are microseconds. */
import type { NodeId, Protocol } from '../../../../protocols/model/index.js'
import { type Envelope, type GlobalState, idsOf } from '../globalState.js'
import { keyOfLocal } from '../localStep.js'
import { driftOf, tickOf } from './clock.js'
import { timesIn } from './nodeClocks.js'

/** How much real time passes, and how far each clock goes on. */
export interface Passage {
  readonly real: number
  readonly by: Readonly<Record<NodeId, number>>
}

const gcd = (a: number, b: number): number => (b === 0 ? a : gcd(b, a % b))

/**
 * @param counting messages whose time counts down; `undefined` before the network is stable, when no timer does either
 */
export function passages(protocol: Protocol, state: GlobalState, counting: readonly Envelope[] | undefined): Passage[] {
  const ids = idsOf(protocol)
  const tick = 1000 * tickOf(protocol)
  const drift = (id: NodeId) => driftOf(protocol, id)
  if (!state.clocks || ids.every((id) => drift(id) === 0)) {
    return [{ real: tick, by: Object.fromEntries(ids.map((id) => [id, tick])) }]
  }
  const divisors = Array.from({ length: Math.floor(tick / 10_000) }, (_, index) => 1000 * (index + 1))
  const spacing = divisors.findLast((divisor) => tick % divisor === 0) ?? 1000
  const unit = ids.reduce((common, id) => gcd(common, Math.ceil(tick * drift(id) - 1e-6)), spacing)
  const down = (time: number) => unit * Math.floor(time / unit + 1e-6)
  const up = (time: number) => unit * Math.ceil(time / unit - 1e-6)
  const timers = (id: NodeId) => {
    const local = state.nodes[id]!
    return counting && local.up ? local.timers.map(({ due }) => due!) : []
  }
  const micros = (ticks: number) => Math.round(ticks * tick)
  const due = (id: NodeId) => Math.min(...timers(id).map(({ latest }) => micros(latest)))
  const longest = Math.min(tick, ...(counting ?? []).flatMap(({ left }) => (left ? [micros(left)] : [])))
  const between = (least: number, most: number, usual: number) => {
    const spaced = Array.from({ length: Math.ceil(most / spacing) }, (_, index) => index * spacing)
    return [...new Set([usual, least, most, ...spaced])].filter((time) => time >= least && time <= most)
  }

  const found = new Map<string, Passage>()
  const add = (real: number, usual: number, isOutward: boolean, stopped?: NodeId) => {
    const [low, high] = isOutward ? [down, up] : [up, down]
    const paces = (id: NodeId) =>
      id === stopped
        ? [usual]
        : between(low(real * (1 - drift(id))), Math.min(high(real * (1 + drift(id))), due(id)), usual)
    const all = ids.reduce<Passage['by'][]>(
      (others, id) => others.flatMap((by) => paces(id).map((pace) => ({ ...by, [id]: pace }))),
      [{}],
    )
    for (const by of all) found.set(JSON.stringify([low(real), by]), { real: low(real), by })
  }
  add(longest, longest, true)
  for (const id of ids) {
    const stopAt = (distance: number, isOutward: boolean) => {
      if (distance <= 0 || distance > due(id)) return
      const reals = between(distance / (1 + drift(id)), Math.min(longest, distance / (1 - drift(id))), distance)
      for (const real of reals) add(real, distance, isOutward, id)
    }
    for (const { earliest, latest } of timers(id)) for (const left of [earliest, latest]) stopAt(micros(left), true)
    for (const time of timesIn(keyOfLocal(state.nodes[id]!))) {
      const distance = ((Math.round(1000 * (time - state.clocks[id]!)) % tick) + tick) % tick
      if (distance % unit === 0 && distance < due(id)) stopAt(distance, false)
    }
  }
  return [...found.values()]
}
