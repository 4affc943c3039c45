/** Layout of a ring: places of the cards, and of the arrows between them. */
import type { Ring } from '../../../../server/common/report/trace/picture.js'
import { type Measure, wrapped } from '../../textWidth.js'
import { around, type Box, overlap, type Point } from '../geometry/box.js'
import type { Compared } from './compared.js'

/** Size of the card that shows a thing, in CSS pixels. */
export interface Card {
  readonly width: number
  readonly height: number
  /** Do the values have a line of their own? If not, they appear beside the names. */
  readonly isTall: boolean
}

export interface RingLayout {
  /** Size of the whole ring, in CSS pixels. */
  readonly width: number
  readonly height: number
  readonly card: Card
  /** Centres of the cards, in the order of `Ring.places`. */
  readonly centres: readonly Point[]
}

const narrowestCardPx = 64
const widestCardPx = 130
export const lineHeight = 17
/** Distance of the texts from the border of a card. */
export const inset = 8
/** Width of a text in bold, compared with the plain text. */
export const boldness = 1.1
const marginPx = 3
/** Least distance between the cards of a column, for the texts between them. */
const gapPx = 28
/** Minimum height of a ring of three or more cards, from the top card's centre to the bottom card's. */
const leastHeight = 156
/** The same for six cards or more, which need room for arrows across the ring. */
const leastHeightOfSix = 255
/** Largest distance of a column from the middle. */
const widestRingPx = 180

/** Returns one card size that fits every state of the trace, so that the layout does not jump between steps. */
export function cardOf(rings: readonly Ring[], width: number, measure: Measure): Card {
  const places = rings.flatMap((ring) => ring.places)
  const widest = (widthOf: (place: Ring['places'][number]) => number) => Math.max(0, ...new Set(places.map(widthOf)))
  const name = widest(({ id }) => boldness * measure(id))
  const value = widest(({ text }) => boldness * measure(text))
  const state = widest(({ state = '', down }) => boldness * measure(down ? 'down' : state))
  const beside = name + (value && value + 10)
  const isTall = beside > widestCardPx - 2 * inset
  const most = Math.min(widestCardPx, width / 2 - 2 * marginPx)
  return {
    width: Math.min(
      most,
      Math.max(narrowestCardPx, 2 * inset + Math.max(isTall ? Math.max(name, value) : beside, state)),
    ),
    height: 8 + lineHeight * (1 + Number(isTall) + Number(state > 0)),
    isTall,
  }
}

/** Places the first card at the top, and the others clockwise: down the right column, and up the left one. */
export function ringLayout({ places }: Ring, card: Card, width: number): RingLayout {
  const count = places.length
  const across = Math.min(widestRingPx, (width - card.width) / 2 - marginPx)
  const rows = Math.floor(count / 2)
  const down = count < 3 ? 0 : Math.max(card.height + gapPx, (count < 6 ? leastHeight : leastHeightOfSix) / rows)
  // With only two cards, reserve space above and below them for the message labels.
  const room = marginPx + card.height / 2 + (count === 2 ? 4 + maxLines * textHeight : 0)
  return {
    width,
    height: rows * down + 2 * room,
    card,
    centres: places.map((_, index) => {
      const isRight = index < count / 2
      // Two cards sit side by side. Otherwise the top card is centred, and so is the bottom one if the count is even.
      const isMiddle = count !== 2 && (index === 0 || index === count / 2)
      const side = isMiddle ? 0 : (count === 2 ? index === 1 : isRight) ? 1 : -1
      return { x: width / 2 + side * across, y: room + down * (isRight ? index : count - index) }
    }),
  }
}

export type RingArrow = Ring['arrows'][number]

/** An arrow between two cards, with the texts of its messages. */
export interface PlacedArrow {
  readonly from: Point
  readonly to: Point
  readonly messages: readonly (Compared<RingArrow> & { readonly lines: readonly string[]; readonly box: Box })[]
}

/** Distance of an arrow from the line between two centres. It keeps the arrows of both directions apart. */
const arrowOffsetPx = 6
export const textHeight = 16
const longestLine = 130
/** Largest number of lines for the texts of an arrow, unless it has more messages. */
const maxLines = 3

/** Places one arrow for all messages from one card to another. Their texts appear one below the other. */
export function placedArrows(
  layout: RingLayout,
  arrows: readonly Compared<RingArrow>[],
  measure: Measure,
): PlacedArrow[] {
  const { centres, card } = layout
  const groups = Map.groupBy(arrows, ({ item }) => `${item.from} ${item.to}`)
  const taken = centres.map(({ x, y }) => around(x, y, card.width, card.height))
  return [...groups.values()].map((messages) => {
    const { from, to } = messages[0].item
    const [start, end] = [centres[from], centres[to]]
    const length = Math.hypot(end.x - start.x, end.y - start.y) || 1
    const ahead = { x: (end.x - start.x) / length, y: (end.y - start.y) / length }
    const out = borderAt(ahead, card) + 1
    const at = (distance: number) => ({
      x: start.x + ahead.x * distance - arrowOffsetPx * ahead.y,
      y: start.y + ahead.y * distance + arrowOffsetPx * ahead.x,
    })
    const way = Math.max(8, length - 2 * out)
    const isLevel = Math.abs(ahead.x) > 0.95
    const widest = isLevel ? Math.max(longestLine, way - 20) : longestLine
    const most = Math.max(1, Math.floor(maxLines / messages.length))
    const texts = messages.map(({ item }) => wrapped(item.text, widest, measure, most))
    const lines = texts.flat()
    const size = { width: 10 + boldness * Math.max(...lines.map(measure)), height: textHeight * lines.length }
    // Labels go above or below a horizontal arrow, so as not to hide it. On other two-way links they go near the
    // sender.
    const isReturned = groups.has(`${to} ${from}`)
    const middle = at(out + way * (isReturned && !isLevel ? 0.3 : 0.5))
    const aside = isLevel ? Math.sign(ahead.x) * (size.height / 2 + 4) : 0
    const box = freeBox(around(middle.x, middle.y + aside, size.width, size.height), taken, layout)
    taken.push(box)
    return {
      from: at(out),
      to: at(out + way),
      messages: messages.map((message, index) => ({
        ...message,
        lines: texts[index],
        box: {
          ...box,
          y: box.y + textHeight * texts.slice(0, index).flat().length,
          height: textHeight * texts[index].length,
        },
      })),
    }
  })
}

/** Moves a box up or down as little as possible, so that it covers no other. If there is no room, it stays. */
function freeBox(box: Box, taken: readonly Box[], { width, height }: RingLayout): Box {
  const x = Math.max(0, Math.min(width - box.width, box.x))
  for (let distance = 0; distance < height; distance += 4) {
    for (const y of [box.y - distance, box.y + distance]) {
      const moved = { ...box, x, y }
      if (y >= 0 && y + box.height <= height && !taken.some((other) => overlap(other, moved))) return moved
    }
  }
  return { ...box, x }
}

/** Distance from the centre of a card to its border, in a direction. */
const borderAt = ({ x, y }: Point, { width, height }: RingLayout['card']): number =>
  Math.min(width / 2 / Math.max(1e-6, Math.abs(x)), height / 2 / Math.max(1e-6, Math.abs(y)))
