/** Finds out why the messages that are left at the end of a run never arrive. */

import { mapMessages } from '../../common/report/trace/actions.js'
import type { Trace, TraceMessage } from '../../common/report/trace/trace.js'
import { unlessThrown } from '../../common/util/errors.js'
import { tryBriefly } from '../confinement/index.js'
import { propertyOf } from '../properties/index.js'
import { ActionKind, type CodedAction, Successors, stepsFrom } from '../semantics/index.js'
import type { Replayed } from './explain/replayed.js'
import type { MessagesInFlight } from './messagesInFlight.js'
import { apart } from './reason/deciding.js'
import { StepTrials } from './slice/stepTrials.js'

type Run = Replayed & { readonly messages: MessagesInFlight }
type Stuck = Pick<TraceMessage, 'stuck' | 'deciding'>

/** The trace with `stuck` on each message that its last state cannot deliver, if nothing happens after that state. */
export function withStuckMessages(trace: Trace, run: Run): Trace {
  const found = endsAtRest(trace, run) ? apart(() => stuckIn(run)) : undefined
  if (!found) return trace
  // The copy that stays in the network after a delivery is missed by nobody.
  for (const { action } of trace.steps) if ('message' in action) found.delete(action.message)
  return mapMessages(trace, (message) => ({ ...message, ...found.get(message.id) }))
}

function endsAtRest({ loop, steps, purpose }: Trace, { model, property }: Run): boolean {
  // The states of a simulation do not say which messages are due.
  if (model.localStates.isSampled || purpose !== 'violation') return false
  if (loop !== undefined) return steps.slice(loop).every(({ action }) => action.type === 'tick')
  return propertyOf(model.protocol, property)?.decidedBy === 'deadlock'
}

/** By the id of a message. */
function stuckIn({ model, states, messages }: Run): Map<string, Stuck> {
  const { locals, network } = states[states.length - 1]
  const { envelopes, localStates, mailboxes, nodes, losses, protocol } = model
  const isDelivery = ({ kind }: CodedAction) => kind === ActionKind.deliver
  const deliveries = stepsFrom(new Successors(model), { configuration: locals, network }, isDelivery)
  const causeOf = (envelope: number, earlier: readonly { readonly envelope: number }[]): Stuck => {
    const { from, to, event } = envelopes.all[envelope]
    if (deliveries.some(({ action }) => action.a === envelope)) return {}
    if (!localStates.all[locals[to]].isReachable) return { stuck: 'down' }
    if (losses.isCutOff(envelopes.all[envelope], locals[nodes.length])) return { stuck: 'cutOff' }
    const isBehind = earlier.some((other) => envelopes.all[other.envelope].from === from)
    if (mailboxes.discipline === 'fifo' && isBehind) return { stuck: 'queued' }
    if (protocol.network.unhandled !== 'keep') return {}
    const trials = new StepTrials(model, locals[to], event, { keys: [], fieldsOfType: () => [] })
    const deciding = unlessThrown(() => tryBriefly(() => (trials.isPossible() ? [...trials.fieldsRead()] : [])))
    return { stuck: 'refused', ...(deciding?.length && { deciding }) }
  }
  const entries = messages
    .now()
    .flatMap((mailbox) => mailbox.map(({ id, envelope }, at) => [id, causeOf(envelope, mailbox.slice(0, at))] as const))
  return new Map(entries)
}
