/** Texts of messages in several lengths. */

import type { Trace, TraceMessage } from '../../../../server/common/report/trace/trace.js'
import { callLabels } from '../../../../server/common/wording/trace/awaits.js'
import { payloadLabels } from '../../../../server/common/wording/trace/notes/payloads.js'

/** Returns a function that lists a message's labels, the longest first. Even the last one has what decides. */
export function messageTextsOf(trace: Trace): (message: TraceMessage) => string[] {
  return (message) => (message.awaited ? callLabels(message) : payloadLabels(trace, message))
}
