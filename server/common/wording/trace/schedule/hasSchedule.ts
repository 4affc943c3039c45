import { walked } from '../../../report/exploring/exploring.js'
import { messagesOf } from '../../../report/trace/actions.js'
import type { Trace } from '../../../report/trace/trace.js'

/**
 * Is a trace drawn as a schedule? That leaves out the messages in flight, so not if the reader chooses among them, if one
 * is stuck or was sent before the trace begins, or if handlers call each other.
 */
export function hasSchedule(trace: Trace): boolean {
  const { services, property, part } = trace
  if (!services || property === walked || part?.before) return false
  const messages = [...messagesOf(trace).values()].filter(({ type }) => type !== 'disconnected')
  return (
    messages.some(({ awaited }) => awaited) &&
    messages.every(({ from, to, stuck }) => !stuck && services.includes(from) !== services.includes(to))
  )
}
