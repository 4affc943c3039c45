/** Joins consecutive ticks of a trace, for readers. All steps keep their numbers in the trace. */

import type { Trace, TraceStep } from '../../report/trace/trace.js'
import { number } from '../../util/amounts.js'
import { sumOf } from '../../util/collections.js'
import { l10n } from '../../util/l10n.js'

/** A step as it is shown: one step of the trace, or several consecutive ticks. */
export interface ShownStep {
  /** Numbers of its first and last step in the trace, from 1. */
  readonly first: number
  readonly last: number
  readonly step: TraceStep
}

/**
 * Returns the steps of a trace with consecutive ticks joined. The first step of a loop is never joined with the step
 * before it.
 */
export function mergedTicks({ steps, loop }: Pick<Trace, 'steps' | 'loop'>): ShownStep[] {
  const shown: ShownStep[] = []
  steps.forEach((step, index) => {
    const before = shown.at(-1)
    const merged = before && loop !== index ? merge(before.step, step) : undefined
    if (before && merged) shown[shown.length - 1] = { first: before.first, last: index + 1, step: merged }
    else shown.push({ first: index + 1, last: index + 1, step })
  })
  return shown
}

/** Formats the numbers of steps: `4`, `4–7`. */
export const numbersText = (first: number, last: number): string => (first === last ? `${first}` : `${first}–${last}`)

function merge(first: TraceStep, second: TraceStep): TraceStep | undefined {
  if (first.action.type !== 'tick' || second.action.type !== 'tick') return undefined
  const milliseconds = first.action.milliseconds + second.action.milliseconds
  return {
    ...second,
    action: { type: 'tick', milliseconds },
    text: tickText(milliseconds),
    nodes: { ...first.nodes, ...second.nodes },
    ...(second.inCone !== undefined && { inCone: first.inCone || second.inCone }),
  }
}

export const timePassingIn = (steps: readonly TraceStep[]): number =>
  sumOf(steps, ({ action }) => Object(action).milliseconds ?? 0)

/** By the number of a step, the time after it. The ticks before a part of a run are not known, so it stays at 0. */
export function timesOf({ steps, part }: Pick<Trace, 'steps' | 'part'>): number[] {
  let now = 0
  return [0, ...steps.map((step) => (now = step.time ?? now + (part?.before ? 0 : timePassingIn([step]))))]
}

/** Describes the length of a trace: `25 steps`, or with passing time `25 steps, in 60 ms`. */
export function lengthText({ steps }: Pick<Trace, 'steps'>): string {
  const time = timePassingIn(steps)
  const length = l10n.count(steps.length, 'step')
  return time === 0 ? length : l10n.t('{0}, in {1} ms', length, number(time))
}

/** Describes a tick. */
export const tickText = (milliseconds: number): string => l10n.t('Time passes: {0} ms', milliseconds)
