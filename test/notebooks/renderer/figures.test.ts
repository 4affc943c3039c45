/** Changes that pictures mark, and the places of things on a ring. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { roughly } from '../../../notebooks/renderer/textWidth.js'
import { overlap } from '../../../notebooks/renderer/trace/geometry/box.js'
import { compared, comparedByPlace } from '../../../notebooks/renderer/trace/picture/compared.js'
import { cardOf, placedArrows, ringLayout } from '../../../notebooks/renderer/trace/picture/ringLayout.js'

const same = (item: string) => item
const marked = (all: readonly { item: string; news: string }[]) =>
  all.map(({ item, news }) => (news === 'new' ? `+${item}` : news === 'gone' ? `-${item}` : item)).join(' ')

test('items that came and went are marked where they are and were', () => {
  assert.equal(marked(compared(undefined, ['a', 'b'], same)), 'a b')
  assert.equal(marked(compared(['a', 'b', 'c'], ['b', 'c', 'd'], same)), '-a b c +d')
  assert.equal(marked(compared(['a', 'a', 'b'], ['a', 'b'], same)), '-a a b')
  assert.equal(marked(comparedByPlace(['x', 'y', 'z'], ['x', 'q'], same)), 'x +q -z')
})

test('without the marks, a comparison has the items of both states', async () => {
  const items = fc.array(fc.constantFrom('a', 'b', 'c'), { maxLength: 6 })
  await fc.assert(
    fc.property(items, items, (before, now) => {
      for (const compare of [compared, comparedByPlace]) {
        const all = compare(before, now, same)
        assert.deepEqual(
          all.flatMap(({ item, news }) => (news === 'gone' ? [] : item)),
          now,
        )
      }
      const was = compared(before, now, same).flatMap(({ item, news }) => (news === 'new' ? [] : item))
      assert.deepEqual(was.sort(), [...before].sort())
    }),
    { seed: 1 },
  )
})

test('the things on a ring do not cover each other, and lie inside', async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 30 }),
      fc.integer({ min: 240, max: 900 }),
      fc.boolean(),
      (count, width, named) => {
        const places = Array.from({ length: count }, (_, index) => ({
          id: `server${index}`,
          text: String(index),
          ...(named && { state: 'follower' }),
        }))
        const arrows = places.map((_, from) => ({ from, to: (from + 1) % count, text: 'candidate 3' }))
        const ring = { kind: 'ring', places, arrows } as const
        const layout = ringLayout(ring, cardOf([ring], width, roughly), width)
        const cards = layout.centres.map(({ x, y }) => ({
          x: x - layout.card.width / 2,
          y: y - layout.card.height / 2,
          ...layout.card,
        }))
        for (const [index, card] of cards.entries()) {
          assert.ok(card.x >= 0 && card.x + card.width <= width && card.y >= 0 && card.y + card.height <= layout.height)
          for (const other of cards.slice(index + 1)) assert.ok(!overlap(card, other))
        }
        const placed = placedArrows(
          layout,
          arrows.map((item) => ({ item, news: 'same' as const })),
          roughly,
        )
        assert.equal(placed.length, count)
        for (const { messages } of placed) {
          for (const { box } of messages) assert.ok(box.x >= 0 && Number.isFinite(box.y))
        }
      },
    ),
    { seed: 1, numRuns: 60 },
  )
})

test('a message on a ring is told whole, in several lines', () => {
  const places = ['general1', 'general2'].map((id) => ({ id, text: '' }))
  const text = 'messenger(number 1, knows the plan)'
  const ring = { kind: 'ring', places, arrows: [{ from: 0, to: 1, text }] } as const
  const layout = ringLayout(ring, cardOf([ring], 330, roughly), 330)
  const [{ messages }] = placedArrows(layout, [{ item: ring.arrows[0], news: 'same' }], roughly)
  assert.ok(messages[0].lines.length > 1)
  assert.equal(messages[0].lines.join(' '), text)
})
