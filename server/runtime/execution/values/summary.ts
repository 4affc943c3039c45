/** Recognises the objects of XState and of the library, and names them in a line. Runs no getter of the user's. */
import { inspect, types } from 'node:util'
import { Actor, type AnyActorRef, type AnyStateMachine, type AnyStateNode, StateMachine, StateNode } from 'xstate'
import { isProtocol } from '../../../../protocols/model/index.js'
import { plural } from '../../../common/util/amounts.js'
import { sumOf } from '../../../common/util/collections.js'

/** The value of an own field; `undefined` for a getter, and for all fields of a proxy. */
export const fieldOf = (value: unknown, key: PropertyKey): unknown =>
  typeof value === 'object' && value !== null && !types.isProxy(value)
    ? Object.getOwnPropertyDescriptor(value, key)?.value
    : undefined

// Fields tell the kinds apart, and not classes, because a program may have several copies of XState.
const has = (value: unknown, ...keys: readonly string[]): boolean => keys.every((key) => fieldOf(value, key))

export const isMachine = (value: unknown): value is AnyStateMachine => has(value, 'root', 'idMap', 'implementations')

export const isSnapshot = (value: unknown): boolean => has(value, '_nodes') && isMachine(fieldOf(value, 'machine'))

const isActor = (value: unknown): value is AnyActorRef => has(value, 'logic', 'sessionId', 'mailbox')

/** The `type` of a report, a plot or a log. */
export const typeOf = (value: unknown): unknown =>
  fieldOf(value, 'version') === 1 ? fieldOf(value, 'type') : undefined

/** The id that the author has given to a machine. */
export const idOf = ({ config }: AnyStateMachine): string | undefined => config.id

/** For each type of the library's data: its name, and the fields that distinguish it from others. */
const kinds = new Map<unknown, readonly [name: string, subject: string, result?: string]>([
  ['check', ['Check', 'protocol', 'verdict']],
  ['frontier', ['Frontier', 'protocol']],
  ['doubt', ['Doubt', 'protocol']],
  ['simulation', ['Simulation', 'protocol']],
  ['sweep', ['Sweep', 'protocol']],
  ['exploration', ['Exploration', 'protocol']],
  ['playback', ['Playback', 'protocol']],
  ['plot', ['Plot', 'title']],
  ['log', ['Log', 'file']],
])

/**
 * A line such as `[Machine door: 2 states]`; `undefined` for the user's own data.
 *
 * @param nameOf returns the name of a machine
 */
export function summaryOf(value: object, nameOf = idOf): string | undefined {
  if (types.isProxy(value)) return undefined
  if (isMachine(value)) return summary('Machine', nameOf(value), plural(stateCount(value.root), 'state'))
  if (isActor(value)) return actorSummary(value, nameOf)
  if (isProtocol(value)) return summary('Protocol', value.name)
  if (has(value, 'path') && isMachine(fieldOf(value, 'machine'))) return summary('State', fieldOf(value, 'id'))
  if (has(value, 'transition', 'getInitialSnapshot')) return summary('Actor logic')
  const [name, subject = '', result = ''] = kinds.get(typeOf(value)) ?? []
  return name && summary(name, fieldOf(value, subject), fieldOf(value, result))
}

/** Lets the console print machines, states and actors as their summaries. Only for a process of our own. */
export function printSummaries(): void {
  function value(this: object): unknown {
    return summaryOf(this) ?? this
  }
  for (const { prototype } of [StateMachine, StateNode, Actor])
    Object.defineProperty(prototype, inspect.custom, { value, configurable: true })
}

const stateCount = ({ states }: AnyStateNode): number => sumOf(Object.values(states), (state) => 1 + stateCount(state))

function actorSummary(actor: AnyActorRef, nameOf: typeof idOf): string {
  const logic = fieldOf(actor, 'logic')
  const { value, status } = (fieldOf(actor, '_snapshot') ?? {}) as { value?: unknown; status?: string }
  const state = typeof value === 'object' ? JSON.stringify(value) : value
  return summary('Actor', isMachine(logic) ? nameOf(logic) : undefined, status === 'active' ? state : status)
}

const summary = (kind: string, name?: unknown, state?: unknown): string =>
  `[${kind}${typeof name === 'string' ? ` ${name}` : ''}${typeof state === 'string' ? `: ${state}` : ''}]`
