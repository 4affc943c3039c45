/** Random delays of machines. XState passes a delay on as a single number, so the distribution is encoded in one. */
import { drawOne } from '../../../../protocols/model/actions/choice.js'
import { type Distribution, type Range, uniform } from '../../../../protocols/model/index.js'
import { distributionOf } from '../../../../protocols/model/simulation/randomDelay.js'
import { supportOf } from '../../../../protocols/model/simulation/sampling.js'
import { distribution } from '../../../../protocols/model/simulation/validation.js'
import { modeOf } from '../../confinement/effects/effectRules.js'
import { ImpureError } from '../../confinement/values/purity.js'
import { running } from '../../confinement/values/running.js'
import { textHashes } from '../../interning/hash.js'

/** Delay of an outcome that may come at any time. */
export const anyTime = Number.POSITIVE_INFINITY

/** First number that stands for a range. Smaller numbers from {@link firstRange} on stand for named delays. */
const first = 2 ** 52 + 2 ** 51
/** Longest delay in a range whose ends are both packed into one number: 25 bits of milliseconds. */
const maxDelayMs = 2 ** 25 - 1

/** Distributions that cannot be packed into a number, by the numbers from 2^53 on that stand for them. */
const unpacked = new Map<number, Distribution>()

/** Delays of a machine, with a number in place of each distribution. */
export const withNumbers = (delays: Readonly<Record<string, unknown>>): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(delays).map(([name, delay]) => {
      const rule = distributionOf(delay)
      return [name, rule ? (args: unknown) => numberOf(name, rule(args)) : delay]
    }),
  )

function numberOf(name: string, given: Distribution): number {
  const range = given as Range | undefined
  if (range?.min !== undefined) {
    noteRounding(name, range.min, range.max)
    return numberOfRange(name, range)
  }
  distribution(given, `the delay "${name}"`, (message) => {
    throw new ImpureError(message)
  })
  if (typeof given === 'number') return rounded(name, given)
  // A range would add the times between the values.
  if (given.kind === 'empirical' && !given.interpolate) return rounded(name, drawOne(given.values))
  const { min, max } = supportOf(given)
  return min === max ? rounded(name, min) : numberOfUnpacked(given)
}

/** A hash, so that every thread and every resumed check has the same number. */
function numberOfUnpacked(given: Distribution): number {
  const text = JSON.stringify(given)
  const { a, b } = textHashes(text)
  const number = 2 ** 53 + 2 * ((a >>> 12) * 2 ** 32 + (b >>> 0))
  if (!unpacked.has(number)) unpacked.set(number, JSON.parse(text))
  return number
}

/** The figures of a simulation may depend on the rounding, so its report names it. */
function noteRounding(name: string, ...times: readonly number[]): void {
  const { sources } = running
  const protocol = sources?.options.protocol
  if (protocol && !times.every(Number.isInteger) && modeOf(protocol) === 'simulation')
    sources.substitutions.note({ kind: 'roundedDelay', names: [name] })
}

function rounded(name: string, time: number): number {
  noteRounding(name, time)
  return Math.round(time)
}

/** Distribution that a delay from XState stands for; `undefined` if it stands for none. */
export const computedDistribution = (delay: number): Distribution | undefined =>
  unpacked.get(delay) ?? computedRange(delay)

/** All times that can be drawn for such a delay. With a tail, however thin, they end at {@link anyTime}. */
export function computedRange(delay: number): Range | undefined {
  if (delay < first || delay === anyTime) return undefined
  const known = unpacked.get(delay)
  if (known) {
    const { min, max } = supportOf(known)
    return uniform(Math.floor(min), Math.ceil(max))
  }
  const both = delay - first
  return uniform(Math.floor(both / (maxDelayMs + 1)), both % (maxDelayMs + 1))
}

/** Number that stands for a range. @param name of the delay, for the error */
export function numberOfRange(name: string, range: Range): number {
  const [min, max] = [Math.round(range.min), Math.round(range.max)]
  if (!(min >= 0 && min <= max && Number.isFinite(max))) {
    throw new ImpureError(
      `the delay "${name}" is uniform(${range.min}, ${range.max}). It has to be a range of ` +
        'milliseconds, the smaller number first.',
    )
  }
  return max > maxDelayMs ? numberOfUnpacked(uniform(min, max)) : first + min * (maxDelayMs + 1) + max
}
