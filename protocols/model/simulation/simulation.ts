/** Scenarios, and the options of `simulate(protocol, options)`. */

import type { Machines } from '../definition.js'
import type { View } from '../properties.js'
import type { Protocol } from '../protocol.js'
import type { RunStep } from '../runs.js'
import { call } from '../validation/shape.js'
import { validateOptions } from '../validation/validation.js'
import type { Milliseconds } from './duration.js'
import type { TimedFault } from './faults.js'
import type { Metric } from './metrics.js'
import type { Deadline, RoleOf, ScenarioOptions } from './options.js'
import { script } from './scenario.js'
import type { Entry, Script } from './script.js'
import { type NamedOptions, validateScenario } from './validation.js'

/**
 * A deadline: `predicate` must be true at some moment within `time` milliseconds from the start of the run. With
 * `whenever`, the time counts from each moment at which `whenever` becomes true.
 *
 * @example within(seconds(10), ({ server }) => server.some((node) => node.matches('leader')))
 */
export const within = <S>(
  time: Milliseconds,
  predicate: (state: S) => boolean,
  options: { readonly whenever?: (state: S) => boolean } = {},
): Deadline<S> => {
  validateOptions('within', options, { whenever: call })
  return { time, predicate, whenever: options.whenever }
}

/** Options of `simulate`. */
export interface SimulationOptions<R extends Machines = Machines, P extends string = string>
  extends ScenarioOptions<R, P> {
  /**
   * Scenario to run. The other options have priority over those of the scenario. `delays`, `deadlines`, `liveness`,
   * `network` and `nodes` replace only what they name; any other option replaces that of the scenario.
   */
  readonly scenario?: Scenario<R, P>
  /**
   * Steps with which every run begins: a trace from a report, or steps in the form that `replay` takes. Properties are
   * judged from the state after them on. Only their ticks take time. A node that they leave down, or a link that they
   * leave cut, stays so until the timeline changes that. Not for a timing with `skew`. Default: none.
   */
  readonly from?: { readonly initial: object; readonly steps: readonly object[] } | readonly RunStep[]
  /** Length of a tick in milliseconds, if the steps of `from` are those of a trace with a finer one than the protocol's. */
  readonly tick?: number
  /** Seed of the first run, a whole number. The same seed gives the same run on every machine. Default: 1. */
  readonly seed?: number
  /** Faults in addition to those of `timeline` and `chaos`. *Keep as a cell* writes what you did in a live cluster here. */
  readonly interventions?: readonly TimedFault[]
  /**
   * Time at which a run ends, in milliseconds. Unlike another `duration`, it changes nothing that happens before: the
   * protocol's inputs, and the moment at which the network stabilises, still depend on `duration`. Default: `duration`.
   */
  readonly until?: Milliseconds
  /** Number of runs. Their seeds are `seed`, `seed + 1`, ... Default: 1. */
  readonly runs?: number
  /**
   * Number of threads that share the runs. The result does not depend on it. Default: the number of processors, if
   * there is enough work. Threads must load the protocol: in a notebook they run its cells, in a Node program they load
   * the `module` that the program names. If neither is available, one thread is used.
   */
  readonly threads?: number
  /**
   * Lets other hosts share the runs of a notebook's simulation: those that run `protocol-notebook worker` and are
   * connected to the same Redis server. The result does not depend on them. Default: false.
   */
  readonly cluster?: boolean
  /**
   * Ends a run at its first violation that is not expected; properties that are undecided at that time are not judged.
   * After an expected violation, the run goes on while anything is left to judge. Default: a run ends at a violation
   * only if none of its violations was expected and nothing else is left to judge.
   */
  readonly stop?: boolean
  /** Ends the simulation after the first run with a violation. Default: false. */
  readonly failFast?: boolean
  /**
   * Coverage-guided fuzzing: mutates the random faults from run to run, starting from runs that reached something new.
   * Only faults of the scenario's `chaos`, or faults that the protocol allows, are tried. Default: false.
   */
  readonly guided?: boolean
  /**
   * Budget for shrinking counterexamples, in simulated steps; 0 turns shrinking off. Default: 2,000,000. It counts
   * steps rather than time so that results are the same on every machine.
   */
  readonly shrink?: number
  /**
   * Number of states that the checker may search for a shorter run with the same violation, and with no more faults and
   * inputs; 0: the checker does not search. Default: 200,000.
   */
  readonly shortest?: number
  /** Names of the properties and deadlines to judge. Default: all. */
  readonly only?: readonly (P | (string & {}))[]
  /** Expected judgements, by name of the property or deadline. Default: nothing is violated. */
  readonly expect?: { readonly [K in P]?: Judgement } & { readonly [deadline: string]: Judgement | undefined }
  /**
   * Virtual time between two samples of the time series, in milliseconds. Default: 1/200 of the duration, and less until
   * the last event of a run that is soon idle.
   */
  readonly sample?: Milliseconds
  /**
   * Metrics to measure: `true` for all, `false` for none, or a list. Metrics never influence a run. Default: `true`.
   */
  readonly metrics?: boolean | readonly Metric[]
  /** Signal that stops the simulation. The report then has the results up to that time. */
  readonly signal?: AbortSignal
}

/** Judgement of a property by simulated runs. Runs cannot prove that a property holds. */
export type Judgement = 'violated' | 'not violated' | 'not judged' | 'reached' | 'not reached'

const brand = Symbol.for('protocol-notebook.scenario')

/** A named scenario of a protocol, which notebooks and the command line can run. */
export interface Scenario<R extends Machines = Machines, P extends string = string> {
  readonly [brand]: true
  readonly name: string
  readonly protocol: Protocol<R, P>
  readonly options: ScenarioOptions<R, P>
}

/**
 * Declares a scenario: a named set of network conditions, workloads and faults for simulating a protocol.
 *
 * @example
 * const cutOff = scenario(raft, {
 *   name: 'the leader is cut off',
 *   duration: seconds(30),
 *   timeline: ({ at }) => [at(seconds(5)).partition('leader').for(seconds(10))],
 * })
 * await simulate(raft, { scenario: cutOff, seed: 7 })
 */
export const scenario = <R extends Machines, P extends string>(
  protocol: Protocol<R, P>,
  { name, ...options }: ScenarioOptions<NoInfer<R>, NoInfer<P>> & { readonly name: string },
): Scenario<R, P> => {
  validateScenario(protocol as unknown as Protocol, { name, ...options } as unknown as NamedOptions)
  return { [brand]: true, name, protocol, options }
}

/** True for a scenario, even one created by another copy of the library. */
export const isScenario = (value: unknown): value is Scenario =>
  typeof value === 'object' && value !== null && brand in value

/** Returns the entries of a timeline that is written as a script. */
export const entriesOf = <R extends Machines>(
  timeline: (script: Script<RoleOf<R>, View<R>>) => readonly Entry<RoleOf<R>, View<R>>[],
): readonly Entry<RoleOf<R>, View<R>>[] => timeline(script())
