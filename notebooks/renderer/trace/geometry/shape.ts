/** Rectangles at any angle. Texts, marks and the pieces of arrows are all such shapes, so one test keeps them apart. */
import type { Box, Line, Point } from './box.js'

export interface Shape {
  /** The centre. */
  readonly x: number
  readonly y: number
  /** Half of the width and of the height. */
  readonly along: number
  readonly across: number
  /** Direction of the width. */
  readonly cos: number
  readonly sin: number
}

/** @param angle by which the box is turned around its centre, clockwise and in radians */
export const shapeOfBox = ({ x, y, width, height }: Box, angle = 0): Shape => ({
  x: x + width / 2,
  y: y + height / 2,
  along: width / 2,
  across: height / 2,
  cos: Math.cos(angle),
  sin: Math.sin(angle),
})

export function shapeOfLine({ x1, y1, x2, y2 }: Line): Shape {
  const angle = Math.atan2(y2 - y1, x2 - x1)
  const along = Math.hypot(x2 - x1, y2 - y1) / 2
  return { x: (x1 + x2) / 2, y: (y1 + y2) / 2, along, across: 0, cos: Math.cos(angle), sin: Math.sin(angle) }
}

/** How far a shape extends from its centre in a direction. */
export const reach = (shape: Shape, cos: number, sin: number): number =>
  shape.along * Math.abs(shape.cos * cos + shape.sin * sin) + shape.across * Math.abs(shape.cos * sin - shape.sin * cos)

/** Does a side of one of the shapes separate them by at least `distance`? */
export const areClear = (a: Shape, b: Shape, distance: number): boolean =>
  gapAlong(a, b, -a.sin, a.cos) >= distance ||
  gapAlong(a, b, a.cos, a.sin) >= distance ||
  gapAlong(a, b, -b.sin, b.cos) >= distance ||
  gapAlong(a, b, b.cos, b.sin) >= distance

const gapAlong = (a: Shape, b: Shape, cos: number, sin: number): number =>
  Math.abs((b.x - a.x) * cos + (b.y - a.y) * sin) - reach(a, cos, sin) - reach(b, cos, sin)

export const cornersOf = ({ x, y, along, across, cos, sin }: Shape): Point[] =>
  [
    [-along, -across],
    [along, -across],
    [along, across],
    [-along, across],
  ].map(([u, v]) => ({ x: x + u * cos - v * sin, y: y + u * sin + v * cos }))
