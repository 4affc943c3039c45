/** Finds what happened to each message of a trace. Steps are numbered from 1; 0 is the initial state. */
import { walked } from '../../../../server/common/report/exploring/exploring.js'
import { actsOn } from '../../../../server/common/report/trace/actions.js'
import type { Trace, TraceMessage } from '../../../../server/common/report/trace/trace.js'

/** Delivery or loss of a message. With `duplicated`, a copy of the message stays in the network. */
export interface Arrival {
  readonly step: number
  readonly kind: 'delivered' | 'duplicated' | 'lost'
  /** `false` if the receiver had no transition for the message. */
  readonly handled: boolean
}

export interface Journey {
  readonly message: TraceMessage
  /** Number of the step that sent the message. */
  readonly sent: number
  readonly arrivals: readonly Arrival[]
  /** Number of the step that took the message out of the network. Absent if it is in flight at the end of the trace. */
  readonly removed?: number
  /** For a loop: number of the step that sent the earlier message whose place this one takes in the next round. */
  readonly renews?: number
}

/** Journeys of all messages, in the order of sending. Steps about a message that was never sent are ignored. */
export function journeysOf(trace: Trace): Journey[] {
  const journeys = new Map<string, Journey & { arrivals: Arrival[]; removed?: number; renews?: number }>()
  for (const [step, { sent }] of [trace.initial, ...trace.steps].entries())
    for (const message of sent) journeys.set(message.id, { message, sent: step, arrivals: [] })
  trace.steps.forEach(({ action, lost = [] }, index) => {
    const step = index + 1
    const arrive = (id: string, kind: Arrival['kind'], handled = true) => {
      const journey = journeys.get(id)
      if (!journey || journey.sent > step || journey.removed !== undefined) return
      if (kind !== 'duplicated') journey.removed = step
      journey.arrivals.push({ step, kind, handled })
    }
    if (action.type === 'lose') arrive(action.message, 'lost')
    else if ('message' in action)
      arrive(action.message, action.type === 'deliver' ? 'delivered' : 'duplicated', action.handled)
    for (const id of lost) arrive(id, 'lost')
  })
  for (const [later, earlier] of Object.entries(trace.renewed ?? {})) {
    const journey = journeys.get(later)
    if (journey) journey.renews = journeys.get(earlier)?.sent
  }
  return [...journeys.values()]
}

/** Messages in flight after a step, in the order of sending. */
export const inFlightAt = (journeys: readonly Journey[], step: number): Journey[] =>
  journeys.filter(({ sent, removed }) => sent <= step && (removed === undefined || removed > step))

/** Messages that arrive after a later message from the same sender to the same receiver. */
export function overtakenOf(journeys: readonly Journey[]): ReadonlySet<Journey> {
  const overtaken = new Set<Journey>()
  const earliest = new Map<string, number>()
  for (const journey of [...journeys].reverse()) {
    const [arrival] = journey.arrivals
    if (!arrival || arrival.kind === 'lost') continue
    const link = JSON.stringify([journey.message.from, journey.message.to])
    if (arrival.step > (earliest.get(link) ?? arrival.step)) overtaken.add(journey)
    else earliest.set(link, arrival.step)
  }
  return overtaken
}

/**
 * Undelivered messages whose absence helps to explain the trace, because the receiver goes on without them or decides
 * the verdict. Of a broadcast, only the copies whose lateness matters are included.
 */
export function missedOf(trace: Trace, journeys: readonly Journey[]): ReadonlySet<Journey> {
  const waiting = journeys.filter(({ arrivals }) => arrivals.length === 0)
  // Show all undelivered messages in a walk, where they are possible next steps, and in a log or loop, where they never
  // arrive.
  const isOpen = trace.property === walked || trace.purpose === 'record' || trace.loop !== undefined
  if (isOpen || waiting.length === journeys.length) return new Set(waiting)
  const isAlone = ({ sent, message }: Journey) =>
    (trace.steps[sent - 1] ?? trace.initial).sent.every((other) => other === message || other.type !== message.type)
  const lastActs = new Map(trace.steps.map(({ action }, index) => [actsOn(action), index + 1]))
  const isMissed = ({ sent, message: { to } }: Journey) =>
    (lastActs.get(to) ?? 0) > sent || (sent < trace.steps.length && (trace.cone?.nodes.includes(to) ?? true))
  return new Set(waiting.filter((each) => isNamed(each) || (isAlone(each) && isMissed(each))))
}

/** Does the reason, or the line of causes, name this undelivered message? */
export const isNamed = ({ message }: Journey): boolean => Boolean(message.stuck || message.lateFor || message.judged)
