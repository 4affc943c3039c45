/** Texts for the steps of a trace in a source line: their numbers in its indentation, and words at its end. */
import type { StepPlace } from '../../server/common/wire/editor/places.js'
import type { TraceStep } from '../../server/common/wire/trace/trace.js'

/** A step of the trace, shown at its place in the source. */
export interface Mark {
  /** Number of the step, from 1. */
  readonly step: number
  /** Id of the node that acts. Absent if the text names it, or if no node acts. */
  readonly node?: string
  /** Action of the step: "timeout → candidate" or "ignores vote". */
  readonly text: string
}

/** An end-of-line annotation is omitted if it would be truncated to fewer characters than this. */
const leastWordsLength = 12

/** Number in a circle: ①, ② ... ㊿. Larger numbers appear in parentheses. */
export function circled(number: number): string {
  if (number >= 1 && number <= 20) return String.fromCodePoint(0x2460 + number - 1)
  if (number >= 21 && number <= 35) return String.fromCodePoint(0x3251 + number - 21)
  if (number >= 36 && number <= 50) return String.fromCodePoint(0x32b1 + number - 36)
  return `(${number})`
}

export function markOf(step: TraceStep, number: number, { label }: StepPlace): Mark {
  const node = 'node' in step.action ? step.action.node : undefined
  return node !== undefined && label ? { step: number, node, text: label } : { step: number, text: step.text }
}

/**
 * Numbers of the steps in one line, such as "①③", as many as its indentation holds. The current step appears alone.
 *
 * @param at number of the current step
 * @param before number of steps that the run took before the first step of the trace; the text shows numbers of the run
 * @param room indentation of the line, in characters
 */
export function numbersText(marks: readonly Mark[], at: number, before: number, room: number): string {
  const steps = [...new Set(marks.map(({ step }) => step))]
  const numbers = (steps.includes(at) ? [at] : steps).map((step) => circled(step + before))
  const texts = numbers.map(
    (_, index) => numbers.slice(0, index + 1).join('') + (index + 1 < numbers.length ? '+' : ''),
  )
  return texts.findLast((text) => widthOf(text) <= room) ?? texts[0]
}

/** Width of a text in characters. Circles and signs come from another font, and take up to two. */
export const widthOf = (text: string): number => text.length + (text.match(/[①-⑳㉑-㊿✗]/g)?.length ?? 0)

/** What a step does in one line, such as "server2: timeout → candidate"; empty if it does nothing there. */
export const wordsText = (marks: readonly Mark[], at: number): string =>
  marks
    .filter(({ step }) => step === at)
    .map(({ node, text }, index) => (node === undefined || index > 0 ? text : `${node}: ${text}`))
    .join(' · ')

/** As much of a text as fits into `room` characters; empty if that is too little to be of use. */
export function fitted(text: string, room: number): string {
  const most = room - (widthOf(text) - text.length)
  return text.length <= most || most >= leastWordsLength ? shortened(text, most) : ''
}

/** The text, cut with an ellipsis if it is longer than `most`. */
export const shortened = (text: string, most: number): string =>
  text.length <= most ? text : `${text.slice(0, most - 1)}…`
