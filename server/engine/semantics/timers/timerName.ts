import type { AnyStateMachine, EventObject } from 'xstate'
import { stateNodes } from '../../confinement/effects/stateNodes.js'
import type { CanonicalValues } from '../../confinement/values/values.js'
import { isRelay, relayName } from '../actors/relays.js'
import type { Timer } from './timers.js'

/**
 * Name of a timer as the user wrote it. For `after: { electionTimeout: ... }` it is the delay. For a delayed `raise` or
 * `sendTo` it is the id, or the type of the event if there is no id.
 */
export function timerName({ id, event }: Pick<Timer, 'id' | 'event'>, machine: AnyStateMachine): string {
  if (isRelay(event)) return relayName(event)
  // The ids of a handler's timers are generated.
  if ('$run' in event) return event.type
  if (!isAfter(event)) return id ?? event.type
  // "<delay>.<id of the state>": both parts may contain dots, so look for a state that has such a delay.
  const after = event.type.slice(ofAfter.length)
  for (const { id, config } of stateNodes(machine.root)) {
    const delay = after.endsWith(`.${id}`) ? after.slice(0, -id.length - 1) : undefined
    if (delay !== undefined && Object.hasOwn(config.after ?? {}, delay)) return delay
  }
  return after
}

/**
 * Identity of a timer for fairness: its id. A timer without an id, or with an id that belongs to a newer timer, is
 * identified by its receiver and its event, too.
 */
export const timerIdentity = ({ id, to, event, forgotten }: Timer, values: CanonicalValues): string =>
  JSON.stringify(id === undefined || forgotten ? [id, to, values.of(event).name] : id)

/** Is this the event of an `after` transition? */
export const isAfter = ({ type }: EventObject): boolean => type.startsWith(ofAfter)

const ofAfter = 'xstate.after.'
