/** Positions of the places and lines of a map. Does not use the DOM. */

import type { Box } from '../../../../server/common/report/chart/chart.js'
import type { GraphRequest, LaidGraph } from '../../../../server/common/report/chart/graph.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import { roughly } from '../../textWidth.js'
import type { MapGraph, MapLine, Place } from './mapGraph.js'

export interface Spot extends Box {
  readonly place: Place
}

export interface MapArrow {
  readonly line: MapLine
  readonly path: string
  /** Position of the arrowhead, with its direction in degrees; 0 points to the right. */
  readonly tip: { readonly x: number; readonly y: number; readonly angle: number }
  /** Text with its centre and width. Absent if the map has no room for texts. */
  readonly label?: { readonly x: number; readonly y: number; readonly width: number; readonly text: string }
}

export interface MapLayout {
  /** Positions of the places, in the order of the graph. */
  readonly spots: readonly Spot[]
  readonly arrows: readonly MapArrow[]
  readonly width: number
  readonly height: number
  /** Are the places large enough for text? */
  readonly words: boolean
}

/** A map with more places than this draws them small, without text. */
const maxWithWords = 60
const maxLabels = 48
const maxLabelChars = 30

/** Request for the layout of a map. */
export function requestOf(graph: MapGraph): GraphRequest {
  const { places, lines } = graph
  const isLabelled = hasWords(graph) && lines.length <= maxLabels
  return {
    boxes: places.map((place) => sizeOf(place, hasWords(graph))),
    arrows: lines.map((line) => ({
      from: line.from,
      to: line.to,
      ...(isLabelled && { label: { width: 8 + 5.8 * labelOf(line).length, height: 14 } }),
    })),
  }
}

/** Layout of a map. @param laid answer to {@link requestOf} */
export function laidOut(graph: MapGraph, { width, height, boxes, arrows }: LaidGraph): MapLayout {
  return {
    spots: graph.places.map((place, index) => ({ place, ...boxes[index] })),
    arrows: graph.lines.map((line, index) => {
      const { points, label } = arrows[index]
      const [[ax, ay], [x, y]] = [points[points.length - 2], points[points.length - 1]]
      return {
        line,
        path: roundedPath(points),
        tip: { x, y, angle: (180 / Math.PI) * Math.atan2(y - ay, x - ax) },
        ...(label && {
          label: {
            x: label.x + label.width / 2,
            y: label.y + label.height / 2,
            width: label.width,
            text: labelOf(line),
          },
        }),
      }
    }),
    width,
    height,
    words: hasWords(graph),
  }
}

/** Simple layout, level by level, for a host that lays out no graphs. Lines can pass behind places. */
export function levelByLevel(graph: MapGraph): MapLayout {
  const words = hasWords(graph)
  const levels: Place[][] = []
  for (const place of graph.places) (levels[place.states[0].depth] ??= []).push(place)
  const filled = levels.filter(Boolean)
  const box = graph.places.map((place) => sizeOf(place, words))[0]
  const gap = words ? { x: 24, y: 46 } : { x: 10, y: 34 }
  const width = Math.max(...filled.map((level) => level.length)) * (box.width + gap.x) + gap.x
  const spotOf = new Map<Place, Spot>()
  filled.forEach((level, row) => {
    const free = (width - level.length * box.width) / (level.length + 1)
    level.forEach((place, column) => {
      const [x, y] = [free + column * (box.width + free), 22 + row * (box.height + gap.y)]
      spotOf.set(place, { place, x, y, ...sizeOf(place, words) })
    })
  })
  const spots = graph.places.map((place) => spotOf.get(place)!)
  const arrows = graph.lines.map((line) => ({ line, ...curve(spots[line.from], spots[line.to]) }))
  return { spots, arrows, width, height: 22 + filled.length * (box.height + gap.y), words }
}

const hasWords = ({ places }: MapGraph): boolean => places.length <= maxWithWords

function sizeOf({ lines }: Place, words: boolean): { width: number; height: number } {
  if (!words) return { width: 18, height: 18 }
  return { width: Math.min(260, 18 + Math.max(...lines.map(roughly))), height: 10 + 15 * lines.length }
}

/** Label of an edge: "vote: server1 → server2, 2 more". */
function labelOf({ texts: [first, ...others] }: MapLine): string {
  const short = first.length > maxLabelChars ? `${first.slice(0, maxLabelChars - 1)}…` : first
  return others.length > 0 ? l10n.t('{0}, {1} more', short, others.length) : short
}

function curve(from: Spot, to: Spot): Pick<MapArrow, 'path' | 'tip'> {
  const [x1, x2] = [from.x + from.width / 2, to.x + to.width / 2]
  if (from.y === to.y) {
    return {
      path: `M${x1} ${from.y}C${x1} ${from.y - 22} ${x2} ${from.y - 22} ${x2} ${to.y}`,
      tip: { x: x2, y: to.y, angle: 90 },
    }
  }
  const down = to.y > from.y
  const [y1, y2] = down ? [from.y + from.height, to.y] : [from.y, to.y + to.height]
  const bend = (y2 - y1) / 2
  return {
    path: `M${x1} ${y1}C${x1} ${y1 + bend} ${x2} ${y2 - bend} ${x2} ${y2}`,
    tip: { x: x2, y: y2, angle: down ? 90 : -90 },
  }
}

/** Path of straight lines with rounded corners. */
function roundedPath(points: LaidGraph['arrows'][number]['points']): string {
  const parts = [`M${points[0].join(' ')}`]
  for (let at = 1; at < points.length - 1; at++) {
    const [[px, py], [x, y], [nx, ny]] = [points[at - 1], points[at], points[at + 1]]
    const [before, after] = [Math.hypot(x - px, y - py) || 1, Math.hypot(nx - x, ny - y) || 1]
    const bend = Math.min(6, before / 2, after / 2)
    const [ax, ay] = [x - (bend * (x - px)) / before, y - (bend * (y - py)) / before]
    parts.push(`L${ax} ${ay}Q${x} ${y} ${x + (bend * (nx - x)) / after} ${y + (bend * (ny - y)) / after}`)
  }
  return `${parts.join('')}L${points[points.length - 1].join(' ')}`
}
