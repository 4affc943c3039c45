/** Texts beside a source line: the numbers of steps in its indentation, and words, values or counts at its end. */

import type { CountPlace, StepPlace } from '../../server/common/report/places.js'
import { type ExplainedExpression, type Explanation, valueIn } from '../../server/common/report/trace/explanation.js'
import type { TraceStep } from '../../server/common/report/trace/trace.js'
import { getOrMake } from '../../server/common/util/collections.js'
import { l10n } from '../../server/common/util/l10n.js'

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
const minWordsLength = 12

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
  const maxLength = room - (widthOf(text) - text.length)
  return text.length <= maxLength || maxLength >= minWordsLength ? shortened(text, maxLength) : ''
}

/** The text, cut with an ellipsis if it is longer than `maxLength`. */
export const shortened = (text: string, maxLength: number): string =>
  text.length <= maxLength ? text : `${text.slice(0, maxLength - 1)}…`

/** Text of the counts in one line: `12×` or, for several transitions, `vote 12× · timeout ⚠ 0×`. */
export function countText(counts: readonly CountPlace[]): string {
  const transitions = counts
    .filter(({ kind }) => kind === 'transition')
    .sort((a, b) => a.range.start.character - b.range.start.character)
  const machines = counts.filter(({ kind }) => kind === 'machine')
  const isOne = transitions.length === 1
  return [
    ...machines.map(({ count, words }) => `${words}: ${l10n.count(count, 'local state')}`),
    ...transitions.map(({ count, words }) => `${isOne ? '' : `${words} `}${count === 0 ? '⚠ 0×' : `${count}×`}`),
  ].join(' · ')
}

/** Is there a transition that was never taken? */
export const hasUntaken = (counts: readonly CountPlace[]): boolean =>
  counts.some(({ kind, count }) => kind === 'transition' && count === 0)

/** Values of the expressions that begin in one line. */
interface ValuesInLine {
  readonly uri: string
  readonly line: number
  /**
   * "✗" if the line's first condition is false in the state that decides the property, and otherwise empty. A sign at
   * any other step would read as a verdict.
   */
  readonly sign: string
  /** One text for each value. */
  readonly texts: readonly string[]
}

const maxPartChars = 32
const maxValueChars = 40

/**
 * @param state number of the state: 0 is the initial one, n the one after step n
 * @param isInSource tells whether the text of an expression is still at its place in the source
 */
export function valuesByLine(
  { expressions, state: deciding }: Explanation,
  state: number,
  isInSource: (expression: ExplainedExpression) => boolean,
): ValuesInLine[] {
  const lines = new Map<string, { uri: string; line: number; of: ExplainedExpression[] }>()
  for (const expression of expressions) {
    const { uri, line } = expression.at
    if (!valueIn(expression, state) || !isInSource(expression)) continue
    const key = `${uri}:${line}`
    getOrMake(lines, key, () => ({ uri, line, of: [] })).of.push(expression)
  }
  return [...lines.values()].map(({ uri, line, of }) => {
    // Expressions that decide the value come first, because there may be no room for all.
    const ordered = [...of.filter(({ decides }) => decides), ...of.filter(({ decides }) => !decides)]
    const truth = ordered.map((expression) => valueIn(expression, state)?.truth).find((each) => each !== undefined)
    const sign = truth === false && state === deciding ? '✗' : ''
    return { uri, line, sign, texts: ordered.map((expression) => valueText(expression, state)) }
  })
}

/** Text of one value: "leaders.length <= 1 is false" or "leaders.length is 2". */
function valueText(expression: ExplainedExpression, state: number): string {
  const { text, truth } = valueIn(expression, state) ?? {}
  return l10n.t('{0} is {1}', elided(expression.text), shortened(text ?? String(truth), maxValueChars))
}

/** Beginning and end of a long expression. That is enough, because the whole expression appears in the same line. */
const elided = (text: string): string =>
  text.length <= maxPartChars ? text : `${text.slice(0, maxPartChars / 2)}…${text.slice(1 - maxPartChars / 2)}`
