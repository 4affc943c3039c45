/** Random protocols, one seed after the other, until the checker and the reference disagree. */
import * as fc from 'fast-check'
import { shrinksFailures } from '../shrinking.js'
import { type FuzzCase, fuzzCase, judge } from './fuzzCase.js'
import { emptyTally, note, type Tally } from './tally.js'

/** Number of protocols for each seed. */
const perSeed = 25
/** Time limit for making a counterexample smaller. */
const shrinkingMs = 180_000

export interface Disagreement {
  readonly seed: number
  /** The smallest case found for which the two disagree. */
  readonly smallest: FuzzCase
  readonly shrunk: number
  readonly error: unknown
}

/** Tries the protocols of one seed, which are the same each time. */
export async function trySeed(
  seed: number,
  protocols = perSeed,
): Promise<{ tally: Tally; disagreement?: Disagreement }> {
  const tally = { ...emptyTally(), seeds: 1 }
  let failing: { smallest: FuzzCase; error: unknown; since: number } | undefined
  const property = fc.property(fuzzCase, async (tried) => {
    if (failing && Date.now() - failing.since > shrinkingMs) return
    try {
      const answer = await judge(tried)
      if (!failing) note(tally, tried, answer)
    } catch (error) {
      failing = { smallest: tried, error, since: failing?.since ?? Date.now() }
      throw error
    }
  })
  let shrunk = 0
  await fc.assert(property, {
    seed,
    numRuns: protocols,
    endOnFailure: !shrinksFailures,
    noDefaultPlugins: true,
    plugins: [() => ({ onAllRunsComplete: ({ numShrinks }) => void (shrunk = numShrinks) })],
  })
  return { tally, ...(failing && { disagreement: { seed, shrunk, ...failing } }) }
}
