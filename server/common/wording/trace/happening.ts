/** Texts of steps in the language of the editor. Traces hold them in English, so that files are the same everywhere. */

import { messagesOf, writtenStep } from '../../report/trace/actions.js'
import type { Trace, TraceStep } from '../../report/trace/trace.js'
import { l10n } from '../../util/l10n.js'
import { type StepDetails, stepText } from '../steps.js'
import { stateText } from '../values.js'

/**
 * Returns the text of a step. A sentence that has no translation stays English, and so do facts that follow it.
 *
 * @param step step of the trace, or one that may follow it
 */
export function happeningText(trace: Trace, step: TraceStep): string {
  const { action } = step
  const messages = messagesOf(trace)
  if (action.type === 'event' || ('message' in action && !messages.has(action.message))) return step.text
  const write = () => stepText(writtenStep(step, messages), detailsOf(trace, step))
  const english = l10n.within({}, write)
  return step.text.startsWith(english) ? write() + step.text.slice(english.length) : step.text
}

function detailsOf(trace: Trace, step: TraceStep): StepDetails {
  const { action } = step
  if (action.type === 'tick') return action
  if (action.type === 'timer') return { ...action, state: stateBefore(trace, step, action.node) }
  return { isIgnored: 'handled' in action && !action.handled }
}

function stateBefore({ initial, steps }: Trace, step: TraceStep, node: string): string {
  const index = steps.indexOf(step)
  let changed = (index < 0 ? steps.length : index) - 1
  while (changed >= 0 && !steps[changed].nodes[node]) changed--
  return stateText((steps[changed] ?? initial).nodes[node]?.value)
}
