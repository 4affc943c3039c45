/** The caches of predicates only begin in large searches. Here they begin at once, so that small protocols test them. */
import { ValuesByFacts } from '../../../../server/engine/properties/valuesByFacts.js'
import { PassingStates } from '../../../../server/engine/search/core/passingStates.js'

/** @returns a function that restores the thresholds */
export function startCachesAtOnce(): () => void {
  const [{ minEvaluations }, { minCallbacks }] = [ValuesByFacts, PassingStates]
  ValuesByFacts.minEvaluations = 0
  PassingStates.minCallbacks = Number.NEGATIVE_INFINITY
  return () => {
    ValuesByFacts.minEvaluations = minEvaluations
    PassingStates.minCallbacks = minCallbacks
  }
}

export async function withEagerCaches<T>(work: () => Promise<T>): Promise<T> {
  const restore = startCachesAtOnce()
  try {
    return await work()
  } finally {
    restore()
  }
}
