import type { VectorPair } from '../../semantics/index.js'
import { faultsOf } from '../leastPaths/leastPaths.js'
import type { Search } from '../search.js'
import { type Choice, Least, type Range } from './choice.js'
import { firstStep } from './firstStep.js'
import type { Survey } from './survey.js'
import { pairOf } from './vectorPairs.js'

/**
 * Chooses among the states of a range from which an action leads to a target: those that need no fault for it, and then
 * by the hash of their content. Pauses often.
 *
 * @param targets states with the same hash
 */
export function* statesBefore(
  search: Search,
  survey: Survey,
  range: Range,
  targets: readonly VectorPair[],
): Generator<void, Choice<number> | undefined> {
  const { successors } = search
  const isTarget = survey.isOneOf(targets)
  const least = new Least<number>()
  for (const state of yield* survey.near(...range, targets[0])) {
    const fraction = survey.fractionOf(state)
    if (fraction > least.rank) break
    const step = firstStep(successors, pairOf(search, state), () => isTarget(successors))
    if (step) least.offer(faultsOf(step.action.kind) + fraction, state)
    yield
  }
  return least.choice
}
