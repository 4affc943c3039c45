/**
 * The values with which a check repeats steps, to test that shifting all times or growing numbers (terms, ballots)
 * changes nothing. A condition may hold for few values, such as one second of each day, so likely boundaries are
 * chosen: at and near the numbers in the code, and at multiples of those and of the usual time units. Random values are
 * added.
 */
import type { Protocol } from '../../../protocols/model/index.js'
import { clockStart } from '../../common/wording/times.js'
import { numbersIn } from '../../engine/code/digest.js'
import { Random } from '../../engine/search/random.js'
import { blocksOf, type Displacement, type Model, type Relative } from '../../engine/semantics/index.js'

const hourMs = 3_600_000
const timeUnitsMs = [1000, 60_000, hourMs, 24 * hourMs, 7 * 24 * hourMs]
/** Number of consecutive values that are tried, to cover every remainder of a short period. */
const consecutiveValueCount = 100
const randomValueCount = 100
/** How many of {@link ValueRange.lengths} are tried at all, and how many are combined as period and remainder. */
const maxThresholds = { all: 100, combined: 16 }

/** The range from which test values for times or counters are drawn. */
interface ValueRange {
  /** Thresholds and periods that the code may use, the most probable first. */
  readonly lengths: readonly number[]
  readonly max: number
  /** Distance between consecutive values: one tick for times, otherwise 1. */
  readonly step: number
  /** Offset of the values as the code sees them: `clockStart` for times, otherwise 0. */
  readonly start: number
}

/** Returns a displacement that moves one of a step's times or growing numbers to the value `to`. */
type Shift = (to: number) => Displacement

interface Shifts {
  /** Shifts that move all numbers by the same amount. */
  readonly together: readonly Shift[]
  /** Shifts that make times beyond the horizon older, or a wide gap between counters wider. */
  readonly ages: readonly Shift[]
}

export class ShiftValues {
  /** All values to try, in random order. */
  readonly #targetValues: readonly number[]
  readonly #horizon: number
  /** Unit of displacements, as in the normal forms of the states. */
  readonly #unit: number
  readonly #gaps: Relative['gaps']
  #nextValueCursor = 0

  constructor({ protocol, clock, times, relative }: Model) {
    this.#gaps = relative?.gaps
    const timing = times && clock?.timing
    this.#unit = timing ? clock!.unit : (protocol.growing?.period ?? 1)
    this.#horizon = timing?.horizon ?? Number.POSITIVE_INFINITY
    const random = new Random(1, 'numbers')
    const all = valuesToTry(timing ? timeRangeOf(protocol, clock!.tick) : counterRangeOf(protocol), random)
    this.#targetValues = random.shuffled(all.length).map((index) => all[index])
  }

  /**
   * Ways to shift the times or growing numbers of a step.
   *
   * @param numbers the times or counters that the step can read, the most important first
   * @param now see `Relative.now`: the largest distance by which the numbers can be shifted down
   */
  shiftsOf(numbers: readonly number[], now: number): Shifts {
    const together = (numbers.length > 0 ? numbers : [now]).map(
      (number): Shift =>
        (to) => {
          const by = Math.max(this.#roundToUnit(to - number), -Math.floor(now / this.#unit) * this.#unit)
          return () => by
        },
    )
    const ages = blocksOf(numbers, now, this.#horizon).flatMap(({ latest, gap }) =>
      // A time's age is measured from the present, or from the next later time in the state.
      (latest === now - gap ? [gap] : [now - latest, gap]).map(
        (age): Shift =>
          (to) => {
            const older = Math.max(
              this.#roundToUnit(to - age),
              Math.ceil((this.#horizon - gap) / this.#unit) * this.#unit,
            )
            return (time) => (time <= latest ? -older : 0)
          },
      ),
    )
    const wider = (this.#gaps?.among(numbers) ?? []).map(
      ({ latest, gap }): Shift =>
        (to) => {
          const by = Math.max(0, this.#roundToUnit(to - gap))
          return (number) => (number >= latest + gap ? by : 0)
        },
    )
    return { together, ages: [...ages, ...wider] }
  }

  /** Yields shifts to every test value, using the first of `together`, one other in rotation, and each of `ages`. */
  *allShifts({ together: [first, ...others], ages }: Shifts): Iterable<Displacement> {
    for (const [index, to] of this.#targetValues.entries()) {
      yield first(to)
      if (others.length > 0) yield others[index % others.length](to)
      for (const age of ages) yield age(to)
    }
  }

  /** Yields shifts to the next `count` test values. Each call continues where the previous call ended. */
  *nextShifts(count: number, { together, ages }: Shifts): Iterable<Displacement> {
    const shifts = [...together, ...ages]
    for (let i = 0; i < count; i++) {
      const turn = this.#nextValueCursor++
      const lap = Math.floor(turn / this.#targetValues.length)
      yield shifts[(turn + lap) % shifts.length](this.#targetValues[turn % this.#targetValues.length])
    }
  }

  #roundToUnit(distance: number): number {
    return Math.round(distance / this.#unit) * this.#unit
  }
}

/** The dates that a protocol's functions may test for, in ms, up to 30 years after the start. */
const timeRangeOf = (protocol: Protocol, tick: number): ValueRange => ({
  lengths: likelyThresholdsIn(protocol, timeUnitsMs),
  max: 30 * 365 * 24 * hourMs,
  step: tick,
  start: clockStart,
})

/** Typed arrays and bitwise operators wrap around at these values, which need not appear in the user's code. */
const integerWrapPoints = [7, 8, 15, 16, 31, 32].map((bits) => 2 ** bits)

const counterRangeOf = (protocol: Protocol): ValueRange => ({
  lengths: likelyThresholdsIn(protocol, []).toSpliced(maxThresholds.combined, 0, ...integerWrapPoints),
  max: 2 ** 33,
  step: 1,
  start: 0,
})

function likelyThresholdsIn({ nodes, properties, within, inputs }: Protocol, timeUnitsMs: readonly number[]): number[] {
  const numbers = numbersIn([nodes, properties, within, inputs])
    .map(Math.abs)
    .filter((number) => Number.isInteger(number) && number > 1)
  const powers = Array.from({ length: 10 }, (_, power) => 10 ** (power + 1))
  const inUnits = numbers.flatMap((number) => timeUnitsMs.map((unit) => number * unit))
  const products = numbers.flatMap((one, index) => numbers.slice(index).map((other) => one * other))
  return [...new Set([...numbers, ...timeUnitsMs, ...powers, ...inUnits, ...products])]
}

/** Values to try: near each threshold and near multiples of each period, plus consecutive and random ones. */
function valuesToTry({ lengths: known, max, step, start }: ValueRange, random: Random): number[] {
  const lengths = known.filter((length) => length <= max).slice(0, maxThresholds.all)
  const all = new Set<number>()
  const near = (number: number) => {
    for (const each of [number - step, number, number + step]) all.add(each)
  }
  /** A random value that the code sees as `remainder` modulo `length`. */
  const inCycle = (length: number, remainder: number) => {
    const cycles = 1 + random.below(Math.max(1, Math.min(1000, Math.floor(max / length) - 1)))
    return cycles * length - (start % length) + remainder
  }
  for (const length of lengths) {
    near(length)
    near(inCycle(length, 0))
  }
  const first = lengths.slice(0, maxThresholds.combined)
  for (const length of first) {
    for (const other of first) if (other < length) all.add(inCycle(length, other))
  }
  for (let steps = 1; steps <= consecutiveValueCount; steps++) all.add(steps * step)
  for (let i = 0; i < randomValueCount; i++) all.add(Math.floor(max ** random.unit()))
  return [...all].filter((number) => number >= 0 && number <= max)
}
