/** Results of many runs together: the causes of violations, and the coverage of the machines. */
import type { Trace } from '../trace/trace.js'

/**
 * Runs that violate a property for the same reason. Two runs have the same cause if their minimised events before the
 * violation are the same, apart from the names of nodes and the order of independent events.
 */
export interface Cause {
  /** Number of runs with this cause, among the runs that were compared. */
  readonly count: number
  /** Seeds of the runs with this cause. At most the first hundred. */
  readonly seeds: readonly number[]
  /** Seed of the run that represents the others: the one with the smallest minimised run. */
  readonly seed: number
  /** Random faults of the representative run. `undefined` if they are those of the scenario. */
  readonly chaos?: Profile
  /** Description of `chaos`. */
  readonly chance?: string
  /** Time of the violation in the representative run, in milliseconds of virtual time. */
  readonly at: number
  /** Number of steps of the representative run before it was minimised. */
  readonly steps: number
  /** The minimised run with timestamps, still valid in the simulated scenario. `undefined` if it cannot be shown. */
  readonly trace?: Trace
  /** Result of the checker's search for a shorter run. `undefined` if the checker did not search. */
  readonly checker?: ShorterRun
}

/**
 * Result of the search for a shorter run with no more faults and inputs. This search ignores the times of the
 * simulation.
 */
export interface ShorterRun {
  /** Whether the search found a shorter run. `unknown`: a limit ended the search. */
  readonly found: 'shorter' | 'none' | 'unknown'
  /** One sentence: "If timers could fire at any moment, 9 steps would be enough." */
  readonly text: string
  readonly trace?: Trace
}

/** Random faults, with the fields of the option `chaos` of a scenario. */
export interface Profile {
  readonly [fault: string]: unknown
}

/** Parts of the machines that the runs went through. */
export interface CoverageReport {
  readonly roles: readonly RoleCoverage[]
  /**
   * Number of different local states, including contexts. Nodes of the same role count as one. Of a machine that
   * changes its context in place, only the first steps of each node in each run count: at most 32.
   */
  readonly localStates: number
  /**
   * Number of different kinds of steps. A kind is given by the state before, the event, the transitions, the state
   * after, and the messages that are sent.
   */
  readonly steps: number
  /** Number of runs since the last one that reached a new state, transition or kind of step. */
  readonly nothingNew: number
  readonly curve: CoverageCurve
}

export interface RoleCoverage {
  readonly role: string
  /** Coverage of the states of the machine. */
  readonly states: Covered
  /** Coverage of the transitions of the machine. */
  readonly transitions: Covered
}

export interface Covered {
  readonly reached: number
  readonly all: number
  /** Names of the parts that no run reached. */
  readonly missing: readonly string[]
}

/** New coverage in each group of runs, in order. `runs` is the size of a group; the last group may be smaller. */
export interface CoverageCurve {
  readonly runs: number
  readonly states: readonly number[]
  readonly transitions: readonly number[]
  readonly steps: readonly number[]
  readonly localStates: readonly number[]
}
