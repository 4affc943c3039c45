/** Clocks that machines read: how they go on, and what `readClock()` returns. */
import { clockOfNode, type NodeId, nodesOf, type Protocol } from '../../../../protocols/model/index.js'
import { tickOf } from './clock.js'

/** Time of each node's clock since the start, in milliseconds. */
export type Clocks = Readonly<Record<NodeId, number>>

/** Time that clocks without an offset show at the start. */
const start = 1_000_000_000_000

let shown: { readonly clocks: Clocks | undefined; node: NodeId } = { clocks: undefined, node: '' }

/** Lets the machines read these clocks. */
export function showClocks(clocks: Clocks | undefined): void {
  shown = { clocks, node: shown.node }
  Object.assign(globalThis, { [clockOfNode]: () => timeOf(shown.clocks, shown.node) })
}

/** Takes the clocks away again, since the product tells by them whether it is inside a step. */
export function hideClocks(): void {
  Reflect.deleteProperty(globalThis, clockOfNode)
}

/** Lets the machine read the clock of its node. */
export function atNode(node: NodeId): void {
  shown.node = node
}

/** Returns the result of `readClock()` at a node; NaN if the protocol has no clocks. */
export const timeOf = (clocks: Clocks | undefined, node: NodeId): number =>
  start + Math.floor(clocks?.[node] ?? Number.NaN)

/** Returns all clocks with which the protocol may start; `[undefined]` if it has no clocks. */
export function initialClocks(protocol: Protocol): readonly (Clocks | undefined)[] {
  const { timing } = protocol
  if (timing.kind === 'asynchronous' || timing.skew === undefined) return [undefined]
  const tick = tickOf(protocol)
  const times = Array.from({ length: 1 + timing.skew / tick }, (_, index) => index * tick)
  const all = nodesOf(protocol).reduce<Clocks[]>(
    (found, { id }) => found.flatMap((others) => times.map((time) => ({ ...others, [id]: time }))),
    [{}],
  )
  return all.filter((clocks) => Math.min(...Object.values(clocks)) === 0)
}

/**
 * Returns the clocks after they have gone on; `undefined` if they would get too far apart.
 *
 * @param by microseconds
 */
export function movedOn(protocol: Protocol, clocks: Clocks, by: Clocks): Clocks | undefined {
  const { skew } = protocol.timing as { skew: number }
  const moved = Object.entries(clocks).map(([node, time]) => [node, Math.round(1000 * time + by[node]!) / 1000])
  const after: Clocks = Object.fromEntries(moved)
  return spread(after) <= Math.max(skew, spread(clocks)) + 1e-6 ? after : undefined
}

const spread = (clocks: Clocks): number => Math.max(...Object.values(clocks)) - Math.min(...Object.values(clocks))

const anyTime = /\b(9999\d{8}|1000\d{9})\b/g

/** Returns the times in a key, in milliseconds since the start. */
export const timesIn = (key: string): number[] => (key.match(anyTime) ?? []).map((time) => Number(time) - start)

/** Returns the key of a state, followed by its clocks, with all times counted from the slowest clock. */
export function withoutDate(key: string, clocks: Clocks): string {
  const now = Math.min(...Object.values(clocks))
  const microsFromNow = (time: number) => Math.round(1000 * (time - now))
  const leads = Object.values(clocks).map(microsFromNow)
  return `${key.replace(anyTime, (time) => `t${microsFromNow(Number(time) - start)}`)}\n${leads}`
}
