/**
 * Partitions in the diagram: their first and last steps, and the neighbouring lanes between which messages are blocked.
 */

import type { NodeId, Trace } from '../../../../server/common/report/trace/trace.js'
import { appendTo } from '../../../../server/common/util/collections.js'
import type { Lane } from './lanes.js'

/** Directed links, as in a trace. */
export type Links = readonly (readonly [NodeId, NodeId])[]

export interface PartitionBand {
  /**
   * Number of the step in which the partition begins, and of the step that heals or replaces it. The latter is the
   * number of steps plus one if there is none.
   */
  readonly from: number
  readonly to: number
  readonly text: string
  /** Blocked directions between neighbouring lanes. */
  readonly walls: readonly { readonly x: number; readonly blocks: 'both' | 'right' | 'left' }[]
}

export function partitionsOf(trace: Trace, lanes: readonly Lane[]): PartitionBand[] {
  const bands: PartitionBand[] = []
  trace.steps.forEach(({ action }, index) => {
    if (action.type !== 'partition') return
    const end = trace.steps.findIndex(
      (step, at) => at > index && (step.action.type === 'heal' || step.action.type === 'partition'),
    )
    const blocks = (from: Lane, to: Lane) => action.blocked.some((link) => link[0] === from.id && link[1] === to.id)
    const walls = lanes.slice(1).flatMap((right, at) => {
      const left = lanes[at]
      const [rightwards, leftwards] = [blocks(left, right), blocks(right, left)]
      if (!rightwards && !leftwards) return []
      return [
        {
          x: (left.x + right.x) / 2,
          blocks: rightwards && leftwards ? 'both' : rightwards ? 'right' : 'left',
        } as const,
      ]
    })
    bands.push({
      from: index + 1,
      to: end < 0 ? trace.steps.length + 1 : end + 1,
      text: linksText(action.blocked),
      walls,
    })
  })
  return bands
}

/** Text of the blocked links: `a ↮ b, c` for both directions, `a ↛ d` for one. */
export function linksText(links: Links): string {
  const blocked = new Set(links.map(([from, to]) => JSON.stringify([from, to])))
  const both = (from: NodeId, to: NodeId) => blocked.has(JSON.stringify([to, from]))
  const targets = new Map<string, NodeId[]>()
  const listed = new Set<string>()
  // Nodes with most links come first, because "a ↮ b, c" is shorter than "b ↮ a, c ↮ a".
  const degree = (id: NodeId) => links.filter((link) => link.includes(id)).length
  for (const [from, to] of [...links].sort((a, b) => degree(b[0]) - degree(a[0]))) {
    const [there, back] = [JSON.stringify([from, to]), JSON.stringify([to, from])]
    if (listed.has(there)) continue
    listed.add(there)
    if (both(from, to)) listed.add(back)
    const side = `${from} ${both(from, to) ? '↮' : '↛'}`
    appendTo(targets, side, to)
  }
  return [...targets].map(([side, ids]) => `${side} ${ids.join(', ')}`).join('; ')
}
