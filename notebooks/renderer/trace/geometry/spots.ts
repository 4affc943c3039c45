/** Possible places for a label, the best first. */
import { getOrMake } from '../../../../server/common/util/collections.js'
import { type Arrow, pointOn } from './arrows.js'
import { around, type Box, type DiagramRow, type Extent, type Line, type Point } from './box.js'
import { gutter } from './lanes.js'
import type { Mark } from './marks.js'

export type Size = Pick<Box, 'width' | 'height'>

export interface Spot {
  readonly box: Box
  /** By which the box is turned around its centre, clockwise and in radians. */
  readonly angle: number
  /** A dotted line to a text that has no room right beside its mark or arrow. */
  readonly leader?: Line
  /** True for a note that is not right beside its mark. */
  readonly isAside?: boolean
}

/** Distance of a label from its arrow. In CSS pixels, as are all sizes below. */
const gapPx = 2.5
/** Room for the lane itself, which is a bar while its node is down or waits for an answer. */
const lanePx = 6
/** A note ends this far before the next lane. */
const aislePx = 12
/** Slopes in radians. A label stands along an arrow that is not too steep, and level beside one that is steep enough. */
const slopes = { leastLevel: 0.75, ratherLevel: 1, maxAlong: 1.25 }
/** How far a note may reach out of its row. */
const spillPx = 9
/** Distance between the places that are tried along an arrow, and their largest number. */
const stridePx = 8
const maxStrides = 32

/** Widths that a note may have to the left and to the right of its lane. */
const roomBeside = ({ lane }: Mark, width: number): readonly [left: number, right: number] => [
  lane.left - (lane.x - lane.left < gutter + 1 ? 0 : aislePx),
  lane.right - (lane.x + lane.right > width - 1 ? 1 : aislePx),
]

/** Places for the notes of a mark, between its lane and the next. @param edge width of the drawing */
export function* spotsBeside(mark: Mark, { width, height }: Size, row: DiagramRow, edge: number): Generator<Spot> {
  const { x, y, box, lane } = mark
  const [left, right] = roomBeside(mark, edge)
  // In a margin, a note is out of the way of all arrows.
  const sides = left === lane.left && lane.x + lane.right < edge - 1 ? [-1, 1] : [1, -1]
  const isInRow = (shift: number) => Math.abs(shift) + height / 2 <= row.height / 2 + spillPx
  if (width > Math.max(left, right) || !isInRow(0)) return
  const spots = (inset: (side: number) => number, shifts: readonly number[]) =>
    sides
      .filter((side) => inset(side) + width <= (side < 0 ? left : right))
      .flatMap((side) =>
        shifts.filter(isInRow).map((shift) => level(x + side * (inset(side) + width / 2), y + shift, width, height)),
      )
  const besideMark = (side: number) => 2 + (side < 0 ? x - box.x : box.x + box.width - x)
  // A little higher or lower, a note avoids the arrows that begin or end at the mark.
  const clear = (height + box.height) / 2
  for (let shift = 0; shift < clear; shift += 3) yield* spots(besideMark, shift ? [-shift, shift] : [0])
  // Under or over a wide mark, there is more room.
  yield* spots(() => lanePx, [clear + 1.5, -clear - 1.5]).map((spot) => ({ ...spot, isAside: true }))
  for (const spot of spotsLedFrom(box, { width, height }, x - left, x + right))
    if (isInRow(spot.box.y + height / 2 - y)) yield spot
}

/**
 * Places between two x coordinates to which a level, dotted line leads from a box, the nearest first.
 * @param fits may the text have its centre at this x coordinate?
 */
export function* spotsLedFrom(
  box: Box,
  { width, height }: Size,
  left: number,
  right: number,
  fits?: (x: number) => boolean,
): Generator<Spot> {
  const y = box.y + box.height / 2
  const furthest = Math.min(right - left, Math.max(box.x - left, right - box.x - box.width) - width + 1)
  for (let away = 14; away < furthest; away += stridePx) {
    for (let side = 1; side >= -1; side -= 2) {
      const x1 = side > 0 ? box.x + box.width : box.x
      const x2 = x1 + side * away
      const x = x2 + (side * width) / 2
      if (x - width / 2 < left || x + width / 2 > right || fits?.(x) === false) continue
      const leader = { x1, y1: y, x2, y2: y }
      for (const shift of [0, height / 2, -height / 2])
        yield { box: around(x, y + shift, width, height), angle: 0, leader, isAside: true }
    }
  }
}

const level = (x: number, y: number, width: number, height: number): Spot => ({
  box: around(x, y, width, height),
  angle: 0,
})

/**
 * Places for the label of an arrow: along a gentle one, level beside a steep one, or behind the end of one that does
 * not arrive.
 *
 * @param extent the part of the drawing in which to look
 */
export function* spotsAlong(arrow: Arrow, size: Size, extent: Extent): Generator<Spot> {
  if (arrow.kind === 'inFlight') return yield* behindEnd(arrow, size, 5)
  const { width, height } = size
  const anchors = getOrMake(knownAnchors, arrow, () => anchorsOf(arrow, extent))
  for (const isFirstChoice of [true, false]) {
    for (const { x, y, slope, across, down } of anchors) {
      const steepness = Math.abs(slope)
      if (steepness <= slopes.ratherLevel === isFirstChoice) {
        const distance = gapPx + height / 2
        const box = around(x + across * distance, y + down * distance, width, height)
        if (steepness <= slopes.maxAlong) yield { box, angle: slope }
      } else if (steepness >= slopes.leastLevel) {
        // A level label has its nearest corner at the arrow.
        yield level(x + Math.sign(across) * (width / 2) + across * gapPx, y + cornerDrop(down, size), width, height)
      }
    }
    if (arrow.kind === 'lost' && isFirstChoice) yield* behindEnd(arrow, size, 8)
  }
}

/** A point of an arrow, its slope there, and the direction to one of its sides. */
interface Anchor extends Point {
  readonly slope: number
  readonly across: number
  readonly down: number
}

/** Each wording of a label tries the same points. */
const knownAnchors = new WeakMap<Arrow, Anchor[]>()

/** From the middle outwards, and rather above than below. The label of a long arrow belongs near the arrival. */
function anchorsOf(arrow: Arrow, { top }: Extent): Anchor[] {
  const { x1, y1, x2, y2 } = arrow
  const first = Math.max(0, (top - y1) / (y2 - y1))
  const strides = Math.min(maxStrides, Math.ceil((Math.hypot(x2 - x1, y2 - y1) * (1 - first)) / stridePx))
  const best = Math.max(0.5, 1 - 90 / (y2 - y1))
  return Array.from({ length: strides - 1 }, (_, index) => first + ((1 - first) * (index + 1)) / strides)
    .flatMap((share) => {
      const { x, y, angle } = pointOn(arrow, share)
      const slope = angle > Math.PI / 2 ? angle - Math.PI : angle
      return [-1, 1].map((side) => {
        const rank = Math.abs(share - best) + (side > 0 ? 0.2 : 0)
        return { x, y, slope, across: -side * Math.sin(slope), down: side * Math.cos(slope), rank }
      })
    })
    .sort((a, b) => a.rank - b.rank)
}

/** Beside an upright arrow, the middle of a label's side is as near as its corner. */
const cornerDrop = (down: number, { height }: Size): number =>
  Math.abs(down) < 0.05 ? 0 : Math.sign(down) * (height / 2) + down * gapPx

/** @param gap distance from the end of the arrow, which leaves room for its ring or cross */
function behindEnd({ x1, x2, y2 }: Arrow, { width, height }: Size, gap: number): Spot[] {
  const direction = x2 < x1 ? -1 : 1
  const spot = (across: number, down: number) => level(x2 + direction * across, y2 + down, width, height)
  const [beyond, below] = [gap + width / 2, gap + height / 2]
  return [
    ...[0, height / 2 - 6, 6 - height / 2, height / 2, -height / 2].map((down) => spot(beyond, down)),
    ...[width / 2 - 4, width / 2 - 18, 0, 4 - width / 2].map((across) => spot(across, below)),
    spot(-beyond, height / 2),
  ]
}
