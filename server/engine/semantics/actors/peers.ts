/** Other nodes, and the actors of the application that a role declares in `system`, as a machine sees them. */
import type { EventObject } from 'xstate'
import { about, withCure } from '../../../../protocols/model/errorSubject.js'
import type { NodeId } from '../../../../protocols/model/index.js'
import { refusal } from '../../../../protocols/model/refusal.js'
import { noteOpaque } from '../../../common/util/instances.js'
import { isPlainObject, isReadOnly } from '../../code/objects.js'
import { engineName, isInspecting, placeholders } from '../../code/standIns.js'
import { OutsideState } from '../../confinement/outside/outsideState.js'
import { given, isCollection } from '../../confinement/values/instances/opaque.js'
import { ImpureError, refuseStep, UndeclaredRead } from '../../confinement/values/purity.js'
import { phases } from './child.js'

const standIns = new WeakSet<object>()

/** Stub actor ref for another node. It can receive messages; any other use throws. */
export function standIn(id: NodeId, why = 'nodes can only send messages to each other (send, reply, sendTo)') {
  const refuse = (use: string) => () => {
    throw new ImpureError(`${use} of ${id} is not available: ${why}.`)
  }
  const uses = ['send', 'getSnapshot', 'getPersistedSnapshot', 'subscribe', 'select', 'on', 'start', 'stop']
  return {
    id,
    sessionId: id,
    // Appear to be running, so that `stopChild` on the stub fails only after the macrostep.
    _processingStatus: phases.indexOf('running'),
    [engineName]: `node ${id}`,
    ...Object.fromEntries(uses.map((use) => [use, refuse(`${use}()`)])),
  }
}

/** Registers an actor ref as a node, so that messages can be sent to it. */
export function asNode<T extends object>(actor: T): T {
  standIns.add(actor)
  return actor
}

export const isNode = (target: unknown): target is { readonly id: NodeId } => standIns.has(target as object)

const needsParent = (message: string): Error => withCure(refusal(new Error(message)), { kind: 'parent' })

export const noNode = ({ type }: EventObject): Error =>
  needsParent(
    `"${type}" is sent to something that is not a node of the protocol; use system.get(id) or send(id, ...). If it ` +
      "is an actor outside of the model, declare the role with parent: 'outside'.",
  )

/**
 * Refuses a field `from` that the user wrote. A forwarded message may keep the `from` of its first sender.
 *
 * @param cause the event on which the message is sent
 */
export function checkSender(
  message: EventObject & { from: unknown },
  cause: object | undefined,
  ids: readonly NodeId[],
): void {
  const isPassedOn = isReadOnly(message) || message.from === (cause as { from?: unknown } | undefined)?.from
  if (message.from === undefined || (isPassedOn && ids.includes(message.from as NodeId))) return
  throw refusal(
    new Error(
      `the message "${message.type}" has its own field "from". The network writes the sender there: give your field another name.`,
    ),
  )
}

/**
 * A helpful error for when XState cannot find a receiver because it is not a child, but a node or the node's parent.
 *
 * @returns `undefined` for other errors
 */
export function misaddressed({ message }: Error, ids: readonly NodeId[]): Error | undefined {
  const receiver = /^Unable to send event to actor '(.*?)'/.exec(message)?.[1]
  if (receiver === '#_parent') {
    const error = needsParent(
      "sendParent needs a parent, and a node has none. Declare the role with parent: 'outside', which makes these " +
        "events observations, or with a node, as in parent: 'server1'.",
    )
    return about(error, { call: 'sendParent' })
  }
  if (receiver === undefined || !ids.includes(receiver)) return undefined
  const error = new Error(
    `sendTo('${receiver}', ...) reaches only the children of an actor. To send to a node, write send('${receiver}', ...).`,
  )
  return refusal(about(error, { call: 'sendTo', name: receiver }))
}

/** Members by which promises, printers and the engine probe any value. */
const probes = /^(?:then|toJSON|\$\w+)$/

/** An undeclared field is refused, because `undefined` would cause errors that the application does not have. */
function onlyDeclared(fields: object, path: string): object {
  const refuse = (what: string): never =>
    refuseStep(
      new UndeclaredRead(`it reads ${what}, which only your application knows. Add it to the role's option system.`),
    )
  const view = new Proxy(Object.freeze(fields), {
    get: (_, key) =>
      typeof key === 'symbol' || key in fields || probes.test(key) || isInspecting()
        ? Reflect.get(fields, key)
        : refuse(`${path}.${key}`),
  })
  placeholders.add(view)
  noteOpaque(view, path)
  return view
}

export function createOutsideActor(
  id: string,
  declared: { context?: object },
  send: (event: EventObject) => void,
): object {
  const context = onlyDeclared({ ...given(declared).context }, `${id}.context`)
  const snapshot = onlyDeclared({ status: 'active', ...declared, context }, id)
  return Object.freeze({ ...standIn(id, 'it is outside of the model'), send, getSnapshot: () => snapshot })
}

/** Returns a function that refuses the step if the snapshot's data has changed, which would leak into other runs. */
export function watchSnapshot(id: string, declared: object): () => void {
  const select = (part: object) => (isPlainObject(part) || isCollection(part) ? part : undefined)
  const state = new OutsideState({ depth: 'properties', select }).add([declared], { variable: id })
  return () => {
    if (state.changes().length === 0) return
    throw new ImpureError(
      `this step or an earlier one changes the snapshot of "${id}" in system. Change a copy, or make "${id}" a node.`,
    )
  }
}
