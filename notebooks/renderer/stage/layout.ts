/** Places the nodes of the stage on a ring, on which those of one role stand together. */
import type { Cast } from '../../../server/common/report/simulation/frame.js'
import type { Point } from '../trace/geometry/box.js'

export interface Layout {
  readonly width: number
  readonly height: number
  /** Of a node. */
  readonly radius: number
  readonly places: readonly (Point & { readonly isLabelAbove: boolean })[]
  /** Lines of a node's label, of which the first has its name and state. */
  readonly lines: number
  /** Characters that fit into one of them. */
  readonly chars: number
}

export const linePx = 15
/** Between a node and its label. The arcs of its timers are there. */
export const gapPx = 14
const charPx = 6.4
/** The gap between two roles, if that between two nodes of a role is 1. */
const roleGap = 1.5

const minHeightPx = 170
const labelWidths = [200, 160, 125]

/** Has as many lines in its labels as fit. @param values the most values that a node has to show */
export function layoutOf(cast: Cast, width: number, values: number): Layout {
  for (let lines = 1 + values; lines > 0; lines--) {
    const fitting = labelWidths
      .map((labelPx) => layoutWith(cast, width, lines, labelPx))
      .find((each) => !hasOverlap(each))
    if (fitting) return fitting
  }
  return layoutWith(cast, width, 0, 0)
}

function layoutWith({ nodes }: Cast, width: number, lines: number, maxLabelPx: number): Layout {
  const count = nodes.length
  const radius = count <= 8 ? 20 : count <= 20 ? 14 : 9
  const labelPx = Math.min(maxLabelPx, width / 2.5)
  const across = Math.min(width / 2 - Math.max(labelPx / 2, radius + gapPx), 170 + 22 * count)
  const up = count <= 2 ? 0 : Math.min(190, 58 + 11 * count)
  const angles = anglesOf(nodes.map(({ role }) => role))
  const [xs, ys] = [angles.map((angle) => Math.sin(angle)), angles.map((angle) => -up * Math.cos(angle))]
  const isAbove = ys.map((y) => y < -1)
  const margin = (hasLabel: boolean) => radius + gapPx + (hasLabel ? lines * linePx : 0)
  const bottom = Math.max(...ys.map((y, node) => y + margin(!isAbove[node])))
  const top = Math.min(bottom - minHeightPx, ...ys.map((y, node) => y - margin(isAbove[node])))
  const places = xs.map((x, node) => ({ x: width / 2 + across * x, y: ys[node] - top, isLabelAbove: isAbove[node] }))
  return { width, height: Math.ceil(bottom - top), radius, places, lines, chars: Math.floor(labelPx / charPx) }
}

/** Does a label cover another node or label? */
function hasOverlap({ places, radius, lines, chars }: Layout): boolean {
  const half = { x: (chars * charPx) / 2, y: (lines * linePx) / 2 }
  const labels = places.map(({ x, y, isLabelAbove }) => ({
    x,
    y: y + (isLabelAbove ? -1 : 1) * (radius + gapPx + half.y),
  }))
  const meets = (label: Point, other: Point, size: Point) =>
    Math.abs(label.x - other.x) < half.x + size.x && Math.abs(label.y - other.y) < half.y + size.y
  return labels.some((label, node) =>
    places.some(
      (place, other) =>
        other !== node && (meets(label, place, { x: radius, y: radius }) || meets(label, labels[other], half)),
    ),
  )
}

/** Clockwise from the top. The first role is centred there, unless two nodes face each other. */
function anglesOf(roles: readonly string[]): number[] {
  if (roles.length <= 2) return roles.length === 1 ? [0] : [-Math.PI / 2, Math.PI / 2]
  const gaps = roles.map((role, node) => (role === roles[(node + 1) % roles.length] ? 1 : roleGap))
  const along = [0]
  for (const gap of gaps) along.push(along.at(-1)! + gap)
  const last = roles.lastIndexOf(roles[0])
  const middle = last === roles.length - 1 ? 0 : along[last] / 2
  return roles.map((_, node) => (2 * Math.PI * (along[node] - middle)) / along.at(-1)!)
}

/** Position of a message. It lies beside the straight line, so that opposite messages do not overlap. */
export function between(from: Point, to: Point, progress: number, radius: number, aside = 7): Point {
  const [dx, dy] = [to.x - from.x, to.y - from.y]
  const length = Math.hypot(dx, dy)
  const clear = radius + 12
  if (length === 0) {
    const angle = Math.PI * (progress - 0.5)
    return { x: from.x + clear * Math.cos(angle), y: from.y + clear * Math.sin(angle) }
  }
  const start = Math.min(0.4, clear / length)
  const along = start + progress * (1 - 2 * start)
  return { x: from.x + dx * along - (dy / length) * aside, y: from.y + dy * along + (dx / length) * aside }
}
