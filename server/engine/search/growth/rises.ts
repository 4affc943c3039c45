import type { Growing } from '../../../common/report/estimate.js'

/** What random runs have shown of the values in a protocol's nodes and messages. */
export interface Rises {
  /**
   * - `unknown`: no run has been taken.
   * - `bounded`: none keeps rising.
   * - `rising`: one does, but a bound or a condition in the code may end that.
   * - `endless`: one does, and nothing is in sight that would end it.
   */
  readonly values: 'unknown' | 'bounded' | 'rising' | 'endless'
  /** Does none rise yet, although further runs still raise a counter? One that rises only in a race takes long. */
  readonly isClimbing: boolean
  /** What keeps growing in the nodes, the value that has risen most often first. */
  readonly growing: readonly Growing[]
  /** The names of those among them that only take over the values of others. */
  readonly copies: readonly string[]
  /** The names of the values that have risen for long, but only up to a ceiling. */
  readonly capped: readonly string[]
  /** How often one run has raised one value, at most. */
  readonly records: number
  /** The rising numbers, as `growing` would name them. */
  readonly counters: RisingCounters | undefined
}

export interface RisingCounters {
  readonly keys: readonly string[]
  /** Does one of the keys have the value 0 at the start? */
  readonly hasZero: boolean
}

export const unknownRises: Rises = {
  values: 'unknown',
  isClimbing: false,
  growing: [],
  copies: [],
  capped: [],
  records: 0,
  counters: undefined,
}

export const doValuesRise = ({ values }: Rises): boolean => values === 'rising' || values === 'endless'

/** A bound on the other values also bounds the copies. @param copies see {@link Rises.copies} */
export function withoutCopies(growing: readonly Growing[], copies: readonly string[]): readonly Growing[] {
  const others = growing.filter(({ of }) => !copies.includes(of))
  return others.some(({ unit }) => unit === 'value') ? others : growing
}
