/**
 * Rules for programs without a model: they answer requests, each of them once. Any program may give the answer, because
 * a request can be passed on. Only what they send to clients and other machines is judged, because programs may talk to
 * each other as they like.
 */
import type { EventObject } from 'xstate'
import type { Happening } from '../simulator/index.js'
import { eventText } from '../wire/text/values.js'

interface Numbered extends EventObject {
  readonly msg_id?: unknown
  readonly in_reply_to?: unknown
}

/**
 * The first invalid reply of these programs: its index in `events`, and a description.
 *
 * @param judged indices of the programs without a model
 * @param isProgram is the node a program?
 */
export function wrongAnswer(
  judged: ReadonlySet<number>,
  events: readonly Happening[],
  ids: readonly string[],
  isProgram: (node: number) => boolean,
): { readonly event: number; readonly text: string } | undefined {
  /** Count of unanswered deliveries of each request, by sender and `msg_id`. */
  const open = new Map<string, number>()
  const senders = new Set<number>()
  for (const [index, event] of events.entries()) {
    if ((event.type === 'deliver' || event.type === 'duplicate') && judged.has(event.to)) {
      const { msg_id } = event.message as Numbered
      if (msg_id === undefined) continue
      const key = `${event.from} ${msg_id}`
      senders.add(event.from)
      open.set(key, (open.get(key) ?? 0) + 1)
    } else if (event.type === 'lie' && judged.has(event.node) && !isProgram(event.to) && senders.has(event.to)) {
      const { in_reply_to } = event.message as Numbered
      const key = `${event.to} ${in_reply_to}`
      const count = open.get(key)
      if (count) {
        open.set(key, count - 1)
        continue
      }
      const what = `${ids[event.node]} sends ${eventText(event.message)} to ${ids[event.to]}`
      if (in_reply_to === undefined) return { event: index, text: `${what} without "in_reply_to".` }
      const why = count === undefined ? 'There was no such request.' : 'It had answered this request before.'
      return { event: index, text: `${what}. ${why}` }
    }
  }
  return undefined
}
