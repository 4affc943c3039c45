import { type Action, type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { listed } from '../../common/util/amounts.js'
import { sumOf } from '../../common/util/collections.js'
import { eventText, stateText } from '../../common/wording/values.js'
import { clockReads, Restart, Speculation, TimedOut } from '../../engine/confinement/index.js'
import { PairMemo } from '../../engine/interning/index.js'
import { largestByKey } from '../../engine/search/growth/numbersByKey.js'
import {
  beyondContext,
  type Cause,
  DisplacedSteps,
  type Displacement,
  displacedView,
  type Model,
  type MovableNumbers,
  type Relative,
  RoleViews,
  type States,
  statesText,
  type VectorPair,
} from '../../engine/semantics/index.js'
import { ProbeSites } from './probeSites.js'
import { ShiftValues } from './shiftValues.js'
import { dependenceOnAge, type ProbedCode } from './shortHorizon.js'

/** Thrown if a machine or property does more with growing numbers than raise and compare them. */
export class GrowingRefused extends ProtocolError {
  constructor(
    { name, growing }: Protocol,
    readonly facts: ShiftDependence,
  ) {
    super(
      `"${name}": \`growing\` does not fit ${listed(growing!.keys)}: ${facts.what}. Numbers that only grow start at 1, are only ` +
        'compared with one another, and are only raised; 0 stands for none. Fix this, or remove `growing`. ' +
        'If the code takes them modulo n, as in `round % n`, set `growing.period` to n.',
    )
  }
}

export interface ShiftDependence {
  /** A clause that describes the behaviour which depends on the size of the numbers. */
  readonly what: string
  /** The property or condition that shows this behaviour. */
  readonly property?: string | undefined
  /** The context or message keys to which the offending step copies a growing number. */
  readonly copiedTo?: readonly string[] | undefined
  /** Whether the behaviour depends only on the width of a gap between two counters; see `WideGaps`. */
  readonly isAboutGap?: boolean
  /** Whether the only problem is that dead letters are ignored. */
  readonly needsDeadLetters?: boolean
}

/** A step or function that behaves differently once times or growing numbers are shifted. */
interface DependentCode extends Pick<ShiftDependence, 'property' | 'copiedTo'> {
  readonly subject: string
  /** What the step or function does differently, as a verb phrase for the error message. */
  readonly does: string
}

/** Code that has to behave the same after each of some displacements. */
interface Probe {
  readonly code: ProbedCode
  readonly displacements: readonly Displacement[]
  readonly describe: (by: Displacement) => DependentCode
  /** The size of the search when it met the code. */
  readonly states: number
}

/** A shift so large that any number which moves by exactly this much must derive from a growing number. */
const largeShift = 2 ** 20

/**
 * Number of shifts tried for a step or state function that resembles an earlier one: `shiftsBeforeLimit` at first, and
 * `shiftsAfterLimit` once {@link maxTries} is reached.
 */
const shiftsBeforeLimit = { steps: 16, functions: 2 }
const shiftsAfterLimit = { steps: 2, functions: 1 }
/** After this many shifts in total, even new kinds of steps and states get only a few shifts. Tests lower it. */
export const maxTries = { steps: 40_000, functions: 10_000 }
/** After {@link maxTries}, only every 8th transition is tried. */
const transitionStride = 8

const toZero: Displacement = (number) => -number
const unmoved: Displacement = () => 0

/**
 * Skips the reruns of code that reads no time or growing number. It still consumes its displacements, because the ids
 * of observer states, which checkpoints store, depend on the later ones.
 */
function* unlessIndependent(readsNoNumbers: boolean, displacements: Iterable<Displacement>): Iterable<Displacement> {
  for (const by of displacements) if (!readsNoNumbers) yield by
}

/** Views that also record whether a function has ever read a clock. */
class ClockWatchingViews extends RoleViews {
  isClockRead = false

  protected override clockOf(local: number): number {
    this.isClockRead = true
    return super.clockOf(local)
  }
}

export class ShiftInvariance {
  readonly #shiftsTried = { steps: 0, functions: 0, stepsAndCuts: 0 }
  /** Number of transitions seen since {@link maxTries} was reached, for sampling them. */
  #lateTransitions = 0
  readonly #relative: Relative
  readonly #numbers: MovableNumbers
  readonly #shiftValues: ShiftValues
  readonly #steps: DisplacedSteps
  readonly #views: ClockWatchingViews
  readonly #sites: ProbeSites
  readonly #speculation = new Speculation()
  /** The probes that have not run yet. They wait only during {@link inOneBatch}. */
  #pending: Probe[] = []
  #isInBatch = false
  readonly #erasedLocalTexts: string[] = []
  /** Kinds of steps and states already tried with all displacements. A kind ignores times, growing numbers and ids. */
  readonly #fullyTestedKinds = new Set<string>()
  /** For each configuration: whether the state functions passed without reading the network, so need no retest. */
  readonly #isVerifiedAt: boolean[] = []
  /** For each observer: the pairs of an observer state and a step's observations that were already tested. */
  readonly #testedObservations: readonly PairMemo[]

  constructor(
    readonly model: Model,
    readonly states: States,
  ) {
    this.#relative = model.relative!
    this.#numbers = this.#relative.parts.numbers
    this.#shiftValues = new ShiftValues(model)
    this.#steps = new DisplacedSteps(model, this.#numbers)
    this.#views = new ClockWatchingViews(model)
    this.#testedObservations = model.observers.all.map(() => new PairMemo())
    this.#sites = new ProbeSites(model)
    this.#verifyExternalEvents()
  }

  /** Fails if an input or a Byzantine message holds a time or growing number, which would not shift with the rest. */
  #verifyExternalEvents(): void {
    const { lies, inputs, envelopes } = this.model
    const events = [...lies.map(({ envelope }) => envelopes.all[envelope].sent), ...inputs.map(({ event }) => event)]
    for (const event of events) {
      if (this.#numbers.in(event).length > 0)
        this.#rejectReduction({ what: `"${event.type}" comes from outside with one of them` })
    }
  }

  #rejectReduction(dependence: ShiftDependence): never {
    // An earlier failure comes first.
    this.#runPending()
    const { protocol, times } = this.model
    throw times ? new Restart({ kind: 'dates' }) : new GrowingRefused(protocol, dependence)
  }

  /** Fails if a function reads `messages` while states that differ only in dead letters are being merged. */
  #verifyReads(): void {
    if (this.#relative.parts.ignoresDeadLetters && this.#views.networkRead)
      this.#rejectReduction({ what: 'a function reads `messages`', needsDeadLetters: true })
  }

  /** Fails if a step lowers a counter, or raises it so far that the result depends on the exact width of a gap. */
  #verifyRises(given: readonly number[], results: readonly number[], property?: string): void {
    if (this.#relative.gaps?.mayLeap(given, results))
      this.#rejectReduction({ what: 'a step lowers one of them, or raises it by too much', property, isAboutGap: true })
  }

  get pendingRuns(): number {
    return sumOf(this.#pending, ({ displacements }) => displacements.length)
  }

  /** Runs the probes that `work` asks for when it has ended, because a timeout costs more than most probes. */
  inOneBatch(work: () => void): void {
    this.#isInBatch = true
    try {
      work()
    } finally {
      this.#isInBatch = false
      this.#runPending()
    }
  }

  /** Fails if code behaves differently after one of the displacements. */
  #verifySameBehaviour(code: ProbedCode, shifts: Iterable<Displacement>, describe: Probe['describe']): void {
    const displacements = [...shifts]
    if (displacements.length > 0) this.#pending.push({ code, displacements, describe, states: this.states.size })
    if (!this.#isInBatch) this.#runPending()
  }

  #runPending(): void {
    if (this.#pending.length === 0) return
    const trials = this.#pending.values().flatMap((probe) => probe.displacements.map((by) => ({ probe, by })))
    this.#pending = []
    try {
      const failed = this.#speculation.find(trials, ({ probe, by }) => probe.code.differs(by))
      if (!failed) {
        this.#verifyReads()
        return
      }
      const { probe, by } = failed
      const { subject, does, ...more } = probe.describe(by)
      const onAge = this.model.times && this.#speculation.run(() => dependenceOnAge(this.model, probe.code, by))
      if (onAge) throw new Restart({ kind: 'dates', shortHorizon: { ...onAge, subject, states: probe.states } })
      const isAboutGap = by(Number.NEGATIVE_INFINITY) !== by(Number.POSITIVE_INFINITY)
      const change = isAboutGap ? 'two of them are further apart' : `all of them are ${by(1)} larger`
      this.#rejectReduction({ what: `${subject} ${does} if ${change}`, isAboutGap, ...more })
    } catch (error) {
      if (!(error instanceof TimedOut && error.isStuck)) throw error
      this.#rejectReduction({ what: `${error.message} if all of them are larger` })
    }
  }

  /**
   * Verifies that machines and properties behave the same in a state if its times or growing numbers are shifted.
   *
   * @param state normal form of a state
   * @param number id of the state's configuration
   * @throws Restart, or ProtocolError
   */
  compareState(state: VectorPair, number: number): void {
    this.#sites.forEachNewStep(state, (local, cause) => this.#compareStep(local, cause))
    if (this.#sites.stateFunctions.length > 0 && !this.#isVerifiedAt[number]) this.#compareFunctions(state, number)
  }

  #compareStep(local: number, cause: Cause): void {
    const { parts } = this.#relative
    const event = this.#sites.eventOf(local, cause)
    const own = [...parts.ofLocal(local), ...this.#numbers.in(event)]
    const reads = clockReads()
    const expected = this.#speculation.calibrate(() => this.#steps.run(local, cause))
    const hasNone = !this.#holdsNumbers(local) && clockReads() === reads && this.#numbers.in(expected).length === 0
    if (hasNone && this.#numbers.in(event).length === 0) return
    const readsNoNumbers = hasNone && typeof cause === 'object' && !this.#steps.readsNumbersOf(local, cause)
    const kind = () => `${this.#erasedLocal(local)} ${this.#erasedText(event)}`
    const displacements = this.#shiftsToTry('steps', kind, own)
    this.#verifySameBehaviour(
      {
        own,
        differs: (by) => !this.#numbers.isMoved(expected, this.#steps.run(local, cause, by), by),
        run: (numbers, by) => new DisplacedSteps(this.model, numbers).take(local, cause, by),
      },
      unlessIndependent(readsNoNumbers, displacements),
      () => ({
        subject: `${this.#describeStep(local, cause)}, the machine`,
        does: 'does something else',
        copiedTo: this.#relative.gaps && this.#keysShiftedWithCounters(local, cause, expected),
      }),
    )
    this.#verifyRises(own, this.#numbers.in(expected))
  }

  /** The keys in a step's result whose numbers shift along with the growing numbers. */
  #keysShiftedWithCounters(local: number, cause: Cause, expected: unknown): string[] {
    const distance = largeShift * (this.model.protocol.growing!.period ?? 1)
    const moved = this.#speculation.run(() => this.#steps.run(local, cause, () => distance))
    const before = largestByKey(this.model, expected)
    return [...largestByKey(this.model, moved)].flatMap(([key, number]) =>
      number - (before.get(key) ?? number) === distance ? key : [],
    )
  }

  /** Whether a local state holds a time or a growing number, other than its clock. */
  #holdsNumbers(local: number): boolean {
    const { parts } = this.#relative
    return parts.ofLocal(local).length > (parts.hasClocks ? 1 : 0)
  }

  #describeStep(local: number, cause: Cause): string {
    const { node, chart, timers } = this.model.localStates.all[local]
    const { id } = this.model.nodes[node]
    if (cause === 'restart') return `when ${id} starts again`
    const state = stateText(chart?.value ?? {})
    const where = `${id}${state && ` in state ${state}`}`
    return typeof cause === 'number'
      ? `when the timer ${timers[cause].name} of ${where} fires`
      : `when ${where} gets ${eventText(cause)}`
  }

  /** Text of a local state, with times, growing numbers and node ids erased. */
  #erasedLocal(local: number): string {
    let text = this.#erasedLocalTexts[local]
    if (text === undefined) {
      const { node, chart, context } = this.model.localStates.all[local]
      const { role } = this.model.nodes[node]
      text = `${role} ${chart && statesText(chart._nodes)} ${this.#erasedText([context, beyondContext(chart)])}`
      this.#erasedLocalTexts[local] = text
    }
    return text
  }

  /** Text of a value, with times, growing numbers and node ids erased. */
  #erasedText(value: unknown): string {
    const period = this.model.protocol.growing?.period
    // Keep remainders, because a shift by whole periods only reaches numbers with the same remainder.
    const erase: Displacement = period ? (number) => (number % period) - number : toZero
    const { key } = this.model.values.of(this.#numbers.moved(value, erase))
    return this.model.nodes.reduce((text, { id }) => text.replaceAll(id, '@'), key)
  }

  /**
   * Yields shifts of all times and growing numbers. Code that only adds and compares them behaves the same after each.
   *
   * @param of the code to probe: a machine's step, or the predicates that read a state
   * @param kindOf returns the text of the step or state, with times, growing numbers and node ids erased
   * @param own all times or growing numbers that the code can see
   */
  *#shiftsToTry(of: 'steps' | 'functions', kindOf: () => string, own: readonly number[]): Iterable<Displacement> {
    const shifts = this.#shiftValues.shiftsOf(own, 0)
    const isEarly = this.#shiftsTried[of] < maxTries[of]
    // The kind includes how many distinct numbers the code sees: a faulty comparison shows only with two.
    const spread = this.model.times ? shifts.ages.length : `${new Set(own).size} ${shifts.ages.length}`
    const kind = isEarly ? `${spread} ${kindOf()}` : ''
    const isNew = isEarly && !this.#fullyTestedKinds.has(kind)
    if (isNew) this.#fullyTestedKinds.add(kind)
    const count = (isEarly ? shiftsBeforeLimit : shiftsAfterLimit)[of]
    for (const by of isNew ? this.#shiftValues.allShifts(shifts) : this.#shiftValues.nextShifts(count, shifts)) {
      this.#shiftsTried[of]++
      yield by
    }
  }

  /**
   * Yields all shifts for a new kind of transition or excluded state. These are counted apart and leave the cursor of
   * `ShiftValues` alone, so that they do not change the shifts of {@link #shiftsToTry}.
   */
  *#shiftsIfNew(kindOf: () => string, own: readonly number[], now: number): Iterable<Displacement> {
    if (this.#shiftsTried.stepsAndCuts >= maxTries.functions) return
    const kind = `${this.#relative.gaps?.among(own).length} ${kindOf()}`
    if (this.#fullyTestedKinds.has(kind)) return
    this.#fullyTestedKinds.add(kind)
    for (const by of this.#shiftValues.allShifts(this.#shiftValues.shiftsOf(own, now))) {
      this.#shiftsTried.stepsAndCuts++
      yield by
    }
  }

  /** Text of the nodes of a state, with times, growing numbers and node ids erased. */
  #erasedNodesText({ configuration }: VectorPair): string {
    return this.model.nodes.map((_, node) => this.#erasedLocal(configuration[node])).join()
  }

  /** Verifies that `within` also excludes the shifted forms of a state. @throws Restart, or ProtocolError */
  compareExcludedState(state: VectorPair): void {
    const within = this.model.protocol.within!
    const own = this.#relative.parts.ofState(state)
    const view = this.#viewOf(state)
    const valuesAt = (by: Displacement, numbers: MovableNumbers) => [
      this.#internedResultOf('within', () => Boolean(within(displacedView(view, numbers, by) as never))),
    ]
    const displacements = this.#shiftsIfNew(() => `cut ${this.#erasedNodesText(state)}`, own, this.#relative.now(state))
    this.#compareFunctionResults([['within']], own, valuesAt(unmoved, this.#numbers), valuesAt, displacements)
  }

  #compareFunctions(state: VectorPair, number: number): void {
    this.#views.forget()
    const view = this.#viewOf(state)
    const expected = this.#resultsIn(view)
    const { networkRead, isClockRead, unread } = this.#views
    this.#isVerifiedAt[number] = !networkRead
    const { nodes, mailboxes } = this.model
    const readsNoNumbers =
      !networkRead &&
      !isClockRead &&
      nodes.every(({ role }, node) => unread.has(role) || !this.#holdsNumbers(state.configuration[node]))
    const kind = () =>
      nodes.map((_, node) => {
        const messages = networkRead ? mailboxes.count(state.network[node]) : 0
        return `${this.#erasedLocal(state.configuration[node])} ${messages}`
      })
    const own = this.#relative.parts.ofState(state)
    const valuesAt = (by: Displacement, numbers: MovableNumbers) => this.#resultsIn(displacedView(view, numbers, by))
    const displacements = unlessIndependent(
      readsNoNumbers,
      this.#shiftsToTry('functions', () => kind().join(), own),
    )
    this.#compareFunctionResults(this.#sites.stateFunctions, own, expected, valuesAt, displacements)
  }

  /** @param valuesAt the values of the functions after a displacement, in the order of `expected` */
  #compareFunctionResults(
    functions: readonly (readonly [name: string, ...unknown[]])[],
    own: readonly number[],
    expected: readonly unknown[],
    valuesAt: (by: Displacement, numbers: MovableNumbers) => readonly unknown[],
    displacements: Iterable<Displacement>,
  ): void {
    const otherAt = (by: Displacement) =>
      valuesAt(by, this.#numbers).findIndex((value, index) => value !== expected[index])
    this.#verifySameBehaviour(
      { own, differs: (by) => otherAt(by) >= 0, run: (numbers, by) => valuesAt(by, numbers) },
      displacements,
      (by) => {
        const [property] = functions[Math.max(0, otherAt(by))]
        return { subject: `"${property}"`, does: 'has another value', property }
      },
    )
    this.#verifyReads()
  }

  #resultsIn(view: object): unknown[] {
    return this.#sites.stateFunctions.map(([name, of]) => this.#internedResultOf(name, () => of(view as never)))
  }

  /** Verifies that `step` properties are unaffected by shifted numbers. @throws Restart, or ProtocolError */
  compareTransition(before: VectorPair, after: VectorPair, action: Action): void {
    if (this.#sites.transitions.length === 0) return
    if (this.#shiftsTried.functions >= maxTries.functions && ++this.#lateTransitions % transitionStride !== 0) return
    const [was, is] = [this.#viewOf(before), this.#viewOf(after)]
    const valuesAt = (by: Displacement, numbers: MovableNumbers) => {
      const [from, to] = [was, is].map((view) => displacedView(view, numbers, by) as never)
      return this.#sites.transitions.map(([name, of]) =>
        this.#internedResultOf(name, () => of(from, to, numbers.moved(action, by))),
      )
    }
    const { parts } = this.#relative
    const own = [...new Set([...parts.ofState(before), ...parts.ofState(after)])]
    const now = this.#relative.now(before)
    const shifts = this.#shiftValues.shiftsOf(own, now)
    const expected = valuesAt(unmoved, this.#numbers)
    this.#shiftsTried.functions += shiftsBeforeLimit.functions
    const kind = () => `${this.#erasedNodesText(before)} ${action.type} ${this.#erasedNodesText(after)}`
    for (const displacements of [
      this.#shiftValues.nextShifts(shiftsBeforeLimit.functions, shifts),
      this.#shiftsIfNew(kind, own, now),
    ])
      this.#compareFunctionResults(this.#sites.transitions, own, expected, valuesAt, displacements)
  }

  /**
   * Verifies that observers treat a step's observations the same if times or growing numbers are shifted.
   *
   * @param before state before the step
   * @param observations id of the step's observations
   * @throws Restart, or ProtocolError
   */
  compareObservers(before: VectorPair, observations: number): void {
    const { observers } = this.model
    const { parts } = this.#relative
    const toNormal = this.#relative.toNormal(before)
    const observed = parts.observed(observations, toNormal)
    for (const [index, known] of this.#testedObservations.entries()) {
      const state = parts.observer(index, before.configuration[observers.first + index], toNormal)
      if (known.get(state, observed) >= 0) continue
      known.add(state, observed, 0)
      const own = [...parts.ofObserver(index, state), ...parts.ofObserved(observed)]
      const after = observers.after(index, state, observed)
      if (own.length + parts.ofObserver(index, after).length === 0) continue
      const { place, data } = observers.all[index].content(state)
      const kind = () => `${index} ${place} ${this.#erasedText([data, this.model.observations.at(observed).events])}`
      const violates = (state: number) => observers.all[index].violation(state) !== undefined
      const differs = (by: Displacement) => {
        const there = observers.after(index, parts.observer(index, state, by), parts.observed(observed, by))
        return parts.observer(index, after, by) !== there || violates(after) !== violates(there)
      }
      const { property } = observers.all[index]
      const dependent = { subject: `"${property}"`, does: 'judges otherwise', property }
      this.#verifySameBehaviour({ own, differs }, this.#shiftsToTry('steps', kind, own), () => dependent)
      // This probe numbers states of the observer, and checkpoints rely on their order.
      this.#runPending()
      this.#verifyRises(own, parts.ofObserver(index, after), property)
    }
  }

  /** The result of one of the author's functions, interned so that `===` compares it. */
  #internedResultOf(name: string, run: () => unknown): unknown {
    const value = this.#sites.outcomeOf(name, run)
    return typeof value === 'object' && value !== null ? this.model.values.of(value) : value
  }

  /** A probe may read the messages after the search has gone on. */
  #viewOf({ configuration, network }: VectorPair): object {
    return this.#views.of(configuration, network.slice())
  }
}
