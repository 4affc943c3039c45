/** Notices about the network, time and steps that are left out. They concern all lanes, and have rows of their own. */

import type { Clocks, Trace } from '../../../../server/common/report/trace/trace.js'
import { l10n } from '../../../../server/common/util/l10n.js'
import { tickText } from '../../../../server/common/wording/trace/mergedTicks.js'
import { fitting, type Measure } from '../../textWidth.js'
import { areApart } from '../reading/notes.js'
import { type Slot, slotText } from '../reading/slots.js'
import { type Arrow, piecesOf } from './arrows.js'
import { around, type Box, type DiagramRow, meets, partOf } from './box.js'
import { gutter } from './lanes.js'
import type { Mark } from './marks.js'
import type { PartitionBand } from './partitions.js'

export interface Notice {
  readonly slot: number
  readonly kind: 'partition' | 'heal' | 'tick' | 'stabilise' | 'folded'
  /** As much of the title as there is room for. */
  readonly text: string
  readonly title: string
  readonly box: Box
}

interface Scene {
  readonly slots: readonly Slot[]
  readonly rows: readonly DiagramRow[]
  readonly partitions: readonly PartitionBand[]
  readonly marks: readonly Mark[]
  readonly arrows: readonly Arrow[]
  readonly width: number
}

type Span = readonly [left: number, right: number]

/** In CSS pixels. */
const height = 20
const clearance = 4

/** Each notice stands between the marks and arrows of its row, as near to the middle as its text allows. */
export function noticesOf(trace: Trace, scene: Scene, measure: Measure): Notice[] {
  const { slots, rows, partitions, width: edge } = scene
  const links = new Map(partitions.map(({ from, text }) => [from, text]))
  return slots.flatMap((each, slot): Notice[] => {
    const notice = noticeOf(each, trace, links)
    if (!notice) return []
    const { kind } = notice
    const title = kind === 'tick' ? withClocks(notice.title, trace.steps[each.last - 1].clocks) : notice.title
    const { y } = rows[slot]
    const frame = kind === 'folded' ? 12 : 30
    const middle = (gutter + edge) / 2
    const places = freeSpans(y, scene).flatMap(([left, right]) => {
      const text = fitting(title, right - left - frame, measure)
      const width = measure(text) + frame
      const x = Math.max(left + width / 2, Math.min(middle, right - width / 2))
      return width <= right - left ? [{ text, x, box: around(x, y, width, height) }] : []
    })
    const [best] = places.sort((a, b) => b.box.width - a.box.width || Math.abs(a.x - middle) - Math.abs(b.x - middle))
    return best ? [{ slot, kind, title, text: best.text, box: best.box }] : []
  })
}

/** The parts of a row that are free of marks and arrows. */
function freeSpans(y: number, { marks, arrows, width }: Scene): Span[] {
  const extent = { top: y - height / 2 - 2, bottom: y + height / 2 + 2 }
  const passing = arrows.filter(({ y1, y2 }) => meets(extent, y1 - 5, y2 + 5)).flatMap(piecesOf)
  const taken = [
    ...marks.filter((mark) => mark.y === y).map(({ box }): Span => [box.x, box.x + box.width]),
    ...passing
      .filter(({ y1, y2 }) => meets(extent, y1 - 5, y2 + 5))
      .map((piece) => partOf(piece, extent).line)
      .map(({ x1, x2 }): Span => [Math.min(x1, x2) - clearance, Math.max(x1, x2) + clearance]),
  ]
  const spans: Span[] = []
  let left = gutter
  for (const [from, to] of taken.sort((a, b) => a[0] - b[0])) {
    spans.push([left, from - clearance])
    left = Math.max(left, to + clearance)
  }
  return [...spans, [left, width - clearance]]
}

/** Appends the nodes' clock readings to a text, if they differ. */
function withClocks(text: string, clocks: Clocks | undefined): string {
  if (!areApart(clocks)) return text
  const times = Object.entries(clocks).map(([id, time]) => `${id} ${time}`)
  return l10n.t('{0}; clocks: {1}', text, times.join(', '))
}

function noticeOf(
  slot: Slot,
  trace: Trace,
  links: ReadonlyMap<number, string>,
): Pick<Notice, 'kind' | 'title'> | undefined {
  if (slot.kind === 'folded') return { kind: 'folded', title: slotText(slot, trace) }
  if (slot.kind === 'time') return { kind: 'tick', title: slotText(slot, trace) }
  if (slot.kind !== 'step' || slot.last === 0) return undefined
  const { action, text } = trace.steps[slot.last - 1]
  switch (action.type) {
    case 'partition':
      return { kind: action.type, title: l10n.t('partition: {0}', links.get(slot.last) || l10n.t('no link blocked')) }
    case 'disconnect':
      return { kind: 'partition', title: text }
    case 'heal':
      return { kind: action.type, title: l10n.t('partition healed') }
    case 'tick':
      return { kind: action.type, title: tickText(action.milliseconds) }
    case 'stabilise':
      return { kind: action.type, title: l10n.t('the network stabilises') }
    default:
      return undefined
  }
}
