/** Actions with their sentences, the same in the traces of checks, simulations and driven programs. */
import type { EventObject } from 'xstate'
import { writtenStep } from '../../common/report/trace/actions.js'
import type { NodeId, TraceAction, TraceMessage, TraceStep } from '../../common/report/trace/trace.js'
import { toJson } from '../../common/util/json.js'
import { type StepDetails, stepText } from '../../common/wording/steps.js'
import { eventText, stateText } from '../../common/wording/values.js'
import type { LossCause, Model, Timer } from '../semantics/index.js'
import { payloadOf } from './messagesInFlight.js'

export type ShownAction = Pick<TraceStep, 'action' | 'text'>

/** An action that is not about a message. */
export const shownAction = (action: TraceAction, details?: StepDetails): ShownAction => ({
  action,
  text: stepText(writtenStep({ action, sent: [] }), details),
})

/** End of the sentence about a step in which broken connections lose messages; empty for other steps. */
export function lostText(lost: readonly TraceMessage[]): string {
  const texts = lost.map(({ event, to }) => `${eventText(event)} to ${to}`)
  return texts.length > 0 ? `; lost with the connection: ${texts.join(', ')}` : ''
}

/** A loss, with the fault that has caused it. @param loss the action and its sentence without a cause */
export function withCause(loss: ShownAction, cause: LossCause | undefined, from: NodeId, to: NodeId): ShownAction {
  if (!cause || loss.action.type !== 'lose') return loss
  const [mark, reason] = (
    {
      receiver: [{ byCrash: true }, `${to} is down`],
      sender: [{ byCrash: 'sender' }, `${from} has crashed`],
      partition: [{ byPartition: true }, 'the link is cut'],
    } as const
  )[cause]
  return { action: { ...loss.action, ...mark }, text: `${loss.text}, because ${reason}` }
}

export const shownInput = (node: NodeId, event: EventObject): ShownAction => ({
  action: { type: 'input', node, event: toJson(event) },
  text: stepText({ input: event, at: node }),
})

const maxLabelChars = 40

/** The id of a delayed event only serves to cancel it, and is often a value such as the id of a node. */
export function timerLabel({ id, event, name = event.type }: Timer): string {
  if (name !== id || name === event.type) return name
  const text = eventText(toJson(payloadOf(event)))
  return text.length <= maxLabelChars ? text : event.type
}

/** @param index index among the timers of the local state */
export function shownTimer(
  { localStates, nodes }: Model,
  local: number,
  index: number,
  isPremature = false,
): ShownAction {
  const { node, timers, chart } = localStates.all[local]
  const { name, outcome, held, event, to } = timers[index]
  const label = outcome || held !== undefined || nodes[node].kind.isGenerated ? name : timerLabel(timers[index])
  const action: TraceAction = {
    type: 'timer',
    node: nodes[node].id,
    timer: name,
    ...(label !== name && { label }),
    ...(outcome && { isOutcome: true }),
    ...(isPremature && { isPremature }),
  }
  if (held !== undefined) {
    const stepOutput = to === undefined ? 'completes a write' : `sends ${eventText(event)} to ${to}`
    return { action, text: `${action.node} ${stepOutput}` }
  }
  const { text } = shownAction(action, { ...action, state: stateText(chart?.value) })
  return { action, text: isPremature ? `${text}, prematurely` : text }
}

/** @param links all links that are cut from now on; none if the network heals */
export function shownPartition({ nodes }: Model, links: readonly (readonly [number, number])[]): ShownAction {
  const blocked = links.map(([from, to]) => [nodes[from].id, nodes[to].id] as const)
  return shownAction(blocked.length === 0 ? { type: 'heal' } : { type: 'partition', blocked })
}
