/** Lays out the statechart of a machine with ELK (Schulze, Spönemann, von Hanxleden 2014). */
import type { ElkEdgeSection, ElkNode } from 'elkjs'
import elkjs from 'elkjs/lib/elk.bundled.js'
import type { Box, Chart, ChartArrow, ChartLine, ChartRequest, ChartState } from '../report/chart/chart.js'
import { type Direction, type Graph, graphOf } from './graph.js'
import { lineHeight, type Text, titleHeight } from './texts.js'

/** Widths at which labels wrap, in pixels. A chart uses a narrower one if it does not fit otherwise. */
const labelWidths = { wide: 480, medium: 260, narrow: 160 }

/**
 * Lays out a machine from left to right and from top to bottom, and returns the layout that fits better. It blocks the
 * event loop, so call it only in a worker thread.
 *
 * @throws ELK's own error if the layout fails
 */
export async function layoutOf(request: ChartRequest): Promise<Chart> {
  const wide = await laidOut(request, 'RIGHT', labelWidths.medium)
  let tall = await laidOut(request, 'DOWN', labelWidths.wide)
  for (const width of [labelWidths.medium, labelWidths.narrow])
    if (Math.min(wide.width, tall.width) > request.room) tall = await laidOut(request, 'DOWN', width)
  if (wide.width <= request.room && (tall.width > request.room || wide.height <= tall.height)) return wide
  return tall.width <= wide.width ? tall : wide
}

async function laidOut(request: ChartRequest, direction: Direction, labelWidth: number): Promise<Chart> {
  const graph = graphOf(request, direction, labelWidth)
  const chart = chartOf(graph, await laidOutByElk(graph.root))
  const missing = new Map(
    [...graph.states].flatMap(([id, { width }], index) =>
      width > chart.states[index].width ? [[id, width - chart.states[index].width]] : [],
    ),
  )
  if (missing.size === 0) return chart
  const wider = graphOf(request, direction, labelWidth, missing)
  return chartOf(wider, await laidOutByElk(wider.root))
}

function chartOf(graph: Graph, laid: ElkNode): Chart {
  const boxes = new Map<string, Box>()
  const visit = (node: ElkNode): void => {
    boxes.set(node.id, boxOf(node))
    for (const child of node.children ?? []) visit(child)
  }
  visit(laid)
  const states = [...graph.states].map(([id, { texts, width: _, ...state }]): ChartState => {
    const box = boxes.get(id) ?? nowhere
    return { ...state, ...box, lines: linesOf(texts, box.x + 10, box.y + titleHeight + 4) }
  })
  const arrows = (laid.edges ?? []).flatMap(({ id, sections = [], labels = [] }): ChartArrow[] => {
    const arrow = graph.arrows.get(id)
    if (!arrow || sections.length === 0) return []
    const { kind, from, to, keys, texts, pill } = arrow
    const points = pointsOf(sections)
    const label = pill === undefined ? labels.map(boxOf).at(0) : boxes.get(pill)
    const lines = label ? linesOf(texts, label.x + 5, label.y + 2) : []
    return [{ kind, from, to, keys, points, ...(label && { label }), lines }]
  })
  const { width, height } = boxOf(laid)
  return { width, height, states, arrows, starts: graph.starts.flatMap((id) => boxes.get(id) ?? []) }
}

const nowhere: Box = { x: 0, y: 0, width: 0, height: 0 }

export function boxOf({ x = 0, y = 0, width = 0, height = 0 }: Partial<Box>): Box {
  return { x: round(x), y: round(y), width: round(width), height: round(height) }
}

const linesOf = (texts: readonly Text[], x: number, top: number): ChartLine[] =>
  texts.map((text, index) => ({ ...text, x, y: top + index * lineHeight + 12 }))

export const pointsOf = (sections: readonly ElkEdgeSection[]): (readonly [number, number])[] =>
  sections.flatMap(({ startPoint, bendPoints = [], endPoint }) =>
    [startPoint, ...bendPoints, endPoint].map(({ x, y }) => [round(x), round(y)] as const),
  )

const round = (length: number): number => Math.round(length * 10) / 10

let elk: InstanceType<typeof elkjs.default> | undefined

/** Computes the positions of all parts of a graph. @throws ELK's own error if the layout fails */
export function laidOutByElk(graph: ElkNode): Promise<ElkNode> {
  elk ??= new elkjs.default()
  return elk.layout(graph)
}
