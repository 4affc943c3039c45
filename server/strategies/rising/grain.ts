/**
 * The **grain** of a protocol whose machines read clocks is the greatest common divisor of all its time constants.
 * Those in the author's code are found by probing the states of a finished search in which all times are multiples of
 * it:
 *
 * - a step that then produces a time, a delay or a clock adjustment that is not a multiple has added a constant;
 * - a step, a property or a monitor whose behaviour changes when one time advances by less than a grain has compared it
 *   with a constant.
 */

import { getOrMake } from '../../common/util/collections.js'
import { greatestCommonDivisor } from '../../common/util/divisors.js'
import { isTime } from '../../common/wording/times.js'
import { numbersIn } from '../../engine/code/digest.js'
import { clockLooks, pure } from '../../engine/confinement/index.js'
import type { Search } from '../../engine/search/search.js'
import { TableStore } from '../../engine/search/storage/tableStore.js'
import {
  actionOf,
  beyondContext,
  type Cause,
  computedRange,
  copyInto,
  copyOf,
  DisplacedSteps,
  type Displacement,
  displacedView,
  firstRange,
  type Model,
  MovableNumbers,
  MovedParts,
  mapSteps,
  statesText,
  type VectorPair,
  Views,
} from '../../engine/semantics/index.js'
import { LinearPiece } from './linearPiece.js'
import { inBatches, ProbeSites } from './probeSites.js'
import { statesOnGrain } from './relativeReduction.js'

/** Maximum runs of the user's code in one pass over the states. Steps and properties have separate passes. */
const maxTries = 100_000
/**
 * How many offsets are tried within the common divisor of the time constants (the grain): this many evenly spaced ones,
 * and this many that numbers in the code suggest.
 */
const maxOffsets = 12
/** States are visited in strides of this prime, so that a limited number of probes samples all depths. */
const scatterStride = 1_000_003

/** Numbers that depend on time: times themselves, or the durations that machines keep under one key. */
interface TimeQuantity {
  readonly parts: MovedParts
  readonly steps: DisplacedSteps
  /** Change of the quantity per millisecond. */
  readonly rate: number
}

export class TimeGrain {
  /** Whether a machine or monitor takes a transition on a strict time comparison, such as `readClock() > until`. */
  isStrict = false
  readonly #model: Model
  readonly #views: Views
  /** Quantities by the key that holds the duration; the empty key stands for times themselves. */
  readonly #quantities = new Map<string, TimeQuantity>()
  readonly #offsetsByGrain = new Map<number, readonly number[]>()
  #numbersInCode: readonly number[] | undefined
  #probeRunCount = 0

  /**
   * @param properties names of the properties that are probed
   * @param ms greatest common divisor of the time constants known so far, in milliseconds; {@link probe} refines it
   */
  constructor(
    readonly search: Search,
    readonly properties: readonly string[],
    public ms: number,
  ) {
    this.#model = search.model
    this.#views = new Views(search.model)
    this.#addQuantity('', search.model.times!.parts, 1)
  }

  /** Probes the states until neither `ms` nor the set of known durations changes. Yields often. */
  *probe(): Generator<void, void> {
    // Stop once the common divisor of the time constants is 2 ms or less: that needs the finest tick anyway.
    for (let known = ''; known !== this.#progressKey && this.ms > 2;) {
      known = this.#progressKey
      const starts = pure(() => this.#probeInitialStates())
      const states = yield* statesOnGrain(this.search, starts, this.ms)
      const sites = new ProbeSites(this.#model, this.properties)
      const settled = new Set<string>()
      yield* this.#probeStates(states, (state) =>
        sites.forEachNewStep(state, (local, cause) => this.#probeStep(sites, local, cause)),
      )
      if (sites.stateFunctions.length > 0) {
        yield* this.#probeStates(states, (state) => this.#probeFunctions(sites, state, settled))
      }
      if (sites.transitions.length > 0 || this.#observersSeeTime) {
        yield* this.#probeStates(states, (state) => this.#probeTransitions(sites, state))
      }
    }
  }

  /** Probes states until {@link maxTries} is used up. */
  #probeStates(states: readonly number[], probe: (state: VectorPair) => void): Generator<void, void> {
    this.#probeRunCount = 0
    return inBatches(states.keys(), (index) => {
      if (this.#probeRunCount >= maxTries || this.ms <= 2) return false
      probe(this.#normalisedStateAt(states[(index * scatterStride) % states.length]))
      return true
    })
  }

  /** Whether an observer's initial state, or any event that steps pass to observers, holds a time or duration. */
  get #observersSeeTime(): boolean {
    const { observers, observations } = this.#model
    return [...this.#quantities.values()].some(
      ({ parts }) =>
        observers.all.some(({ initial }, index) => parts.ofObserver(index, initial).length > 0) ||
        observations.numbers.some((number) => parts.ofObserved(number).length > 0),
    )
  }

  /** The reached local states, with times and durations erased. If a finer tick adds any, this tick was too coarse. */
  untimedStates(): Set<string> {
    const { localStates, values, nodes } = this.#model
    const erased = (value: unknown) =>
      [...this.#quantities.values()].reduce((rest, { parts }) => parts.numbers.moved(rest, (number) => -number), value)
    const { configuration } = this.search.successors
    const locals = new Set<number>()
    for (let state = 0; state < this.search.states.size; state++) {
      this.search.load(state)
      for (let node = 0; node < nodes.length; node++) locals.add(configuration[node])
    }
    const outlineOf = (local: number) => {
      const { node, chart, context } = localStates.all[local]
      return `${node} ${chart && statesText(chart._nodes)} ${values.of(erased([context, beyondContext(chart)])).key}`
    }
    return new Set(pure(() => [...locals].map(outlineOf)))
  }

  get #progressKey(): string {
    return `${this.ms} ${this.#quantities.size}`
  }

  #addQuantity(key: string, parts: MovedParts, rate: number): void {
    this.#quantities.set(key, { parts, rate, steps: new DisplacedSteps(this.#model, parts.numbers) })
  }

  /** Loads a state in the normal form that the search uses to detect duplicates. Valid until the next call. */
  #normalisedStateAt(number: number): VectorPair {
    const { search } = this
    const normal = search.store instanceof TableStore ? search.store.normal : undefined
    search.load(number)
    if (!normal) return copyOf(search.successors)
    normal.load(search.successors, number)
    return normal.loaded
  }

  #areOnGrain(times: readonly number[]): boolean {
    return times.every((time) => time % this.ms === 0)
  }

  #isOnGrain(state: VectorPair): boolean {
    return this.#areOnGrain(this.#model.times!.parts.ofState(state))
  }

  #refineGrainBy(constants: readonly number[]): void {
    for (const constant of constants) {
      this.ms = Number.isInteger(constant) ? greatestCommonDivisor(this.ms, Math.abs(constant)) : 1
    }
  }

  /** Probes the nodes' first steps. @returns the initial states whose clocks differ by multiples of `this.ms` */
  #probeInitialStates(): number[] {
    const { times, localStates, nodes, clock } = this.#model
    const { states } = this.search
    const starts: number[] = []
    for (let number = 0; number < states.size && states.predecessor(number) < 0; number++) {
      const state = this.#normalisedStateAt(number)
      const lists = nodes.map((_, node) => localStates.all[state.configuration[node]].timerList)
      if (number > 0 && !this.#areOnGrain(lists.map((list) => list.clock / 1000))) continue
      const exact = lists.flatMap(({ timers }) => timers).filter(({ left }) => left!.turn !== undefined)
      this.#refineGrainBy([...times!.parts.ofState(state), ...exact.map(({ left }) => left!.latest * clock!.tick)])
      starts.push(number)
    }
    return starts
  }

  #probeStep(sites: ProbeSites, local: number, cause: Cause): void {
    const event = sites.eventOf(local, cause)
    const seen = ({ parts }: TimeQuantity) => [...parts.ofLocal(local), ...parts.numbers.in(event)]
    const times = this.#quantities.get('')!
    if (!this.#areOnGrain(seen(times))) return
    const outcomes = times.steps.take(local, cause)
    if (outcomes) this.#refineGrainBy(times.parts.numbers.in(times.steps.run(local, cause)))
    for (const { turned, timersSet } of outcomes ?? []) {
      this.#refineGrainBy([turned / 1000, ...timersSet.flatMap(({ delay }) => delayBoundsMs(delay))])
    }
    for (const { piece, steps, by } of this.#probeShifts(seen, ({ steps }, by) => steps.run(local, cause, by))) {
      this.isStrict ||=
        this.#isStrictAtEnds(piece) && steps.take(local, cause, by(1))?.some(({ handled }) => handled) === true
    }
  }

  /** @param settled configurations already probed, which need no repeat because no function read the network */
  #probeFunctions(sites: ProbeSites, state: VectorPair, settled: Set<string>): void {
    const configuration = state.configuration.join()
    if (settled.has(configuration)) return
    if (!this.#isOnGrain(state)) return
    this.#views.forget()
    const view = this.#views.of(state.configuration, state.network)
    this.#probeShifts(
      ({ parts }) => parts.ofState(state),
      ({ parts }, by) => {
        const moved = displacedView(view, parts.numbers, by) as never
        return sites.stateFunctions.map(([name, of]) => sites.outcomeOf(name, () => of(moved)))
      },
    )
    if (!this.#views.networkRead) settled.add(configuration)
  }

  /** Probes how `step` properties and observers treat the steps out of a state. */
  #probeTransitions(sites: ProbeSites, before: VectorPair): void {
    const model = this.#model
    if (!this.#isOnGrain(before)) return
    const { successors } = this.search
    copyInto(successors, before)
    const found = mapSteps(successors, (coded, step) => ({
      after: copyOf(successors),
      action: actionOf(model, coded, before.configuration[coded.a]),
      observations: step?.observations,
    }))
    for (const { after, action, observations } of found) {
      if (observations) this.#probeObservers(before, observations)
      if (sites.transitions.length === 0 || !this.#isOnGrain(after)) continue
      const views = [before, after].map(({ configuration, network }) => this.#views.of(configuration, network))
      this.#probeShifts(
        ({ parts }) => [...parts.ofState(before), ...parts.ofState(after)],
        ({ parts: { numbers } }, by) => {
          const [from, to] = views.map((view) => displacedView(view, numbers, by) as never)
          const moved = numbers.moved(action, by)
          return sites.transitions.map(([name, of]) => sites.outcomeOf(name, () => of(from, to, moved)))
        },
      )
    }
  }

  #probeObservers({ configuration }: VectorPair, observations: number): void {
    const { observers, times } = this.#model
    for (const [index, observer] of observers.all.entries()) {
      const state = configuration[observers.first + index]
      if (!this.properties.includes(observer.property)) continue
      this.#refineGrainBy(times!.parts.ofObserver(index, observers.after(index, state, observations)))
      const moves = this.#probeShifts(
        ({ parts }) => [...parts.ofObserver(index, state), ...parts.ofObserved(observations)],
        ({ parts }, by) => {
          const after = observers.after(index, parts.observer(index, state, by), parts.observed(observations, by))
          return [observer.content(after), observer.violation(after) === undefined]
        },
      )
      this.isStrict ||= moves.some(({ piece, parts, by }) => {
        const before = parts.observer(index, state, by(1))
        return (
          this.#isStrictAtEnds(piece) && observers.after(index, before, parts.observed(observations, by(1))) !== before
        )
      })
    }
  }

  /**
   * Shifts each number that some code sees by up to `this.ms`. If the code's behaviour changes on the way, it compares
   * with a constant, and `this.ms` is reduced to a divisor of that constant.
   * @param seen returns the times or durations that the code can read
   * @param run runs the code with shifted numbers
   * @returns the shifts during which the code's behaviour did not change
   */
  #probeShifts(seen: (of: TimeQuantity) => readonly number[], run: (of: TimeQuantity, by: Displacement) => unknown) {
    const whole = []
    for (const quantity of [...this.#quantities.values()]) {
      for (const number of new Set(seen(quantity))) {
        if (this.ms <= 2) return []
        const by = (later: number) => (other: number) => (other === number ? later * quantity.rate : 0)
        const piece = new LinearPiece((later) => {
          this.#probeRunCount++
          return run(quantity, by(later))
        })
        const end = piece.lastLinearOffset(this.#offsetsInGrain())
        // Clocks show whole milliseconds, so `<= 24` equals `< 25`. Take the constant that gives the larger common
        // divisor.
        if (end) this.ms = Math.max(greatestCommonDivisor(this.ms, end), greatestCommonDivisor(this.ms, end + 1))
        else {
          this.#noteDurations(piece)
          whole.push({ ...quantity, piece, by })
        }
      }
    }
    return whole
  }

  /** Whether the code behaves differently at offset 0 or `this.ms` than in between, as a strict comparison does. */
  #isStrictAtEnds(piece: LinearPiece): boolean {
    return !piece.isLinearAt(0) || !piece.isLinearAt(this.ms)
  }

  /** Tracks each non-time number that varies with a time as a duration, because later code may compare it. */
  #noteDurations(piece: LinearPiece): void {
    for (const { key, value, slope } of piece.varyingNumbers()) {
      if (isTime(value) || this.#quantities.has(key)) continue
      const numbers = new MovableNumbers((number) => !isTime(number), 0, new Set([key]))
      this.#addQuantity(key, new MovedParts(this.#model, numbers, false), Math.abs(slope))
    }
  }

  /** The time offsets at which code is tried: at least 3 ms, and less than `this.ms`. */
  #offsetsInGrain(): readonly number[] {
    const { ms } = this
    return getOrMake(this.#offsetsByGrain, ms, () => {
      const even = Array.from({ length: maxOffsets }, (_, index) => Math.ceil(((index + 1) * (ms - 1)) / maxOffsets))
      const all = new Set([...even, ...(ms > maxOffsets ? this.#offsetsFromCode() : [])])
      return [...all].filter((offset) => offset > 2 && offset < ms).sort((a, b) => a - b)
    })
  }

  /** Offsets (modulo `this.ms`) at and just after the numbers in the code, where a narrow condition may hold. */
  #offsetsFromCode(): number[] {
    const { nodes, properties, within, inputs } = this.#model.protocol
    this.#numbersInCode ??= numbersIn([nodes, properties, within, inputs]).filter(Number.isInteger)
    const rests = new Set(this.#numbersInCode.map((number) => Math.abs(number) % this.ms).filter((rest) => rest > 2))
    return [...rests].slice(0, maxOffsets).flatMap((rest) => [rest, rest + 1])
  }
}

/** The constants, in ms, in an XState delay. Delays that the protocol declares are already known, and give none. */
function delayBoundsMs(delay: number): number[] {
  const range = computedRange(delay)
  return range ? [range.min, range.max].filter(Number.isFinite) : delay < firstRange ? [delay] : []
}

/**
 * Whether clocks are read at whole ticks only, even in real time, so that nothing needs a finer tick. That is so if the
 * clocks agree, only the steps of exact timers read them or set timers, and no property reads them.
 *
 * @param search a finished search of a model with clocks
 * @param properties names of the properties to consider
 */
export function readsOnTicksOnly(search: Search, properties: readonly string[]): boolean {
  const { model, successors } = search
  const { timing, drifts } = model.clock!
  if (timing.kind !== 'synchronous' || timing.skew || drifts) return false
  const sites = new ProbeSites(model, properties)
  if (model.localStates.table.timerLists.ties.hasInexact || sites.transitions.length > 0) return false
  const { numbers } = model.times!.parts
  const steps = new DisplacedSteps(model, numbers)
  const views = new Views(model)
  let isBetween = false
  for (let state = 0; state < search.states.size && !isBetween; state++) {
    search.load(state)
    pure(() => {
      sites.forEachNewStep(successors, (local, cause) => {
        if (typeof cause === 'number') return
        const before = clockLooks()
        const outcomes = steps.take(local, cause)
        isBetween ||= !outcomes || outcomes.some(({ timersSet }) => timersSet.length > 0) || clockLooks() > before
      })
      // `displacedView` shifts contexts eagerly, but clocks and messages only when read. So a later shift means a read.
      let moves = 0
      const view = displacedView(views.of(successors.configuration, successors.network), numbers, () => {
        moves++
        return 0
      })
      const ofContexts = moves
      for (const [name, of] of sites.stateFunctions) sites.outcomeOf(name, () => of(view as never))
      isBetween ||= moves > ofContexts
    })
  }
  return !isBetween
}
