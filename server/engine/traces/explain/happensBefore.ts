/**
 * Happens-before between the steps of a trace (Lamport 1978): the steps of a node are in order, and a message is sent
 * before it is delivered. Some steps also depend on others for other reasons. In a queue, a message is delivered after
 * those in front of it. A partition starts after the last one has healed. A byzantine node sends a message again only
 * after the first copy has left the network. The passing of time is in order with all steps.
 */

import { actionTraits } from '../../../common/report/actionKinds.js'
import type { Trace, TraceMessage } from '../../../common/report/trace/trace.js'
import type { JsonValue } from '../../../common/util/json.js'

/** For each step, the indices of the steps that must come directly before it. */
export function directlyBefore({ initial, steps }: Trace, inOrder: boolean): readonly (readonly number[])[] {
  const messages = new Map(initial.sent.map((message) => [message.id, { message, sentIn: -1 }]))
  /** Index of the latest step that involved each node, each link, the partitions, and each distinct message. */
  const last = new Map<string, number>()
  let barrier = -1
  return steps.map(({ action, sent, lost = [] }, step) => {
    const before = new Set<number>()
    const after = (other: number | undefined) => {
      if (other !== undefined && other >= 0 && other !== step) before.add(other)
    }
    const follow = (lane: string) => {
      after(last.get(lane))
      last.set(lane, step)
    }
    after(barrier)
    const { subject } = actionTraits(action.type)
    const taken = 'message' in action ? messages.get(action.message) : undefined
    after(taken?.sentIn)
    if (subject && 'node' in action) follow(`node ${action.node}`)
    if (taken) {
      if (inOrder) follow(`link ${taken.message.from} ${taken.message.to}`)
      if ('byCrash' in action) follow(`node ${taken.message[action.byCrash === 'sender' ? 'from' : 'to']}`)
      if ('byPartition' in action) follow('partitions')
      last.set(contentOf(taken.message), step)
    }
    if (subject === 'lie') for (const message of sent) after(last.get(contentOf(message)))
    if (subject === 'network') follow('partitions')
    if (subject === 'time') {
      for (let other = Math.max(barrier, 0); other < step; other++) after(other)
      barrier = step
    }
    for (const message of sent) messages.set(message.id, { message, sentIn: step })
    // A break, and a loss that follows from it, depend on both ends of the connection.
    const notices = action.type === 'crash' || action.type === 'disconnect' ? sent : []
    for (const { from, to } of [...notices, ...lost.flatMap((id) => messages.get(id)?.message ?? [])]) {
      follow(`node ${from}`)
      follow(`node ${to}`)
    }
    return [...before]
  })
}

const contentOf = ({ from, to, event }: TraceMessage): string =>
  `content ${from} ${to} ${JSON.stringify(event as JsonValue)}`
