/** Explains a run that gets nowhere: its last progress, the faults that may have ended it, and what repeats instead. */

import { messagesOf } from '../../../common/report/trace/actions.js'
import type { Trace, TraceStall } from '../../../common/report/trace/trace.js'
import { inMs, listed, plural } from '../../../common/util/amounts.js'
import { numbersText } from '../../../common/wording/trace/mergedTicks.js'
import { stateText } from '../../../common/wording/values.js'
import { code, isLong, shortValue } from '../reason/words.js'
import { type Fault, lastingFaults, missedIn, type Outage, outagesOf, unheardMessages } from './faults.js'
import { ownChanges, type Progress, pausesBetween, progressOf, type Recurs, recursUntil } from './progress.js'
import { type Round, roundAfter } from './round.js'

/** A stall, with the steps that its text names. */
export type Stall = TraceStall & { readonly steps: readonly number[] }

const maxFaults = 3
/** A fault is not named if more steps than this lie between it and the last progress. Ticks do not count. */
const maxFaultDistance = 500

/** The stall of a trace with a loop. Its reason already says what repeats. */
export function lassoStall(trace: Trace, loop: number): Stall | undefined {
  const recurs: Recurs = (steps) => steps.at(-1)! > loop
  const matters = ({ step }: { readonly step: number }) => step <= loop && trace.steps[step - 1].inCone !== false
  const progress = progressOf(trace, recurs).findLast(matters)
  const outages = outagesAround(outagesOf(trace).filter(matters), progress, recurs)
  const faults = withOutages(trace, lastingFaults(trace, missedIn(trace, recurs)).filter(matters), outages, progress)
  // A run that simply ends has not stalled.
  if (faults.length === 0 && (!progress || loop === trace.steps.length)) return undefined
  // The line of causes takes the place of the stall's text.
  const steps = trace.blame ? [] : namedSteps(progress, faults)
  return { progress: progress?.step ?? 0, text: onsetText(trace, progress, faults), steps }
}

/**
 * The stall of a simulated run that has missed a goal, unless the run was merely slow.
 *
 * @param endMs time at which the goal was missed
 */
export function timedStall(trace: Trace, endMs: number): Stall | undefined {
  const { steps } = trace
  const recurs = recursUntil(trace, endMs)
  const all = progressOf(trace, recurs)
  const times = [0, ...all.map(({ step }) => steps[step - 1].time!)]
  if (steps.length === 0 || endMs - times.at(-1)! <= 2 * longPause(times)) return undefined
  const progress = all.at(-1)
  const isMissed = missedIn(trace, recurs)
  const outages = outagesAround(outagesOf(trace), progress, recurs)
  const lasting = withOutages(trace, lastingFaults(trace, isMissed), outages, progress)
  const faults = lasting.length > 0 ? lasting : nearest(trace, unheardMessages(trace, isMissed), progress)
  const round = roundAfter(trace, Math.max(progress?.step ?? 0, ...faults.flatMap(stepsOf)), recurs)
  return {
    progress: progress?.step ?? 0,
    text: `${onsetText(trace, progress, faults)} ${round ? roundText(trace, round, `repeat until the end, ${timesText(round)}`) : restText(trace)}`.trim(),
    ...(round && { round: round.steps[0] - 1 }),
    steps: namedSteps(progress, faults, round),
  }
}

/**
 * Cuts a run without times after the first round of what it keeps doing, and marks that round.
 *
 * @param after the step after which the run gets nowhere
 */
export function untilFirstRound(trace: Trace, after: number): { readonly trace: Trace; readonly stall?: Stall } {
  const recurs: Recurs = (steps) => steps.length > 2 && steps.at(-1)! > (after + trace.steps.length) / 2
  const progress = progressOf(trace, recurs).at(-1)
  const round = roundAfter(trace, Math.max(after, progress?.step ?? 0), recurs)
  if (!round) return { trace: { ...trace, steps: trace.steps.slice(0, after) } }
  const steps = trace.steps.slice(0, round.steps.at(-1))
  const text = `${onsetText(trace, progress, [])} ${roundText(trace, round, 'keep repeating')}`.trim()
  const stall = {
    progress: progress?.step ?? 0,
    text,
    round: round.steps[0] - 1,
    steps: namedSteps(progress, [], round),
  }
  return { trace: { ...trace, steps }, stall }
}

/** Nine in ten pauses are no longer than this. The longest one may have been a stall as well. */
function longPause(times: readonly number[]): number {
  const pauses = pausesBetween(times).sort((a, b) => a - b)
  return pauses[Math.floor(0.9 * pauses.length)] ?? 0
}

/** The faults of the last moment that had any before the last progress, and the first ones after it. */
function nearest({ steps }: Trace, faults: readonly Fault[], progress: Progress | undefined): Fault[] {
  const at = progress?.step ?? 0
  const counts = [0]
  for (const { action } of steps) counts.push(counts.at(-1)! + Number(action.type !== 'tick'))
  const near = faults.filter(({ step }) => Math.abs(counts[step] - counts[at]) <= maxFaultDistance)
  const earlier = near.filter(({ step }) => step < at)
  const momentOf = ({ step }: Fault) => steps[step - 1].time ?? step
  const latest = earlier.filter((fault) => momentOf(fault) === momentOf(earlier.at(-1)!))
  return [...latest.slice(-maxFaults), ...near.slice(earlier.length, earlier.length + maxFaults)]
}

/** Those that are in force at the last progress, or come after it. If these keep coming, they are part of the loop. */
function outagesAround(all: readonly Outage[], progress: Progress | undefined, recurs: Recurs): Outage[] {
  const at = progress?.step ?? 0
  const later = all.filter(({ step }) => step >= at)
  const keepComing = later.length > maxFaults && recurs(later.map(({ step }) => step))
  return all.filter(({ step, end }) => (step < at ? end === undefined || end > at : !keepComing))
}

/** The outages and the nearest other faults, in order. Of an outage's losses one is named, and none if it lasts. */
function withOutages(
  trace: Trace,
  faults: readonly Fault[],
  outages: readonly Outage[],
  progress: Progress | undefined,
): Fault[] {
  const messages = messagesOf(trace)
  const causeOf = ({ step, message }: Fault) =>
    outages.find(
      (outage) =>
        message && outage.step < step && step < (outage.end ?? step + 1) && outage.blocks(messages.get(message)!),
    )
  const telling = faults.filter((fault) => {
    const cause = causeOf(fault)
    return !cause || cause.end !== undefined
  })
  const near = nearest(trace, telling, progress).filter(({ step }) => !outages.some((outage) => outage.step === step))
  const byCause = Map.groupBy(near, (fault) => causeOf(fault) ?? fault)
  return [...outages, ...[...byCause.values()].map(([first]) => first)].sort((a, b) => a.step - b.step)
}

const stepsOf = ({ step, end }: Fault): number[] => (end === undefined ? [step] : [step, end])

const namedSteps = (progress: Progress | undefined, faults: readonly Fault[], round?: Round): number[] => [
  ...(progress ? [progress.step] : []),
  ...faults.flatMap(stepsOf),
  ...(round?.steps ?? []),
]

function onsetText(trace: Trace, progress: Progress | undefined, faults: readonly Fault[]): string {
  const clauseOf = ({ step, end, text }: Fault) =>
    `${text} (step ${step}${end && trace.steps[step - 1].action.type === 'partition' ? `, until step ${end}` : ''})`
  if (!progress) return faults.length > 0 ? `Before any progress, ${listed(faults.map(clauseOf))}.` : ''
  const lead = `The last progress is in ${stepText(trace, progress.step)}, where ${changeText(trace, progress)}.`
  const byTime = Map.groupBy(faults, ({ step }) => (step < progress.step ? 'Before that' : 'Afterwards'))
  return [lead, ...[...byTime].map(([when, own]) => `${when}, ${listed(own.map(clauseOf))}.`)].join(' ')
}

function stepText({ steps }: Trace, step: number): string {
  const { time } = steps[step - 1]
  return time === undefined ? `step ${step}` : `step ${step}, at ${inMs(time)}`
}

const keyOf = (path: string): string => code(path.replace(/^actor /, '').replace('context.', ''))

function changeText({ nodes }: Trace, { node, change: { path, after } }: Progress): string {
  if (path === 'value') return `${node} enters ${code(stateText(after!))}`
  if (typeof after === 'object' || after === undefined || isLong(after)) return `${node} changes ${keyOf(path)}`
  const ids = nodes.map(({ id }) => id)
  return `${node} sets ${keyOf(path)} to ${shortValue(after, ids)}`
}

/** Names the numbers that the round changes, because only the reader knows whether that is of any use. */
function roundText(trace: Trace, { steps }: Round, verb: string): string {
  const changes = steps.flatMap((step) => ownChanges(trace.steps[step - 1]))
  const counters = new Set(changes.flatMap(([, { path, after }]) => (typeof after === 'number' ? keyOf(path) : [])))
  const changing = counters.size > 0 ? `, and keep changing ${listed([...counters].slice(0, 3))}` : ''
  const numbers = numbersText(steps[0], steps.at(-1)!)
  return `Steps like ${numbers} ${verb}${changing}.`
}

const timesText = ({ count }: Round): string => (count === 2 ? 'twice' : plural(count, 'time'))

const restText = (trace: Trace): string => `Nothing happens after ${stepText(trace, trace.steps.length)}.`
