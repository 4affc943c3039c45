/** Timers of a node that belong to one of its children, or whose event goes to one. */
import type { EventObject } from 'xstate'
import { toJson } from '../../../common/util/json.js'
import { codeText, fullEventText } from '../../../common/wording/values.js'
import type { ActorEnding, Timer } from '../timers/timers.js'
import type { StoredRef } from './tree.js'

/** Event of a timer that belongs to a child or targets one. */
export interface Relay<Ref = StoredRef> extends EventObject {
  readonly type: 'xstate.relay'
  readonly source: Ref
  /** Receiver of the event; `undefined` for the node's parent outside the model. */
  readonly target: Ref | undefined
  readonly event: EventObject
  /** Name of the timer in the machine that has set it. Outcomes have none. */
  readonly name?: string
  /** Index of the outcome among those of its actor. */
  readonly index?: number
}

export const isRelay = (event: EventObject): event is Relay => event.type === 'xstate.relay'

/** The event that a stubbed actor receives when the timer of one of its outcomes fires. */
export interface OutcomeEvent extends EventObject {
  readonly type: 'xstate.outcome'
  readonly outcome: ActorEnding
  readonly value: unknown
  /** Present if the user has not declared the value. */
  readonly isDefault?: true
}

export const outcomeEvent = (outcome: ActorEnding, value?: unknown): OutcomeEvent => ({
  type: 'xstate.outcome',
  outcome,
  value,
})

export const isOutcomeEvent = (event: EventObject): event is OutcomeEvent => event.type === 'xstate.outcome'

/** The output, error or event of the timer that stands for an outcome; `undefined` for any other timer. */
export const outcomeValue = ({ event }: Timer): unknown =>
  isRelay(event) && isOutcomeEvent(event.event) ? event.event.value : undefined

/** Qualifies a timer's id with the path of the child that owns it, so that it is unique within the node. */
export const idAmongAll = (owner: string, id: string): string => JSON.stringify([owner, id])

/** Name of a child's timer: "job: 100", "price resolves with 5", "socket sends closed". */
export function relayName({ source, event, name, index = 0 }: Relay): string {
  const { $actor: path } = source
  if (!isOutcomeEvent(event)) return path ? `${path}: ${name}` : (name as string)
  const { outcome, value, isDefault } = event
  if (isDefault || (value === undefined && outcome !== 'sends')) return `${path} ${outcome}`
  const isEvent = outcome === 'sends' && typeof (value as EventObject | null | undefined)?.type === 'string'
  const whole = isEvent ? fullEventText(toJson(value)) : codeText(toJson(value))
  // Hand-written runs refer to a timer by this name, so even a shortened name must be unique.
  const text = whole.length > longestValue ? `${whole.slice(0, longestValue)}… (${index + 1})` : whole
  return `${path} ${outcome}${outcome === 'sends' ? '' : ' with'} ${text}`
}

const longestValue = 60
