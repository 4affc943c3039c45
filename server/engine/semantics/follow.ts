/** Takes given actions: finds the successor to which one leads, and follows a list of them. */

import { areEqual } from '../interning/hash.js'
import { ActionKind, actorOf, type CodedAction, isAboutMessage, isAboutNode } from './actions.js'
import { indexIn, outcomeIn } from './choices/operands.js'
import type { VectorPair } from './displacement/movedParts.js'
import type { Step } from './locals/steps.js'
import type { SuccessorSink } from './nodeActions.js'
import type { Successors } from './successors.js'

export const copyOf = ({ configuration, network }: VectorPair): VectorPair => ({
  configuration: configuration.slice(),
  network: network.slice(),
})

export function copyInto(target: VectorPair, { configuration, network }: VectorPair): void {
  target.configuration.set(configuration)
  target.network.set(network)
}

export const isSameState = (one: VectorPair, other: VectorPair): boolean =>
  areEqual(one.configuration, other.configuration) && areEqual(one.network, other.network)

/** An action, and the state to which it leads. */
export interface Successor extends VectorPair {
  readonly action: CodedAction
}

/** A test of an action. The vectors of `successors` hold the state after it. */
export type StepTest = (action: CodedAction) => boolean

/** Maps all steps out of the loaded state. @param read called while the vectors hold the state after the action */
export function mapSteps<T>(
  successors: Successors,
  read: (action: CodedAction, step: Step | undefined) => T,
  takesAnyTick = false,
): T[] {
  const found: T[] = []
  successors.expand({ takesAnyTick, successor: (kind, a, b, step) => found.push(read({ kind, a, b }, step)) > 0 })
  return found
}

/** The first `max` steps out of a state that pass a test. */
export function stepsFrom(
  successors: Successors,
  state: VectorPair,
  isWanted: StepTest,
  max = Number.POSITIVE_INFINITY,
): Successor[] {
  const found: Successor[] = []
  copyInto(successors, state)
  successors.expand({
    successor: (kind, a, b) =>
      !isWanted({ kind, a, b }) || found.push({ action: { kind, a, b }, ...copyOf(successors) }) < max,
  })
  return found
}

export const anyStep = (successors: Successors, state: VectorPair, isWanted: StepTest): Successor | undefined =>
  stepsFrom(successors, state, isWanted, 1)[0]

/** Expands a part of the loaded state's actions that includes the given one. With many nodes this is much faster. */
function expandAround(
  successors: Successors,
  { kind, a, b }: CodedAction,
  successor: SuccessorSink['successor'],
): void {
  const actor = kind === ActionKind.byzantine ? -1 : actorOf(successors.model, kind, a)
  if (actor < 0) successors.expand({ successor, takesAnyTick: true })
  else if (isAboutNode(kind)) successors.expandPresence(actor, { successor })
  else if (kind === ActionKind.input) successors.expandOneInput(actor, indexIn(b), { successor })
  else successors.expandNode(actor, { successor })
}

/**
 * Looks at the successor to which an action leads from the loaded state, which stays loaded.
 *
 * @param read called while the vectors hold the state after the action
 * @returns the result of `read`; `undefined` if the action is not possible
 */
export function findStep<T>(successors: Successors, action: CodedAction, read: (step?: Step) => T): T | undefined {
  let found: T | undefined
  expandAround(successors, action, (kind, a, b, step) => {
    if (kind !== action.kind || a !== action.a || b !== action.b) return true
    found = read(step)
    return false
  })
  return found
}

/** Compares two actions, ignoring a message's position in its mailbox, which depends on the other messages. */
export const isLike = ({ kind, a, b }: CodedAction, other: CodedAction): boolean =>
  kind === other.kind &&
  a === other.a &&
  (isAboutMessage(kind) ? b < 0 === other.b < 0 && outcomeIn(b) === outcomeIn(other.b) : b === other.b)

/**
 * Takes actions one after the other. They may be a part of another run; see {@link isLike}. Yields each successor and
 * leaves it loaded, or yields `undefined` and skips the action if it is not possible.
 *
 * @param accept may refuse a successor
 */
export function* follow(
  successors: Successors,
  start: VectorPair,
  actions: readonly CodedAction[],
  accept: (next: Successor) => boolean = () => true,
): Generator<Successor | undefined, void> {
  copyInto(successors, start)
  for (const wanted of actions) {
    let next: Successor | undefined
    expandAround(successors, wanted, (kind, a, b) => {
      const found = isLike({ kind, a, b }, wanted) && { action: { kind, a, b }, ...copyOf(successors) }
      if (found && accept(found)) next = found
      return next === undefined
    })
    if (next) copyInto(successors, next)
    yield next
  }
}
