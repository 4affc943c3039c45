import type { NodeId } from '../../../model/index.js'
import type { Body } from '../exercise.js'
import { protocolOf } from '../protocolOf.js'
import { growingSet } from './growingSet.js'

/** Neighbours of a node in a square grid. */
function neighbours(node: NodeId, nodes: readonly NodeId[]): readonly NodeId[] {
  const width = Math.ceil(Math.sqrt(nodes.length))
  const at = nodes.indexOf(node)
  const sides = [at - width, at + width, ...(at % width > 0 ? [at - 1] : []), ...((at + 1) % width > 0 ? [at + 1] : [])]
  return sides.flatMap((side) => nodes[side] ?? [])
}

/** Broadcast workload: a value sent to one node must eventually reach all of them. */
export const broadcast = protocolOf({
  name: 'Broadcast',
  count: 5,
  first: (_, nodes): Body => ({
    type: 'topology',
    topology: Object.fromEntries(nodes.map((node) => [node, neighbours(node, nodes)])),
  }),
  promise: 'every value arrives everywhere',
  ...growingSet({ add: 'broadcast', element: 'message', elements: 'messages', mayRepeat: true }),
})
