/** What a diagram says of the machine that judges the property. */

import type { Trace, TraceStep } from '../../../report/trace/trace.js'
import { watcherChangesText } from '../../values.js'
import { isMonitored } from './evidence.js'

/**
 * Of a monitor, only the states on its way are noted. Its context repeats the emitted events, and the reason above the
 * diagram says how it ends.
 */
export function watcherNote(trace: Trace, step: TraceStep): string {
  if (!isMonitored(trace)) return watcherChangesText(step)
  const move = step.watcherChanges?.find(({ path }) => path === 'value')
  const isEnd = trace.loop === undefined && step === trace.steps.at(-1)
  return move && !isEnd ? watcherChangesText({ ...step, watcherChanges: [move] }) : ''
}
