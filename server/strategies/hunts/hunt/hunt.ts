import { minBy } from 'es-toolkit'
import { sumOf } from '../../../common/wire/collections.js'
import type { HuntMilestone, HuntReport } from '../../../common/wire/hunt.js'
import { coveredText, sumOfEvents } from '../../../common/wire/hunt.js'
import { grown } from '../../../engine/interning/index.js'
import { type Finding, propertyOf, type StatePredicate } from '../../../engine/properties/index.js'
import type { DirectExpander } from '../../../engine/search/directExpander.js'
import type { CheckOptions } from '../../../engine/search/options.js'
import type { Schedule } from '../../../engine/search/parts.js'
import type { SearchOptions } from '../../../engine/search/plan.js'
import { Random } from '../../../engine/search/random.js'
import { doubleRunSteps, maxValuesPerStep, newStepWork, workPerSlice } from '../../../engine/search/schedules/slices.js'
import { maxStepsWithoutNew, walkLength } from '../../../engine/search/schedules/walks.js'
import type { Search } from '../../../engine/search/search.js'
import { ActionKind, actorOf, copyOf, type Step, type VectorPair } from '../../../engine/semantics/index.js'
import { Moments } from '../mishaps/moments.js'
import { StuckRuns } from '../mishaps/stuckRuns.js'
import { type HuntContext, look, type Member, type Next } from './member.js'
import { Discoveries, Novelty } from './novelty.js'
import { Persuasion } from './persuasion.js'
import { RandomRuns } from './randomRuns.js'
import { Rounds } from './rounds.js'

/** Length of one member's turn, in units of {@link Hunt.#work}. */
const turn = 10_000

/** Member with its current run. */
interface Hunter {
  readonly member: Member
  /** State that the member expands next; -1 between two runs. */
  state: number
  turns: number
  runs: number
  steps: number
  /** Number of situations and step effects that this member was the first to meet; see {@link Discoveries}. */
  found: number
}

/**
 * One search for bugs, or with `order: 'hunt'` all of them in turn. Then they share the known states and the milestones.
 */
export class Hunt implements Schedule {
  readonly kind = 'sample'
  readonly queue = 0
  /** `undefined` with a reduction, because good weather needs the states as they are. */
  readonly stuck: StuckRuns | undefined
  /** The same seed gives the same hunt. */
  readonly seed: number
  readonly takesTurns: boolean
  readonly #runs: RandomRuns | undefined
  readonly #discoveries: Discoveries
  readonly #hunters: readonly Hunter[]
  readonly #milestones: Milestones
  #next: Next[] = []
  /** Depth at which each state was first found, in steps. */
  #depths: Int32Array<ArrayBuffer>
  #deepest = 0
  #hunter: Hunter
  /** Value of {@link #work} at which the current member's turn ends. The first is that of the random runs. */
  #turnEnd = 48 * turn
  /** Number of situations and step effects known before the current turn; see {@link Discoveries}. */
  #known = 0
  readonly #news = new News()
  /** Name of the member that found the first violation. */
  #foundBy: string | undefined
  /** State that is expanded. */
  #from = 0
  /** Limit on the number of steps to a state. */
  readonly #maxSteps: number
  /** The crashes and timeouts of all members but the random runs. */
  readonly #events = { crashes: 0, timeouts: 0 }
  /** Has an earlier version had a bug, which measures the random runs? */
  readonly #isOfFix: boolean
  #steps = 0
  #looks = 0
  #stepsWithoutNew = 0
  /** Numbers of states and of passed milestones before the current step. */
  #statesBefore = 0
  #passedBefore = 0

  constructor(
    readonly search: Search,
    readonly expander: DirectExpander,
    { seed = 1, milestones, takesTurns, firstRuns, member }: SearchOptions,
  ) {
    this.seed = seed
    this.takesTurns = takesTurns === true
    this.#isOfFix = firstRuns !== undefined
    const { model, limits } = search
    model.localStates.runs.twice = doubleRunSteps
    this.#discoveries = new Discoveries(model)
    this.#milestones = new Milestones(search, milestones)
    this.#depths = new Int32Array(search.states.size + 1024)
    const random = new Random(seed)
    const hunt: HuntContext = {
      model,
      random,
      expander,
      start: () => this.#milestones.start(random, this.#depths),
      load: (state) => {
        this.#from = state
        expander.load(state)
      },
      admit: (kind, a, b, step) => this.#admit(kind, a, b, step),
      charge: (looks = 1) => {
        this.#looks += looks
      },
      length: walkLength(limits),
    }
    this.#maxSteps = (limits.depth ?? Number.POSITIVE_INFINITY) - 1
    for (let state = 0; state < search.states.size; state++) {
      this.search.load(state)
      this.#discoveries.meet(this.search.successors.configuration, undefined)
    }
    const stuck = search.reducers.length === 0 ? new StuckRuns(new Moments(hunt)) : undefined
    const isWanted = (name: SearchOptions['member']) => (member ?? name) === name
    if (stuck && isWanted('randomRuns')) this.#runs = new RandomRuns(hunt, stuck, seed, milestones, firstRuns ?? [])
    const members = [
      this.#runs,
      isWanted('rounds') && new Rounds(hunt),
      isWanted('novelty') && new Novelty(hunt),
      // A reduction would rename or shift the states between the steps of a plan.
      isWanted('persuasion') && stuck && model.lies.length > 0 && new Persuasion(hunt),
    ].flatMap((each): Member | [] => each || [])
    this.stuck = stuck
    this.#hunters = members.map((member) => ({ member, state: -1, turns: 0, runs: 0, steps: 0, found: 0 }))
    this.#hunter = this.#hunters[0]
  }

  get depth(): number {
    return this.#deepest + 1
  }

  /** A hunt that the author has asked for does not pause for other searches. */
  get work(): number | undefined {
    return this.takesTurns ? this.#work - (this.stuck?.excusedWork ?? 0) : undefined
  }

  /** Work done so far. One unit is about the time that it takes to compute one successor. */
  get #work(): number {
    return (
      this.search.generated + this.#steps + look * this.#looks + newStepWork * this.search.model.localStates.computed
    )
  }

  get statistics(): { readonly hunt: HuntReport } {
    return { hunt: this.#covered }
  }

  get scope(): Schedule['scope'] {
    const { runs, inRuns } = this.#covered
    return {
      randomRuns: runs,
      inRandomRuns: inRuns!,
      ...((this.takesTurns || this.#isOfFix) && this.#runs && { sample: this.#runs.sample }),
    }
  }

  unknownText(isGoal: boolean): string {
    return coveredText(isGoal, this.#covered, this.search.result.counts.distinct)
  }

  get #covered(): HuntReport {
    const members = this.#hunters.map(({ member, runs, steps, found }) => ({
      name: member.name,
      runs,
      steps: member === this.#runs ? this.#runs.events.steps : steps,
      found,
    }))
    const milestones = this.#milestones.report
    return {
      seed: this.seed,
      threads: 1,
      runs: sumOf(members, ({ runs }) => runs),
      inRuns: sumOfEvents([this.#events, ...(this.#runs ? [this.#runs.events] : [])]),
      steps: sumOf(members, ({ steps }) => steps),
      members,
      ...(milestones.length > 0 && { milestones }),
      news: this.#news.tenths(this.#discoveries.size),
      ...(this.#foundBy && { foundBy: { member: this.#foundBy, seed: this.seed } }),
    }
  }

  get isConcluding(): boolean {
    return Boolean(this.#runs?.isConcluding || this.stuck?.isConcluding)
  }

  get ownBytes(): number {
    return this.#runs?.bytes ?? 0
  }

  get isMidway(): boolean {
    return this.stuck?.moments.isMidway ?? false
  }

  advance(isDue: () => boolean): void {
    const { search } = this
    const end = this.#work + workPerSlice(search)
    do {
      if (!this.isMidway) this.#beginStep()
      const { visits } = search.model.values
      this.#hunter.member.expand(this.#hunter.state)
      const isTooLarge =
        search.model.values.visits > visits + maxValuesPerStep &&
        !this.isConcluding &&
        this.#hunter.member !== this.#runs
      if (isTooLarge && this.stuck) this.stuck.moments.isMidway = false
      if (!this.isMidway) this.#endStep()
      if (isTooLarge) this.#hunter.state = -1
    } while (this.#work < end && !search.stopped && !search.isPaused && !isDue())
  }

  #beginStep(): void {
    if (this.#work >= this.#turnEnd && !this.isConcluding) this.#changeTurns()
    const hunter = this.#hunter
    if (hunter.state < 0) {
      hunter.state = hunter.member.begin()
      hunter.runs++
    }
    hunter.steps++
    this.#steps++
    this.#statesBefore = this.search.states.size
    this.#passedBefore = this.#milestones.passed
    this.#from = hunter.state
    this.#next = []
  }

  #endStep(): void {
    const hunter = this.#hunter
    this.#lookAtFindings()
    hunter.state = hunter.member.next(this.#next)
    const taken = this.#next.find(({ state }) => state === hunter.state)
    if (taken?.kind === ActionKind.crash) this.#events.crashes++
    if (taken?.kind === ActionKind.timer && taken.step?.transitions.length) this.#events.timeouts++
    // Long runs would be slow to make use of a new milestone.
    if (this.#milestones.passed > this.#passedBefore) for (const each of this.#hunters) each.state = -1
    // Only the other members can tell that no state is left.
    if (hunter.member === this.#runs) return
    this.#stepsWithoutNew = this.search.states.size > this.#statesBefore ? 0 : this.#stepsWithoutNew + 1
    if (this.#stepsWithoutNew >= maxStepsWithoutNew(this.search.states.size)) this.search.stopped = true
  }

  #admit(kind: number, a: number, b: number, step: Step | undefined): boolean {
    // A state at the limit on depth is judged, but its successors are not visited.
    if (this.#depths[this.#from] >= this.#maxSteps || this.search.stopped) return false
    this.search.generated++
    const { store } = this.expander
    const { size } = store
    if (!this.expander.admit(kind, a, b)) return false
    const isNew = store.size > size
    const state = isNew ? this.#enter(size) : store.selectedNumber
    if (isNew) this.#discoveries.meet(this.search.successors.configuration, step)
    this.#next.push({ kind, a, b, step, state, isNew, node: actorOf(this.search.model, kind, a) })
    this.#milestones.noteStep(this.#from, state)
    return true
  }

  /** Takes note of the depth of a new state. */
  #enter(state: number): number {
    if (state === this.#depths.length) this.#depths = grown(this.#depths, state)
    const depth = this.#depths[this.#from] + 1
    this.#depths[state] = depth
    if (depth > this.#deepest) this.#deepest = depth
    return state
  }

  #changeTurns(): void {
    const known = this.#discoveries.size
    this.#hunter.found += known - this.#known
    this.#hunter.turns++
    this.#news.note(known)
    this.#known = known
    this.#hunter = minBy(this.#hunters, ({ turns, member }) => turns / member.weight)!
    this.#turnEnd = this.#work + turn
  }

  /** Ends the hunt at the first violation, if there is one. */
  #lookAtFindings(): void {
    const { findings, violatedOnPaths, model } = this.search
    if (this.#foundBy !== undefined) return
    // Beside other searches, a witness counts only once it is in a report.
    const counts = ({ property }: Finding) => this.takesTurns || !propertyOf(model.protocol, property)!.isGoal
    if (violatedOnPaths.size === 0 && !findings.some(counts)) return
    this.#foundBy = this.#hunter.member.name
    if (!this.search.complete) this.search.stopped = true
  }
}

/** Largest number of samples. If there are more, every other one is dropped. */
const maxSamples = 400

/** Records how many new situations and step effects a hunt finds over time; see `Discoveries`. */
class News {
  /** Running total of discoveries, sampled every `#every` turns. */
  #sums: number[] = []
  #every = 1
  #calls = 0

  /** Called after each turn. @param sum number of situations and step effects known so far */
  note(sum: number): void {
    if (++this.#calls % this.#every !== 0) return
    this.#sums.push(sum)
    if (this.#sums.length < maxSamples) return
    this.#sums = this.#sums.filter((_, index) => index % 2 === 1)
    this.#every *= 2
  }

  /** Number of discoveries in each tenth of the hunt. @param last their total at the end */
  tenths(last: number): number[] {
    const sums = [...this.#sums, last]
    const at = (tenth: number) => (tenth === 0 ? 0 : sums[Math.ceil((tenth * sums.length) / 10) - 1])
    return Array.from({ length: 10 }, (_, tenth) => at(tenth + 1) - at(tenth))
  }
}

/** Tracks how many of the author's milestones the runs of a hunt have passed in turn, and lets runs begin there. */
class Milestones {
  readonly #predicates: readonly StatePredicate[]
  /** The initial states; then, for each milestone that was passed, the states in which a run has passed it. */
  readonly #stages: number[][] = [[]]
  /** By state: 1 + the most milestones that a known run to it has passed; 0 if the state is new. */
  #marks = new Int32Array(1024)
  readonly #vectors: VectorPair

  /** @param search a search at its initial states */
  constructor(
    readonly search: Search,
    milestones: CheckOptions['milestones'] = {},
  ) {
    this.#predicates = Object.entries(milestones).map(([name, predicate]) => search.judge.predicate(name, predicate))
    this.#vectors = copyOf(search.successors)
    for (let state = 0; state < search.states.size; state++) {
      this.#stages[0].push(state)
      this.#arrive(state, 0)
    }
  }

  /** Number of milestones that the furthest run has passed. */
  get passed(): number {
    return this.#stages.length - 1
  }

  get report(): HuntMilestone[] {
    return this.#predicates.map(({ name }, index) => ({ name, states: this.#stages[index + 1]?.length ?? 0 }))
  }

  noteStep(from: number, to: number): void {
    if (this.#predicates.length > 0) this.#arrive(to, this.#marks[from] - 1)
  }

  /**
   * Draws the first state of a run. The furthest milestone gets most runs, but never all, because it may be a dead end.
   * Of a few states there, the nearest one wins, since it has spent least of the budgets.
   *
   * @param depths by state: the number of steps to it
   */
  start(random: Random, depths: Int32Array): number {
    const stage = this.passed > 0 && random.below(2) === 0 ? random.below(this.passed + 1) : this.passed
    const states = this.#stages[stage]
    if (states.length === 1) return states[0]
    const drawn = Array.from({ length: 1 << random.below(6) }, () => states[random.below(states.length)])
    return drawn.reduce((best, each) => (depths[each] < depths[best] ? each : best))
  }

  /** @param before number of milestones that the run has passed before the state */
  #arrive(state: number, before: number): void {
    if (state >= this.#marks.length) this.#marks = grown(this.#marks, this.#marks.length, state + 1)
    if (this.#marks[state] > before) return
    const { configuration, network } = this.#vectors
    this.search.readState(state, configuration, network)
    let passed = before
    while (this.#predicates[passed]?.at(this.search.states.configuration(state), configuration, network)) {
      this.#stages[++passed] ??= []
      this.#stages[passed].push(state)
    }
    this.#marks[state] = passed + 1
  }
}
