/** Initial states in which a walk can begin. */
import type { InitialState } from '../../common/wire/exploring/exploring.js'
import type { StateSpace } from '../../engine/properties/index.js'
import { chosenAtStart, loadedVectors } from '../../engine/semantics/index.js'
import { initialText } from '../../engine/traces/writer.js'

/** Maximum number of initial states from which the user can choose. */
const maxStarts = 200

/** Initial states from which the user can choose; empty if there is only one. */
export function initialStatesOf(space: StateSpace): InitialState[] {
  const { model, successors, initialCount } = space
  if (initialCount === 1) return []
  const found = new Map<number, InitialState>()
  for (const start of successors.starts) {
    const chosen = chosenAtStart(model, successors.initialise(start))
    const vectors = loadedVectors(space)
    const state = space.numberOf(successors)
    // `within` may exclude an initial state.
    if (state < 0 || found.has(state)) continue
    found.set(state, { text: initialText(model, model.starts.inputs(start), chosen, vectors), state })
    if (found.size === maxStarts) break
  }
  return [...found.values()]
}
