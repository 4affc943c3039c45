/**
 * Breakpoints on a run. All steps of the run are known, so its stops are computed once for the whole run. They are the
 * same forward and backward: the third hit of a breakpoint is always the third matching step from the start.
 */

import type { Evaluated, InspectedMoment } from '../../../server/common/report/exploring/inspection.js'
import { appendTo } from '../../../server/common/util/collections.js'
import { l10n } from '../../../server/common/util/l10n.js'
import type { Run } from './run.js'

export type StopReason = 'breakpoint' | 'function breakpoint' | 'data breakpoint' | 'exception'

/** Reason why a step matches a breakpoint, in words; `undefined` if it does not match. */
export type Match = (run: Run, step: number) => string | undefined

/** Matches the steps of a run. A match with `prepare` needs an answer from the kernel first. */
export type Matches = Match | { readonly prepare: (run: Run) => Promise<Match> }

export interface Breakpoint {
  readonly id: number
  readonly reason: StopReason
  readonly matches: Matches
  /** Expression that must be true after the step. */
  readonly condition?: string
  /** Which of the matching steps count: `3`, `>= 3` or `% 2`. */
  readonly hits?: string
  /** Text of a log point, with expressions in braces. A log point prints its text and does not stop. */
  readonly log?: string
}

/** A step at which a run stops. */
export interface Stop {
  readonly reason: StopReason
  readonly ids: readonly number[]
  readonly text: string
}

/** Effects of all breakpoints on a run, by step. */
export interface Stops {
  readonly stops: ReadonlyMap<number, Stop>
  readonly logs: ReadonlyMap<number, readonly string[]>
  /** Errors in conditions and hit counts, one sentence each. */
  readonly faults: readonly string[]
}

/** Evaluates an expression at some moments of a run. */
export type Evaluate = (
  run: Run,
  expression: string,
  moments: readonly InspectedMoment[],
) => Promise<readonly Evaluated[]>

/** Finds the stops of a run, and the texts that its log points print. */
export async function stopsIn(run: Run, breakpoints: readonly Breakpoint[], evaluate: Evaluate): Promise<Stops> {
  const stops = new Map<number, Stop>()
  const logs = new Map<number, string[]>()
  const faults: string[] = []
  for (const breakpoint of breakpoints) {
    const { found, fault } = await stepsOf(run, breakpoint, evaluate)
    if (fault !== undefined) faults.push(fault)
    for (const [step, text] of found) {
      if (breakpoint.log !== undefined) {
        const logged = await logText(run, step, breakpoint.log, evaluate)
        appendTo(logs, step, logged)
        continue
      }
      const before = stops.get(step)
      stops.set(step, {
        reason: before?.reason ?? breakpoint.reason,
        ids: [...(before?.ids ?? []), breakpoint.id],
        text: before ? `${before.text}; ${text}` : text,
      })
    }
  }
  return { stops, logs, faults }
}

/** The steps at which a breakpoint stops, with the reasons. */
async function stepsOf(
  run: Run,
  { matches, condition, hits }: Breakpoint,
  evaluate: Evaluate,
): Promise<{ found: readonly (readonly [number, string])[]; fault?: string }> {
  let found: (readonly [number, string])[] = []
  const match = typeof matches === 'function' ? matches : await matches.prepare(run)
  for (let step = 0; step <= run.last; step++) {
    const reason = match(run, step)
    if (reason !== undefined) found.push([step, reason])
  }
  let fault: string | undefined
  if (condition !== undefined && found.length > 0) {
    const moments = found.map(([step]) => momentOf(run, step))
    const values = await evaluate(run, condition, moments)
    for (const value of values)
      if ('error' in value) fault ??= l10n.t('The condition “{0}” fails: {1}', condition, value.error)
    found = found.filter((_, index) => 'truth' in values[index] && values[index].truth)
  }
  const isCounted = hits === undefined ? () => true : counted(hits)
  if (!isCounted) return { found: [], fault: hitsFault(hits) }
  return { found: found.filter((_, index) => isCounted(index + 1)), ...(fault !== undefined && { fault }) }
}

/** The moment after a step, for the node that takes the step. */
export function momentOf(run: Run, step: number): InspectedMoment {
  const node = run.actor(step)
  return { state: step, ...(node !== undefined && { node }) }
}

/** Parses a hit condition such as `>= 3` into a predicate on the hit count; `undefined` if it is invalid. */
export function counted(hits: string): ((hit: number) => boolean) | undefined {
  const [, operator = '', text = ''] = /^\s*(>=|<=|==?|>|<|%)?\s*(\d+)\s*$/.exec(hits) ?? []
  const number = Number(text)
  if (text === '' || (operator === '%' && number === 0)) return undefined
  switch (operator) {
    case '>=':
      return (hit) => hit >= number
    case '>':
      return (hit) => hit > number
    case '<=':
      return (hit) => hit <= number
    case '<':
      return (hit) => hit < number
    case '%':
      return (hit) => hit % number === 0
    default:
      return (hit) => hit === number
  }
}

export const hitsFault = (hits: string | undefined): string =>
  l10n.t('“{0}” is not a valid hit count. Write 3, >= 3 or % 2 (every second hit).', hits ?? '')

/** Text of a log point, with its expressions evaluated. */
async function logText(run: Run, step: number, message: string, evaluate: Evaluate): Promise<string> {
  const parts = message.split(/\{([^{}]*)\}/)
  const texts = await Promise.all(
    parts.map(async (part, index) => {
      if (index % 2 === 0) return part
      const [value] = await evaluate(run, part, [momentOf(run, step)])
      return 'error' in value ? `{${part}: ${value.error}}` : value.value.text
    }),
  )
  return texts.join('')
}
