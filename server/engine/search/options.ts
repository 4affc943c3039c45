import { isProtocol, type Protocol, type RunStep } from '../../../protocols/model/index.js'
import { propertiesOf } from '../../../protocols/model/simulation/validation.js'
import {
  byName,
  call,
  type Fields,
  flag,
  listOf,
  nameOf,
  needed,
  object,
  oneOf,
  type Shape,
  signal,
  someOf,
  text,
  that,
  whole,
} from '../../../protocols/model/validation/shape.js'
import type { Growing } from '../../common/report/estimate.js'
import type { LargeParts } from '../../common/report/largeParts.js'
import type { CheckProgress, PropertyOutcome } from '../../common/report/report.js'
import type { Trace } from '../../common/report/trace/trace.js'
import { type Limits, limitFields, type SearchOrder } from './limits.js'

/** Reductions of a check; see {@link CheckOptions}. */
export interface Reductions {
  readonly symmetry?: boolean | readonly string[]
  readonly partialOrder?: boolean
}

/** Details of a check on many hosts; see {@link CheckOptions}. */
export interface ClusterOptions {
  /**
   * Number of parts into which the states are divided, at most 256. One thread works on a part, and keeps it in at most
   * 4 GiB of memory. Default: the number of threads that the workers have when the check begins.
   */
  readonly partitions?: number
  /**
   * Name of the check's folder in the store. A folder of another protocol is refused. Default: a hash of the protocol,
   * so that a changed protocol begins anew.
   */
  readonly folder?: string
}

/** Largest number of partitions of a check on many hosts. */
export const maxPartitions = 256

/** Limits, order, storage and expected verdicts of a check. */
export interface CheckOptions<P extends string = string, State = unknown> extends Limits {
  /**
   * Steps with which every run begins: a trace from a report, or steps in the form that `replay` takes. Properties are
   * judged from the state after them on. Budgets, clocks, monitors, histories, `leadsTo` and `eventually` remember them.
   * `depth` counts from there, and every trace of the report begins with them. Default: none.
   *
   * Throws a `ProtocolError` if the steps cannot happen or leave `within`, and with `cluster`, `symmetry` or
   * `noUnreachableState`.
   */
  readonly from?: Trace | readonly RunStep[]
  /** Length of a tick in milliseconds, if the steps of `from` are those of a trace with a finer one than the protocol's. */
  readonly tick?: number
  /**
   * Limit on the wall time of the check, with all its searches, in seconds. The report may take a twentieth more, or a
   * quarter of a second. Default: none; 10 for walks and random searches without a limit on `states`. Liveness
   * properties are checked after the search, in the states that it has found. So for them, a search that has no end in
   * sight stops after half of the time.
   */
  readonly seconds?: number
  /**
   * Limit on the memory of the search's tables, in bytes. Default: 4 GiB, which is also the most. The process needs 100
   * to 200 MB more. `storage` sets what happens when the tables are full.
   */
  readonly memory?: number
  /**
   * Storage of visited states.
   * - Default: exact; when `memory` is full, the states go to the system's folder for temporary files, and the search
   *   keeps at most 64 bits of each in memory. It stays exact if a state fits into them; otherwise they are fingerprints.
   * - `exact`: the search ends when `memory` is full.
   * - `fingerprints`: fingerprints from the start.
   *
   * Two states can have the same fingerprint, so that the search misses one of them. What it finds is real all the same:
   * a violation, or a state that satisfies a `reachable` property. All other properties are `unknown`. The report gives
   * the probability that a state was missed.
   *
   * Walks, random searches and checks with a checkpoint end when `memory` is full. Liveness cannot be checked with
   * states on disk.
   */
  readonly storage?: 'exact' | 'fingerprints'
  /**
   * Number of threads, at most 32. Default: the number of processors. The search starts the other threads after 20,000
   * states or 30 ms.
   *
   * Verdicts, numbers of states and lengths of counterexamples do not depend on the number of threads. Three things
   * can:
   * - the part of the state space that is explored, if a limit on time, on memory or on more than a million states ends
   *   the search;
   * - the transitions that are reported as never taken, if a violation ends the search;
   * - the counterexample that is shown, if several have the same length and it ends in a loop, or if the check is cut
   *   short before it has chosen one.
   */
  readonly threads?: number
  /**
   * Order in which states are visited. Default: `breadth-first`.
   * - `breadth-first`: level by level, so that counterexamples are the shortest.
   * - `depth-first`: the newest state first, which reaches long runs early.
   * - `random`: walks from the initial state with random steps.
   * - `priority`: walks in which the node with the highest random priority acts, which finds rare orders of events with
   *   a known probability.
   * - `hunt`: interleaved random searches, for violations in spaces that are too large to finish: walks that
   *   draw their own rates and cut nodes off, and a search through new steps.
   *   It ends at the first violation. `statistics.hunt` of the report says what it has covered.
   *
   * The last three can find violations, and states that satisfy a `reachable` property; all other properties are `unknown`.
   * They end after `seconds` or `states`; if neither is given, after 10 seconds of CPU time. `depth` is the length of a walk.
   * Default: 500.
   */
  readonly order?: SearchOrder
  /** Seed of the random choices in walks and random searches. The same seed gives the same choices. Default: 1. */
  readonly seed?: number
  /**
   * Named conditions that a random search tries to pass in the order given, such as "an entry is committed", then
   * "another leader". Most runs begin where an earlier run has passed one. They exclude no run, and need not stay true.
   * `statistics.hunt.milestones` of the report says how far the search got. Needs `order: 'hunt'`.
   */
  readonly milestones?: { readonly [name: string]: (state: State) => boolean }
  /**
   * File to which the search saves its state, every `every` seconds and when a limit or an interruption ends the
   * search. Default of `every`: 60. The next check of the same protocol with the same limits continues from the file,
   * even if the process was killed. It first verifies the saved steps and judges the saved states again, which does not
   * count towards `seconds`. The file is deleted when the check is complete.
   *
   * The file is whole when the check returns. If it cannot be written or deleted, the check goes on, and its report has
   * a warning. A damaged file is refused.
   */
  readonly checkpoint?: string | { readonly file: string; readonly every: number }
  /**
   * Reductions of the state space that preserve the verdicts. Default: as `'auto'`, but only above 5 million states, and only
   * `partialOrder`, with `symmetry` if there are at most 24 renamings.
   * - `symmetry`: the nodes of a role are interchangeable, so that only one of the states that differ in the names of
   *   these nodes is kept. `true`: all roles with several nodes; a list: the roles in it.
   * - `partialOrder`: if steps of different nodes are independent, only some of their orders are explored. For
   *   `always`, `reachable`, `noDeadlock` and `quiescent`. Counterexamples are real, but not always the shortest.
   * - `'auto'`: none for up to 100,000 states; above, those that help. The report says what was refused.
   * - `'none'`: all states, however many they are.
   * - `'verify'`: explores the state space with and without reductions, and compares the results. For small instances.
   *
   * Throws a `ProtocolError` with the reason if a reduction would not preserve a verdict. If `partialOrder` saves too
   * little, the check goes on without it, and the report says so.
   */
  readonly reductions?: Reductions | 'auto' | 'none' | 'verify'
  /**
   * Lets workers on other hosts share the search (`protocol-notebook worker`). Only in notebooks, and only if the
   * addresses of a Redis server and of a store are set. Verdicts and counts are those of one host. The store has a
   * checkpoint after each level, from which the next check of the same protocol goes on. Default: `false`.
   *
   * Throws a `ProtocolError` with the reason for liveness properties, and for `states`, `order`, `reductions`,
   * `checkpoint` and fingerprints.
   */
  readonly cluster?: boolean | ClusterOptions
  /** `true`: the search goes on after all properties are decided. Default: `false`. */
  readonly complete?: boolean
  /**
   * `true`: the report shows a run for each place that throws an unhandled error, for each deadlock, and for each
   * transition that breaks an invariant, not only the shortest; see `otherTraces`. It implies `complete`. Finding these
   * runs may take half of `seconds`. Default: `false`.
   */
  readonly everyFailure?: boolean
  /** Names of the properties to judge, for example the one that a wrong variant should violate. Default: all. */
  readonly only?: readonly P[]
  /**
   * The faulty variant that this protocol corrects, with the same nodes, faults and inputs. If the check does not end at
   * once, the variant gets the same random runs, and the report says how often they violated it, where its counterexample
   * parts from the fix, and whether a bound that the check has tried includes it. The editor does so by itself after an edit.
   * An expected `unknown` then passes only if that is evidence for the fix.
   *
   * Throws a `ProtocolError` with options that rule out random runs, such as `from` and `complete`.
   */
  readonly fixes?: { readonly name: string; readonly nodes: object }
  /** Expected verdict of each property, or `vacuous` for one that holds without testing anything. Default: `holds`. */
  readonly expect?: { readonly [K in P]?: PropertyOutcome }
  /**
   * `true`: in a notebook, the counterexample is folded until the reader opens it, as suits a bug that the notebook has
   * shown before. Default: `false`.
   */
  readonly folded?: boolean
  /** Signal that ends the check early. The report keeps what was found; undecided properties are `unknown`. */
  readonly signal?: AbortSignal
  /** Function that receives the progress of the check, about four times a second. */
  readonly progress?: (progress: CheckProgress) => void
}

const atLeast0 = (what: string): Shape<number> =>
  that(`${what}, 0 or more`, (value) => typeof value === 'number' && value >= 0)

const reductions = ({ nodes }: Protocol): Fields<Reductions> => ({
  symmetry: (value, path, fail) => {
    const role = nameOf({ known: Object.keys(nodes), lack: 'is not a role' })
    if (Array.isArray(value)) listOf(role)(value, path, fail)
    else that('true, false or a list of roles', (each) => typeof each === 'boolean')(value, path, fail)
  },
  partialOrder: flag,
})

const milestones: Shape<NonNullable<CheckOptions['milestones']>> = (value, path, fail) => {
  byName({ known: undefined, lack: '' }, call)(value, path, fail)
  for (const [name, predicate] of Object.entries(value)) {
    if (!predicate) fail(`${path} has no function for "${name}".`)
    if (/^\d+$/.test(name)) fail(`${path} has the name "${name}", but JavaScript reorders numeric keys. Use words.`)
  }
}

const cluster = object<ClusterOptions>({
  partitions: that(
    `a whole number from 1 to ${maxPartitions}`,
    (value) => Number.isInteger(value) && Number(value) >= 1 && Number(value) <= maxPartitions,
  ),
  folder: that(
    'a name of letters, digits, - and _',
    (value) => typeof value === 'string' && /^[\w-]{1,100}$/.test(value),
  ),
})

/** Validators of the options that `check` and `frontier` share. */
export const explorationFields = (protocol: Protocol) =>
  ({
    ...limitFields,
    seconds: atLeast0('a number of seconds'),
    memory: atLeast0('a number of bytes'),
    threads: whole(1),
    only: someOf(propertiesOf(protocol)),
    reductions: object(reductions(protocol)),
    signal,
    progress: call,
  }) satisfies Partial<Fields<CheckOptions & { reductions?: Reductions }>>

/** Validators of the options of a check, apart from the steps that it begins with. */
export function checkFields(protocol: Protocol): Fields<Omit<CheckOptions, 'from' | 'tick'>> {
  const common = explorationFields(protocol)
  return {
    ...common,
    storage: oneOf('exact', 'fingerprints'),
    order: oneOf<SearchOrder>('breadth-first', 'depth-first', 'random', 'priority', 'hunt'),
    seed: that('a number', Number.isFinite),
    milestones,
    checkpoint: (value, path, fail) =>
      typeof value === 'object'
        ? object<Exclude<typeof value, string>>({ file: needed(text), every: needed(atLeast0('a number of seconds')) })(
            value,
            path,
            fail,
          )
        : text(value, path, fail),
    reductions: (value, path, fail) => {
      if (value !== 'verify' && value !== 'auto' && value !== 'none') common.reductions(value, path, fail)
    },
    cluster: (value, path, fail) => (typeof value === 'object' ? cluster(value, path, fail) : flag(value, path, fail)),
    complete: flag,
    everyFailure: flag,
    folded: flag,
    fixes: that('a protocol', isProtocol),
    expect: byName(propertiesOf(protocol), oneOf<PropertyOutcome>('holds', 'violated', 'unknown', 'vacuous')),
  }
}

/**
 * Why a search stopped early. `endless`: it has no limit, and a value seems unbounded. `store`: the cluster's store is
 * full. `violation`: the state space seems infinite, and a property was unexpectedly violated.
 */
export type Ended = 'seconds' | 'memory' | 'cancelled' | 'endless' | 'store' | 'violation'

/** Why each phase of a check ended early; `undefined` for a phase that finished. */
export interface EndedEarly {
  readonly search: Ended | undefined
  /** Why the liveness check, which follows the search, ended early. */
  readonly paths: Ended | undefined
  /** Number of states that early liveness passes covered during the search. */
  readonly judgedStates?: number
  /** True if the disk had no room for the states that did not fit in memory. */
  readonly isDiskFull?: boolean
  /** The value that was still growing when the search ended. */
  readonly growing?: Growing | undefined
  /** The parts of the protocol that multiply its state count. Measured only for a long search. */
  readonly large?: LargeParts | undefined
}

/** CPU seconds after which a search without limits ends if some value seems to grow without bound. */
export const endlessSeconds = 120

/** The time limit of a search in seconds, if any. Random searches never finish, so they get a default. */
export const secondsOf = (
  search: { readonly sampled: boolean },
  { seconds, states }: CheckOptions,
): number | undefined => seconds ?? (search.sampled && states === undefined ? 10 : undefined)

/** Extra seconds beyond a time limit for post-processing the search. Even a very short limit gets some. */
export const graceAfter = (seconds: number): number => Math.max(0.05 * seconds, Math.min(seconds, 0.25))

/** A search starts its worker threads once it has this many distinct states, or has run this many seconds. */
export const startThreadsAfter = { states: 20_000, seconds: 0.03 }

/** Default of {@link CheckOptions.memory}. */
export const defaultMemory = 4 * 2 ** 30
