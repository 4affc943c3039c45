import type { ProtocolError } from '../../../protocols/model/index.js'
import { guaranteesOf } from '../../common/report/guarantees.js'
import type { ReductionReport, StorageReport } from '../../common/report/report.js'
import { workDone } from '../../common/util/workDone.js'
import { type Finding, JudgedStates, propertyOf } from '../properties/index.js'
import {
  type CodedAction,
  copyInto,
  copyOf,
  type States,
  type StateVectors,
  type Successors,
  type VectorPair,
  type Vectors,
  type Views,
} from '../semantics/index.js'
import { Border } from './bounds/border.js'
import { runOf, runThroughOrbits } from './contentRuns/runs.js'
import type { Limits } from './limits.js'
import type { Expander, Reduction, Schedule, SearchCounts, ShownRun, StateStore, StoredPath } from './parts.js'
import { type StepFacts, stepFactsOf } from './stepFacts.js'
import { fingerprintBits, missProbability } from './storage/fingerprints.js'
import { pairOf, pathTo } from './vectorPairs.js'

/** The components of a search. The search calls the factory methods in the order listed here. */
export interface SearchParts<Store, E, S> {
  readonly store: Store
  /** Creates the read-only objects through which properties see a state. */
  readonly views?: Views
  expander(search: Search): E
  reductions(search: Search, expander: E): readonly Reduction[]
  schedule(search: Search, expander: E): S
  /** Chooses the run to show for a finding, after the search. Default: the run by which the search reached it. */
  chooseRun?(
    search: Search,
    finding: Finding,
    onShorter?: (run: ShownRun) => void,
  ): Generator<void, ShownRun | undefined>
}

/** The outcome of a search so far. */
export interface SearchResult {
  /** The search's counts. If `endedInLevel` is true, they cover only the complete BFS levels. */
  readonly counts: SearchCounts
  readonly levelEnds: readonly number[]
  /** Number of states that are not expanded. */
  readonly queue: number
  readonly bytes: number
  /** True if the search stopped mid-level because every property had a verdict. Its extent then depends on threads. */
  readonly endedInLevel: boolean
  /** The fault budgets that some state has consumed, as values of `slot`. Set only by a cluster search. */
  readonly spent?: ReadonlySet<number>
}

/** A search of a state space. It holds the limits, counts and findings, and delegates the rest to `SearchParts`. */
export class Search<
  Store extends StateStore = StateStore,
  E extends Expander = Expander,
  S extends Schedule = Schedule,
> extends JudgedStates {
  readonly store: Store
  readonly expander: E
  readonly reducers: readonly Reduction[]
  readonly schedule: S
  readonly border = new Border(this.model)
  /** The liveness properties that were found violated during the search. */
  readonly livenessViolations = new Set<string>()
  generated = 0
  /** Number of successors outside `within`. */
  outside = 0
  hasInitialStateOutside = false
  /** Number of states at the depth limit that have successors. */
  cutByDepth = 0
  cutByInFlight = 0
  cutByStates = false
  stopped = false
  /** The search pauses before the first BFS level that starts with more states than this. */
  pauseAbove = Number.POSITIVE_INFINITY
  /** {@link stepFacts} as of the level before the depth limit, since the last level's steps depend on message ids. */
  factsAtDepthLimit: StepFacts | undefined
  /** The result of a cluster search. This local search then holds only the runs to its findings. */
  distributedResult: SearchResult | undefined
  /** True if a host of the cluster found steps that take no time. */
  hasInstantStepsElsewhere = false
  /** The state count when the states moved to disk; `asked` if the options demand fingerprints from the start. */
  #exactUntilStateCount: number | 'asked' = 0
  readonly #chooseRun: SearchParts<Store, E, S>['chooseRun']
  readonly #predecessorBuffer: VectorPair

  /** Stores and checks the initial states. @param complete true to continue after every property has a verdict */
  constructor(
    successors: Successors,
    readonly limits: Limits,
    readonly complete: boolean,
    parts: SearchParts<Store, E, S>,
  ) {
    super(successors.model, successors, parts.views)
    workDone.searches++
    this.#predecessorBuffer = copyOf(successors)
    this.#chooseRun = parts.chooseRun
    this.store = parts.store
    this.expander = parts.expander(this)
    this.reducers = parts.reductions(this, this.expander)
    this.store.onRenumber = () => {
      this.judge.forget()
      this.border.forget()
      for (const each of this.reducers) each.forgetConfigurations?.()
    }
    this.#addInitialStates()
    this.stopIfDecided()
    this.schedule = parts.schedule(this, this.expander)
    for (const part of [this.expander, ...this.reducers]) part.begin?.()
  }

  get configurations(): Vectors {
    return this.store.configurations
  }

  get states(): States {
    return this.store
  }

  get bytes(): number {
    const own = this.store.bytes + this.model.bytes + (this.schedule?.ownBytes ?? 0)
    return this.reducers.reduce((sum, { bytes = 0 }) => sum + bytes, own)
  }

  /** For each BFS level, the exclusive end of its range of state ids. Empty unless the search is breadth-first. */
  get levelEnds(): readonly number[] {
    return this.schedule.levelEnds ?? []
  }

  get sampled(): boolean {
    return this.schedule.kind === 'sample'
  }

  /** True if the run by which the search reaches a counterexample or witness is a shortest run. */
  get shortest(): boolean {
    return this.schedule.kind === 'levels' && !guaranteesOf(this).skipsOrders && !this.storage
  }

  /** True if a stored state also represents its copies with shifted times or counters. */
  get isRelative(): boolean {
    return this.reducers.some(({ shiftsNumbers }) => shiftsNumbers)
  }

  /** Report on the reductions in use; `undefined` if there is none. */
  get reductions(): ReductionReport | undefined {
    const reports = this.reducers.flatMap(({ report }) => report ?? [])
    return reports.length > 0 ? Object.assign({}, ...reports.reverse()) : undefined
  }

  /** Report on the storage of states as fingerprints; `undefined` if they are stored exactly. */
  get storage(): StorageReport | undefined {
    const { store, states } = this
    const exactUntil = this.#exactUntilStateCount
    if (exactUntil !== 'asked' && !store.mayMiss) return undefined
    return {
      kind: 'fingerprints',
      bits: fingerprintBits,
      bytesPerState: store.fingerprintBytes / states.size,
      diskBytes: store.files.peakBytes,
      missProbability: missProbability(states.size),
      ...(exactUntil !== 'asked' && { exactUntil }),
    }
  }

  /** True if the search can be read and saved. If not, a few more calls of {@link run} make it consistent. */
  get isConsistent(): boolean {
    return this.expander.isConsistent && !this.reducers.some(({ isBusy }) => isBusy)
  }

  get isPaused(): boolean {
    const { work = this.levelEnds.at(-1) ?? 0, isMidway } = this.schedule
    return work > this.pauseAbove && this.isConsistent && !isMidway
  }

  /** True if all reachable states have been expanded. */
  get done(): boolean {
    return !this.sampled && (this.distributedResult ?? this.schedule).queue === 0
  }

  /** The deferred error of a machine or predicate, unless the same BFS level gave every property a verdict. */
  get error(): ProtocolError | undefined {
    return this.stopped && !this.cutByStates ? undefined : this.schedule.deferredError
  }

  get result(): SearchResult {
    const { levelEnds, bytes, schedule } = this
    const whole = this.stopped && !this.cutByStates ? schedule.levelCounts : undefined
    const counts = whole ?? this.countsNow()
    return this.distributedResult ?? { counts, levelEnds, queue: schedule.queue, bytes, endedInLevel: counts === whole }
  }

  get stepFacts(): StepFacts {
    return this.factsAtDepthLimit ?? stepFactsOf(this.model)
  }

  countsNow(): SearchCounts {
    const { states, generated, schedule, outside, cutByDepth, cutByInFlight, configurations, model } = this
    return {
      distinct: states.size,
      generated,
      depth: schedule.depth,
      outside,
      cutByDepth,
      cutByInFlight,
      configurations: configurations.size,
      localSteps: model.localStates.computed,
      skippedSteps: model.localStates.runs.skipped,
    }
  }

  /**
   * Expands states until none is left, the search stops or pauses, or the clock passes `until`.
   *
   * @param untilConsistent `true` to return as soon as {@link isConsistent}
   * @returns `true` if the search has ended
   * @throws ProtocolError if a machine or predicate fails, or if a reduction is refused
   */
  run(now: () => number, until: number, untilConsistent = false): boolean {
    const { generated } = this
    const { runs } = this.model.localStates
    const isDue = () => now() >= until
    try {
      while (this.schedule.isMidway || !(this.stopped || this.done || this.isPaused)) {
        // A bug-finding search skips identity checks: the main search and the replay of a counterexample make them.
        if (this.schedule.takesTurns) runs.checksIdentities = false
        this.schedule.advance(isDue)
        if (isDue() || (untilConsistent && this.isConsistent)) break
      }
      if (this.schedule.deferredError && (this.done || this.cutByStates)) throw this.schedule.deferredError
      return (this.stopped || this.done) && !this.schedule.isMidway
    } finally {
      runs.checksIdentities = true
      workDone.successors += this.generated - generated
      for (const each of this.reducers) each.verifySlice?.(this.schedule.depth)
    }
  }

  /**
   * Moves the states to disk; see {@link StateStore.compact}.
   * @param why `restart`: an earlier search has run out of memory
   */
  compact(why: 'asked' | 'full' | 'restart'): Generator<number, void> {
    this.#exactUntilStateCount = why === 'asked' ? why : why === 'full' ? this.states.size : 0
    return this.store.compact(why === 'full')
  }

  /** Replaces the counterexamples and witnesses found. Their properties are no longer evaluated. */
  setFindings(findings: readonly Finding[]): void {
    const known = this.findings.map(({ property }) => property)
    this.judge.decide(findings.map(({ property }) => property).filter((property) => !known.includes(property)))
    this.findings.splice(0, Number.POSITIVE_INFINITY, ...findings)
  }

  /** Records a violation of a liveness property. The search stops if every other property has a verdict. */
  recordLivenessViolation(property: string): void {
    this.livenessViolations.add(property)
    this.judge.decide([property])
    this.stopIfDecided()
  }

  stopIfDecided(): void {
    if (!this.complete && this.judge.decided) this.stopped = true
  }

  override afterFinding(): void {
    if (!this.reducers.some(({ finishesLevels }) => finishesLevels)) this.stopIfDecided()
  }

  /** Tests whether the states with this configuration are inside the bound; `undefined` if the messages matter. */
  admitsConfiguration(state: VectorPair, number: number): boolean | undefined {
    const isInside = this.judge.insideWith(number, state.configuration, state.network)
    if (isInside !== false) return isInside
    if (this.border.needsEveryState) return undefined
    this.#evaluateOutsideBound(state, number)
    return false
  }

  /** Tests whether a state is inside the bound, including its messages. @param number its configuration id */
  admitsNetwork(state: VectorPair, number: number): boolean {
    const { judge } = this
    const known = judge.insideWith(number, state.configuration, state.network)
    const isInside = known ?? judge.inside(number, state.configuration, state.network)
    if (known === undefined) this.border.noteRead(state, judge.insideByCount)
    if (!isInside) this.#evaluateOutsideBound(state, number)
    return isInside
  }

  /** Evaluates the properties just outside the bound, where reductions must also preserve what the properties read. */
  #evaluateOutsideBound(state: VectorPair, number: number): void {
    this.border.judge(state, number, this.border.needsEveryState)
    for (const each of this.reducers) each.noteProperties?.(state)
  }

  /** Evaluates the step properties on a step that leaves the bound. See {@link judgeStepTo}. */
  judgeStepLeavingBound(state: number, action: CodedAction, after: VectorPair): boolean {
    this.readState(state, this.#predecessorBuffer.configuration, this.#predecessorBuffer.network)
    for (const each of this.reducers) each.noteStepOut?.(this.#predecessorBuffer, after)
    return this.border.judgeStep(this.#predecessorBuffer, action, after)
  }

  /** True if the state limit leaves room for another state. If not, this method stops the search. */
  hasRoom(): boolean {
    if (this.states.size < (this.limits.states ?? Number.POSITIVE_INFINITY)) return true
    this.cutByStates = this.stopped = true
    return false
  }

  /** The canonical representative of a state under all reductions. */
  representative(of: VectorPair = this.successors): VectorPair {
    let state = of
    for (const each of this.reducers) state = each.represent?.(state) ?? state
    return state
  }

  /** The id of a successor of the loaded state; -1 if the successor is not stored, or if a bound excludes its step. */
  find(state: VectorPair = this.successors): number {
    return this.model.relative?.gaps?.cuts(state) ? -1 : this.store.numberOf(state)
  }

  override load(state: number): void {
    super.load(state)
    this.model.relative?.gaps?.note(this.successors)
  }

  readState(state: number, locals: Int32Array, network: Int32Array): void {
    this.store.read(state, locals, network)
  }

  numberOf(state: VectorPair): number {
    return this.store.numberOf(state)
  }

  /** @param after the successor itself, not its canonical representative under the reductions */
  override judgeStepTo(state: number, action: CodedAction, after: StateVectors): boolean {
    let isSettled = true
    for (const each of this.reducers) {
      if (!each.verifyStep) continue
      this.readState(state, this.#predecessorBuffer.configuration, this.#predecessorBuffer.network)
      if (!each.verifyStep(this.#predecessorBuffer, action, { configuration: after.locals, network: after.network }))
        isSettled = false
    }
    return super.judgeStepTo(state, action, after) && isSettled
  }

  /** The run by which the search has reached a finding. */
  runTo(finding: Finding): ShownRun {
    const unfolding = [this.expander, ...this.reducers].find(({ runTo }) => runTo)
    if (unfolding) return unfolding.runTo!(finding)
    const renaming = this.reducers.find(({ orbitOf }) => orbitOf)
    if (!renaming && this.store.isIndexed) return { run: this, finding }
    const states = pathTo(this.states, finding.state).map((state) => pairOf(this, state))
    if (!renaming) return runOf(this, states, finding)
    const orbits = states.map((state) => renaming.orbitOf!(state))
    return runThroughOrbits(this, orbits, finding, this.schedule.deferredError)
  }

  /** Converts a path of stored states that violates a liveness property to the concrete path to show. */
  shownPath<Path extends StoredPath>(property: string, path: Path): Path | undefined {
    const unfolding = this.reducers.find(({ realPathOf }) => realPathOf)
    if (!unfolding) return path
    const real = unfolding.realPathOf!(property, path)
    return real && { ...path, ...real }
  }

  /** Chooses the run to show for a finding, after the search. See {@link SearchParts.chooseRun}. */
  *chooseRun(finding: Finding, onShorter?: (run: ShownRun) => void): Generator<void, ShownRun | undefined> {
    return this.#chooseRun && (yield* this.#chooseRun(this, finding, onShorter))
  }

  /** The 0-based level of the state whose expansion produced a finding; -1 for a finding in an initial state. */
  levelOfFinding({ property, state, last }: Finding): number {
    const isExpanded = last !== undefined || propertyOf(this.model.protocol, property)!.decidedBy === 'deadlock'
    return pathTo(this.states, state).length - (isExpanded ? 1 : 2)
  }

  #addInitialStates(): void {
    const { successors } = this
    for (const inside of this.initialStates()) {
      const configuration = inside ?? this.configurations.intern(successors.configuration)
      this.generated++
      if (!(this.admitsConfiguration(successors, configuration) ?? this.admitsNetwork(successors, configuration))) {
        this.outside++
        this.hasInitialStateOutside = true
        continue
      }
      for (const each of this.reducers) each.noteBound?.(successors, configuration)
      copyInto(successors, this.representative())
      if (this.find() >= 0) continue
      if (!this.hasRoom()) return
      this.store.add(successors)
      this.judgeInitial(this.states.size - 1, this.configurations.intern(successors.configuration))
      for (const each of this.reducers) each.noteProperties?.(successors)
    }
  }
}
