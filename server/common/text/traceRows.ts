/** The rows of a trace as text, which its diagram and its list of steps share. */

import { isShown, storyOf } from '../report/trace/shownSteps.js'
import type { Trace } from '../report/trace/trace.js'
import { foldText } from '../wording/trace/folds.js'
import { mergedTicks, numbersText, type ShownStep, timesOf } from '../wording/trace/mergedTicks.js'
import { numberOf } from '../wording/trace/stepNumbers.js'
import { loopTexts, momentIn, roundText } from '../wording/trace/traceTexts.js'

export interface TraceRow extends ShownStep {
  /** Text of a row whose steps are left out. Its `step` has the states of all nodes that they change. */
  readonly folded?: string
}

/** @param isWhole whether to keep the steps that an abridged trace folds */
export function rowsOf(trace: Trace, isWhole: boolean): TraceRow[] {
  const all = mergedTicks(trace)
  if (isWhole || !storyOf(trace)) return all
  const rows: TraceRow[] = []
  const goesOnFolding = (next?: ShownStep) => next && !isShown(trace, next.last) && next.first - 1 !== trace.loop
  for (let index = 0; index < all.length; index++) {
    const { first, last, step } = all[index]
    if (isShown(trace, last)) {
      rows.push(all[index])
      continue
    }
    const nodes = { ...step.nodes }
    while (goesOnFolding(all[index + 1])) Object.assign(nodes, all[++index].step.nodes)
    const end = all[index]
    rows.push({ ...end, first, step: { ...end.step, nodes }, folded: foldText(trace, first, end.last) })
  }
  return rows
}

/** Numbers of a row's steps in the whole run. */
export const rowNumbers = (trace: Trace, { first, last }: Pick<TraceRow, 'first' | 'last'>): string =>
  numbersText(numberOf(trace, first), numberOf(trace, last))

/** For each row, in the same width: its numbers, and the time at its end if that has changed. */
export function rowHeads(trace: Trace, rows: readonly TraceRow[]): string[] {
  const times = timesOf(trace)
  const columns = [
    rows.map((row) => rowNumbers(trace, row)),
    rows.map(({ first, last }) => (times[last] === times[first - 1] ? '' : `  ${momentIn(trace, times[last])}`)),
  ]
  const widths = columns.map((texts) => Math.max(...texts.map(({ length }) => length)))
  return rows.map((_, row) => columns.map((texts, column) => texts[row].padStart(widths[column])).join(''))
}

/** Texts of the lines across all lanes that come before a row. */
export function rulesBefore(trace: Trace, { first }: TraceRow): string[] {
  if (first - 1 === trace.loop) return [loopTexts(trace)!.begins]
  return first - 1 === trace.stall?.round ? [roundText()] : []
}
