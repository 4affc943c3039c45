/** Follows each call from its arrival at a service to its end there. */
import { messagesOf } from '../../../report/trace/actions.js'
import type { NodeId, Trace, TraceAwait, TraceMessage, TraceStep } from '../../../report/trace/trace.js'

export interface Call {
  readonly request: TraceMessage
  readonly awaited: TraceAwait
  /** Numbers of steps. `ends` is `undefined` if the call still waits at the end of the trace. */
  readonly arrives: number
  ends?: number
  /** A call whose reply is going to be lost has none. */
  reply?: TraceMessage
  /** Set if a crash or a broken connection has ended it. */
  isDropped?: true
}

export const isRequest = ({ from, awaited }: TraceMessage): boolean => from === awaited?.node

/** In the order of their arrivals. Each copy of a request is a call of its own. */
export function callsOf(trace: Trace): Call[] {
  const calls: Call[] = []
  const waiting = new Map<NodeId, IsWaiting | undefined>()
  let open: Call[] = []
  for (const [index, step] of trace.steps.entries()) {
    const { action, changes, sent } = step
    const request = 'handled' in action && action.handled ? messagesOf(trace).get(action.message) : undefined
    if (request?.awaited && isRequest(request)) {
      const call = { request, awaited: request.awaited, arrives: index + 1 }
      calls.push(call)
      open.push(call)
    }
    for (const node of Object.keys(changes)) waiting.set(node, waitingAfter(step, node) ?? waiting.get(node))
    const replies = new Set(sent)
    for (const call of open) {
      const { from, to, event } = call.request
      const { $call } = Object(event)
      const reply = $call && [...replies].find((each) => each.to === from && Object(each.event).$answers === $call)
      const isCut = isDown(step, to) || (request?.type === 'disconnected' && request.from === from && request.to === to)
      if (reply) {
        replies.delete(reply)
        Object.assign(call, { ends: index + 1, reply })
      } else if (isCut || !waiting.get(to)?.(call.request))
        Object.assign(call, { ends: index + 1 }, (isCut || $call) && { isDropped: true })
    }
    open = open.filter(({ ends }) => ends === undefined)
  }
  return calls
}

type IsWaiting = (request: TraceMessage) => boolean

/** @returns `undefined` if the same calls wait as before */
function waitingAfter({ waitingCalls, changes }: TraceStep, node: NodeId): IsWaiting | undefined {
  const calls = waitingCalls?.[node]
  if (calls) return ({ from, type }) => calls.some((call) => call.from === from && call.type === type)
  // A trace that 0.5.0 or earlier has stored has only this text.
  const change = changes[node].find(({ path }) => path === 'context.waiting calls')
  return change && (({ from, type }) => String(change.after).includes(`${from}'s ${type}`))
}

const isDown = ({ nodes }: TraceStep, node: NodeId): boolean => nodes[node]?.up === false
