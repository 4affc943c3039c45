/** A dead letter is a message to a node that has crashed, and that nothing can start again. */
import { orderOf, type Protocol } from '../../../protocols/model/index.js'
import { type GlobalState, stepsTo } from './globalState.js'

/** @returns the same object if the state has no dead letters */
export function withoutDeadLetters({ faults, membership }: Protocol, state: GlobalState): GlobalState {
  const mayReturn = faults.crash?.restart !== false || membership || state.network.some(({ event }) => orderOf(event))
  const network = state.network.filter(({ to }) => mayReturn || state.nodes[to]!.up)
  if (network.length === state.network.length) return state
  const rest = { ...state, network }
  const step = stepsTo.get(state)
  if (step) stepsTo.set(rest, step)
  return rest
}
