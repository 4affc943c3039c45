/**
 * Geometry of the space-time diagram: lanes side by side, time downwards, and a row for
 * each slot. Does not use the DOM.
 */

import { walked } from '../../../../server/common/report/exploring/exploring.js'
import { statesOf } from '../../../../server/common/report/trace/presentState.js'
import { storyOf } from '../../../../server/common/report/trace/shownSteps.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { namedDeviations } from '../../../../server/common/wording/trace/deviations.js'
import type { Measure } from '../../textWidth.js'
import { coloursOf } from '../reading/colours.js'
import { isNamed, type Journey, journeysOf, missedOf } from '../reading/journeys.js'
import { messageTextsOf } from '../reading/messageTexts.js'
import { type Slot, slotOfSteps } from '../reading/slots.js'
import { type View, wholeView } from '../reading/view.js'
import { type Arrow, arrowsOf } from './arrows.js'
import type { Box, DiagramRow } from './box.js'
import { Labels } from './labels.js'
import { wordingsOf } from './labelTexts.js'
import { untangled } from './laneOrder.js'
import { type Lanes, lanesOfNodes, type Stretch, stretchesOf, takes } from './lanes.js'
import { type Loop, loopOf } from './loop.js'
import { type Mark, markAt, marksOf } from './marks.js'
import { type Notice, noticesOf } from './notices.js'
import { type PartitionBand, partitionsOf } from './partitions.js'
import { leastHeights, rowsOf, withRoom } from './rows.js'
import { spaced } from './spacing.js'

/** What a diagram of messages and a schedule share. */
export interface Frame extends Lanes {
  /** Height of the whole drawing, with the space below the rows. */
  readonly height: number
  /** Slots of the rows, from the top. */
  readonly slots: readonly Slot[]
  /** A row for each slot, and one for the space below them. */
  readonly rows: readonly DiagramRow[]
  /** For each step, the index of its row in `slots`. */
  readonly slotOf: readonly number[]
  /** The y coordinate of a step's marks. For the step after the last one, the bottom of the rows. */
  readonly yOf: (step: number) => number
  readonly stretches: readonly Stretch[]
  readonly partitions: readonly PartitionBand[]
  readonly marks: readonly Mark[]
  readonly arrows: readonly Arrow[]
  readonly loop?: Loop
}

export interface Layout extends Frame {
  readonly notices: readonly Notice[]
  readonly labels: Labels
  /** Operations of clients, as bars along their lanes. */
  readonly calls: readonly { readonly box: Box; readonly conflicting: boolean }[]
}

/** Height of the lanes' heads, in CSS pixels. */
export const headsHeight = 24

/** In CSS pixels. */
interface Size {
  /** Available width. */
  readonly width: number
  /** Least height of a row. A row grows if its texts need more. Default: less for a longer trace. */
  readonly rowHeight?: number
  /** Makes all rows this high, and keeps the lanes in their order, to match another diagram. */
  readonly fixedRowHeight?: number
}

export function layoutOf(trace: Trace, size: Size, measure: Measure, view: View = wholeView(trace)): Layout {
  const { slots } = view
  const slotOf = slotOfSteps(slots)
  const folded = (step: number) => slots[slotOf[step]].kind === 'folded'
  const isWalk = trace.property === walked
  // An abridged trace folds hundreds of steps, whose messages would cross the few that matter.
  const isBetweenFolds = ({ sent, arrivals }: Journey) =>
    storyOf(trace) && folded(sent) && arrivals.every(({ step }) => folded(step))
  // In a story, so would those that lead out of it.
  const leadsNowhere = (journey: Journey) =>
    trace.shown &&
    slots.some(({ kind }) => kind === 'folded') &&
    !isNamed(journey) &&
    journey.arrivals.every(({ step }) => folded(step))
  const journeys = journeysOf(trace).filter(
    (each) => view.shows(each.message) && !isBetweenFolds(each) && !leadsNowhere(each),
  )
  const inFlight = new Set([...missedOf(trace, journeys)].filter(({ sent }) => !folded(sent)))
  const deviations = namedDeviations(trace)
  const textsOf = messageTextsOf(trace)
  const declared = lanesOfNodes(trace, view.nodes)
  // The lanes of a walk stay where they are while it grows.
  const own = () => (isWalk || size.fixedRowHeight ? declared : untangled(declared, journeys, trace))
  const like = trace.services ? undefined : view.lanesLike
  const ordered = like ? untangled(declared, journeysOf(like), like) : own()
  const lanes = spaced(ordered, size.width, { trace, view, journeys, textsOf, measure })
  const states = statesOf(trace)
  const stretches = stretchesOf(lanes.lanes, states, view.laneText, coloursOf(trace, states, view.laneText))
  const partitions = partitionsOf(trace, lanes.lanes)
  const unplaced = marksOf(trace, slots, lanes, stretches, measure)
  // In a walk, the reader chooses among the messages in flight, and has to tell them apart.
  const isBrief = ({ kind, from, to, journey }: Arrow) =>
    folded(from) || folded(to) || (kind === 'inFlight' && !isWalk && !isNamed(journey))
  const wordings = wordingsOf(trace, textsOf, isBrief, measure)

  const withHeights = (heights: readonly number[]): Layout => {
    const rows = rowsOf(heights)
    const foot = rows[slots.length]
    const height = foot.top + foot.height
    const yOf = (step: number) => rows[slotOf[step]]?.y ?? foot.top
    const marks = unplaced.map((mark) => markAt(mark, yOf(mark.step)))
    const arrows = arrowsOf(journeys, lanes, marks, yOf, inFlight, deviations)
    const scene = { ...lanes, height, slots, rows, slotOf, yOf, stretches, partitions, marks, arrows }
    const notices = noticesOf(trace, scene, measure)
    const loop = loopOf(trace, height, lanes.width, measure)
    const taken = [...marks, ...notices, ...(loop ? [loop] : [])].map(({ box }) => box)
    const labels = new Labels({ ...scene, taken, wordings })
    return { ...scene, notices, labels, ...(loop && { loop }), calls: callsOf(trace, lanes, yOf) }
  }
  const heights = leastHeights(trace, slots.length, size.fixedRowHeight ?? size.rowHeight)
  return size.fixedRowHeight ? withHeights(heights) : withRoom(heights, withHeights)
}

function callsOf({ operations = [], steps }: Trace, { lanes }: Lanes, yOf: Layout['yOf']): Layout['calls'] {
  return operations.flatMap(({ process, invoked, responded = steps.length + 1, conflicting }) => {
    const lane = lanes.find((each) => each.id === process && takes(each, Math.max(0, invoked)))
    const y = yOf(Math.max(0, invoked))
    return lane ? [{ box: { x: lane.x - 5, y, width: 10, height: yOf(responded) - y }, conflicting }] : []
  })
}
