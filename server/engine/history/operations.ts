import { ProtocolError } from '../../../protocols/model/index.js'
import { bisect } from '../../common/util/collections.js'

/** An event of a recorded history. Events are in the order in which they were recorded. */
export type HistoryEvent = {
  readonly process: string
  /** Time of the event, in any unit. Times are only for readers, but must not decrease. */
  readonly time?: number
  /** In a log: orders the events that have the same `time`. */
  readonly nanoseconds?: number
} & (
  | { readonly type: 'invoke'; readonly operation: unknown }
  /**
   * End of the last operation that the process invoked. As in Jepsen, `ok` (or `respond`) means that it took effect and
   * returned `result`, `fail` that it had no effect, and `info` that it may take effect at any later time, or never.
   */
  | { readonly type: 'respond' | 'ok' | 'fail' | 'info'; readonly result?: unknown }
)

const eventTypes: readonly HistoryEvent['type'][] = ['invoke', 'respond', 'ok', 'fail', 'info']

/** @param place of the event, for the message @throws ProtocolError if the event has an unknown type */
export function checkEventType({ type }: HistoryEvent, place: () => string): void {
  if (eventTypes.includes(type)) return
  throw new ProtocolError(
    `${place()}: unknown type ${JSON.stringify(type)}. Use "invoke" for a call, and "ok" (or "respond"), "fail" or "info" for its end.`,
  )
}

/** An operation with its invocation and its response. */
export interface Operation {
  readonly process: string
  readonly operation: unknown
  /** Index of its invocation in the history. */
  readonly invoked: number
  /** Index of its response in the history; `undefined` if it has none. */
  readonly responded?: number
  /** Result of the operation, if it has a response. */
  readonly result?: unknown
}

/**
 * Operations of a history that may have taken effect, in the order of their invocations. If a process invokes an
 * operation before the end of its last one, the last one is abandoned and never gets a response.
 *
 * @throws ProtocolError if an event has an unknown type or ends no operation, or if times decrease
 */
export const operationsOf = (events: readonly HistoryEvent[]): Operation[] => pairedEvents(events).operations

/** Operations that ended with `fail`, in the order of their invocations. They have no response. */
export const failedOperationsOf = (events: readonly HistoryEvent[]): Operation[] => pairedEvents(events).failed

function pairedEvents(events: readonly HistoryEvent[]): { operations: Operation[]; failed: Operation[] } {
  const all: Operation[] = []
  const failed = new Set<Operation>()
  const underWay = new Map<string, number>()
  let latest = Number.NEGATIVE_INFINITY
  events.forEach((event, place) => {
    const { process, time } = event
    checkEventType(event, () => `Event ${place + 1} of the history`)
    if (time !== undefined && time < latest) {
      throw new ProtocolError(`Event ${place + 1} of the history is earlier than the one before it: sort it by time.`)
    }
    latest = time ?? latest
    if (event.type === 'invoke') {
      underWay.set(process, all.push({ process, operation: event.operation, invoked: place }) - 1)
      return
    }
    const number = underWay.get(process)
    if (number === undefined) {
      throw new ProtocolError(
        `Event ${place + 1} of the history: ${process} responds, but has no open operation. Add the invocation before it.`,
      )
    }
    underWay.delete(process)
    const { operation, invoked } = all[number]
    if (event.type === 'fail') failed.add(all[number])
    else if (event.type !== 'info')
      all[number] = { process, operation, invoked, responded: place, result: event.result }
  })
  return { operations: all.filter((one) => !failed.has(one)), failed: all.filter((one) => failed.has(one)) }
}

/**
 * A prefix of the history that ends at the response which turns it from consistent to inconsistent.
 *
 * @param operations a history that violates the consistency model
 * @param fails tests whether a prefix violates it
 * @param likely index of a response to try first. All prefixes that end before it must be consistent.
 */
export function shortestFailing(
  operations: readonly Operation[],
  fails: (some: readonly Operation[]) => boolean,
  likely?: number,
): Operation[] {
  const ends = operations.flatMap(({ responded }) => (responded === undefined ? [] : [responded])).sort((a, b) => a - b)
  let low = 0
  const high = ends.length - 1
  if (likely !== undefined && ends.includes(likely)) {
    const prefix = upTo(operations, likely)
    if (fails(prefix)) return prefix
    low = Math.min(ends.indexOf(likely) + 1, high)
  }
  const first = bisect(low, high, (at) => fails(upTo(operations, ends[at])))
  return upTo(operations, ends[first])
}

/** The history truncated after the event with index `event`. */
const upTo = (operations: readonly Operation[], event: number): Operation[] =>
  operations
    .filter(({ invoked }) => invoked <= event)
    .map(({ responded, result, ...began }) =>
      responded !== undefined && responded <= event ? { ...began, responded, result } : began,
    )

/** Error for operations that cannot be judged because they have too many possible orders. */
export class UnjudgedOperations extends ProtocolError {}
