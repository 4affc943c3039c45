/** The states and transitions of a machine, with the keys and words by which a chart knows them. */
import { type Keyed, type Located, transitionKey } from '../report/chart/chart.js'
import type { StateOutline, TransitionOutline } from '../report/outline.js'
import { transitionText } from './transitions.js'

/** Returns the transitions of a state in order, with their keys. */
export function keyed(path: string, transitions: readonly TransitionOutline[]): Keyed[] {
  const orders = new Map<string, number>()
  return transitions.map((transition) => {
    const { on } = transition
    const order = orders.get(on) ?? 0
    orders.set(on, order + 1)
    const words = transitionText({ ...transition, source: path })
    return { ...transition, key: transitionKey({ state: path, on, order }), words, order }
  })
}

/** Returns all states of a machine. An outer state comes before its inner states. */
export function statesOf(state: StateOutline, path = ''): Located[] {
  const inside = state.states.flatMap((inner) => statesOf(inner, path ? `${path}.${inner.key}` : inner.key))
  return [{ path, state, transitions: keyed(path, state.transitions) }, ...inside]
}
