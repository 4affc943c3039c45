/** Random services and scenarios as plain data, which a failure prints. Times are in milliseconds. */
import * as fc from 'fast-check'

export const duration = 2000
/** Length of the queue of a client that has a service time. */
export const clientQueue = 2

const between = (min: number, max: number): fc.Arbitrary<number> => fc.integer({ min, max })
const perhaps = <T>(value: fc.Arbitrary<T>): fc.Arbitrary<T | undefined> => fc.oneof(fc.constant(undefined), value)
/** Round times make events coincide with each other, and with the ends of the window. */
const time = (min: number, max: number): fc.Arbitrary<number> => between(min / 50, max / 50).map((n) => 50 * n)

const period = { from: perhaps(time(50, 800)), until: perhaps(time(1200, 2200)) }

export const openLoad = fc.record({
  kind: fc.constant('open'),
  to: fc.constantFrom('client', 'client1', 'leader'),
  /** Requests per second, their times, or the rate of a Poisson process. */
  arrivals: fc.oneof(
    fc.constantFrom(10, 20, 40),
    fc.array(between(1, duration), { minLength: 25, maxLength: 40 }),
    fc.record({ poisson: between(10, 40) }),
  ),
  ...period,
})

export const closedLoad = fc.record({
  kind: fc.constant('closed'),
  to: fc.constantFrom('client', 'client1'),
  think: between(20, 80),
  patience: perhaps(between(30, 200)),
  ...period,
})

const entry = fc.record({
  command: fc.constantFrom('crash', 'partition'),
  who: fc.constantFrom('server1', 'client1', 'leader', 'east'),
  // No node becomes a leader at such a time.
  at: time(0, 2200).map((at) => at + 0.5),
  lasts: fc.option(time(50, 800), { nil: undefined }),
})

/** With `every`, `at` is the start of the first period. With `when`, it is the delay after client1 first leads. */
export type Entry = Drawn<typeof entry> & { readonly moment?: 'every' | 'when' | 'chaos'; readonly period?: number }

/** Each kind of moment has its own fraction of a millisecond, so that no two entries strike at once. */
const entryOn = (moment: Entry['moment'], fraction: number): fc.Arbitrary<Entry> =>
  fc
    .tuple(entry, time(0, 800), time(300, 1500))
    .map(([drawn, at, period]) => ({ ...drawn, moment, at: at + fraction, period }))

const chaos = fc
  .tuple(entryOn('chaos', 0.75), fc.constantFrom('server1', 'client1'), time(50, 800))
  .map(([drawn, who, lasts]): Entry => ({ ...drawn, who, lasts: lasts + 1 }))

const anyEntry: fc.Arbitrary<Entry> = fc.oneof(
  { arbitrary: entry, weight: 3 },
  entryOn('every', 0.25),
  entryOn('when', 0.125),
  chaos,
)

const parts = {
  clients: between(1, 3),
  /**
   * A `serial` client refuses requests while it waits, and an `impatient` one drops its operation for the next.
   * Operations of the others overlap, each with a `process` of its own (`named`) or without (`anonymous`).
   */
  style: fc.constantFrom('serial', 'impatient', 'named', 'anonymous'),
  onTimeout: fc.constantFrom('wait', 'fail', 'give up', 'retry'),
  timeout: between(30, 120),
  /** Clients lead from this long after their start. */
  election: time(50, 900).map((at) => at + 7),
  /** Share of the requests that the server rejects. */
  rejects: fc.constantFrom(0, 0, 0.3, 1),
  /** Does the server also reject jobs by `Math.random()`? */
  isMoody: fc.boolean(),
  declaresFaults: fc.boolean(),
  capacity: perhaps(between(1, 3)),
  serverTime: perhaps(between(1, 25)),
  /** Does the server reject a job faster than it does one? */
  rejectsFast: fc.boolean(),
  /** Bytes per second for all links of the server. A message has about 50 bytes. */
  serverBandwidth: perhaps(fc.constantFrom(7000, 30_000)),
  clientTime: perhaps(between(1, 10)),
  latency: fc.constantFrom(5, 10, 25),
  jitter: perhaps(between(1, 30)),
  loss: fc.constantFrom(0, 0, 0.15),
  unreachable: fc.constantFrom('wait', 'lose'),
  loads: fc.array(fc.oneof(openLoad, closedLoad), { minLength: 1, maxLength: 3 }),
  timeline: fc.uniqueArray(anyEntry, { maxLength: 4, selector: ({ moment, at }) => moment ?? at }),
  warmUp: fc.constantFrom(0, 0, 500, 733),
  seed: between(1, 1000),
  runs: between(1, 1),
}

type Drawn<A> = A extends fc.Arbitrary<infer T> ? T : never
export type Case = { readonly [K in keyof typeof parts]: Drawn<(typeof parts)[K]> }
export type Load = Case['loads'][number]

/** @param narrowed replaces the generators of some fields */
export const cases = (narrowed: Partial<typeof parts> = {}): fc.Arbitrary<Case> => fc.record({ ...parts, ...narrowed })

export const overlaps = ({ style }: Case): boolean => style === 'named' || style === 'anonymous'
