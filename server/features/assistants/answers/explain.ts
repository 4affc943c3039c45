/** `explain_protocol_trace`: a trace in detail, page by page. */

import { nodesAfter } from '../../../common/report/trace/presentState.js'
import type { Trace, TraceStep } from '../../../common/report/trace/trace.js'
import { explanationLines } from '../../../common/text/explanation.js'
import { shortText } from '../../../common/text/laneTexts.js'
import { plain } from '../../../common/text/style.js'
import { childRows } from '../../../common/wording/children.js'
import { loopTexts } from '../../../common/wording/trace/traceTexts.js'
import { eventText, nodeChangesTexts, nodeText, watcherChangesText } from '../../../common/wording/values.js'
import type { Call } from '../call.js'
import type { ToolInputs } from '../tools.js'

/** Number of steps in an answer. */
const stepsPerPage = 10

export function explainTrace(
  { trace: name, from = 1 }: ToolInputs['explain_protocol_trace'],
  { traces }: Call,
): object {
  const { trace, places } = traces.get(name)
  const { property, steps, loop } = trace
  const last = Math.min(steps.length, from - 1 + stepsPerPage)
  const repeats = loopTexts(trace)
  return {
    property,
    ...(from === 1 && trace.reason !== undefined && { reason: trace.reason }),
    length: repeats?.length ?? `${steps.length} steps`,
    [from === 1 ? 'atFirst' : `afterStep${from - 1}`]: nodesText(trace, from - 1),
    steps: steps.slice(from - 1, last).map((step, index) => ({
      step: from + index,
      ...(repeats && loop === from - 1 + index && { note: repeats.begins }),
      ...(step.inCone === false && { note: 'plays no part' }),
      ...stepOf(step),
      at: places[from - 1 + index],
    })),
    ...(last < steps.length
      ? { next: `Ask again with from: ${last + 1}; there are ${steps.length} steps.` }
      : { atLast: nodesText(trace, steps.length), why: whyLines(trace) }),
  }
}

function stepOf(step: TraceStep): object {
  const changes = [...nodeChangesTexts(step.changes, shortText), watcherChangesText(step)].filter(Boolean)
  const sends = step.sent.map(({ event, to }) => `${eventText(event)} to ${to}`)
  return { happens: step.text, ...(changes.length > 0 && { changes }), ...(sends.length > 0 && { sends }) }
}

/** The state of each node, by its name. */
export const nodesText = (trace: Trace, steps: number): { readonly [node: string]: string } =>
  Object.fromEntries(
    Object.entries(nodesAfter(trace, steps)).map(([id, node]) => [
      id,
      [
        nodeText(node),
        shortText(node.context),
        ...childRows(node).map((row) => row.join(': ')),
        ...(node.timers.length > 0 ? [`timers ${node.timers.join(', ')}`] : []),
      ].join(' '),
    ]),
  )

/** The reason of the verdict, and the values that decide it. */
const whyLines = (trace: Trace): string[] =>
  explanationLines(trace, { style: plain, width: Number.POSITIVE_INFINITY })
    .slice(2)
    .map((line) => line.trim().replace(/ {2,}/g, ': '))
