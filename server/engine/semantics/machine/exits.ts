/** Which transitions lead out of a state of a machine, by its structure alone. */

import type { AnyStateNode, AnyTransition } from '../../confinement/effects/stateNodes.js'
import { stateNodes, transitionsOf } from '../../confinement/effects/stateNodes.js'

/** True if the state is `outer`, or lies inside it. */
export const isWithin = (state: AnyStateNode | undefined, outer: AnyStateNode): boolean =>
  state !== undefined && (state === outer || isWithin(state.parent, outer))

/** The outermost state around `state` that does not contain `other`; `undefined` if one contains the other. */
function sideOf(state: AnyStateNode, other: AnyStateNode): AnyStateNode | undefined {
  if (isWithin(state, other) || isWithin(other, state) || !state.parent) return undefined
  return isWithin(other, state.parent) ? state : sideOf(state.parent, other)
}

/** True if two states of one machine are never active together. */
export const areExclusive = (one: AnyStateNode, other: AnyStateNode): boolean =>
  sideOf(one, other)?.parent?.type === 'compound'

/** All transitions that may leave the state. Some of them may only enter it again. */
export const exitsOf = (state: AnyStateNode): AnyTransition[] =>
  stateNodes(state.machine.root)
    .filter((source) => !areExclusive(source, state))
    .flatMap(transitionsOf)
    .filter(({ source, target = [], reenter }) => {
      // A transition of another region leaves this one alone, as long as it stays in its own.
      const region = sideOf(source, state)
      if (!region) return target.some((each) => !isWithin(each, state))
      return target.some((each) => !isWithin(each, region) || (each === region && (reenter || source !== region)))
    })

/** True if the machine has a state value in which it is done. */
export const hasEnd = (state: AnyStateNode): boolean => {
  const children = Object.values<AnyStateNode>(state.states).filter(({ type }) => type !== 'history')
  return state.type === 'parallel' ? children.every(hasEnd) : children.some(({ type }) => type === 'final')
}

/**
 * States that a step has been in. If regions have several transitions for one event, XState may drop some, so their
 * targets prove nothing.
 */
export function statesPassed(transitions: readonly AnyTransition[]): AnyStateNode[] {
  const isAlone = (one: AnyTransition) =>
    transitions.every((other) => other === one || other.eventType !== one.eventType)
  return transitions.flatMap((each) => [each.source, ...((isAlone(each) && each.target) || [])])
}
