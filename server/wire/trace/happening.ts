/** Texts of steps in the language of the editor. Traces hold them in English, so that files are the same everywhere. */
import { l10n } from '../text/l10n.js'
import { type StepDetails, type StepWords, stepText } from '../text/steps.js'
import type { Trace, TraceMessage, TraceStep } from './trace.js'

/**
 * Returns the text of a step. A sentence that has no translation stays English, and so do facts that follow it.
 *
 * @param step step of the trace, or one that may follow it
 */
export function happeningText(trace: Trace, step: TraceStep): string {
  const words = wordsOf(trace, step)
  if (!words) return step.text
  const write = () => stepText(words, detailsOf(step))
  const english = l10n.within({}, write)
  return step.text.startsWith(english) ? write() + step.text.slice(english.length) : step.text
}

function wordsOf(trace: Trace, { action, sent }: TraceStep): StepWords | undefined {
  switch (action.type) {
    case 'deliver':
    case 'duplicate':
    case 'lose': {
      const message = messagesOf(trace).get(action.message)
      return message && { [action.type]: message.event, from: message.from, to: message.to }
    }
    case 'timer':
      return { timer: action.timer, at: action.node }
    case 'input':
      return { input: action.event, at: action.node }
    case 'crash':
      return { [action.leaves ? 'leave' : 'crash']: action.node }
    case 'restart':
      return { [action.joins ? 'join' : 'restart']: action.node }
    case 'partition':
      return { partition: action.blocked }
    case 'heal':
    case 'tick':
    case 'stabilise':
      return { [action.type]: true }
    case 'byzantine':
      return { byzantine: sent[0]?.event, at: action.node, to: action.to }
    default:
      return undefined
  }
}

function detailsOf({ action, text }: TraceStep): StepDetails {
  if (action.type === 'tick' || (action.type === 'timer' && action.isOutcome)) return action
  const state = action.type === 'timer' ? / fires in (.+)$/s.exec(text)?.[1] : undefined
  return { isIgnored: 'handled' in action && !action.handled, ...(state !== undefined && { state }) }
}

const known = new WeakMap<Trace, ReadonlyMap<string, TraceMessage>>()

/** Messages of a trace by their ids. */
function messagesOf(trace: Trace): ReadonlyMap<string, TraceMessage> {
  const found =
    known.get(trace) ??
    new Map([trace.initial, ...trace.steps].flatMap(({ sent }) => sent.map((each) => [each.id, each])))
  known.set(trace, found)
  return found
}
