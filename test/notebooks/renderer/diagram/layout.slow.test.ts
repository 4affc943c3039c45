import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { fitting, roughly } from '../../../../notebooks/renderer/textWidth.js'
import { everywhere } from '../../../../notebooks/renderer/trace/geometry/box.js'
import type { Label } from '../../../../notebooks/renderer/trace/geometry/labels.js'
import { layoutOf } from '../../../../notebooks/renderer/trace/geometry/layout.js'
import { areClear, shapeOfBox, shapeOfLine } from '../../../../notebooks/renderer/trace/geometry/shape.js'
import { journeysOf } from '../../../../notebooks/renderer/trace/reading/journeys.js'
import { slotsOf } from '../../../../notebooks/renderer/trace/reading/slots.js'
import { wholeView } from '../../../../notebooks/renderer/trace/reading/view.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { getOrMake } from '../../../../server/common/util/collections.js'
import { doubleVote, longTrace } from '../samples/samples.js'
import { wander } from '../samples/wanderings.js'

const traces = fc
  .tuple(fc.array(fc.nat(10_000), { maxLength: 40 }), fc.integer({ min: 1, max: 5 }), fc.integer({ min: 0, max: 3 }))
  .map(([choices, server, client]) => wander(choices, client ? { server, client } : { server }))
const same = (label: Label) => (other: Label) =>
  JSON.stringify([label.lines, label.box]) === JSON.stringify([other.lines, other.box])
const widths = fc.integer({ min: 1, max: 2000 })
/** Layout with every step in a row of its own, so that the row of a step is its number. */
const layout = (trace: Trace, width: number) => {
  const laid = layoutOf(trace, { width, rowHeight: 40 }, roughly, {
    ...wholeView(trace),
    slots: Array.from({ length: trace.steps.length + 1 }, (_, step) => ({ kind: 'step', first: step, last: step })),
  })
  return { ...laid, labels: laid.labels.near(everywhere) }
}

/** Several properties draw the same cases, and share their layouts. */
const layouts = new Map<string, ReturnType<typeof layout>>()
const sharedLayout = (trace: Trace, width: number) =>
  getOrMake(layouts, JSON.stringify([trace, width]), () => layout(trace, width))

test('every arrival has an arrow from the row of the sending to the row of the arrival', async () => {
  await fc.assert(
    fc.property(traces, widths, (trace, width) => {
      const { arrows } = sharedLayout(trace, width)
      const sentIn = new Map(trace.steps.flatMap(({ sent }, index) => sent.map(({ id }) => [id, index + 1] as const)))
      trace.steps.forEach(({ action }, index) => {
        if (!('message' in action)) return
        const arrow = arrows.find(
          ({ journey, kind, to }) => journey.message.id === action.message && to === index + 1 && kind !== 'inFlight',
        )
        assert.ok(arrow)
        assert.equal(arrow.from, sentIn.get(action.message))
        assert.equal(arrow.kind, { deliver: 'delivered', duplicate: 'duplicated', lose: 'lost' }[action.type])
        assert.equal(arrow.ignored, action.type !== 'lose' && !action.handled)
      })
    }),
    { seed: 1 },
  )
})

test('messages of one type share an arrow if folded rows give them the same line', () => {
  const trace = longTrace()
  const slots = slotsOf(trace, (step) => step % 40 === 0)
  const view = { ...wholeView(trace), slots }
  const { arrows, slotOf } = layoutOf(trace, { width: 800, fixedRowHeight: 40 }, roughly, view)
  const delivered = journeysOf(trace).flatMap(({ message, sent, arrivals }) =>
    arrivals
      .filter(({ kind, step }) => kind === 'delivered' && slotOf[step] !== slotOf[sent])
      .map(({ step }) => [message.type, message.from, message.to, slotOf[sent], slotOf[step]].join()),
  )
  const distinct = new Set(delivered).size
  assert.ok(distinct < delivered.length)
  assert.equal(arrows.filter(({ kind }) => kind === 'delivered').length, distinct)
})

test('an arrow begins at its sender and ends at its receiver, going down', async () => {
  await fc.assert(
    fc.property(traces, widths, (trace, width) => {
      const { arrows, lanes, marks, rows } = sharedLayout(trace, width)
      for (const { journey, kind, from, to, x1, y1, x2, y2 } of arrows) {
        const near = (id: string, row: number, x: number, y: number) => {
          const lane = lanes.find((other) => other.id === id)
          const mark = marks.find((other) => other.node === id && other.step === row)
          assert.ok(lane && mark)
          assert.ok(Math.abs(y - rows[row].y) <= 10.001, 'height of the row')
          assert.ok(x === lane.x || (x >= mark.box.x - 2 && x <= mark.box.x + mark.box.width + 2), 'at the mark')
        }
        near(journey.message.from, from, x1, y1)
        assert.ok(y2 > y1)
        if (kind === 'delivered' || kind === 'duplicated') near(journey.message.to, to, x2, y2)
        if (kind === 'lost')
          assert.ok(
            lanes.every(({ x }) => Math.abs(x - x2) >= 12),
            'between lanes',
          )
      }
    }),
    { seed: 1 },
  )
})

test('the places of labels do not depend on the part that was visible first', () => {
  const trace = longTrace()
  const size = { width: 600, rowHeight: 40 }
  const whole = layoutOf(trace, size, roughly).labels.near(everywhere)
  const { labels, height } = layoutOf(trace, size, roughly)
  for (let top = height - 700; top > -700; top -= 500) {
    const seen = labels.near({ top, bottom: top + 700 })
    for (const label of whole) if (label.box.y > top && label.box.y < top + 700) assert.ok(seen.some(same(label)))
  }
})

test('nodes that are down, and only they, are drawn as down', async () => {
  await fc.assert(
    fc.property(traces, widths, (trace, width) => {
      const { stretches, slots } = sharedLayout(trace, width)
      for (const { id } of trace.nodes) {
        let up = trace.initial.nodes[id].up
        for (let row = 0; row < slots.length; row++) {
          up = trace.steps[row - 1]?.nodes[id]?.up ?? up
          const there = stretches.filter(({ node, from, to }) => node === id && from <= row && row < to)
          assert.equal(there.length, 1)
          assert.equal(there[0].down, !up)
        }
      }
    }),
    { seed: 1 },
  )
})

test('the double vote shows each fate of a message and every label', () => {
  const trace = doubleVote()
  const { arrows, labels, notices, partitions } = layout(trace, 600)
  const kinds = new Set(arrows.map(({ kind, ignored }) => (ignored ? 'ignored' : kind)))
  assert.deepEqual([...kinds].sort(), ['delivered', 'duplicated', 'ignored', 'lost'])
  const arrived = arrows.filter(({ kind }) => kind !== 'inFlight')
  for (const arrow of arrived) assert.ok(labels.some(({ of }) => of === arrow))
  assert.deepEqual(
    notices.map(({ title }) => title),
    ['partition: server1 ↮ server2, server3', 'partition healed'],
  )
  assert.deepEqual(
    partitions.map(({ from, to, walls }) => [from, to, walls.map(({ blocks }) => blocks)]),
    [[7, 10, ['both']]],
  )
})

test('the text about a loop is below the last row, free of labels', async () => {
  await fc.assert(
    fc.property(traces, widths, fc.nat(40), (trace, width, any) => {
      const loop = any % (trace.steps.length + 1)
      const { labels, loop: told, slots, rows, height } = layout({ ...trace, loop }, width)
      assert.ok(told)
      assert.equal(told.to, loop)
      assert.ok(told.box.y >= rows[slots.length].top && told.box.y + told.box.height <= height)
      for (const { shape } of labels) assert.ok(areClear(shape, shapeOfBox(told.box), 0))
    }),
    { seed: 1 },
  )
})

test('200 steps: nearly every arrival finds a place for its label', () => {
  const trace = longTrace()
  const { arrows, labels } = layout(trace, 400)
  const arrived = arrows.filter(({ kind }) => kind !== 'inFlight')
  const labelled = arrived.filter((arrow) => labels.some(({ of }) => of === arrow))
  assert.ok(arrived.length > 50)
  assert.ok(labelled.length >= 0.95 * arrived.length, `${labelled.length} of ${arrived.length}`)
})

test('a trace without steps, and a step about a message that was never sent', () => {
  const nothing = { ...doubleVote(), steps: [] }
  assert.equal(layout(nothing, 400).slots.length, 1)
  const step = { text: '', nodes: {}, changes: {}, sent: [], observed: [], transitions: [] }
  const stray: Trace = {
    ...nothing,
    steps: [{ ...step, action: { type: 'deliver', message: 'm9', node: 'server1', handled: true } }],
  }
  assert.deepEqual(journeysOf(stray), [])
  assert.equal(layout(stray, 400).marks.filter(({ step }) => step === 1).length, 1)
})

test('texts are cut to their width', async () => {
  await fc.assert(
    fc.property(fc.string(), fc.nat(300), (text, width) => {
      const cut = fitting(text, width, roughly)
      assert.ok(cut === '' || roughly(cut) <= width)
      assert.equal(cut === text, roughly(text) <= width)
    }),
    { seed: 1 },
  )
})

test('a line crosses a box where one of its points lies inside', async () => {
  const coordinate = fc.integer({ min: -50, max: 50 })
  await fc.assert(
    fc.property(coordinate, coordinate, coordinate, coordinate, coordinate, coordinate, (x1, y1, x2, y2, x, y) => {
      const box = { x, y, width: 20, height: 10 }
      const inside = Array.from({ length: 201 }, (_, index) => index / 200).some((share) => {
        const [px, py] = [x1 + (x2 - x1) * share, y1 + (y2 - y1) * share]
        return px > x && px < x + 20 && py > y && py < y + 10
      })
      if (inside) assert.ok(!areClear(shapeOfLine({ x1, y1, x2, y2 }), shapeOfBox(box), 0))
    }),
    { seed: 1 },
  )
})
