/**
 * What the key `data` of a random machine holds. Machines advance it, send it, adopt it from messages and test it, so
 * the same rules give counters, leases, terms, tallies, ids or lists of objects.
 */
import { readClock } from '../../../../protocols/model/index.js'

export type DataSpec =
  | { readonly holds: 'counter' | 'term' | 'objects' | 'tally' }
  | { readonly holds: 'ids'; readonly kept: keyof typeof keyMakers }
  /** `lasts` is in milliseconds, and need not be a multiple of any tick. */
  | { readonly holds: 'lease'; readonly lasts: number }

interface Data<Kept, Sent> {
  initial(start: number): Kept
  advanced(own: Kept): Kept
  sent(own: Kept): Sent
  adopted(own: Kept, sent: Sent): Kept
  /** Guards. `sent` is missing for inputs and timers. */
  readonly tests: readonly ((own: Kept, sent: Sent | undefined) => boolean)[]
  /** What properties ask about a node. */
  isMarked(node: { readonly data: Kept; readonly clock: number }, other: Kept): boolean
}

const counter: Data<number, number> = {
  initial: (start) => start,
  advanced: (own) => (own + 1) % 3,
  sent: (own) => own,
  adopted: (_, sent) => sent,
  tests: [(own) => own === 0, (own) => own !== 2, (own, sent) => sent === own],
  isMarked: ({ data }) => data === 2,
}

const term: Data<number, number> = {
  initial: (start) => start + 1,
  advanced: (own) => own + 1,
  sent: (own) => own,
  adopted: Math.max,
  tests: [(own, sent = own) => sent > own, (own, sent = own) => sent >= own, (own, sent = own) => sent === own],
  isMarked: ({ data }, other) => data > other,
}

type Item = { readonly size: number }

/** Each message has a new object, which may equal one in the list of its receiver. */
const objects: Data<readonly Item[], Item> = {
  initial: () => [],
  advanced: (own) => own.slice(1),
  sent: (own) => ({ size: Math.min(own.length, 1) }),
  adopted: (own, sent) => (own.length < 2 ? [...own, sent] : own),
  tests: [
    (own, sent) => !own.includes(sent as Item),
    (own, sent) => !own.some(({ size }) => size === sent?.size),
    (own) => own[0] !== own[1],
  ],
  isMarked: ({ data }) => data.length === 2,
}

type Tally = { readonly seen: Readonly<Record<string, true>>; readonly sizes: ReadonlyMap<string, number> }

const entered = ({ seen, sizes }: Tally, key: string): Tally => ({
  seen: { ...seen, [key]: true },
  sizes: new Map([...sizes, [key, key.length]]),
})

/** Keys come in several orders. They are counted, sorted and summed; only the last test sees the order, in a tie. */
const tally: Data<Tally, string> = {
  initial: () => ({ seen: { a: true }, sizes: new Map([['a', 1]]) }),
  advanced: (own) => entered(own, 'bb'),
  sent: ({ sizes }) => ([...sizes.keys()].sort().at(-1) === 'cc' ? 'bb' : 'cc'),
  adopted: entered,
  tests: [
    ({ seen }) => Object.keys(seen).length < 3,
    ({ sizes }) => [...sizes.values()].reduce((sum, size) => sum + size, 0) !== 3,
    ({ sizes }) => [...sizes].sort(([, a], [, b]) => b - a)[0]![0] !== 'cc',
  ],
  isMarked: ({ data }, other) => Object.keys(data.seen).length > [...other.sizes].length,
}

const lease = (lasts: number): Data<number, number> => ({
  initial: () => 0,
  advanced: () => readClock() + lasts,
  sent: (own) => own,
  adopted: Math.max,
  tests: [(own) => readClock() >= own, (own) => readClock() > own, (own) => readClock() < own],
  isMarked: ({ data, clock }) => clock < data,
})

const keyMakers = {
  whole: (id: string) => id,
  reversed: (id: string) => [...id].reverse().join(''),
  tail: (id: string) => id.slice(-8),
}

type Keys = { readonly own: string; readonly other: string; readonly left: number }

/** Keys are only compared, so real ids give the same runs. Reversed ids are never reused, so they are not made without end. */
const ids = (kept: keyof typeof keyMakers): Data<Keys, string> => ({
  initial: (start) => ({ own: `${start}`, other: '', left: kept !== 'reversed' ? Number.POSITIVE_INFINITY : 2 }),
  advanced: (keys) =>
    keys.left === 0 ? keys : { own: keyMakers[kept](crypto.randomUUID()), other: keys.own, left: keys.left - 1 },
  sent: ({ own }) => own,
  adopted: (keys, other) => ({ ...keys, other }),
  tests: [({ other }, sent) => sent !== other, ({ own }, sent) => sent === own, ({ own, other }) => own !== other],
  isMarked: ({ data: { own, other } }) => other.length > 1 && own !== other,
})

export function dataOf(spec: DataSpec): Data<unknown, unknown> {
  if (spec.holds === 'ids') return ids(spec.kept) as Data<unknown, unknown>
  return (spec.holds === 'lease' ? lease(spec.lasts) : { counter, term, objects, tally }[spec.holds]) as Data<
    unknown,
    unknown
  >
}
