/** Arrows of the messages, from the step that sends a message to the step in which it arrives. */

import type { NodeId } from '../../../../server/common/report/trace/trace.js'
import type { Deviation } from '../../../../server/common/wording/trace/deviations.js'
import { type Journey, overtakenOf } from '../reading/journeys.js'
import { around, type Box, grown, type Line, meets, type Point } from './box.js'
import { endsOf, type Lane, type Lanes } from './lanes.js'
import type { Mark } from './marks.js'
import { areClear, type Shape, shapeOfBox, shapeOfLine } from './shape.js'

export interface Curve extends Line {
  /** Control point of a quadratic curve. Absent if the line is straight. */
  readonly via?: Point | undefined
}

export interface Arrow extends Curve {
  readonly journey: Journey
  readonly kind: 'delivered' | 'duplicated' | 'lost' | 'inFlight'
  /** Did the receiver have no transition for the message? */
  readonly ignored: boolean
  /** `duplicate`: the message has arrived before. `overtaken`: a later message on the same link arrived first. */
  readonly order?: 'duplicate' | 'overtaken'
  /** Number of the step that sends the message. */
  readonly from: number
  /** Number of the step in which the message arrives. For a message in flight, the step that sends it. */
  readonly to: number
  /** Box of the mark at which the message arrives. */
  readonly target?: Box | undefined
  /** The copies of a broadcast that are in flight share an arrow. These are their receivers. */
  readonly receivers?: readonly NodeId[]
  /** Whether the line of causes names it, as late or as a duplicate. */
  readonly stressed: boolean
}

const isLate = ({ message }: Journey, deviations: readonly Deviation[]): boolean =>
  deviations.some(({ late }) => late.includes(message))

/** Distances of an arrow's middle from the straight line, in the order of trying. In CSS pixels, as are all sizes. */
const bowsPx = [0, 8, -8, 15, -15, 22, -22, 32, -32]
/** An arrow that passes more marks stays straight: it is one of a crowd, or the reader sees only a piece of it. */
const maxPassedMarks = 16
/** Where the stub of a message in flight may end, from the bottom of its mark, in the order of trying. */
const stubEnds = [14, 26, 38, 50, 62, 86].flatMap((down) => [46, 26, 70].map((across) => ({ across, down })))
/** The room that a stub leaves behind its end for a label. */
const stubLabel = { width: 64, height: 22 }

/** @param marks from the top @param inFlight messages that are drawn as still in flight */
export function arrowsOf(
  journeys: readonly Journey[],
  { lanes }: Lanes,
  marks: readonly Mark[],
  yOf: (step: number) => number,
  inFlight: ReadonlySet<Journey>,
  deviations: readonly Deviation[],
): Arrow[] {
  const indices = new Map(marks.map(({ x, y }, index) => [`${y} ${x}`, index]))
  const firstInRow = new Map(marks.map(({ y }, index) => [y, index] as const).reverse())
  const boxAt = ({ x, y }: Point): Box => marks[indices.get(`${y} ${x}`) ?? -1]?.box ?? around(x, y, 0, 0)
  const overtaken = overtakenOf(journeys)
  const arrived = journeys.flatMap((journey) =>
    journey.arrivals.flatMap(({ step, kind, handled }, earlier): Arrow[] => {
      const lost = kind === 'lost'
      const [sender, receiver] = endsOf(journey, lanes, lost ? undefined : step)
      // If both steps are in the same row, there is nothing to draw.
      if (!sender || !receiver || yOf(step) === yOf(journey.sent)) return []
      const start = { x: sender.x, y: yOf(journey.sent) }
      const end = { x: lost ? shortOf(receiver, sender) : receiver.x, y: yOf(step) }
      const [first = 0, last = first] = [firstInRow.get(start.y), firstInRow.get(end.y)]
      const passed = last - first > maxPassedMarks ? [] : marks.slice(first, last).filter(({ y }) => y > start.y)
      const bows = start.x === end.x ? loopBows(sender, end.y - start.y) : bowsPx
      const curveWith = (bow: number) => curveOf(start, end, bow, boxAt)
      const curve = curveWith(bows.find((bow) => avoids(curveWith(bow), passed)) ?? bows[0])
      const order = lost ? undefined : earlier > 0 ? 'duplicate' : overtaken.has(journey) ? 'overtaken' : undefined
      const target = lost ? undefined : boxAt(end)
      const isNamed = earlier > 0 ? deviations.some((each) => each.step === step) : isLate(journey, deviations)
      const look = { kind, ignored: !handled, stressed: isNamed && !lost }
      return [{ ...curve, ...look, ...(order && { order }), target, journey, from: journey.sent, to: step }]
    }),
  )
  arrived.sort((a, b) => a.to - b.to)
  // Messages that end in a folded row can have the same line, which has no room for a name for each.
  const alike = Map.groupBy(arrived, ({ x1, y1, x2, y2, kind, journey }) =>
    JSON.stringify([x1, y1, x2, y2, kind, journey.message.type]),
  )
  const distinct = [...alike.values()].map(([first]) => first)
  return withStubs(distinct, inFlight, lanes, marks, yOf, boxAt, deviations)
}

/** A lost message ends in the last gap before its receiver. */
const shortOf = (receiver: Lane, sender: Lane): number =>
  receiver.x + (receiver === sender ? 24 : receiver.x > sender.x ? -0.3 * receiver.left : 0.3 * receiver.right)

/** A message from a node to itself curves to the right, and further if it takes longer, so that such curves nest. */
const loopBows = ({ right }: Lane, drop: number): number[] =>
  [0, 12, 24, 36].map((more) => Math.min(right - 6, Math.min(48, 16 + drop / 8) + more))

const avoids = (curve: Curve, marks: readonly Mark[]): boolean =>
  marks.length === 0 ||
  piecesOf(curve)
    .map(shapeOfLine)
    .every((piece) => marks.every(({ box }) => areClear(piece, shapeOfBox(box), 3)))

/** The curve between two points, without its parts inside the marks there. */
function curveOf(start: Point, end: Point, bow: number, boxAt: (point: Point) => Box): Curve {
  const [across, down] = [end.x - start.x, end.y - start.y]
  const scale = (2 * bow) / Math.hypot(across, down)
  const middle = { x: start.x + across / 2 + down * scale, y: start.y + down / 2 - across * scale }
  // Time never runs backwards along an arrow.
  const via = { x: middle.x, y: Math.max(start.y, Math.min(end.y, middle.y)) }
  const [from, to] = [start, end].map((point) => exitOf(grown(boxAt(point), 1), point, via))
  return { x1: from.x, y1: from.y, x2: to.x, y2: to.y, via: bow ? via : undefined }
}

/** The point at which the way from a point inside a box to a goal leaves the box. */
function exitOf({ x, y, width, height }: Box, inside: Point, goal: Point): Point {
  const shareTo = (from: number, to: number, low: number, high: number) =>
    to === from ? 1 : ((to > from ? high : low) - from) / (to - from)
  const share = Math.min(0.9, shareTo(inside.x, goal.x, x, x + width), shareTo(inside.y, goal.y, y, y + height))
  return { x: inside.x + (goal.x - inside.x) * share, y: inside.y + (goal.y - inside.y) * share }
}

/** Adds a stub for each message in flight. It points to a place where its label has room. */
function withStubs(
  arrived: readonly Arrow[],
  inFlight: ReadonlySet<Journey>,
  lanes: readonly Lane[],
  marks: readonly Mark[],
  yOf: (step: number) => number,
  boxAt: (point: Point) => Box,
  deviations: readonly Deviation[],
): Arrow[] {
  const leaving = [...inFlight].flatMap((journey) => {
    const [sender, receiver] = endsOf(journey, lanes)
    return sender && receiver ? [{ journey, sender, side: receiver.x < sender.x ? -1 : 1 }] : []
  })
  const broadcasts = Map.groupBy(leaving, ({ journey, sender, side }) =>
    JSON.stringify([
      journey.sent,
      sender.x,
      side,
      journey.message.event,
      journey.message.stuck,
      isLate(journey, deviations),
    ]),
  )
  const arrows = [...arrived]
  const boxes = marks.map(({ box }) => box)
  for (const copies of broadcasts.values()) {
    const [{ journey, sender, side }] = copies
    const start = { x: sender.x, y: yOf(journey.sent) }
    const box = boxAt(start)
    const extent = { top: start.y - 10, bottom: start.y + 120 }
    const near = arrows.filter(({ y1, y2 }) => meets(extent, y1, y2)).flatMap(piecesOf)
    const taken = boxes.filter(({ y, height }) => meets(extent, y, y + height))
    const shapes = [...near.map(shapeOfLine), ...taken.map((each) => shapeOfBox(each))]
    const choices = stubEnds
      .filter(({ across }, index) => index === 1 || across < (side < 0 ? sender.left : sender.right) - 12)
      .map(({ across, down }) => {
        const end = { x: start.x + side * across, y: box.y + box.height + down }
        return {
          end,
          label: around(end.x + side * (stubLabel.width / 2 - 4), end.y, stubLabel.width, stubLabel.height),
        }
      })
    const { end, label } =
      choices.find(({ label }) => shapes.every((shape) => areClear(shapeOfBox(label), shape, 0))) ?? choices[0]
    const from = exitOf(box, start, end)
    boxes.push(label)
    arrows.push({
      x1: from.x,
      y1: from.y,
      x2: end.x,
      y2: end.y,
      journey,
      kind: 'inFlight',
      ignored: false,
      from: journey.sent,
      to: journey.sent,
      stressed: isLate(journey, deviations),
      receivers: [...new Set(copies.map(({ journey }) => journey.message.to))],
    })
  }
  return arrows
}

/** The point at a share of a curve, and the direction there, in radians. */
export function pointOn({ x1, y1, x2, y2, via }: Curve, share: number): Point & { readonly angle: number } {
  const { x, y } = via ?? { x: (x1 + x2) / 2, y: (y1 + y2) / 2 }
  const between = (from: number, to: number) => from + (to - from) * share
  const [fromX, fromY, toX, toY] = [between(x1, x), between(y1, y), between(x, x2), between(y, y2)]
  return { x: between(fromX, toX), y: between(fromY, toY), angle: Math.atan2(toY - fromY, toX - fromX) }
}

const piecesOfCurve = 10

/** Straight lines that follow a curve closely. */
export function piecesOf(curve: Curve): Line[] {
  if (!curve.via) return [curve]
  return Array.from({ length: piecesOfCurve }, (_, index) => {
    const [from, to] = [index, index + 1].map((each) => pointOn(curve, each / piecesOfCurve))
    return { x1: from.x, y1: from.y, x2: to.x, y2: to.y }
  })
}

/** The end of an arrow, which shows what became of the message: a tip, a ring, or a cross. */
export function tipOf(arrow: Arrow): Shape {
  const { x, y, angle } = pointOn(arrow, 1)
  if (arrow.kind === 'inFlight') return shapeOfBox(around(x, y, 7, 7))
  if (arrow.kind === 'lost') return shapeOfBox(around(x, y, 12, 12))
  return shapeOfBox(around(x - 4.5 * Math.cos(angle), y - 4.5 * Math.sin(angle), 9, 7), angle)
}
