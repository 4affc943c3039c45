/** Routes messages, timers and outcomes to and from the child actors of a node. */
import type { AnyStateMachine, EventObject } from 'xstate'
import { connectionError, isDisconnected } from '../../../../protocols/model/actions/messages.js'
import type { NodeId } from '../../../../protocols/model/index.js'
import { refusal } from '../../../../protocols/model/refusal.js'
import { stateNodes } from '../../confinement/effects/stateNodes.js'
import { matches } from '../machine/descriptors.js'
import { type Child, phaseOf } from './child.js'
import type { Children } from './children.js'
import { isOutcomeEvent, isRelay, outcomeEvent, type Relay } from './relays.js'

type Message = EventObject & { readonly from: NodeId; readonly $answers?: unknown; readonly error?: unknown }

const isMessage = (event: EventObject, ids: readonly NodeId[]): event is Message =>
  ids.includes((event as Message).from)

/**
 * Passes the event of a step to the child that it concerns.
 *
 * @param ids ids of all nodes. An input may have a field `from` that names none.
 * @param connected the nodes to which this one has a connection
 * @returns false if it is for the node's own machine
 */
export function routed(
  children: Children,
  event: EventObject,
  ids: readonly NodeId[],
  connected: readonly NodeId[] = [],
): boolean {
  children.isRouting = true
  if (isRelay(event)) fire(children, children.live(event) as Relay<object>)
  else if (isDisconnected(event, connected)) {
    failCalls(children, event.from)
    children.isRouting = children.logics.listens && routedMessage(children, event)
  } else children.isRouting = isMessage(event, ids) && routedMessage(children, event)
  return children.isRouting
}

/** Rejects the open calls to a node. A call that is made in response uses the next connection. */
function failCalls(children: Children, peer: NodeId): void {
  for (const caller of children.all.filter(({ call }) => call?.to === peer)) {
    if (phaseOf(caller) !== 'running') continue
    children.host.handle()
    caller.actor._send(outcomeEvent('rejects', connectionError(peer)))
  }
}

/** Routes a message to the promise that it answers, or to the listening actors. Drops it if they are not running. */
function routedMessage(children: Children, message: Message): boolean {
  const { from, $answers, ...answer } = message
  const running = children.all.filter((child) => phaseOf(child) === 'running')
  const callers = running.filter(({ call }) => call?.to === from)
  // A node that only forwarded another node's call receives the answer as an ordinary message.
  if ($answers !== undefined && children.logics.mayCall(from)) {
    const caller = callers.find(({ call }) => call?.number === $answers)
    children.dropsAnswer = !caller
    if (!caller) return true
    children.host.handle()
    children.logics.replyTypes.add(answer.type)
    const error = answer.error ?? false
    caller.actor._send(error === false ? outcomeEvent('resolves', answer) : outcomeEvent('rejects', error))
    return true
  }
  if (children.logics.listens) {
    for (const child of running) {
      if (child.logic.options?.listens && phaseOf(child) === 'running') passOn(children, child, message)
    }
    return true
  }
  if (callers.length === 0 || knows(children.host.machine, message.type)) return false
  throw refusal(
    new Error(
      `"${callers[0].ref.$actor}" waits for an answer from ${from}, but "${message.type}" answers no call, and no state ` +
        'takes it. Answer with reply(...). To answer in a later step, keep event.$call, and send it back as $answers. ' +
        `If it is not an answer, let the machine ignore it: on: { '${message.type}': {} }.`,
    ),
  )
}

/** Has any state of the machine a transition for this type of event? */
export const knows = ({ root }: AnyStateMachine, type: string): boolean =>
  stateNodes(root).some(({ transitions }) => [...transitions.keys()].some((own) => matches(own, type)))

function fire(children: Children, relay: Relay<object>): void {
  const { host } = children
  const { source, target, event } = relay
  const child = children.of(target)
  if (!target) host.observe(event)
  else if (!child || !isOutcomeEvent(event)) host.relay(source, target, event)
  else if (event.outcome === 'sends') send(children, child, relay, event.value)
  else {
    host.handle()
    if (event.outcome === 'hangs') host.takeTimers(({ owner }) => owner === child.ref.$actor)
    else child.actor._send(event)
  }
}

/**
 * An actor sends one of its declared events, and the next one is scheduled. An event without an effect does not count
 * against its limit.
 */
function send(children: Children, child: Child, fired: Relay<object>, value: unknown): void {
  const { host } = children
  const take = () => host.takeTimers(({ owner, outcome }) => owner === child.ref.$actor && outcome === 'sends')
  const others = take().map(({ event }) => children.live(event) as Relay<object>)
  for (const relay of [fired, ...others].sort((a, b) => (a.index as number) - (b.index as number))) {
    children.setOutcome(child, relay)
  }
  passOn(children, child, value)
  if (child.mayStillSend !== undefined && host.hasHandled() && --child.mayStillSend === 0) take()
}

/** Makes a stubbed event source emit an event. A child machine receives the event instead. */
function passOn({ host }: Children, { actor, logic }: Child, value: unknown): void {
  if (logic.runs) host.relay(actor._parent, actor, value as EventObject)
  else if (logic.kind !== 'observable') host.relay(actor, actor._parent, value as EventObject)
  else {
    host.handle()
    actor._send(outcomeEvent('sends', value))
  }
}
