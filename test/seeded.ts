/** Seeds of random trials, and the counts that show what a trial has compared. */
import assert from 'node:assert/strict'
import { inspect, isDeepStrictEqual } from 'node:util'

const { PROTOCOL_NOTEBOOK_SEED } = process.env
const drawnSeed = PROTOCOL_NOTEBOOK_SEED ? Number(PROTOCOL_NOTEBOOK_SEED) : undefined

/** The seed of a scaled or long test: `fixed`, unless `npm run fuzz -- --only trials` has drawn one. */
export const seedOr = (fixed: number): number => drawnSeed ?? fixed

/** Consecutive seeds, one for each case. Two drawn seeds share no case. */
export function seedsFrom(fixed: number, count: number): number[] {
  const first = drawnSeed === undefined ? fixed : drawnSeed * count
  return Array.from({ length: count }, (_, index) => first + index)
}

/** Number of cases by outcome. An outcome that is left out never occurs. */
export type Pinned = Readonly<Partial<Record<string, number>>>

/** Counts the outcomes of a trial, which would otherwise pass even if it skipped every case. */
export class Counts {
  readonly #counts = new Map<string, number>()

  /** The outcome must not depend on time or load. */
  add(outcome: string, count = 1): void {
    if (count > 0) this.#counts.set(outcome, (this.#counts.get(outcome) ?? 0) + count)
  }

  /** Asserts the exact counts of the fixed seed. */
  pin(expected: Pinned): void {
    const actual = Object.fromEntries([...this.#counts].sort())
    if (drawnSeed !== undefined) return
    assert.ok(this.#counts.size > 0, 'The trial has counted nothing. Give it more cases.')
    if (isDeepStrictEqual(actual, expected)) return
    assert.fail(
      `The counts are no longer ${sourceOf(expected)}. If the trial still compares enough, pin these:\n${sourceOf(actual)}`,
    )
  }
}

const sourceOf = (counts: Pinned) => inspect(counts, { breakLength: Number.POSITIVE_INFINITY })
