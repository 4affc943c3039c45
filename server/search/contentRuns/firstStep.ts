import type { CodedAction, Successors, VectorPair } from '../../semantics/index.js'
import { ContentOrder } from '../leastPaths/contentOrder.js'
import { faultsOf } from '../leastPaths/leastPaths.js'
import { copyOf } from './vectorPairs.js'

/** An action, and the state to which it leads. */
export interface Successor extends VectorPair {
  readonly action: CodedAction
}

/**
 * First step out of a state that passes a test, in {@link ContentOrder}. Faults come last.
 *
 * @param isWanted test of an action; the vectors of `successors` hold the state after it
 */
export function firstStep(
  successors: Successors,
  state: VectorPair,
  isWanted: (action: CodedAction) => boolean,
): Successor | undefined {
  const found: Successor[] = []
  successors.configuration.set(state.configuration)
  successors.network.set(state.network)
  successors.expand({
    successor: (kind, a, b) => {
      const action = { kind, a, b }
      if (isWanted(action)) found.push({ action, ...copyOf(successors) })
      return true
    },
  })
  const sorted = new ContentOrder(successors.model).sorted(found)
  return sorted.find(({ action }) => faultsOf(action.kind) === 0) ?? sorted[0]
}
