/** Actions as numbers: their traits, and their decoding into the form that properties and people read. */
import type { EventObject } from 'xstate'
import type { Action, NodeId } from '../../../protocols/model/index.js'
import { type ActionName, type ActionTraits, actionKinds, actionNames } from '../../common/report/actionKinds.js'
import { indexIn, outcomeIn } from './choices/operands.js'
import type { Step } from './locals/steps.js'
import type { Model } from './model.js'

/** An action as numbers. `SuccessorSink` explains `a` and `b`. */
export interface CodedAction {
  readonly kind: number
  readonly a: number
  readonly b: number
}

export const isSameAction = (one: CodedAction, other: CodedAction): boolean =>
  one.kind === other.kind && one.a === other.a && one.b === other.b

/** Kinds of actions, as numbers for the inner loop of the search. */
export const ActionKind = Object.fromEntries(actionNames.map((name) => [name, actionKinds[name].number])) as {
  readonly [Name in ActionName]: number
}

/** Returns a test of a kind's number. It only reads a bit, so inner loops can use it. */
export function kindsWith(test: (traits: ActionTraits) => unknown): (kind: number) => boolean {
  const bits = Object.values(actionKinds).reduce((all, traits) => (test(traits) ? all | (1 << traits.number) : all), 0)
  return (kind) => (bits & (1 << kind)) !== 0
}

export const isFault = kindsWith((traits) => traits.isFault)
export const isAboutMessage = kindsWith(({ subject }) => subject === 'message')
export const isAboutNode = kindsWith(({ subject }) => subject === 'node')
const isGlobal = kindsWith(({ subject }) => subject === 'network' || subject === 'time')

/** Does a message arrive, whether or not a copy stays in the network? */
export const isDelivery = (kind: number): boolean => kind === ActionKind.deliver || kind === ActionKind.duplicate

/** Does a full queue reject a message? */
export const isRejection = ({ kind, b }: CodedAction): boolean => kind === ActionKind.lose && b < 0

/**
 * Index of the node that acts, or to which the message is addressed; -1 for actions of the network and of time.
 *
 * @param a see {@link SuccessorSink}
 */
export function actorOf({ envelopes }: Model, kind: number, a: number): number {
  if (isAboutMessage(kind)) return envelopes.all[a].to
  return isGlobal(kind) ? -1 : a
}

/**
 * Decodes an action into the form that a `step` property receives.
 *
 * @param before id of the acting node's local state before the action. Without it, a timer has no name.
 */
export function actionOf(model: Model, { kind, a, b }: CodedAction, before?: number): Action {
  const id = (node: number): NodeId => model.nodes[node].id
  const type = actionNames[kind]
  switch (type) {
    case 'deliver':
    case 'duplicate': {
      const { from, to, sent } = model.envelopes.all[a]
      return { type, node: id(to), from: id(from), message: sent, ...(model.envelopes.isDue(a) && { due: true }) }
    }
    case 'lose': {
      const { from, to, sent } = model.envelopes.all[a]
      return { type, from: id(from), to: id(to), message: sent, ...(b < 0 && { turnedAway: true }) }
    }
    case 'timer': {
      const timer = before === undefined ? '' : model.localStates.all[before].timers[indexIn(b)].name
      return { type, node: id(a), timer }
    }
    case 'input':
      return { type, node: id(a), event: model.inputs[indexIn(b)].event }
    case 'partition':
      return { type, blocked: blockedLinks(model, a) }
    case 'disconnect':
      return { type, between: [id(a), id(b)] }
    case 'tick': {
      const { length = 0, isJump } = model.clock?.ways.all[a] ?? {}
      return { type, milliseconds: length / 1000, ...(isJump && { isJump }) }
    }
    case 'heal':
    case 'stabilise':
      return { type }
    case 'byzantine': {
      const { to, envelope } = model.lies[b]
      return { type, node: id(a), to: id(to), message: model.envelopes.all[envelope].sent }
    }
    default:
      return { type, node: id(a) }
  }
}

/** Links that a partition blocks, as pairs of node ids. @param partition number of the partition, from 1 */
export const blockedLinks = (model: Model, partition: number): (readonly [NodeId, NodeId])[] =>
  model.partitions[partition - 1].links.map(([from, to]) => [model.nodes[from].id, model.nodes[to].id] as const)

/** The event of a local step, and its name for people. */
export interface LocalEvent {
  readonly node: number
  readonly event: EventObject
  /** Type of the message or input, or name of the timer. */
  readonly name: string
}

/**
 * Event with which an action reaches a machine.
 *
 * @param locals local states before the action
 * @returns `undefined` if no machine takes part, or if it does not only get an event
 */
export function localEventOf(model: Model, { kind, a, b }: CodedAction, locals: Int32Array): LocalEvent | undefined {
  if (isDelivery(kind)) {
    const { to, event } = model.envelopes.all[a]
    return { node: to, event, name: event.type }
  }
  if (kind === ActionKind.input) {
    const { event } = model.inputs[indexIn(b)]
    return { node: a, event, name: event.type }
  }
  if (kind !== ActionKind.timer) return undefined
  const { event, name, to } = model.localStates.all[locals[a]].timers[indexIn(b)]
  return to === undefined ? { node: a, event, name } : undefined
}

/**
 * A handler's failed call and a queue's duplicate are faults, but no actions of their own: they are outcomes of steps.
 * @param before the configuration before the step
 */
export function choosesFault(model: Model, before: Int32Array, action: CodedAction, step: Step | undefined): boolean {
  // The first outcome has no fault.
  if (!step || outcomeIn(action.b) === 0) return false
  const node = actorOf(model, action.kind, action.a)
  const { isFault } = model.nodes[node].kind
  const { timers, context } = model.localStates.all[step.next]
  if (isFault) return isFault(model.localStates.all[before[node]].context as never, context as never)
  return step.timers.put.some(({ place, from }) => from < 0 && timers[place].name === 'callFailure')
}

/** Is a handler's first call bound to fail in this initial configuration? */
export const startsWithFault = ({ nodes, localStates }: Model, configuration: Int32Array): boolean =>
  nodes.some((_, node) => localStates.all[configuration[node]].timers.some(({ name }) => name === 'callFailure'))
