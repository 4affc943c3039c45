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
import { QuorumRoundWalker } from './quorumRoundWalker.js'
import { StatelessWalker } from './statelessWalker.js'
import { peekWork, type StoredStep, type Walker, type WalkerContext } from './walker.js'

/** New states may become ever rarer, and random runs store none, so a limit on states also has to limit the work. */
const maxWorkFor = (states = Number.POSITIVE_INFINITY): number => Math.max(1_000_000, 20 * states)

/** A search that samples runs. Its {@link Walker} chooses the steps. */
export class RandomSearch implements Schedule {
  readonly kind = 'sample'
  readonly queue = 0
  /** Looks for liveness violations. Only the `randomRuns` walker has it. */
  readonly stuck: StuckRuns | undefined
  readonly #walker: Walker
  readonly #runs: StatelessWalker | undefined
  readonly #milestones: Milestones
  readonly #counts = { runs: 0, steps: 0, crashes: 0, timeouts: 0 }
  /** The state being expanded; -1 between runs. */
  #state = -1
  /** The state whose successors are admitted. */
  #from = 0
  #successors: StoredStep[] = []
  /** Depth at which each state was first found, in steps. */
  #depths: Int32Array<ArrayBuffer>
  #deepest = 0
  #peeks = 0
  #stepsWithoutNew = 0
  /** Numbers of states and of passed milestones before the current step. */
  #statesBefore = 0
  #passedBefore = 0

  constructor(
    readonly search: Search,
    readonly expander: DirectExpander,
    readonly options: SearchOptions,
  ) {
    const { seed = 1, milestones, firstRuns = [], member = 'novelty' } = options
    const { model, limits } = search
    model.localStates.runs.twice = doubleRunSteps
    this.#milestones = new Milestones(search, milestones)
    this.#depths = new Int32Array(search.states.size + 1024)
    const random = new Random(seed)
    const context: WalkerContext = {
      model,
      random,
      expander,
      start: () => this.#milestones.start(random, this.#depths),
      load: (state) => {
        this.#from = state
        expander.load(state)
      },
      admit: (kind, a, b, step) => this.#admit(kind, a, b, step),
      chargeWork: (peeks = 1) => {
        this.#peeks += peeks
      },
      maxSteps: walkLength(limits),
    }
    if (member === 'randomRuns') {
      this.stuck = new StuckRuns(new RunStepper(context))
      this.#runs = new StatelessWalker(context, this.stuck, seed, milestones, firstRuns)
    }
    this.#walker =
      this.#runs ??
      new (member === 'rounds' ? QuorumRoundWalker : member === 'novelty' ? NoveltyWalker : ByzantineWalker)(context)
  }

  get depth(): number {
    return this.#deepest + 1
  }

  get takesTurns(): boolean {
    return this.options.takesTurns === true
  }

  get work(): number {
    return this.#work - (this.stuck?.excusedWork ?? 0)
  }

  /** One unit is about the time that it takes to compute one successor. */
  get #work(): number {
    const { generated, model } = this.search
    return generated + this.#counts.steps + peekWork * this.#peeks + newStepWork * model.localStates.computed
  }

  get statistics(): { readonly hunt: RandomSearchReport } {
    const { seed = 1 } = this.options
    const { name } = this.#walker
    const { runs } = this.#counts
    const { steps, crashes, timeouts } = this.#runs?.events ?? this.#counts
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
        ...(this.#hasFound && { foundBy: { member: name, seed } }),
      },
    }
  }

  get scope(): NonNullable<Schedule['scope']> {
    const { runs, inRuns } = this.statistics.hunt
    return { randomRuns: runs, inRandomRuns: inRuns!, ...(this.#runs && { sample: this.#runs.sample }) }
  }

  unknownText(isGoal: boolean): string {
    return coveredText(isGoal, this.statistics.hunt)
  }

  get isConcluding(): boolean {
    return Boolean(this.#runs?.isConcluding || this.stuck?.isConcluding)
  }

  get ownBytes(): number {
    return this.#runs?.bytes ?? 0
  }

  get isMidway(): boolean {
    return this.stuck?.stepper.isMidway ?? false
  }

  /** When taking turns with other searches, it also stops at a witness, which only counts once it is in a report. */
  get #hasFound(): boolean {
    const { findings, violatedOnPaths, model } = this.search
    const counts = (name: string) => this.takesTurns || !propertyOf(model.protocol, name)!.isGoal
    return violatedOnPaths.size > 0 || findings.some(({ property }) => counts(property))
  }

  advance(isDue: () => boolean): void {
    const { search } = this
    const { values } = search.model
    const end = this.#work + workPerSlice(search)
    do {
      if (!this.isMidway) this.#beginStep()
      const { visits } = values
      this.#walker.expand(this.#state)
      if (!this.isMidway) this.#endStep()
      // Random runs have a limit of their own.
      if (!this.#runs && values.visits > visits + maxValuesPerStep) this.#state = -1
    } while (this.#work < end && !search.stopped && !search.isPaused && !isDue())
  }

  #beginStep(): void {
    if (this.#state < 0) {
      this.#state = this.#walker.begin()
      this.#counts.runs++
    }
    this.#counts.steps++
    this.#statesBefore = this.search.states.size
    this.#passedBefore = this.#milestones.passed
    this.#from = this.#state
    this.#successors = []
  }

  #endStep(): void {
    const { search } = this
    if (!search.complete && this.#hasFound) search.stopped = true
    this.#state = this.#walker.next(this.#successors)
    // Random runs store few of their states, so they cannot detect that the state space is exhausted.
    if (this.#runs) return
    const taken = this.#successors.find(({ state }) => state === this.#state)
    if (taken?.kind === ActionKind.crash) this.#counts.crashes++
    if (taken?.kind === ActionKind.timer && taken.step?.transitions.length) this.#counts.timeouts++
    // End the run, so that the next one can start from the new milestone.
    if (this.#milestones.passed > this.#passedBefore) this.#state = -1
    this.#stepsWithoutNew = search.states.size > this.#statesBefore ? 0 : this.#stepsWithoutNew + 1
    const isSpent = !this.takesTurns && this.#work >= maxWorkFor(this.options.states)
    if (isSpent || this.#stepsWithoutNew >= maxStepsWithoutNew(search.states.size)) search.stopped = true
  }

  #admit(kind: number, a: number, b: number, step: Step | undefined): boolean {
    const { search } = this
    const depth = this.#depths[this.#from] + 1
    // A state at the depth limit is checked, but its successors are not visited.
    if (depth >= (search.limits.depth ?? Number.POSITIVE_INFINITY) || search.stopped) return false
    search.generated++
    const { store } = this.expander
    const { size } = store
    if (!this.expander.admit(kind, a, b)) return false
    const isNew = store.size > size
    const state = isNew ? size : store.selectedNumber
    if (isNew) {
      if (state === this.#depths.length) this.#depths = grown(this.#depths, state)
      this.#depths[state] = depth
      this.#deepest = Math.max(this.#deepest, depth)
    }
    this.#successors.push({ kind, a, b, step, state, node: actorOf(search.model, kind, a) })
    this.#milestones.noteStep(this.#from, state)
    return true
  }
}
