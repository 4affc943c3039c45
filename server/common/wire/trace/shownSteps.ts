import { actionTraits } from '../actionKinds.js'
import type { Trace, TraceStep } from './trace.js'

/** Faults, their repairs, errors and changes of a simulated world are never folded. */
export function isAlwaysShown({ action, time, lost, failedCalls, nodes }: TraceStep): boolean {
  const { isAvoided, subject } = actionTraits(action.type)
  const changesWorld = subject === 'network' || (action.type === 'event' && time !== undefined)
  const hasFailed = 'node' in action && nodes[action.node]?.status === 'error'
  return Boolean(isAvoided || changesWorld || lost || failedCalls || hasFailed)
}

/** Can the run do without a step? Traces of earlier releases say so of faults, too, which no replay has confirmed. */
export const isNeedless = (step: TraceStep): boolean => step.inCone === false && !isAlwaysShown(step)

/** Is a step shown at first? A long stall is abridged, and other traces fold needless steps. @param step from 1 */
export const isShown = ({ steps, stall }: Pick<Trace, 'steps' | 'stall'>, step: number): boolean =>
  stall?.shown ? stall.shown.includes(step) || isAlwaysShown(steps[step - 1]) : !isNeedless(steps[step - 1])
