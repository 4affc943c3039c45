/** The contexts of nodes along a trace. */
import type { TraceState } from '../../../../server/common/report/trace/presentState.js'
import type { NodeId, NodeState } from '../../../../server/common/report/trace/trace.js'
import type { JsonValue } from '../../../../server/common/util/json.js'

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
