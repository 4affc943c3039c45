import type { Growing } from '../../../common/report/estimate.js'

/** What random runs have revealed about the growth of values in nodes and messages. */
export interface GrowthFindings {
  /**
   * - `unknown`: no run has been made yet.
   * - `bounded`: no value keeps rising.
   * - `rising`: a value keeps rising, but a bound or a condition in the code may cap it.
   * - `endless`: a value keeps rising, and nothing appears to cap it.
   */
  readonly values: 'unknown' | 'bounded' | 'rising' | 'endless'
  /** True if no value counts as rising yet, but new runs still raise a counter, perhaps only through a race. */
  readonly isClimbing: boolean
  /** True if the values are `rising`, but several runs in a row have failed to raise any of them further. */
  readonly hasLevelledOff: boolean
  /** The values that keep growing in the nodes, most frequently raised first. */
  readonly growing: readonly Growing[]
  /** Names of the growing values that are only copied from other values. */
  readonly copies: readonly string[]
  /** Names of values that rose for a long time, but then stopped at a maximum. */
  readonly capped: readonly string[]
  /** The most times that a single run has raised a single value. */
  readonly records: number
  /** The rising counters, named as the `growing` option would name them. */
  readonly counters: RisingCounters | undefined
}

export interface RisingCounters {
  readonly keys: readonly string[]
  /** Whether any rising counter starts at 0. */
  readonly hasZero: boolean
}

export const unknownGrowth: GrowthFindings = {
  values: 'unknown',
  isClimbing: false,
  hasLevelledOff: false,
  growing: [],
  copies: [],
  capped: [],
  records: 0,
  counters: undefined,
}

export const doValuesRise = ({ values }: GrowthFindings): boolean => values === 'rising' || values === 'endless'

/** Omits copied values, which are bounded by their sources. @param copies see {@link GrowthFindings.copies} */
export function withoutCopies(growing: readonly Growing[], copies: readonly string[]): readonly Growing[] {
  const others = growing.filter(({ of }) => !copies.includes(of))
  return others.some(({ unit }) => unit === 'value') ? others : growing
}
