/** States along a trace. Index 0 is the initial state; index k is the state after step k. */
import type { Picture } from '../../../../server/common/wire/trace/picture.js'
import type {
  JsonValue,
  NodeId,
  NodeState,
  Trace,
  TraceAction,
  WatcherState,
} from '../../../../server/common/wire/trace/trace.js'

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

/** Id of the node at which an action happens; `undefined` for actions of the network. */
export const actsOn = (action: TraceAction): NodeId | undefined => ('node' in action ? action.node : undefined)

/** Context of a node by keys. A context that is not an object is stored under the key `context`. */
export const contextOf = ({ context }: NodeState): { readonly [key: string]: JsonValue } =>
  typeof context === 'object' && context !== null && !Array.isArray(context)
    ? (context as { readonly [key: string]: JsonValue })
    : { context }

/** Context keys of some nodes, divided into those that change during the trace and those that do not. */
export function keysOf(
  states: readonly TraceState[],
  ids: readonly NodeId[],
): { changing: readonly string[]; constant: readonly string[] } {
  const keys = new Set<string>()
  const changing = new Set<string>()
  for (const id of ids) {
    const first = contextOf(states[0].nodes[id])
    for (const node of new Set(states.map(({ nodes }) => nodes[id]))) {
      const context = contextOf(node)
      for (const key of Object.keys({ ...first, ...context })) {
        keys.add(key)
        if (JSON.stringify(first[key]) !== JSON.stringify(context[key])) changing.add(key)
      }
    }
  }
  return { changing: [...changing], constant: [...keys].filter((key) => !changing.has(key)) }
}
