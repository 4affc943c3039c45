/** Pairs the invocations and responses in a log into operations. */
import { about } from '../../../protocols/model/errorSubject.js'
import { type Outcome, ProtocolError, type SequentialSpec } from '../../../protocols/model/index.js'
import { compareTimes } from '../../common/exchange/logs/times.js'
import { checkEventType, type HistoryEvent, type Operation } from '../../engine/history/index.js'

/** The call or the answer of an operation, with its place in the log. */
export interface LoggedEvent {
  readonly event: HistoryEvent
  /** Place in the log, such as `line 7`. */
  readonly place: string
}

/** An operation with the log locations of its invocation and its response. */
export interface LoggedOperation extends Operation {
  readonly called: string
  readonly answered?: string
}

/** The operations of a log, each list in the order of the calls. */
export interface LoggedHistory {
  /** Operations that may have taken effect. */
  readonly operations: readonly LoggedOperation[]
  /** Operations that ended with `fail`. */
  readonly failed: readonly LoggedOperation[]
}

/** An invocation and its response as indices into the events, before their order in the history is known. */
interface Joined {
  process: string
  readonly call: number
  answer?: number
}

/**
 * Pairs the events of a log.
 *
 * @param events in the order in which they are written; the events of one entry stand together
 * @param byTime true to order the events by timestamp, provided that all have one. Of two events at the same time, a
 *   call comes first, because nobody knows which was earlier. Without times, the written order counts.
 * @throws ProtocolError if an answer has no call, or an event has an unknown type
 */
export function operationsOfLog(events: readonly LoggedEvent[], byTime: boolean, file?: string): LoggedHistory {
  const momentOf = momentsOf(events, byTime)
  const operations: LoggedOperation[] = []
  const failed: LoggedOperation[] = []
  const all = joined(events, file).sort((one, other) => momentOf[one.call] - momentOf[other.call])
  for (const { process, call, answer } of all) {
    const { operation } = events[call].event as HistoryEvent & { type: 'invoke' }
    const called = { process, operation, invoked: momentOf[call], called: events[call].place }
    if (answer === undefined || events[answer].event.type === 'info') {
      operations.push(called)
      continue
    }
    const { type, result } = events[answer].event as Exclude<HistoryEvent, { type: 'invoke' }>
    if (type === 'fail') failed.push({ ...called, answered: events[answer].place })
    else operations.push({ ...called, responded: momentOf[answer], result, answered: events[answer].place })
  }
  return { operations, failed }
}

/** Pairs each response with the invocation in the same log entry, or else with the last one of its process. */
function joined(events: readonly LoggedEvent[], file: string | undefined): Joined[] {
  const all: Joined[] = []
  const open = new Map<string, Joined>()
  const free = new Map<string, HistoryEvent>()
  for (const [index, { event, place }] of events.entries()) {
    const { process, type } = event
    const where = () => (file === undefined ? `${place} of the run` : `${file}, ${place}`)
    checkEventType(event, where)
    if (type === 'invoke') {
      const operation: Joined = { process, call: index }
      all.push(operation)
      open.set(process, operation)
      continue
    }
    const operation = open.get(process)
    if (!operation) {
      const fault = `${process} gets an answer, but has no open operation. Log the call before it.`
      throw about(new ProtocolError(`${where()}: ${fault}`), { log: file })
    }
    open.delete(process)
    operation.answer = index
    if (events[operation.call].place === place)
      operation.process = freeProcess(free, events[operation.call].event, event)
  }
  return all
}

/**
 * Picks a process name for an operation that is recorded in a single entry. Overlapping operations get different names,
 * because a process is sequential.
 *
 * @param free the event after which each process is free again
 */
function freeProcess(free: Map<string, HistoryEvent>, from: HistoryEvent, to: HistoryEvent): string {
  const { process } = from
  if (from.time === undefined || to.time === undefined) return process
  let name = process
  for (let number = 2; compareTimes(free.get(name) ?? from, from) > 0; number++) name = `${process} (${number})`
  free.set(name, to)
  return name
}

/** The rank of each event in the history: by timestamp if `byTime` and all have one, or else in log order. */
function momentsOf(events: readonly LoggedEvent[], byTime: boolean): readonly number[] {
  const indices = events.map((_, index) => index)
  if (!byTime || events.some(({ event }) => event.time === undefined)) return indices
  const rank = ({ event }: LoggedEvent) => Number(event.type !== 'invoke')
  const order = indices.sort(
    (a, b) => compareTimes(events[a].event, events[b].event) || rank(events[a]) - rank(events[b]) || a - b,
  )
  const moments: number[] = []
  for (const [moment, event] of order.entries()) moments[event] = moment
  return moments
}

// Treats `null` in a log as `undefined`, because many languages write `null` for a missing value.

/** Replaces `null` with `undefined`, including inside arrays such as the results of a transaction. */
export const withoutNull = (result: unknown): unknown =>
  result === null ? undefined : Array.isArray(result) ? result.map(withoutNull) : result

/** Wraps a specification so that its results have `undefined` in place of `null`. */
export const returningNoNull = (spec: SequentialSpec): SequentialSpec => ({
  ...spec,
  apply: (state, operation) =>
    [spec.apply(state, operation)]
      .flat()
      .map((outcome: Outcome) => ({ ...outcome, result: withoutNull(outcome.result) })),
})
