/**
 * What a delivery does to the queue of one connection. Notices divide the queue into the messages of successive
 * connections, each of which ends with its own notice:
 *
 *     old messages, replaced notice, current messages, notice, new messages
 *
 * With `overlap`, a new message may arrive before the notice. The receiver then uses the new connection, and the notice
 * is marked as replaced. What is left of the old connection is lost when the receiver has done with the current one,
 * so a node has two connections to a peer at most. See connections.ts for the rest.
 */

interface Queued {
  readonly isNotice: boolean
  readonly isReplaced: boolean
}

/** Indices are those in the queue before the delivery. */
export interface QueueChange {
  /** Number of messages at the head of the queue that are lost. */
  readonly lost: number
  /** The notice that is marked as replaced; `undefined` if none is. */
  readonly replaced?: number
}

/** Index of the notice that the current connection has broken; -1 if there is none. */
export const noticeIndex = (queue: readonly Queued[]): number =>
  queue.findIndex(({ isNotice, isReplaced }) => isNotice && !isReplaced)

/** Index of the first message of the current connection. */
export const currentStart = (queue: readonly Queued[]): number => queue.findIndex(({ isReplaced }) => isReplaced) + 1

/** Does a message belong to the connection that its receiver uses? Only such a message has to arrive. */
export function isCurrent(queue: readonly Queued[], index: number): boolean {
  const notice = noticeIndex(queue)
  return index >= currentStart(queue) && (notice < 0 || index <= notice)
}

/** @param index of a message that can be delivered */
export function changeByDelivery(queue: readonly Queued[], index: number): QueueChange {
  if (queue[index].isNotice) return { lost: index }
  const start = currentStart(queue)
  if (index < start || isCurrent(queue, index)) return { lost: 0 }
  return { lost: start, replaced: index - 1 }
}
