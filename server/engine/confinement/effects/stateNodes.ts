/** The parts of any XState machine. */
import type { AnyStateMachine, StateNode, TransitionDefinition } from 'xstate'

// biome-ignore lint/suspicious/noExplicitAny: xstate's own name for "of whatever context and events".
export type AnyTransition = TransitionDefinition<any, any>

// biome-ignore lint/suspicious/noExplicitAny: see above.
export type AnyStateNode = StateNode<any, any>

/** A state node and all its descendants. */
export const stateNodes = (node: AnyStateNode): AnyStateNode[] => [
  node,
  ...Object.values(node.states as Record<string, AnyStateNode>).flatMap(stateNodes),
]

/** All transitions that a state node declares. */
export const transitionsOf = (node: AnyStateNode): AnyTransition[] => [
  ...[...node.transitions.values()].flat(),
  ...(node.always ?? []),
]

/** All actions that a machine's states and transitions declare. */
export const actionsOf = ({ root }: AnyStateMachine): unknown[] =>
  stateNodes(root).flatMap((node) => [...node.entry, ...node.exit, ...transitionsOf(node).flatMap((t) => t.actions)])
