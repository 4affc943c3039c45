/** The four parts of a search. `plan.ts` chooses them, and `assemble.ts` builds them. */

import type { ProtocolError } from '../../../protocols/model/index.js'
import type { Established } from '../../common/report/established.js'
import type { ProofReport } from '../../common/report/proof.js'
import type { CheckReport, ReductionReport } from '../../common/report/report.js'
import type { Finding, ReplayableStates } from '../properties/index.js'
import type { CodedAction, MovableNumbers, States, SuccessorSink, VectorPair, Vectors } from '../semantics/index.js'
import type { RecordFiles } from './storage/recordFiles.js'
import type { StateTest } from './vectorPairs.js'

/** Stores the visited states. It numbers them in the order of discovery. */
export interface StateStore extends States {
  readonly configurations: Vectors
  readonly files: RecordFiles
  readonly bytes: number
  /** Has the store reached its largest size, whatever the memory limit is? */
  readonly isFull: boolean
  /** Can the store look up the number of a state? Not after {@link compact}. */
  readonly isIndexed: boolean
  /** May two different states have the same fingerprint? */
  readonly mayMiss: boolean
  readonly fingerprintBytes: number
  /** Called when configurations get new numbers, so that caches with the old ones can be cleared. */
  onRenumber?: () => void
  /** Copies a state into two vectors. */
  read(state: number, locals: Int32Array, network: Int32Array): void
  /** @returns the number of a state; -1 if it is unknown, or if the store has no index */
  numberOf(state: VectorPair): number
  /** Adds an initial state, which is loaded in `successors`. Each expander has a faster way for the others. */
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

/** Computes the successors of states, adds the new ones to the store, and has them judged. */
export interface Expander {
  /** The state that {@link advance} expands next. */
  cursor: number
  /** Are exactly the states before the cursor expanded, and can the store be read? */
  readonly isConsistent: boolean
  /** Called once, after the initial states are stored. */
  begin?(): void
  /** Expands states from the cursor to about `to`, but never `levelEnd` or a later one. */
  advance(to: number, levelEnd: number): void
  /** The run to a finding, if the stored states are no real ones. */
  runTo?(finding: Finding): ShownRun
  /** @param count number of threads, including this one */
  startThreads?(count: number): void
  stopThreads?(): void
  /** After a search without reductions: a faster way to the edges of stored states than `Successors`, if there is one. */
  recordedEdges?(): RecordedEdges | undefined
}

/** The states along the run to a finding. */
export interface StoredRun extends ReplayableStates {
  /** Is no other run to the finding shorter? */
  readonly shortest: boolean
}

/** A run that is shown for a property, and the finding at its end, whose state number refers to the run's store. */
export interface ShownRun {
  readonly run: StoredRun
  readonly finding: Finding
}

/** Step of a loop: the state before it, the action, and the state after it. */
export interface LoopStep {
  readonly from: number
  readonly action: CodedAction
  readonly to: number
}

/** How the last state of a loop differs from its first. */
export interface Recurrence {
  /** The nodes at which messages pile up that are never delivered. */
  readonly backlogs: readonly number[]
  /** Counters that rise in each round. That the loop goes on for ever has then only been probed. */
  readonly rising?: { readonly keys: readonly string[]; readonly numbers: MovableNumbers }
}

/** A run in good weather that misses a goal for ever, by the numbers of its states. */
export interface StuckPath extends Required<StoredPath> {
  readonly property: string
  readonly instance: number
  readonly recurrence: Recurrence
}

export type ViolatingLoop = Pick<StuckPath, 'property' | 'instance' | 'loop'>

/** What a search for stuck systems has found, by property. */
export interface StallFindings {
  /** If so, its model also has local states that no run reaches. */
  readonly hasGoals: boolean
  readonly violations: ReadonlyMap<string, StuckPath>
  readonly suspicions: ReadonlyMap<string, Suspicion>
}

/** A run after which good weather has neither met a goal, nor shown a loop. */
export interface Suspicion {
  /** Those of the run, which has `length` steps, and then some of what follows it. */
  readonly states: readonly number[]
  readonly length: number
  /** The number of continuations with different random choices, of which none has met the goal. */
  readonly runs: number
  /** For how long the goal was awaited, in the model's time. */
  readonly milliseconds: number
}

/** What cuts the runs that owe a goal. */
export interface PendingGoalCuts {
  /** Does one leave `within`? */
  isOutside: boolean
  /** Keys in `timers` of the budgets that one would exceed. */
  readonly timers: Set<string>
}

/** A path from an initial state, by the numbers of its states. */
export interface StoredPath {
  readonly stem: readonly number[]
  /** Repeats for ever. If it is empty, the path stays in its last state. If it is missing, the path ends there. */
  readonly loop?: readonly LoopStep[]
}

/** A path whose numbers refer to the store of a run. */
export interface RealPath extends Required<StoredPath> {
  readonly run: StoredRun
}

/** Edges of one stored state at a time, in the order of `Successors`. */
export interface RecordedEdges {
  /** State to which each edge leads; -1 if it is not stored. */
  readonly targets: Int32Array
  /** `kind`, `a` and `b` of each action. */
  readonly actions: Int32Array
  /** @returns the number of edges; -1 if they are not known */
  expand(state: number): number
}

/** Leaves out states or actions without changing a verdict. The `verify` hooks throw if its conditions do not hold. */
export interface Reduction {
  readonly report?: ReductionReport
  readonly bytes?: number
  /** Does a stored state also stand for equal ones at other times? Then not every path through the store is a run. */
  readonly shiftsNumbers?: boolean
  /** Must the search finish a level in which all properties are decided? Otherwise threads would affect the result. */
  readonly finishesLevels?: boolean
  /** Is the reduction in the middle of work that cannot be checkpointed? */
  readonly isBusy?: boolean
  /** `false` while the stored states rest on assumptions that are not verified. */
  readonly isVerified?: boolean
  /** Work done so far, if the number of states does not tell it. See {@link Schedule.work}. */
  readonly work?: number
  /** Called once, after the initial states are stored. */
  begin?(): void
  /** The state to store in place of another one. The result is valid until the next call. */
  represent?(state: VectorPair): VectorPair
  /** The run to a finding, if a stored state is no successor of its predecessor. */
  runTo?(finding: Finding): ShownRun
  /** The same for a path that violates a liveness property. `undefined` if it may be no path of the protocol. */
  realPathOf?(property: string, path: StoredPath): RealPath | undefined
  /** Makes a test for the states that a stored state represents. */
  orbitOf?(state: VectorPair): StateTest
  /** Called before the search relies on the successors of a state that the core does not expand. */
  verifyState?(state: VectorPair, number: number): void
  /** Called before a step is judged. @returns `false` if the answer depends on the messages in flight */
  verifyStep?(before: VectorPair, action: CodedAction, after: VectorPair): boolean
  /** Called for a step that leaves the bound, if there are properties of steps. */
  noteStepOut?(before: VectorPair, after: VectorPair): void
  /** Called for a successor that `within` excludes, unless the core has computed it. */
  verifyCut?(state: VectorPair): void
  /** Throws if a loop exists only among the reduced states. Yields often. */
  verifyLoop?(violation: ViolatingLoop): Iterable<void>
  /** Called after each slice of the search, even one that has failed. */
  verifySlice?(depth: number): void
  /** Called for a state that `within` is asked about. */
  noteBound?(state: VectorPair, configuration: number): void
  /** Called for a new state that the properties are asked about, even one just beyond the bound. */
  noteProperties?(state: VectorPair): void
  /** Passes the necessary successors of the loaded state to a sink. @returns `false` to leave that to others */
  expand?(state: number, sink: SuccessorSink): boolean
  /** Lets the reduction work in place of {@link Expander.advance}. @returns `false` if it has nothing to do */
  advance?(to: number): boolean
  /** Called at the end of a level. It may move the cursor back to expand states again. */
  afterLevel?(): void
  /** Clears caches keyed by configuration ids, which have changed. See {@link StateStore.onRenumber}. */
  forgetConfigurations?(): void
  /** Numbers that a checkpoint needs besides the core's memory and journal. */
  save?(): readonly number[]
  /** Called when the core's memory is restored, before its journal is replayed. */
  restore?(saved: readonly number[]): void
}

/** Decides which state is expanded next. */
export interface Schedule {
  /** `sample`: only some runs are visited, so a property without a finding is `unknown`. */
  readonly kind: 'levels' | 'depth-first' | 'sample' | 'other'
  /** Number of states on the longest path so far. */
  readonly depth: number
  /** Number of states that wait to be expanded. */
  readonly queue: number
  /** For each level so far, the number after its last state. */
  readonly levelEnds?: readonly number[]
  /** Work done so far. If it is given, `Search.pauseAbove` refers to it, and not to the number of states. */
  readonly work?: number | undefined
  /** Counts at the start of the current level. */
  readonly levelCounts?: SearchCounts | undefined
  /** Error of a machine or predicate that is thrown at the end of the level. */
  readonly deferredError?: ProtocolError | undefined
  /** What the schedule adds to the report. */
  readonly statistics?: Partial<CheckReport['statistics']>
  /** Is it a search for bugs beside another search? Then it has a {@link scope}. */
  readonly takesTurns?: boolean
  /** The runs that it has covered so far. */
  readonly scope?: Omit<Established, 'properties'>
  readonly stuck?: StallFindings | undefined
  /** Present if it judges the liveness properties itself; see `Liveness.debts`. */
  readonly debts?: ReadonlyMap<string, PendingGoalCuts>
  /** Memory that it needs beside the store. */
  readonly ownBytes?: number
  /** Is the schedule shrinking or confirming a run? */
  readonly isConcluding?: boolean
  /** In a search for proofs: the only properties that are known to have no finding, each with the reasons. */
  readonly proved?: ReadonlyMap<string, ProofReport>
  /** In a search for proofs: the budgets that no step draws on, as values of `slot`. */
  readonly unspent?: ReadonlySet<number>
  /** The text of a property without a finding, if it can say more than that of random walks. */
  unknownText?(isGoal: boolean): string
  /** Has the clock broken off its work? Then the search neither pauses nor ends, so that no result depends on the clock. */
  readonly isMidway?: boolean
  /** Does a few milliseconds of work, if steps are as fast as usual. @param isDue is the time of the slice used up? */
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
}

/** Estimated cost of a search, in successors. Unlike its time, this is the same on every computer. */
export const workOf = ({ generated, localSteps }: Pick<SearchCounts, 'generated' | 'localSteps'>): number =>
  generated + 100 * localSteps
