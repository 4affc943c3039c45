import type { Model } from '../../semantics/index.js'
import type { Random } from '../random.js'

/**
 * A set of links on which a run temporarily delivers nothing. A cut spends no fault budget: messages are only delayed,
 * or are lost where the model allows loss.
 */
export interface NetworkCut {
  isOff(node: number): boolean
  blocks(from: number, to: number): boolean
}

export const noCut: NetworkCut = { isOff: () => false, blocks: () => false }

export function cutLink({ nodes }: Model, random: Random, node: number): NetworkCut {
  const other = random.below(nodes.length)
  return {
    isOff: () => false,
    blocks: (from, to) => from !== to && ((from === node && to === other) || (from === other && to === node)),
  }
}

/**
 * Isolates a node, usually with enough of its peers that only a bare majority remains. Quorum bugs appear where quorums
 * overlap least, so it prefers peers that the previous cut did not isolate.
 */
export function isolateMinority({ nodes }: Model, random: Random, node: number, last: NetworkCut): NetworkCut {
  const peers = [...nodes.keys()].filter((other) => nodes[other].role === nodes[node].role)
  const size = random.below(5) === 0 ? 1 : (peers.length - 1) >> 1
  const candidates = random.below(3) === 0 ? peers : peers.filter((other) => !last.isOff(other))
  const off = new Set([node])
  while (off.size < size) off.add(random.oneOf(candidates))
  const sides = nodes.map((_, each) => off.has(each))
  return { isOff: (each) => sides[each], blocks: (from, to) => sides[from] !== sides[to] }
}
