/**
 * Finds one round of what a simulated run keeps doing. Such a run never repeats exactly, because its delays and faults
 * are random. So a round is the shortest stretch that has every kind of step that keeps recurring.
 */
import type { Trace } from '../../../common/report/trace/trace.js'
import { kindsOf } from '../stepKinds.js'
import { ownChanges, type Recurs } from './progress.js'

export interface Round {
  /** Numbers of the first step of each kind in the round, ascending. */
  readonly steps: readonly number[]
  /** How often its rarest kind of step happens. */
  readonly count: number
}

/** A step that changes no node is left out if another kind is this many times as frequent. It is a retry, or the like. */
const rareRatio = 4
/** The round is sought among this many steps. */
const maxSearchedSteps = 800

/** @param after number of the step after which the round begins. @returns `undefined` if nothing recurs */
export function roundAfter(trace: Trace, after: number, recurs: Recurs): Round | undefined {
  const kinds = kindsOf(trace)
  const last = after + maxSearchedSteps
  const later = Array.from(trace.steps.slice(after), (_, index) => after + index + 1)
  const byKind = [...Map.groupBy(later, (step) => kinds[step - 1]).values()]
  const recurring = byKind.filter((steps) => recurs(steps) && steps[0] <= last)
  if (recurring.length === 0) return undefined
  const most = Math.max(...recurring.map(({ length }) => length))
  const needed = recurring.filter(
    (steps) => steps.length * rareRatio > most || ownChanges(trace.steps[steps[0] - 1]).length > 0,
  )
  const from = (start: number) => needed.map((own) => own.find((step) => step >= start) ?? last + 1).sort(ascending)
  // A round reads best from a step that needs no message, such as a timeout.
  const starts = needed.flat().filter((step) => step <= last && !('message' in trace.steps[step - 1].action))
  const rounds = starts.sort(ascending).map(from)
  const [steps = from(after)] = rounds.filter((each) => each.at(-1)! <= last).sort((a, b) => spanOf(a) - spanOf(b))
  return { steps, count: Math.min(...needed.map(({ length }) => length)) }
}

const ascending = (a: number, b: number): number => a - b
const spanOf = (steps: readonly number[]): number => steps.at(-1)! - steps[0]
