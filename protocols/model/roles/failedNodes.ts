import type { AnyStateMachine } from 'xstate'
import type { ErrorOptions, NodeView } from '../properties.js'
import { truthOf } from '../results.js'

/** All nodes of a state, whatever their roles are. */
export const nodesIn = (state: object): NodeView<AnyStateMachine>[] => Object.values(state).filter(Array.isArray).flat()

/** Nodes of a state that have stopped with an error which the options do not allow. */
export const failedNodes = (state: object, { except }: ErrorOptions = {}): NodeView<AnyStateMachine>[] =>
  nodesIn(state).filter((node) => node.status === 'error' && !(except && truthOf(except(node))))
