import type { RandomSearchReport } from '../../../common/report/randomSearch.js'
import { coveredText } from '../../../common/wording/randomSearch.js'
import { grown } from '../../../engine/interning/index.js'
import { propertyOf } from '../../../engine/properties/index.js'
import type { DirectExpander } from '../../../engine/search/directExpander.js'
import type { Schedule } from '../../../engine/search/parts.js'
import type { SearchOptions } from '../../../engine/search/plan.js'
import { Random } from '../../../engine/search/random.js'
import { doubleRunSteps, maxValuesPerStep, newStepWork, workPerSlice } from '../../../engine/search/schedules/slices.js'
import { maxStepsWithoutNew, walkLength } from '../../../engine/search/schedules/walks.js'
import type { Search } from '../../../engine/search/search.js'
import { ActionKind, actorOf, type Step } from '../../../engine/semantics/index.js'
import { RunStepper } from '../deviations/runStepper.js'
import { StuckRuns } from '../deviations/stuckRuns.js'
import { ByzantineWalker } from './byzantineWalker.js'
import { Milestones } from './milestones.js'
import { NoveltyWalker } from './noveltyWalker.js'
import { StatelessWalker } from './statelessWalker.js'
import { type StoredStep, unstoredStepWork, type Walker, type WalkerContext } from './walker.js'

/** The work limit implied by a limit on states, which alone may never be reached: new states can become rare. */
const workLimitForStateLimit = (states = Number.POSITIVE_INFINITY): number => Math.max(1_000_000, 20 * states)

/** A search that samples runs. Its {@link Walker} chooses the steps. */
export class RandomSearch implements Schedule {
  readonly kind = 'sample'
  readonly queue = 0
  /** Looks for liveness violations; `undefined` unless the walker is `randomRuns`. */
  readonly stuck: StuckRuns | undefined
  readonly #walker: Walker
  readonly #statelessWalker: StatelessWalker | undefined
  readonly #milestones: Milestones
  readonly #runCounts = { runs: 0, steps: 0, crashes: 0, timeouts: 0 }
  /** The id of the state being expanded; -1 between runs. */
  #currentStateId = -1
  /** The id of the state whose successors are being stored. */
  #parentStateId = 0
  #successors: StoredStep[] = []
  /** Depth at which each state was first found, in steps. */
  #depthByState: Int32Array<ArrayBuffer>
  #maxDepthReached = 0
  #unstoredSteps = 0
  #stepsWithoutNewState = 0
  #stateCountBeforeStep = 0
  #milestonesPassedBeforeStep = 0

  constructor(
    readonly search: Search,
    readonly expander: DirectExpander,
    readonly options: SearchOptions,
  ) {
    const { seed = 1, milestones, firstRuns = [], member = 'novelty' } = options
    const { model, limits } = search
    model.localStates.runs.twice = doubleRunSteps
    this.#milestones = new Milestones(search, milestones)
    this.#depthByState = new Int32Array(search.states.size + 1024)
    const random = new Random(seed)
    const context: WalkerContext = {
      model,
      random,
      expander,
      start: () => this.#milestones.start(random, this.#depthByState),
      load: (state) => {
        this.#parentStateId = state
        expander.load(state)
      },
      admit: (kind, a, b, step) => this.#storeSuccessor(kind, a, b, step),
      chargeWork: (peeks = 1) => {
        this.#unstoredSteps += peeks
      },
      maxSteps: walkLength(limits),
    }
    if (member === 'randomRuns') {
      this.stuck = new StuckRuns(new RunStepper(context))
      this.#statelessWalker = new StatelessWalker(context, this.stuck, seed, milestones, firstRuns)
    }
    this.#walker = this.#statelessWalker ?? new (member === 'novelty' ? NoveltyWalker : ByzantineWalker)(context)
  }

  get depth(): number {
    return this.#maxDepthReached + 1
  }

  get takesTurns(): boolean {
    return this.options.takesTurns === true
  }

  get work(): number {
    return this.#totalWork - (this.stuck?.excusedWork ?? 0)
  }

  /** The work done so far, in units of about the time that computing one successor takes. */
  get #totalWork(): number {
    const { generated, model } = this.search
    return (
      generated +
      this.#runCounts.steps +
      unstoredStepWork * this.#unstoredSteps +
      newStepWork * model.localStates.computed
    )
  }

  get statistics(): { readonly hunt: RandomSearchReport } {
    const { seed = 1 } = this.options
    const { name } = this.#walker
    const { runs } = this.#runCounts
    const { steps, crashes, timeouts } = this.#statelessWalker?.events ?? this.#runCounts
    const milestones = this.#milestones.report
    return {
      hunt: {
        seed,
        threads: 1,
        runs,
        inRuns: { crashes, timeouts },
        steps,
        members: [{ name, runs, steps }],
        ...(milestones.length > 0 && { milestones }),
        ...(this.#hasFinding && { foundBy: { member: name, seed } }),
      },
    }
  }

  get scope(): NonNullable<Schedule['scope']> {
    const { runs, inRuns } = this.statistics.hunt
    return {
      randomRuns: runs,
      inRandomRuns: inRuns!,
      ...(this.#statelessWalker && { sample: this.#statelessWalker.sample }),
    }
  }

  unknownText(isGoal: boolean): string {
    return coveredText(isGoal, this.statistics.hunt)
  }

  get isConcluding(): boolean {
    return Boolean(this.#statelessWalker?.isConcluding || this.stuck?.isConcluding)
  }

  get ownBytes(): number {
    return this.#statelessWalker?.bytes ?? 0
  }

  get isMidway(): boolean {
    return this.stuck?.stepper.isMidway ?? false
  }

  /** Whether a violation was found. When searches take turns, a witness counts too, so that it reaches a report. */
  get #hasFinding(): boolean {
    const { findings, livenessViolations, model } = this.search
    const counts = (name: string) => this.takesTurns || !propertyOf(model.protocol, name)!.isGoal
    return livenessViolations.size > 0 || findings.some(({ property }) => counts(property))
  }

  advance(isDue: () => boolean): void {
    const { search } = this
    const { values } = search.model
    const end = this.#totalWork + workPerSlice(search)
    do {
      if (!this.isMidway) this.#beginStep()
      const { visits } = values
      this.#walker.expand(this.#currentStateId)
      if (!this.isMidway) this.#endStep()
      // End a run whose step visited too many values. Stateless random runs enforce such a limit themselves.
      if (!this.#statelessWalker && values.visits > visits + maxValuesPerStep) this.#currentStateId = -1
    } while (this.#totalWork < end && !search.stopped && !search.isPaused && !isDue())
  }

  #beginStep(): void {
    if (this.#currentStateId < 0) {
      this.#currentStateId = this.#walker.begin()
      this.#runCounts.runs++
    }
    this.#runCounts.steps++
    this.#stateCountBeforeStep = this.search.states.size
    this.#milestonesPassedBeforeStep = this.#milestones.passed
    this.#parentStateId = this.#currentStateId
    this.#successors = []
  }

  #endStep(): void {
    const { search } = this
    if (!search.complete && this.#hasFinding) search.stopped = true
    this.#currentStateId = this.#walker.next(this.#successors)
    // Stateless random runs store few of their states, so they cannot detect that the state space is exhausted.
    if (this.#statelessWalker) return
    const taken = this.#successors.find(({ state }) => state === this.#currentStateId)
    if (taken?.kind === ActionKind.crash) this.#runCounts.crashes++
    if (taken?.kind === ActionKind.timer && taken.step?.transitions.length) this.#runCounts.timeouts++
    // End the run, so that the next one can start from the new milestone.
    if (this.#milestones.passed > this.#milestonesPassedBeforeStep) this.#currentStateId = -1
    this.#stepsWithoutNewState = search.states.size > this.#stateCountBeforeStep ? 0 : this.#stepsWithoutNewState + 1
    const isSpent = !this.takesTurns && this.#totalWork >= workLimitForStateLimit(this.options.states)
    if (isSpent || this.#stepsWithoutNewState >= maxStepsWithoutNew(search.states.size)) search.stopped = true
  }

  #storeSuccessor(kind: number, a: number, b: number, step: Step | undefined): boolean {
    const { search } = this
    const depth = this.#depthByState[this.#parentStateId] + 1
    // A state at the depth limit is checked, but its successors are not visited.
    if (depth >= (search.limits.depth ?? Number.POSITIVE_INFINITY) || search.stopped) return false
    search.generated++
    const { store } = this.expander
    const { size } = store
    if (!this.expander.admit(kind, a, b)) return false
    const isNew = store.size > size
    const state = isNew ? size : store.selectedNumber
    if (isNew) {
      if (state === this.#depthByState.length) this.#depthByState = grown(this.#depthByState, state)
      this.#depthByState[state] = depth
      this.#maxDepthReached = Math.max(this.#maxDepthReached, depth)
    }
    this.#successors.push({ kind, a, b, step, state, node: actorOf(search.model, kind, a) })
    this.#milestones.noteStep(this.#parentStateId, state)
    return true
  }
}
