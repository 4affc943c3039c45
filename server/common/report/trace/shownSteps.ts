import { actionTraits } from '../actionKinds.js'
import type { Trace, TraceStep } from './trace.js'

/** Faults, their repairs, errors and changes of a simulated world are never folded, except for a loss that repeats. */
export function isAlwaysShown({ action, time, lost, failedCalls, nodes }: TraceStep): boolean {
  const { isAvoided, subject } = actionTraits(action.type)
  const changesWorld = subject === 'network' || (action.type === 'event' && time !== undefined)
  const hasFailed = 'node' in action && nodes[action.node]?.status === 'error'
  return Boolean(isAvoided || changesWorld || lost || failedCalls || hasFailed)
}

/** Can the run do without a step? Traces of earlier releases say so of faults, too, which no replay has confirmed. */
export const isNeedless = (step: TraceStep): boolean => step.inCone === false && !isAlwaysShown(step)

/** The steps to which a long trace is abridged. Up to release 0.9.0, a stall has its own. */
export const storyOf = ({ blame, shown, stall }: Abridged): readonly number[] | undefined =>
  blame ? shown : (shown ?? stall?.shown)

export type Abridged = Pick<Trace, 'steps' | 'stall' | 'blame' | 'shown'>

/** Is a step shown at first? A long trace is abridged, and others fold needless steps. @param step from 1 */
export function isShown(trace: Abridged, step: number): boolean {
  const [story, own] = [storyOf(trace), trace.steps[step - 1]]
  return story ? story.includes(step) || (isAlwaysShown(own) && own.action.type !== 'lose') : !isNeedless(own)
}

/** The step of the last progress, which is marked only if no experiment has found the causes. */
export const lastProgressOf = ({ blame, stall }: Trace): number | undefined => (blame ? undefined : stall?.progress)
