/**
 * Random delays that depend on the context. XState passes a delay on as a single number, so the range is encoded in
 * one.
 */
import { type Range, rangeOf, uniform } from '../../../../protocols/model/index.js'
import { ImpureError } from '../../confinement/values/purity.js'

/** Delay of an outcome that may come at any time. */
export const anyTime = Number.POSITIVE_INFINITY

/** First number that stands for a range. Smaller numbers from {@link firstRange} on stand for named delays. */
const first = 2 ** 52 + 2 ** 51
/** Longest delay in a range, in milliseconds: 25 bits, so that both ends can be packed into one number. */
const maxDelayMs = 2 ** 25 - 1

/** Delays of a machine, with a number in place of each range. */
export const withNumbers = (delays: Readonly<Record<string, unknown>>): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(delays).map(([name, delay]) => {
      const range = rangeOf(delay)
      return [name, range ? (args: unknown) => numberOfRange(name, range(args)) : delay]
    }),
  )

/** Range that a delay from XState stands for; `undefined` if it stands for none. */
export function computedRange(delay: number): Range | undefined {
  if (delay < first || delay === anyTime) return undefined
  const both = delay - first
  return uniform(Math.floor(both / (maxDelayMs + 1)), both % (maxDelayMs + 1))
}

/** Number that stands for a range. @param name of the delay, for the error */
export function numberOfRange(name: string, range: Range): number {
  const [min, max] = [Math.round(range?.min), Math.round(range?.max)]
  if (!(min >= 0 && min <= max && max <= maxDelayMs)) {
    throw new ImpureError(
      `the delay "${name}" is ${range?.kind === 'uniform' ? `uniform(${range.min}, ${range.max})` : String(range)}. It has to be a range of ` +
        'milliseconds, the smaller number first, of nine hours at most: randomDelay(({ context }) => uniform(0, 100 * 2 ** context.attempts)).',
    )
  }
  return first + min * (maxDelayMs + 1) + max
}
