/** Divides the width among the margins and the gaps between lanes, according to the texts that will stand there. */
import { walked } from '../../../../server/common/report/exploring/exploring.js'
import type { Trace, TraceMessage } from '../../../../server/common/report/trace/trace.js'
import { innermost, type Measure } from '../../textWidth.js'
import type { Journey } from '../reading/journeys.js'
import { type Note, notesOf } from '../reading/notes.js'
import type { View } from '../reading/view.js'
import { widestPiece } from './labelTexts.js'
import { endsOf, gutter, type Lanes, takes, type UnplacedLane } from './lanes.js'

interface Content {
  readonly trace: Trace
  readonly view: View
  readonly journeys: readonly Journey[]
  readonly textsOf: (message: TraceMessage) => readonly string[]
  readonly measure: Measure
}

/**
 * Widths of a margin or a gap, in CSS pixels, by degrees of comfort: at least, with whole heads, with all texts wrapped,
 * with none wrapped, with long arrows, and at most.
 */
type Need = readonly number[]

const degrees = { heads: 1, wrapped: 2, unwrapped: 3 }
const gapNeed: Need = [48, 48, 70, 110, 260, 320]
const marginNeed: Need = [24, 24, 30, 40, 70, 190]
/** In a walk, nobody knows yet what the texts will be. */
const walkMargin: Need = [24, 40, 70, 130, 150, 190]
/** The first rows stand for all of a long trace. */
const sampledRows = 100
/** A longer text is wrapped even if there is room. */
const longestPx = 210
/** Width of a head, as a share of that of the same text in a label. */
const boldShare = 1.27

/** @param available available width, in CSS pixels */
export function spaced(ordered: readonly UnplacedLane[], available: number, content: Content): Lanes {
  const widths = shared(needsOf(ordered, content), available - gutter)
  let x = gutter
  const lanes = ordered.map((lane, at) => {
    const [left, right] = [widths[at], widths[at + 1]]
    x += left
    // Nobody else needs the margins.
    const width = Math.min(at === 0 ? 2 * left : left, at === ordered.length - 1 ? 2 * right : right)
    return { ...lane, x, left, right, width }
  })
  return { lanes, width: Math.ceil(x + widths[ordered.length] - 1e-6) }
}

/** The needs of the spaces to the left of each lane, and to the right of the last. */
function needsOf(lanes: readonly UnplacedLane[], { trace, view, journeys, textsOf, measure }: Content): Need[] {
  const isWalk = trace.property === walked
  const isMargin = (space: number) => space === 0 || space === lanes.length
  const needs = [...lanes.keys(), lanes.length].map((at) =>
    isMargin(at) ? (isWalk ? walkMargin : marginNeed) : gapNeed,
  )
  if (isWalk) return needs
  const ask = (space: number, degree: number, width: number) => {
    needs[space] = needs[space].map((known, each) => (each < degree ? known : Math.max(known, width)))
  }
  const askForText = (space: number, text: string, beside: number) => {
    const whole = measure(text)
    ask(space, degrees.wrapped, beside + Math.min(longestPx, Math.max(widestPiece(text, measure), whole / 2.5)))
    ask(space, degrees.unwrapped, beside + Math.min(longestPx, whole))
  }
  // A long condition would take the room of what decides, and it stands above the diagram anyway.
  const deservesRoom = ({ text, decides }: Note) => decides || measure(text) < 2 * longestPx
  const wider = (a: number, b: number) => (needs[a][degrees.unwrapped] > needs[b][degrees.unwrapped] ? a : b)
  const steps = view.slots.slice(0, sampledRows).flatMap(({ kind, last }) => (kind === 'step' ? last : []))
  lanes.forEach((lane, at) => {
    const askAround = (degree: number, width: number) => {
      for (const space of [at, at + 1]) ask(space, degree, isMargin(space) ? width / 2 : width)
    }
    askAround(degrees.heads, boldShare * measure(lane.name) + 6)
    for (const step of steps.filter((step) => step === 0 || takes(lane, step))) {
      const node = (trace.steps[step - 1] ?? trace.initial).nodes[lane.id]
      const icon = step === 0 || 'message' in trace.steps[step - 1].action ? 0 : 15
      const pill = node ? Math.min(160, measure(view.laneText(node)) + 12 + icon) : 18
      if (node) askAround(degrees.wrapped, Math.min(pill, measure(innermost(view.laneText(node))) + 16))
      // The outer lanes have their notes in the margins, where no arrow passes.
      const space = at === lanes.length - 1 ? at + 1 : at === 0 ? 0 : wider(at, at + 1)
      for (const { text } of notesOf(trace, step, lane.id).filter(deservesRoom))
        askForText(space, text, pill / 2 + (isMargin(space) ? 10 : 30))
    }
  })
  for (const journey of journeys.filter(({ arrivals }) => arrivals[0]?.step <= steps.at(-1)!)) {
    const [from, to] = endsOf(journey, lanes, journey.arrivals[0].step).map((lane) => lanes.indexOf(lane!))
    if (from < 0 || to < 0 || Math.abs(from - to) > 1) continue
    askForText(from === to ? from + 1 : Math.max(from, to), textsOf(journey.message)[0], 56)
  }
  return needs
}

/** Gives all spaces the same degree of comfort, the highest that fits. */
function shared(needs: readonly Need[], available: number): number[] {
  const total = (degree: number) => needs.reduce((sum, need) => sum + need[degree], 0)
  const degree = [4, 3, 2, 1].find((each) => total(each) <= available) ?? 0
  const share = Math.max(0, Math.min(1, (available - total(degree)) / (total(degree + 1) - total(degree) || 1)))
  return needs.map((need) => need[degree] + share * (need[degree + 1] - need[degree]))
}
