/** Initial states in which a walk can begin. */
import type { StateSpace } from '../properties/index.js'
import { CanonicalValues, chosenAtStart, loadedVectors } from '../semantics/index.js'
import { initialText, Replay } from '../traces/index.js'
import type { InitialState } from '../wire/exploring/exploring.js'
import { fromJson } from '../wire/text/json.js'
import type { Trace } from '../wire/trace/trace.js'

/** Maximum number of initial states from which the user can choose. */
const maxStarts = 200

/** Initial states from which the user can choose; empty if there is only one. */
export function initialStatesOf(space: StateSpace): InitialState[] {
  const { model, successors, states, configurations, networks, initialCount } = space
  if (initialCount === 1) return []
  const found = new Map<number, InitialState>()
  for (const start of successors.starts) {
    const chosen = chosenAtStart(model, successors.initialise(start))
    const vectors = loadedVectors(space)
    const state = states.find(configurations.intern(vectors.locals), networks.intern(vectors.network))
    // `within` may exclude an initial state.
    if (state < 0 || found.has(state)) continue
    found.set(state, { text: initialText(model, model.starts.inputs(start), chosen, vectors), state })
    if (found.size === maxStarts) break
  }
  return [...found.values()]
}

/**
 * Ids of the initial states that look like that of a trace. They may differ in what no trace shows, such as the input
 * for a restart. If none does, because the protocol has changed, just the first.
 *
 * @param property property of the walk
 */
export function startsOf({ initial }: Trace, space: StateSpace, property: string): number[] {
  if (space.initialCount === 1) return [0]
  const values = new CanonicalValues()
  // The search may have ignored the order of Sets, Maps and keys.
  const shown = ({ nodes, clocks, chosen }: Trace['initial']) =>
    values.of(fromJson(JSON.parse(JSON.stringify([nodes, clocks, chosen])))).sortedKey
  const wanted = shown(initial)
  const found = space.initial.filter((state) => shown(new Replay(space, property).initial(state)) === wanted)
  return found.length > 0 ? found : [0]
}
