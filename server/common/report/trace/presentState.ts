import type { Picture } from './picture.js'
import type { NodeId, NodeState, Trace, WatcherState } from './trace.js'

export interface TraceState {
  readonly nodes: { readonly [id: NodeId]: NodeState }
  /** Directed links that the current partition blocks. */
  readonly blocked: readonly (readonly [NodeId, NodeId])[]
  /** State of the machine that judges the property, if there is one. */
  readonly watcher?: WatcherState
  /** Picture of the state, if the protocol draws one. */
  readonly picture?: Picture
}

/**
 * All states of a trace: one more than there are steps. Parts that a step does not change are shared between states.
 */
export function statesOf(trace: Trace): TraceState[] {
  const { nodes, watcher, picture } = trace.initial
  let now: TraceState = { nodes, blocked: [], watcher, picture }
  const states = [now]
  for (const { action, nodes, watcher = now.watcher, picture = now.picture } of trace.steps) {
    const blocked = action.type === 'partition' ? action.blocked : action.type === 'heal' ? [] : now.blocked
    now = { nodes: Object.keys(nodes).length ? { ...now.nodes, ...nodes } : now.nodes, blocked, watcher, picture }
    states.push(now)
  }
  return states
}

/** Returns the states of the nodes after the first `count` steps of a trace. */
export function nodesAfter({ initial, steps }: Trace, count: number): { readonly [id: string]: NodeState } {
  return Object.assign({}, initial.nodes, ...steps.slice(0, count).map(({ nodes }) => nodes))
}

/** Returns the picture after the first `count` steps of a trace; `undefined` if its protocol draws none. */
export function pictureAfter({ initial, steps }: Trace, count: number): Picture | undefined {
  return steps.slice(0, count).reduce((last, { picture }) => picture ?? last, initial.picture)
}
