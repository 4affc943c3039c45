/** A counterexample or witness as text: a picture with a lane for each node, and the steps in words. */

import { pictureAfter } from '../report/trace/presentState.js'
import { isAlwaysShown, isNeedless, storyOf } from '../report/trace/shownSteps.js'
import type { Trace, TraceStep } from '../report/trace/trace.js'
import { plural } from '../util/amounts.js'
import { failedCallText } from '../wording/trace/awaits.js'
import { causeLines } from '../wording/trace/deviations.js'
import { lengthText, type ShownStep, timesOf } from '../wording/trace/mergedTicks.js'
import { idleText, remarksOf } from '../wording/trace/reason.js'
import { skippedIn } from '../wording/trace/skippedActions.js'
import { loopTexts, momentIn, refusalText, shortestText } from '../wording/trace/traceTexts.js'
import { changesText, eventText, nodeChangesTexts } from '../wording/values.js'
import { columnsOf, cut, toLeft } from './columns.js'
import { conditionLines } from './conditions.js'
import { explanationLines } from './explanation.js'
import { laneLines } from './lanes.js'
import { shortText } from './laneTexts.js'
import { pictureLines } from './picture.js'
import { scheduleLines } from './schedule.js'
import { type Layout, linesText, wrap } from './style.js'
import { rowNumbers, rowsOf, rulesBefore, type TraceRow } from './traceRows.js'

const valueWidth = 60
/** Unless all steps are requested, a trace longer than this is cut to its last {@link lastSteps} steps. */
const maxSteps = 100
const lastSteps = 40

/**
 * Renders a trace as text, without a trailing newline. The picture is left out if it would be too wide or too long to
 * read.
 *
 * @param isWhole whether all steps are shown, however many there are
 */
export const traceText = (trace: Trace, layout: Layout, isWhole = false): string =>
  textOf(trace, trace.reason, layout, isWhole)

/** The lines of {@link traceText}, indented as a part of a report. */
export const indentedTrace = (trace: Trace, layout: Layout): string[] =>
  indent(traceText(trace, { ...layout, width: layout.width - 2 }))

export const indent = (text: string): string[] => text.split('\n').map((line) => line && `  ${line}`)

/** Like {@link traceText}, but omits a counterexample's reason, which the verdict above already gives. */
export const traceTextBelowVerdict = (trace: Trace, layout: Layout): string =>
  textOf(trace, trace.purpose === 'violation' ? undefined : trace.reason, layout, false)

function textOf(trace: Trace, reason: string | undefined, layout: Layout, isWhole: boolean): string {
  const loop = loopTexts(trace)
  const shortest = trace.shortest && !loop ? `, ${shortestText(trace)}` : ''
  const withoutSteps = trace.purpose === 'violation' ? ': the initial state' : ''
  const length = trace.steps.length > 0 ? `: ${loop?.length ?? lengthText(trace)}${shortest}` : withoutSteps
  const isBrief = layout.verbose === false
  const caption = [reason, remarksOf(trace), idleText(trace)].filter(Boolean).join(' ')
  const lines = [
    ...wrap(`${titleOf(trace)}${length}`, layout.width).map(layout.style.bold),
    ...(caption ? wrap(caption, layout.width) : []),
    ...runLines(trace, layout, isWhole),
    ...(isBrief ? [] : explanationLines(trace, layout)),
  ]
  return linesText(lines, layout.style)
}

/** The diagram, the steps in words, the last picture and the operations, each after an empty line. */
export function runLines(trace: Trace, layout: Layout, isWhole = false): string[] {
  const all = rowsOf(trace, isWhole)
  const lanes = scheduleLines(trace, all, layout) ?? laneLines(trace, all, layout.width)
  // The diagram alone is enough, except for a simulated or recorded run, whose events only the list describes.
  const isDrawn = layout.verbose === false && lanes && trace.steps.every(({ time }) => time === undefined)
  const causes = causeLines(trace).flatMap((line) => wrap(line, layout.width))
  const rules = (trace.rules ?? []).flatMap(({ text, place }) =>
    wrap(place ? `${text} (${place.text})` : text, layout.width, '', '  '),
  )
  const conditions = rules.length > 0 && layout.verbose === false ? [] : conditionLines(trace, layout)
  const blocks = [
    [...causes, ...rules],
    // The conditions take the place of the list of steps.
    ...(isDrawn ? [[...lanes, ...conditions]] : [lanes ?? [], listLines(trace, all, layout, isWhole), conditions]),
    pictureLines(pictureAfter(trace, trace.steps.length), 'Picture of the last state', layout),
  ]
  const lines = [...blocks.flatMap((own) => (own.length > 0 ? ['', ...own] : [])), ...operationLines(trace, layout)]
  // In a brief report, the causes continue the reason.
  return layout.verbose === false && causes.length > 0 ? lines.slice(1) : lines
}

function listLines(trace: Trace, all: readonly TraceRow[], layout: Layout, isWhole: boolean): string[] {
  const loop = loopTexts(trace)
  const width = Math.max(1, ...all.map((row) => rowNumbers(trace, row).length))
  const rule = (text: string) => layout.style.bold(`${' '.repeat(width + 2)}── ${text} ──`)
  const times = timesOf(trace)
  const linesOf = (row: TraceRow, index: number): string[] => {
    const number = rowNumbers(trace, row).padStart(width)
    const until = times[row.last] > times[row.first - 1] ? ` (until ${momentIn(trace, times[row.last])})` : ''
    if (row.folded) return [layout.style.dim(`${number}  ${row.folded}${until}`)]
    const step = row.step.action.type === 'tick' ? { ...row.step, text: row.step.text + until } : row.step
    const isIdle = isNeedless(row.step) && !storyOf(trace)
    return isIdle ? idleLines(trace, all, index, width, layout) : stepLines(trace, step, number, layout)
  }
  const steps = all.map((row, index) => [...rulesBefore(trace, row).map(rule), ...linesOf(row, index)])
  const first = isWhole || storyOf(trace) ? 0 : firstShown(steps)
  const before = first === 0 ? 0 : (all[first]?.first ?? 1) - 1 + (trace.part?.before ?? 0)
  const advice = layout.verbose === undefined ? '' : ' With --traces FOLDER all steps are written to a file.'
  const faults = steps
    .slice(0, first)
    .filter((_, index) => trace.purpose !== 'record' && isAlwaysShown(all[index].step))
  const except = faults.length > 0 ? ', except for faults and their repairs' : ''
  const left = `The first ${plural(before, 'step is', 'steps are')} not shown${except}.${advice}`
  return [
    ...(before > 0 ? wrap(left, layout.width).map(layout.style.dim) : []),
    ...[...faults, ...steps.slice(first)].flat(),
    ...(loop ? [rule(loop.ends)] : []),
  ]
}

/** Index of the first step that is shown. @param steps lines of each step; empty if the step is folded */
function firstShown(steps: readonly (readonly string[])[]): number {
  const shown = steps.flatMap((lines, index) => (lines.length > 0 ? [index] : []))
  return shown.length > maxSteps ? (shown.at(-lastSteps) ?? 0) : 0
}

function titleOf({ purpose, property }: Trace): string {
  if (purpose === 'record') return `Log ${property}`
  return `${purpose === 'violation' ? 'Counterexample' : 'Witness'} for “${property}”`
}

/** The history of operations, with one operation in each line. */
function operationLines({ operations = [] }: Trace, { style, width }: Layout): string[] {
  if (operations.length === 0) return []
  const named = Math.max(...operations.map(({ process }) => columnsOf(process)))
  const lines = operations.flatMap(({ process, text, invoked, responded, result, conflicting }) => {
    const from = invoked === 0 ? 'from the start' : `from step ${invoked}`
    const to = responded === undefined ? ', not answered' : ` to step ${responded}`
    const answer = result === undefined ? '' : ` → ${result}`
    const mark = conflicting ? '! ' : '  '
    return wrap(`${text}${answer}, ${from}${to}`, width, `${mark}${toLeft(process, named)}  `, ' '.repeat(named + 4))
  })
  const legend = operations.some(({ conflicting }) => conflicting) ? ' (! no order explains these results)' : ''
  return ['', style.bold(`Operations${legend}`), ...lines]
}

/** Folds consecutive steps outside the causal cone into one line, returned for the first of them. */
function idleLines(
  trace: Trace,
  all: readonly ShownStep[],
  index: number,
  margin: number,
  { style, width }: Layout,
): string[] {
  if (index > 0 && isNeedless(all[index - 1].step)) return []
  const end = all.findIndex(({ step }, other) => other > index && !isNeedless(step))
  const idle = all.slice(index, end < 0 ? all.length : end)
  const [first, last] = [idle[0]!.first, idle.at(-1)!.last]
  const text =
    idle.length === 1
      ? `${idle[0]!.step.text} (plays no part)`
      : `${last - first + 1} steps that play no part are folded`
  // A range such as `12–18` may be wider than any single step number.
  const number = rowNumbers(trace, { first, last }).padStart(margin)
  return wrap(text, width, `${number}  `, ' '.repeat(margin + 4)).map(style.dim)
}

function stepLines(trace: Trace, step: TraceStep, number: string, { style, width }: Layout): string[] {
  const hang = ' '.repeat(number.length + 4)
  const changes = nodeChangesTexts(step.changes, shortText)
  if (step.watcher && step.watcherChanges) {
    changes.push(`${step.watcher.role}: ${changesText(step.watcherChanges, shortText)}`)
  }
  // A broadcast takes one line.
  const sent = [...Map.groupBy(step.sent, ({ event }) => cut(eventText(event), valueWidth))]
    .map(([label, messages]) => `sends ${label} to ${messages.map(({ to }) => to).join(', ')}`)
    // Skip lines that a real program's step already has in its text.
    .filter((line) => !step.text.endsWith(line))
  const skipped = skippedIn(step).map(({ text }) => `effect (not run): ${cut(text, valueWidth)}`)
  const refusal = step.refusal ? [refusalText(step)] : []
  const at = step.time === undefined ? '' : ` (at ${momentIn(trace, step.time)})`
  return [
    ...wrap(`${step.text}${at}`, width, `${number}  `, hang),
    ...[...(step.failedCalls ?? []).map(failedCallText), ...refusal, ...changes, ...skipped, ...sent]
      .flatMap((line) => wrap(line, width, hang, `${hang}  `))
      .map(style.dim),
  ]
}
