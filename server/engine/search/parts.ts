/** Interfaces of a search's four parts: store, expander, reductions and schedule. See `plan.ts` and `assemble.ts`. */

import type { ProtocolError } from '../../../protocols/model/index.js'
import type { Established } from '../../common/report/established.js'
import type { ProofReport } from '../../common/report/proof.js'
import type { CheckReport, ReductionReport } from '../../common/report/report.js'
import type { Finding, ReplayableStates } from '../properties/index.js'
import type { CodedAction, MovableNumbers, States, SuccessorSink, VectorPair, Vectors } from '../semantics/index.js'
import type { RecordFiles } from './storage/recordFiles.js'
import type { StateTest } from './vectorPairs.js'

/** Stores the visited states, and assigns them ids in the order of discovery. */
export interface StateStore extends States {
  readonly configurations: Vectors
  readonly files: RecordFiles
  readonly bytes: number
  /** True if the store has reached its maximum capacity, regardless of the memory limit. */
  readonly isFull: boolean
  /** True if the store can look up the id of a state. False after {@link compact}. */
  readonly isIndexed: boolean
  /** True if two different states may have the same fingerprint, so that the search could miss one of them. */
  readonly mayMiss: boolean
  readonly fingerprintBytes: number
  /** Called when configurations get new ids, so that caches keyed by the old ids can be cleared. */
  onRenumber?: () => void
  /** Copies the state with this id into the two given vectors. */
  read(state: number, locals: Int32Array, network: Int32Array): void
  /** @returns the id of a state; -1 if the state is not stored, or if the store has no index */
  numberOf(state: VectorPair): number
  /** Adds an initial state, which must be loaded in `successors`. Expanders add all other states by a faster route. */
  add(state: VectorPair): void
  /**
   * Moves the states to disk, and replaces the index by fingerprints. If this is abandoned, the search cannot continue.
   *
   * @yields the progress, from 0 to 1
   */
  compact(isMemoryFull: boolean): Generator<number, void>
  /** Frees as much memory as possible, after {@link compact}. */
  spill(): void
}

/** Computes the successors of states, stores the new ones, and checks the properties in them. */
export interface Expander {
  /** The id of the state that {@link advance} expands next. */
  cursor: number
  /** True if exactly the states before the cursor are expanded, and the store is safe to read. */
  readonly isConsistent: boolean
  /** Called once, after the initial states are stored. */
  begin?(): void
  /** Expands the states from `cursor` up to about the id `to`, but none with an id of `levelEnd` or more. */
  advance(to: number, levelEnd: number): void
  /** Reconstructs a concrete run to a finding, for an expander that stores abstract states. */
  runTo?(finding: Finding): ShownRun
  /** @param count number of threads, including this one */
  startThreads?(count: number): void
  stopThreads?(): void
  /** Fast access to the edges of stored states after an unreduced search, if the expander has recorded them. */
  recordedEdges?(): RecordedEdges | undefined
}

/** The states along the run to a finding. */
export interface StoredRun extends ReplayableStates {
  /** True if this is a shortest run to the finding. */
  readonly shortest: boolean
}

/** The run to show for a property. The finding's state id refers to the run's own store. */
export interface ShownRun {
  readonly run: StoredRun
  readonly finding: Finding
}

/** One step of a loop: the id of the state before it, the action, and the id of the state after it. */
export interface LoopStep {
  readonly from: number
  readonly action: CodedAction
  readonly to: number
}

/** How the last state of a loop differs from its first. */
export interface Recurrence {
  /** The nodes at which undeliverable messages accumulate with each iteration. */
  readonly backlogs: readonly number[]
  /** Counters that rise in each iteration. If set, the loop is only tested, for `rounds` iterations, and not proved. */
  readonly rising?: { readonly keys: readonly string[]; readonly numbers: MovableNumbers; readonly rounds: number }
}

/** A lasso of the fault-free schedule that never reaches a liveness goal, given as state ids. */
export interface StuckPath extends Required<StoredPath> {
  readonly property: string
  readonly instance: number
  readonly recurrence: Recurrence
}

export type ViolatingLoop = Pick<StuckPath, 'property' | 'instance' | 'loop'>

/** The livelocks that a search has proved or suspects, by property. */
export interface StallFindings {
  /** True if the search has liveness goals. Testing their loops adds unreachable local states to the model. */
  readonly hasGoals: boolean
  readonly violations: ReadonlyMap<string, StuckPath>
  readonly suspicions: ReadonlyMap<string, Suspicion>
}

/** A run after which the fault-free schedule neither reached a goal nor closed a loop. */
export interface Suspicion {
  /** The state ids of the run, which has `length` steps, followed by the first states of its continuation. */
  readonly states: readonly number[]
  readonly length: number
  /** The number of continuations, each with different random choices, that all failed to reach the goal. */
  readonly runs: number
  /** How long the goal stayed pending, in model time. */
  readonly milliseconds: number
}

/** The bounds that truncate runs while a liveness goal is still pending. */
export interface PendingGoalCuts {
  /** True if a run with a pending goal leaves the `within` bound. */
  isOutside: boolean
  /** The keys in `timers` of the budgets that a run with a pending goal would exceed. */
  readonly timers: Set<string>
}

/** A path from an initial state, given as state ids. */
export interface StoredPath {
  readonly stem: readonly number[]
  /** The steps that repeat forever. If empty, the path stays in its last state; if missing, the path is finite. */
  readonly loop?: readonly LoopStep[]
}

/** A concrete path, whose state ids refer to the store of `run`. */
export interface RealPath extends Required<StoredPath> {
  readonly run: StoredRun
}

/** The outgoing edges of one stored state at a time, in the order in which `Successors` generates them. */
export interface RecordedEdges {
  /** The id of the state to which each edge leads; -1 if that state is not stored. */
  readonly targets: Int32Array
  /** The action of each edge, as the three integers of a `CodedAction`: `kind`, `a` and `b`. */
  readonly actions: Int32Array
  /** Loads a state's edges into the two arrays. @returns the number of edges; -1 if they were not recorded */
  expand(state: number): number
  /** The id of the configuration to which an edge leads, even if its state is not stored; -1 if it has no id. */
  configurationAfter(edge: number): number
}

/** A state-space reduction, which skips states or actions. Its `verify` hooks throw if it would change a verdict. */
export interface Reduction {
  readonly report?: ReductionReport
  readonly bytes?: number
  /** True if a stored state also represents its time-shifted copies. Not every stored path is then a real run. */
  readonly shiftsNumbers?: boolean
  /** True if the search must finish its current BFS level before stopping, to be independent of the threads. */
  readonly finishesLevels?: boolean
  /** True while the reduction is in the middle of work that cannot be checkpointed. */
  readonly isBusy?: boolean
  /** `false` while the stored states rest on assumptions that are not verified. */
  readonly isVerified?: boolean
  /** Work done so far, if the state count does not reflect it. See {@link Schedule.work}. */
  readonly work?: number
  /** Called once, after the initial states are stored. */
  begin?(): void
  /** Returns the canonical state to store in place of the given state. The result is valid until the next call. */
  represent?(state: VectorPair): VectorPair
  /** Reconstructs a concrete run to a finding, if stored states are not direct successors of their predecessors. */
  runTo?(finding: Finding): ShownRun
  /** Reconstructs a concrete path for a liveness violation. Returns `undefined` if the path may be spurious. */
  realPathOf?(property: string, path: StoredPath): RealPath | undefined
  /** Returns a membership test for the states that a stored state represents. */
  orbitOf?(state: VectorPair): StateTest
  /** Called before the search relies on the successors of a state that the WebAssembly core does not expand. */
  verifyState?(state: VectorPair, number: number): void
  /** Called before step properties are evaluated. @returns `false` if the result depends on the messages in flight */
  verifyStep?(before: VectorPair, action: CodedAction, after: VectorPair): boolean
  /** Called for each step that leaves the bound, if the protocol has step properties. */
  noteStepOut?(before: VectorPair, after: VectorPair): void
  /** Called for each successor that `within` excludes, unless the WebAssembly core computed that successor. */
  verifyCut?(state: VectorPair): void
  /** Throws if a loop exists only among the reduced states. Yields often. */
  verifyLoop?(violation: ViolatingLoop): Iterable<void>
  /** Called after each time slice of the search, even if the slice has thrown an error. */
  verifySlice?(depth: number): void
  /** Called for each state in which `within` is evaluated. */
  noteBound?(state: VectorPair, configuration: number): void
  /** Called for each new state in which the properties are evaluated, even one just beyond the bound. */
  noteProperties?(state: VectorPair): void
  /** Emits the necessary successors of the loaded state. @returns `false` to fall back to the default expansion */
  expand?(state: number, sink: SuccessorSink): boolean
  /** Runs in place of {@link Expander.advance}. @returns `false` if the reduction has nothing to do */
  advance?(to: number): boolean
  /** Called at the end of a BFS level. The reduction may move the expander's cursor back to expand states again. */
  afterLevel?(): void
  /** Clears caches keyed by configuration ids, which have changed. See {@link StateStore.onRenumber}. */
  forgetConfigurations?(): void
  /** Returns the reduction's own data for a checkpoint, which also holds the WebAssembly core's memory. */
  save?(): readonly number[]
  /** Restores the data from {@link save}, after the core's memory is loaded and before its journal is replayed. */
  restore?(saved: readonly number[]): void
}

/** Decides which state is expanded next. */
export interface Schedule {
  /** The visiting order. A `sample` visits only some runs, so it can never prove that a property holds. */
  readonly kind: 'levels' | 'depth-first' | 'sample' | 'other'
  /** Number of states on the longest path so far. */
  readonly depth: number
  /** Number of states that wait to be expanded. */
  readonly queue: number
  /** For each BFS level so far, the exclusive end of its range of state ids. */
  readonly levelEnds?: readonly number[]
  /** Work done so far. If present, `Search.pauseAbove` is compared with this instead of the state count. */
  readonly work?: number | undefined
  /** The search's counts at the start of the current BFS level. */
  readonly levelCounts?: SearchCounts | undefined
  /** An error from a machine or predicate, to be thrown at the end of the level. */
  readonly deferredError?: ProtocolError | undefined
  /** The fields that the schedule adds to the report's statistics. */
  readonly statistics?: Partial<CheckReport['statistics']>
  /** True for a bug-finding search that is interleaved with another search. It then has a {@link scope}. */
  readonly takesTurns?: boolean
  /** The class of runs that the search has covered so far. */
  readonly scope?: Omit<Established, 'properties'>
  readonly stuck?: StallFindings | undefined
  /** By property, the bounds that truncated a run with a pending goal. Set if the schedule checks liveness itself. */
  readonly debts?: ReadonlyMap<string, PendingGoalCuts>
  /** The schedule's own memory use, in addition to the store's. */
  readonly ownBytes?: number
  /** True while the schedule is shrinking or confirming a counterexample. */
  readonly isConcluding?: boolean
  /** In a proof search: the properties proved so far, each with its proof. All others remain `unknown`. */
  readonly proved?: ReadonlyMap<string, ProofReport>
  /** In a proof search: the fault budgets that no step consumes, as values of the `slot` table. */
  readonly unspent?: ReadonlySet<number>
  /** Returns the text of an `unknown` verdict, in place of the default text for random walks. */
  unknownText?(isGoal: boolean): string
  /** True if a time slice ended mid-task. The search then cannot pause or stop, so results never depend on timing. */
  readonly isMidway?: boolean
  /** Does a few milliseconds of work. @param isDue tests whether the current time slice is used up */
  advance(isDue: () => boolean): void
}

export interface SearchCounts {
  readonly distinct: number
  readonly generated: number
  readonly depth: number
  readonly outside: number
  readonly cutByDepth: number
  readonly cutByInFlight: number
  readonly configurations: number
  readonly localSteps: number
  /** Those of the local steps for which no machine had to run. */
  readonly skippedSteps?: number
}

/** The deterministic cost of a search: one unit per successor, 100 per step that had to run a machine, 3 per other step. */
export const workOf = ({
  generated,
  localSteps,
  skippedSteps = 0,
}: Pick<SearchCounts, 'generated' | 'localSteps' | 'skippedSteps'>): number =>
  generated + 100 * (localSteps - skippedSteps) + 3 * skippedSteps
