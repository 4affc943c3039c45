/** Lays out the map of a small state space with ELK (Schulze, Spönemann, von Hanxleden 2014). */
import type { GraphRequest, LaidGraph } from '../report/chart/graph.js'
import { boxOf, laidOutByElk, pointsOf } from './layout.js'

/**
 * Lays out a graph. It blocks the event loop, so call it only in a worker thread.
 *
 * @throws ELK's own error if the layout fails
 */
export async function graphLayoutOf({ boxes, arrows }: GraphRequest): Promise<LaidGraph> {
  const laid = await laidOutByElk({
    id: 'graph',
    layoutOptions,
    children: boxes.map((size, index) => ({ id: `box:${index}`, ...size })),
    edges: arrows.map(({ from, to, label }, index) => ({
      id: `arrow:${index}`,
      sources: [`box:${from}`],
      targets: [`box:${to}`],
      ...(label && {
        labels: [{ id: `label:${index}`, text: ' ', ...label, layoutOptions: { 'elk.edgeLabels.inline': 'true' } }],
      }),
    })),
  })
  return {
    width: Math.ceil(laid.width ?? 0),
    height: Math.ceil(laid.height ?? 0),
    boxes: (laid.children ?? []).map(boxOf),
    arrows: (laid.edges ?? []).map(({ sections = [], labels = [] }) => ({
      points: pointsOf(sections),
      ...(labels[0] && { label: boxOf(labels[0]) }),
    })),
  }
}

const layoutOptions = {
  'elk.algorithm': 'layered',
  'elk.direction': 'DOWN',
  'elk.edgeRouting': 'ORTHOGONAL',
  'elk.padding': '[top=24,left=16,bottom=16,right=16]',
  // States come level by level, so an edge to an earlier state points upwards.
  'elk.layered.cycleBreaking.strategy': 'MODEL_ORDER',
  'elk.layered.nodePlacement.strategy': 'NETWORK_SIMPLEX',
  'elk.layered.mergeEdges': 'false',
  'elk.spacing.nodeNode': '20',
  'elk.spacing.edgeNode': '12',
  'elk.spacing.edgeEdge': '8',
  'elk.spacing.edgeLabel': '3',
  'elk.layered.spacing.nodeNodeBetweenLayers': '24',
  'elk.layered.spacing.edgeNodeBetweenLayers': '10',
  'elk.layered.spacing.edgeEdgeBetweenLayers': '8',
}
