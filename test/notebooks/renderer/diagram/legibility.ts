/** What every diagram must satisfy, for samples, random traces and the gallery. It measures with a geometry of its own. */
import assert from 'node:assert/strict'
import { type Measure, roughly } from '../../../../notebooks/renderer/textWidth.js'
import type { Arrow } from '../../../../notebooks/renderer/trace/geometry/arrows.js'
import { around, type Box, everywhere, type Point } from '../../../../notebooks/renderer/trace/geometry/box.js'
import type { Label } from '../../../../notebooks/renderer/trace/geometry/labels.js'
import { losses } from '../../../../notebooks/renderer/trace/geometry/labelTexts.js'
import { layoutOf } from '../../../../notebooks/renderer/trace/geometry/layout.js'
import { optionsFor, viewOf } from '../../../../notebooks/renderer/trace/reading/options.js'
import { readingOf } from '../../../../notebooks/renderer/trace/reading/reading.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'

export const firstViewOf = (trace: Trace) => viewOf(readingOf(trace), optionsFor(trace))

export function drawn(trace: Trace, width = 600, measure: Measure = roughly) {
  const layout = layoutOf(trace, { width }, measure, firstViewOf(trace))
  return { ...layout, labels: layout.labels.near(everywhere) }
}

type Drawn = ReturnType<typeof drawn>

export const textOf = ({ lines }: Label): string => lines.map(({ text }) => text).join(' ')

/**
 * No text covers an arrow, a mark or another text, and all are inside the drawing. A label is right beside its arrow,
 * and plainly further from all others. A note is right beside its mark, and reaches no lane.
 */
export function assertLegible({ labels, arrows, marks, notices, loop, lanes, width, height }: Drawn, about = ''): void {
  const inks = arrows.map((arrow) => [arrow, inkOf(arrow)] as const)
  const inksNear = ({ y, width, height }: Box) =>
    inks.filter(([{ y1, y2 }]) => y1 < y + height + width + 20 && y2 > y - width - 20)
  const others = [...marks, ...notices, ...(loop ? [loop] : [])].map(({ box }) => ({ box, angle: 0 }))
  const areas = [...labels, ...others]
  areas.forEach((area, index) => {
    const where = `${index < labels.length ? `“${textOf(labels[index])}”` : JSON.stringify(area.box)} at width ${width} ${about}`
    const outline = outlineOf(area)
    assert.ok(
      outline.every(({ x, y }) => x >= 0 && y >= 0 && x <= width + 0.001 && y <= height + 0.001),
      `outside: ${where}`,
    )
    const near = areas.filter((other) => other !== area && Math.abs(other.box.y - area.box.y) < 200)
    assert.ok(!near.some((other) => distance(other, outline) === 0), `overlaps: ${where}`)
  })
  for (const { box, title } of notices) {
    const isClear = inksNear(box).every(([, ink]) => distance({ box, angle: 0 }, ink) > 0)
    assert.ok(isClear, `covers an arrow: “${title}” at width ${width} ${about}`)
  }
  for (const label of labels) {
    const { of, box, leader } = label
    const where = `“${textOf(label)}” at width ${width} ${about}`
    const distances = new Map(inksNear(box).map(([arrow, ink]) => [arrow, distance(label, ink)]))
    assert.ok(Math.min(...distances.values()) >= 1, `covers an arrow: ${where}`)
    if (leader) {
      const source = 'journey' in of ? (of.target ?? around(of.x2, of.y2, 0, 0)) : of.box
      assert.ok(distance({ box: source, angle: 0 }, [{ x: leader.x1, y: leader.y1 }]) <= 6, `misled: ${where}`)
      assert.ok(distance(label, [{ x: leader.x2, y: leader.y2 }]) <= 1, `misled: ${where}`)
    }
    if ('journey' in of) {
      const own = leader ? 4 : (distances.get(of) ?? Number.POSITIVE_INFINITY)
      distances.delete(of)
      assert.ok(own <= 4, `far from its arrow: ${where}`)
      assert.ok(Math.min(...distances.values()) >= own + (leader ? 0 : 2), `as near to another arrow: ${where}`)
    } else {
      assert.ok(leader || distance(label, outlineOf({ box: of.box, angle: 0 })) <= 4, `far from its mark: ${where}`)
      const [left, right] = [Math.min(of.x, box.x), Math.max(of.x, box.x + box.width)]
      assert.ok(box.x >= of.x + 4 || box.x + box.width <= of.x - 4, `on its lane: ${where}`)
      assert.ok(
        lanes.every(({ x }) => x === of.x || x <= left - 10 || x >= right + 10),
        `at another lane: ${where}`,
      )
    }
  }
}

/** Every message has its whole name. */
export function assertNamed({ labels, arrows, width }: Drawn, about = ''): void {
  const texts = new Map(labels.map((label) => [label.of, label]))
  for (const arrow of arrows) {
    const where = `${arrow.journey.message.type} of step ${arrow.from} at width ${width} ${about}`
    assert.ok((texts.get(arrow)?.loss ?? losses.name) < losses.name / 2, `no name for ${where}`)
  }
}

/** All payloads and notes that decide the trace are said in full. */
export function assertDecisive({ labels, arrows, marks, width }: Drawn, about = ''): void {
  const lossOf = new Map(labels.map(({ of, loss }) => [of, loss]))
  for (const of of [...arrows, ...marks.filter(({ notes }) => notes.some(({ decides }) => decides))]) {
    const what = 'journey' in of ? `the message of step ${of.from}` : `the notes of step ${of.step}`
    assert.ok((lossOf.get(of) ?? losses.name) < losses.deciding, `no room for ${what} at width ${width} ${about}`)
  }
}

type Area = Pick<Label, 'box' | 'angle'>

/** Points of an arrow's line and of its end, at most a pixel apart. */
function inkOf({ x1, y1, x2, y2, via, kind }: Arrow): Point[] {
  const { x, y } = via ?? { x: (x1 + x2) / 2, y: (y1 + y2) / 2 }
  const line = shares(2 * Math.hypot(x2 - x1, y2 - y1)).map((t) => ({
    x: (1 - t) ** 2 * x1 + 2 * t * (1 - t) * x + t ** 2 * x2,
    y: (1 - t) ** 2 * y1 + 2 * t * (1 - t) * y + t ** 2 * y2,
  }))
  if (kind === 'lost' || kind === 'inFlight') {
    const size = kind === 'lost' ? 11 : 6
    return [...line, ...outlineOf({ box: around(x2, y2, size, size), angle: 0 })]
  }
  const barbs = [-0.42, 0.42].map((turn) => Math.atan2(y2 - y, x2 - x) + turn)
  return [...line, ...barbs.map((angle) => ({ x: x2 - 9 * Math.cos(angle), y: y2 - 9 * Math.sin(angle) }))]
}

function shares(length: number): number[] {
  const count = Math.ceil(length)
  return Array.from({ length: count + 1 }, (_, index) => index / count)
}

function outlineOf({ box, angle }: Area): Point[] {
  const { x, y, width, height } = box
  return [
    ...shares(width).flatMap((share) => [y, y + height].map((y) => ({ x: x + share * width, y }))),
    ...shares(height).flatMap((share) => [x, x + width].map((x) => ({ x, y: y + share * height }))),
  ].map((point) => turned(point, box, angle))
}

function turned(point: Point, { x, y, width, height }: Box, angle: number): Point {
  if (angle === 0) return point
  const [across, down] = [point.x - x - width / 2, point.y - y - height / 2]
  const [cos, sin] = [Math.cos(angle), Math.sin(angle)]
  return { x: x + width / 2 + across * cos - down * sin, y: y + height / 2 + across * sin + down * cos }
}

/** Distance of the nearest point from an area. */
function distance({ box, angle }: Area, points: readonly Point[]): number {
  let least = Number.POSITIVE_INFINITY
  for (const point of points) {
    if (Math.abs(point.y - box.y) > box.width + box.height + 20) continue
    const { x, y } = turned(point, box, -angle)
    const [across, down] = [
      Math.max(0, box.x - x, x - box.x - box.width),
      Math.max(0, box.y - y, y - box.y - box.height),
    ]
    least = Math.min(least, Math.sqrt(across ** 2 + down ** 2))
  }
  return least
}
