/** Reads the actions of traces, and converts them to the notation of `replay`. */

import { getOrMake } from '../../util/collections.js'
import type { JsonValue } from '../../util/json.js'
import type { NameAbout } from '../actionKinds.js'
import type { NodeId, Trace, TraceAction, TraceMessage, TraceStep } from './trace.js'

type Messages = ReadonlyMap<string, TraceMessage>

/** Name of an action's kind. A trace stores a leave as a crash, and a join as a restart. */
export function actionName<A extends TraceAction>(action: A): A['type'] | 'leave' | 'join' {
  if ('leaves' in action && action.leaves) return 'leave'
  return 'joins' in action && action.joins ? 'join' : action.type
}

/** The action in which something happens to a node as a whole; the inverse of {@link actionName}. */
export function nodeAction(name: NameAbout<'node'>, node: NodeId): TraceAction {
  if (name === 'leave') return { type: 'crash', node, leaves: true }
  return name === 'join' ? { type: 'restart', node, joins: true } : { type: name, node }
}

/** Id of the node at which an action happens; `undefined` for actions of the network and of time. */
export const actsOn = (action: TraceAction): NodeId | undefined => ('node' in action ? action.node : undefined)

/** Ids of the messages that a step takes out of the network. */
export const removedBy = ({ action, lost = [] }: TraceStep): readonly string[] =>
  action.type === 'deliver' || action.type === 'lose' ? [action.message, ...lost] : lost

const known = new WeakMap<object, Messages>()

/** Messages of a trace by their ids. */
export function messagesOf(trace: Pick<Trace, 'initial' | 'steps'>): Messages {
  return getOrMake(
    known,
    trace,
    () => new Map([trace.initial, ...trace.steps].flatMap(({ sent }) => sent.map((each) => [each.id, each]))),
  )
}

export function mapMessages(trace: Trace, change: (message: TraceMessage) => TraceMessage): Trace {
  const changed = <Part extends Pick<TraceStep, 'sent'>>(part: Part): Part => ({ ...part, sent: part.sent.map(change) })
  return { ...trace, initial: changed(trace.initial), steps: trace.steps.map(changed) }
}

/**
 * The action of a step as a `RunStep` of the library, with its values as JSON.
 *
 * @param messages needed if the step takes a message from the network
 * @param write returns what is written for an event. Default: all of it
 */
export function writtenStep(
  { action, sent }: Pick<TraceStep, 'action' | 'sent'>,
  messages?: Messages,
  write = (event: JsonValue) => event,
): { readonly [word: string]: JsonValue } {
  if ('message' in action) {
    const message = messages?.get(action.message)
    if (!message) throw new Error(`The trace has a message ${action.message} that no step sent.`)
    return { [action.type]: write(message.event), from: message.from, to: message.to }
  }
  switch (action.type) {
    case 'timer':
      return { timer: action.timer, at: action.node }
    case 'input':
      return { input: write(action.event), at: action.node }
    case 'partition':
      return { partition: action.blocked }
    case 'disconnect':
      return { disconnect: action.between }
    case 'byzantine':
      return { byzantine: write(sent[0]?.event ?? ''), at: action.node, to: action.to }
    case 'tick':
      return { tick: action.isJump ? 'jump' : true }
    case 'event':
      return { at: action.node }
    default:
      return { [actionName(action)]: 'node' in action ? action.node : true }
  }
}
