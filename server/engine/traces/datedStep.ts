/**
 * Replays steps in models with clocks. A stored state represents all of its time-shifted copies, so a run may reach it
 * at a later time than the search did.
 */
import type { ReplayableStates } from '../properties/index.js'
import {
  ActionKind,
  anyStep,
  type CodedAction,
  findStep,
  indexIn,
  isAboutMessage,
  isSameState,
  type Model,
  type StateVectors,
  type VectorPair,
} from '../semantics/index.js'

/**
 * Translates an action of a stored state into the matching action of `now`, a time-shifted copy of that state. Leaves
 * `now` loaded in `successors`.
 *
 * @param search states, with the stored state in the vectors of `successors`
 * @param now state of the run
 * @param action action in the stored state
 */
export function datedStep(
  { model, successors }: ReplayableStates,
  now: StateVectors,
  action: CodedAction,
): CodedAction {
  const { relative } = model
  const state = { configuration: now.locals, network: now.network }
  if (!relative || isSameState(successors, state) || !isSameState(relative.normal(successors), relative.normal(state)))
    return action
  const subject = subjectOf(model, successors, action)
  const wanted = findStep(successors, action, () => relative.normal(successors))
  const isWanted = (other: CodedAction) =>
    other.kind === action.kind &&
    wanted !== undefined &&
    isSameState(relative.normal(successors), wanted) &&
    subjectOf(model, state, other) === subject
  return anyStep(successors, state, isWanted)?.action ?? action
}

/**
 * Identifies an action regardless of absolute time. Two actions may lead to the same state, but differ for fairness.
 */
function subjectOf(model: Model, state: VectorPair, { kind, a, b }: CodedAction): string {
  const { relative, envelopes, localStates, values } = model
  const normal = (event: object) => values.of(relative!.parts.numbers.moved(event, relative!.toNormal(state))).name
  if (isAboutMessage(kind)) {
    const { to, event, left, arrived } = envelopes.all[a]
    return `${to} ${left} ${arrived} ${b < 0} ${normal(event)}`
  }
  if (kind !== ActionKind.timer) return kind === ActionKind.input ? `${a} ${indexIn(b)}` : ''
  const { id, event } = localStates.all[state.configuration[a]].timers[indexIn(b)]
  return `${a} ${id} ${normal(event)}`
}
