/** What all labs use to judge a stage. You need not read or change this file. */
import {
  type CheckOptions,
  type CheckReport,
  check,
  type NodeId,
  type Protocol,
  type SimulationOptions,
  simulate,
  synchronous,
  uniform,
} from 'protocol-notebook'
import { type AnyStateMachine, assign, createMachine, setup } from 'xstate'

/** A check or a simulation. It returns true if the machines have passed it, and `vacuous` if it has tested nothing. */
type Trial = () => Promise<boolean | 'vacuous'>

/** Runs trials until one fails, so that a stage shows one counterexample at a time. A vacuous one has none to show. */
export async function stage(...trials: Trial[]): Promise<string> {
  let isVacuous = false
  for (const trial of trials) {
    const outcome = await trial()
    if (!outcome) return 'Not passed yet.'
    isVacuous ||= outcome === 'vacuous'
  }
  return isVacuous ? 'Not passed yet.' : 'Passed.'
}

// biome-ignore lint/suspicious/noExplicitAny: each lab has roles of its own
type Lab = Protocol<any, any>

interface Search {
  /** The type of an event that some run must emit. A search in which nothing happens is no pass. */
  readonly reaches?: string
}

const mostStates = 1_000_000
/** One more timeout can multiply the states by thousands, so only a search with at most so many states gets it. */
const fewStates = 100

/**
 * Tries every order of events in which all timers together fire at most `timeouts` times. Machines that count ticks
 * need more before a run `reaches` its event. They get more while the search is small, and then a hunt with any number.
 */
export const everyOrder =
  (protocol: Lab, { timeouts, reaches }: Search & { timeouts: number }): Trial =>
  async () => {
    let passed: true | 'vacuous' = true
    for (let max = timeouts; ; max++) {
      const bounded = protocol.with({ name: protocol.name, timers: { '*': { max } } })
      const report = await search(awaiting(bounded, reaches), { states: mostStates })
      if (report.verdict !== 'holds') return false
      if (!report.asExpected) passed = 'vacuous'
      const isReached = hasSeen(report, reaches)
      if (isReached && max === timeouts) return passed
      // If no timer was held back, more timeouts change nothing.
      if (!isReached && !report.bounds) throw nothingHappens(protocol, reaches)
      if (isReached || report.statistics.distinct > fewStates)
        return (await hunt(protocol, { states: 5000, reaches })()) && passed
    }
  }

interface Hunt extends Search, Pick<CheckOptions, 'seed' | 'depth'> {
  readonly states: number
  /** The `states` of a second hunt, for machines that need more before a run `reaches` its event. */
  readonly ifNeeded?: number
}

/**
 * Samples long runs with any number of timeouts, until it has seen so many `states`. It is for a case that is too large
 * for `everyOrder`. The seed is fixed and no clock ends it, so every computer gets the same result.
 */
export const hunt =
  (protocol: Lab, { reaches, ifNeeded, ...options }: Hunt): Trial =>
  async () => {
    // A sample proves nothing, so `unknown` is its best verdict.
    const expect = Object.fromEntries(Object.keys(protocol.properties).map((name) => [name, 'unknown' as const]))
    const report = await search(awaiting(protocol, reaches), { order: 'hunt', expect, ...options })
    if (!report.asExpected) return false
    if (hasSeen(report, reaches)) return true
    if (!ifNeeded) throw nothingHappens(protocol, reaches)
    return hunt(protocol, { ...options, reaches, states: ifNeeded })()
  }

async function search(protocol: Lab, options: CheckOptions): Promise<CheckReport> {
  // A node that stays down forever would miss every goal, and the report would warn of it.
  const restarting = protocol.with({ name: protocol.name, fairness: { restarts: 'weak' } })
  const report = await check(restarting, { threads: 1, ...options }).catch(refuseClocks)
  refuseSharedState(report)
  return report
}

/** Lets the monitors name an event, because a report lists the named events that no run has emitted. */
function awaiting(protocol: Lab, type: string | undefined): Lab {
  if (type === undefined) return protocol
  const monitors = Object.entries(protocol.properties).flatMap(([name, property]) => {
    if (property.kind !== 'monitor') return []
    const { config, implementations } = property.machine
    // This copies a monitor, which the editor reads where it is written.
    // protocol-ignore PN130
    const machine = createMachine({ ...config, on: { [type]: {}, ...config.on } }, implementations as never)
    return [[name, { ...property, machine }]]
  })
  if (monitors.length === 0) throw new TypeError(`“${protocol.name}” needs a monitor to see “${type}”.`)
  const properties = () => ({ ...protocol.properties, ...Object.fromEntries(monitors) })
  return protocol.with({ name: protocol.name, properties })
}

const hasSeen = ({ vacuity }: CheckReport, type: string | undefined): boolean =>
  !vacuity.unseenObservations.some((each) => each.endsWith(`: ${type}`))

const nothingHappens = ({ name }: Lab, type: string | undefined): Error =>
  new Error(`${name}: no run emits “${type}”. A search in which nothing happens is no pass.`)

/** The checker's own advice is for the author of the notebook, which a student may not edit. */
function refuseClocks(error: unknown): never {
  if (!String(error).includes('a clock needs a timing')) throw error
  throw new Error(
    'Nodes have no clock in this lab, but your machines read one. In place of `Date.now()` or `readClock()`, ' +
      'use a timer: `after`, or `raise` with a `delay`.',
  )
}

/** A variable of the file would be a channel between nodes that no fault can touch. */
function refuseSharedState({ assumed = [] }: CheckReport): void {
  const [name] = assumed.flatMap((each) => (each.kind === 'unwatchedState' ? each.names : []))
  if (name) throw new Error(`Nodes share no memory, but your machines change “${name}”. Move it into the context.`)
}

interface Progress {
  /** Monitors, made by `goal`, that must reach their goals. */
  readonly goals?: Record<string, AnyStateMachine>
  /** If true, there must come a time after which no message is under way. */
  readonly comesToRest?: boolean
}

const atRest = 'nobody keeps sending'

/** Timers are exact and messages fast, because a timer that is always early could keep a right design from its goal. */
const punctual = synchronous({ delta: 1, tick: 1 })

/**
 * Looks for a fair run with at most so many `losses` that never reaches a goal. Only a complete search can rule that
 * out, so machines with too many states, or with delays in fractions of a millisecond, are left to the other trials.
 */
export const everyFairRun =
  (protocol: Lab, { goals = {}, comesToRest, losses }: Progress & { losses: number }): Trial =>
  async () => {
    const lossy = protocol.with({
      name: protocol.name,
      timing: punctual,
      network: { loss: { max: losses } },
      fairness: { inputs: 'weak', chance: 'fair' },
      properties: ({ monitor, stabilizes }) => ({
        ...Object.fromEntries(Object.entries(goals).map(([name, machine]) => [name, monitor(machine)])),
        ...Object.fromEntries(comesToRest ? [[atRest, stabilizes(({ messages }) => messages.length === 0)]] : []),
      }),
    })
    const size = await sizeOf(lossy)
    if (size && !size.asExpected) return false
    return !size?.statistics.complete || (await search(lossy, {})).asExpected
  }

/** Counts states, up to a limit. Its property is decided at once, so that the limit leaves no verdict `unknown`. */
function sizeOf(protocol: Lab): Promise<CheckReport | undefined> {
  const roles = Object.keys(protocol.nodes)
  const counted = protocol.with({
    name: `${protocol.name}: counting the states`,
    properties: ({ reachable }) => ({
      'all nodes start': reachable((state) => roles.every((role) => state[role].every(({ up }) => up))),
    }),
  })
  return search(counted, { complete: true, states: 20_000 }).catch((error) => {
    if (!String(error).includes('ticks are whole milliseconds')) throw error
    return undefined
  })
}

/** The `goals` are due after the `duration`. If a run `comesToRest`, that is due a second later. */
interface Runs extends SimulationOptions, Progress {
  readonly duration: number
}

/** Simulates runs with fixed seeds, so that the same machines always get the same result. */
export const randomRuns =
  (protocol: Lab, { goals = {}, duration, comesToRest, ...options }: Runs): Trial =>
  async () => {
    const withGoals = protocol.with({
      name: protocol.name,
      properties: ({ monitor, stabilizes }) => ({
        ...protocol.properties,
        ...Object.fromEntries(
          Object.entries(goals).map(([name, machine]) => [
            name,
            monitor(machine, { because: `After ${duration / 1000} s, the goal “${name}” is still not reached.` }),
          ]),
        ),
        ...Object.fromEntries(comesToRest ? [[atRest, stabilizes(({ messages }) => messages.length === 0)]] : []),
      }),
    })
    const report = await simulate(withGoals, {
      duration: comesToRest ? 2 * duration : duration,
      liveness: {
        ...Object.fromEntries(Object.keys(goals).map((name) => [name, duration])),
        ...(comesToRest && { [atRest]: duration + 1000 }),
      },
      network: { latency: uniform(1, 50), unreachable: 'lose' },
      stop: true,
      failFast: true,
      shrink: 60_000,
      shortest: 0,
      metrics: false,
      threads: 1,
      ...options,
    }).catch(refuseClocks)
    return report.asExpected
  }

/** An event that a node has emitted. */
type Emitted<Event> = Event & { readonly from: NodeId }

/**
 * A monitor for a rule that must never be broken.
 * @param next returns the next state, or a sentence that says how the event breaks the rule
 */
export const rule = <State extends object, Event extends { type: string }>(
  initial: State,
  next: (state: State, event: Emitted<Event>) => State | string,
): AnyStateMachine =>
  setup({
    types: { context: {} as { seen: object | string } },
    guards: { isKept: ({ context, event }) => typeof next(context.seen as State, event as never) !== 'string' },
    actions: { see: assign({ seen: ({ context, event }) => next(context.seen as State, event as never) }) },
  }).createMachine({
    context: { seen: initial },
    initial: 'kept',
    states: {
      // With a transition straight to `broken`, a search that emits nothing is not vacuous. `reaches` judges that, and
      // first gives slow machines more timeouts.
      kept: {
        on: {
          '*': [
            { guard: 'isKept', actions: 'see' },
            { target: 'broken', actions: 'see' },
          ],
        },
      },
      broken: { type: 'final', tags: 'violation' },
    },
    output: ({ context }) => context.seen,
  })

/** A monitor that waits until `count` of some nodes have emitted an event that fits. */
export const goal = <Event extends { type: string }>(
  nodes: readonly NodeId[],
  fits: (event: Event) => boolean,
  count: number = nodes.length,
): AnyStateMachine =>
  setup({ types: { context: {} as { waitsFor: readonly NodeId[] } } }).createMachine({
    context: { waitsFor: nodes },
    initial: 'waiting',
    states: {
      waiting: {
        tags: 'pending',
        on: {
          '*': {
            guard: ({ event }) => fits(event as never),
            actions: assign({ waitsFor: ({ context, event }) => context.waitsFor.filter((id) => id !== event.from) }),
          },
        },
        always: { guard: ({ context }) => nodes.length - context.waitsFor.length >= count, target: 'reached' },
      },
      reached: {},
    },
  })
