/** Global states as plain objects: nodes, messages in flight, remaining budgets, the current partition. */
import type { EventObject } from 'xstate'
import {
  type Budget,
  choicesOf,
  type NodeId,
  nodesOf,
  type Property,
  type Protocol,
} from '../../../protocols/model/index.js'
import { type Histories, keyOfHistories, record, startHistories } from './judging/histories.js'
import { type Monitors, mayPend, observe, startMonitors } from './judging/monitors.js'
import { keyOfLocal, type Local, type LocalStep, type Node, start } from './localStep.js'
import { outcomes, withFirstOptions } from './outcomes.js'
import { storageOf } from './storage.js'
import { clockOf, namedDelays, ticksOfMessages } from './time/clock.js'
import { type Clocks, showClocks, withoutDate } from './time/nodeClocks.js'
import { keptKey, keyOf } from './values.js'

export interface Envelope {
  readonly from: NodeId
  readonly to: NodeId
  readonly event: EventObject
  /** In timed models: the number of ticks within which the message arrives. */
  readonly left?: number
  /** Was the message already delivered? See {@link marksArrivals}. */
  readonly arrived?: boolean
  /** Does it tell of a broken connection? */
  readonly isNotice?: true
  /** Does it belong to a connection that a newer one has replaced? */
  readonly isOld?: true
}

export type Link = readonly [from: NodeId, to: NodeId]

export interface GlobalState {
  readonly nodes: Readonly<Record<NodeId, Local>>
  /** By node: index of the input with which it started, and with which it will start again. */
  readonly inputs: Readonly<Record<NodeId, number>>
  /** In the order of sending. */
  readonly network: readonly Envelope[]
  readonly blocked: readonly Link[]
  readonly budgets: Budgets
  readonly monitors: Monitors
  readonly histories: Histories
  /** In partially synchronous models: has the network stabilised, so that the bounds hold? */
  readonly stabilised?: boolean
  /** If machines read clocks: time on the clock of each node since the start, in milliseconds. */
  readonly clocks?: Clocks | undefined
}

/** Number of times that each fault and input may still happen; `Infinity` if unbounded. */
export interface Budgets {
  readonly crash: number
  readonly breaks: number
  readonly join: number
  readonly leave: number
  readonly partition: number
  readonly loss: number
  readonly duplication: number
  readonly byzantine: number
  /** By name, for the timers that have a budget. Negative after a timer has fired too often. */
  readonly timers: Readonly<Record<string, number>>
  /** Negative after too many premature timeouts. */
  readonly premature: number
  /** The nodes that have not used the last loss to excuse a timeout. */
  readonly excused: readonly NodeId[]
  /** By role: one number for each declared input. */
  readonly inputs: Readonly<Record<string, readonly number[]>>
}

const amount = (budget: Budget | undefined) =>
  budget === undefined ? 0 : budget === 'unbounded' ? Infinity : budget.max

export const idsOf = (protocol: Protocol): readonly NodeId[] => nodesOf(protocol).map(({ id }) => id)

/** Nodes of each protocol. They are kept because `provide` is slow. */
const nodes = new WeakMap<Protocol, Map<string, Node>>()

/** @param choice index of the input with which the node starts */
export function nodeOf(protocol: Protocol, id: NodeId, choice = 0): Node {
  const known = nodes.get(protocol) ?? new Map<string, Node>()
  nodes.set(protocol, known)
  const key = `${id} ${choice}`
  if (!known.has(key)) known.set(key, describe(protocol, id, choice))
  return known.get(key)!
}

/** All inputs with which a node may start. */
export function inputsOf(protocol: Protocol, id: NodeId): readonly unknown[] {
  const all = nodesOf(protocol)
  const role = all.find((node) => node.id === id)?.role as string
  const inRole = (name: string) => all.filter((node) => node.role === name).map((node) => node.id)
  const nodes = Object.fromEntries(Object.keys(protocol.nodes).map((name) => [name, inRole(name)]))
  const peers = inRole(role).filter((peer) => peer !== id)
  const given: unknown = protocol.nodes[role]!.input?.(id, peers, nodes) ?? { id, peers, nodes }
  return choicesOf(given)
}

function describe(protocol: Protocol, id: NodeId, choice: number): Node {
  const role = nodesOf(protocol).find((node) => node.id === id)?.role as string
  const { machine } = protocol.nodes[role]!
  return {
    id,
    machine: machine.provide({ delays: namedDelays(protocol, machine) } as never),
    input: inputsOf(protocol, id)[choice],
    ids: idsOf(protocol),
    storage: storageOf(protocol, id),
    clock: clockOf(protocol, id),
    keepsDelays: protocol.prematureTimeouts !== undefined,
  }
}

/** Nodes that a fault may hit, in the order of declaration. @param names default: all */
export function targetsOf(protocol: Protocol, names: readonly string[] | undefined): NodeId[] {
  const all = nodesOf(protocol)
  return all.filter(({ id, role }) => !names || names.includes(id) || names.includes(role)).map(({ id }) => id)
}

export function isByzantine(protocol: Protocol, id: NodeId): boolean {
  const { role } = nodesOf(protocol).find((node) => node.id === id)!
  return protocol.faults.byzantine?.nodes.some((target) => target === id || target === role) ?? false
}

const neverStarted = (): LocalStep => ({
  local: { up: false, absent: true, durable: {} },
  sent: [],
  observed: [],
  handled: false,
})

/** Initial states, as objects. A state that is equal to one of them, but was reached by steps, is not among them. */
const started = new WeakSet<GlobalState>()

export const isInitial = (state: GlobalState): boolean => started.has(state)

/** Global states after all nodes have started, in the order of declaration: one for each outcome of their choices. */
export function afterStart(
  protocol: Protocol,
  choices: Readonly<Record<NodeId, number>> = {},
  clocks?: Clocks,
): GlobalState[] {
  const { network, faults, inputs, membership } = protocol
  const limit = (max: number | 'unbounded') => (max === 'unbounded' ? Infinity : max)
  const empty: GlobalState = {
    nodes: {},
    inputs: choices,
    network: [],
    blocked: [],
    budgets: {
      crash: limit(faults.crash?.max ?? 0),
      breaks: amount(network.connections?.breaks),
      join: membership?.join?.max ?? 0,
      leave: membership?.leave?.max ?? 0,
      partition: faults.partition?.max ?? 0,
      loss: amount(network.loss),
      duplication: amount(network.duplication),
      byzantine: faults.byzantine?.max ?? Infinity,
      premature: protocol.prematureTimeouts ?? Infinity,
      excused: [],
      timers: Object.fromEntries(
        Object.entries(protocol.timers ?? {}).map(([name, budget]) => [name, amount(budget ?? 'unbounded')]),
      ),
      inputs: Object.fromEntries(
        Object.entries(inputs).map(([role, entries]) => [role, entries.map((i) => limit(i.max))]),
      ),
    },
    monitors: startMonitors(protocol),
    histories: startHistories(protocol),
    ...(clocks && { clocks }),
  }
  showClocks(empty.clocks)
  const late = targetsOf(protocol, membership?.absent ?? [])
  const states = idsOf(protocol).reduce(
    (states, id) => {
      const first = () => (late.includes(id) ? neverStarted() : start(nodeOf(protocol, id, choices[id])))
      const steps = isByzantine(protocol, id) ? [silent(withFirstOptions(first))] : outcomes(first)
      return states.flatMap((state) => steps.map((step) => afterStep(protocol, state, id, step)))
    },
    [empty],
  )
  for (const state of states) started.add(state)
  return states
}

/**
 * Step of a node whose machine does not run: the node keeps its initial state, and sets no timers and sends nothing.
 */
function silent({ local, handled }: LocalStep): LocalStep {
  return { local: local.up ? { ...local, timers: [], left: [], stages: [] } : local, sent: [], observed: [], handled }
}

/** Global state after node `id` has taken a step. */
export function afterStep(protocol: Protocol, state: GlobalState, id: NodeId, step: LocalStep): GlobalState {
  const envelopes = step.sent.map(({ to, event }) => ({ from: id, to, event }))
  let { network } = state
  for (const envelope of envelopes) {
    const { to } = envelope
    const usesConnection = isConnected(protocol, id, to)
    if (usesConnection && isUnaware(network, id, to)) continue
    const isRefused = usesConnection && state.nodes[to]?.up === false
    network = isRefused ? [...network, noticeFor(id, to)] : afterSending(protocol, network, [envelope])
  }
  const after = {
    ...state,
    nodes: { ...state.nodes, [id]: step.local },
    network,
    monitors: observe(protocol, state.monitors, id, step.observed),
    histories: record(protocol, state.histories, id, step.observed),
  }
  stepsTo.set(after, { id, taken: step })
  return after
}

/** The step of a node that has made a state. */
export const stepsTo = new WeakMap<GlobalState, { readonly id: NodeId; readonly taken: LocalStep }>()

/** Do the protocol's links allow messages from one node to another? */
export function isLinked(protocol: Protocol, from: NodeId, to: NodeId): boolean {
  const is = (end: string | undefined, id: NodeId) =>
    targetsOf(protocol, end === undefined ? undefined : [end]).includes(id)
  const { links } = protocol.network
  return (
    !links ||
    from === to ||
    links.some(
      (link) => (is(link.from, from) && is(link.to, to)) || (link.both && is(link.from, to) && is(link.to, from)),
    )
  )
}

export function isConnected(protocol: Protocol, a: NodeId, b: NodeId): boolean {
  const { connections } = protocol.network
  if (!connections || a === b || !isLinked(protocol, a, b) || !isLinked(protocol, b, a)) return false
  const is = (end: string, id: NodeId) => targetsOf(protocol, [end]).includes(id)
  return connections.between?.some(([x, y]) => (is(x, a) && is(y, b)) || (is(x, b) && is(y, a))) ?? true
}

export const noticeFor = (node: NodeId, peer: NodeId): Envelope => ({
  from: peer,
  to: node,
  event: { type: 'disconnected' },
  isNotice: true,
})

/** Has a node yet to learn that its connection to a peer has broken? */
export const isUnaware = (network: readonly Envelope[], node: NodeId, peer: NodeId): boolean =>
  network.some(({ from, to, isNotice, isOld }) => isNotice && !isOld && to === node && from === peer)

/** Is the network a set, in which every message that was sent stays? */
export const isSet = ({ network }: Protocol) => network.order === 'unordered' && network.duplication === 'unbounded'

/** Does a set of messages note which were delivered? Only if time, a timeout, a deadlock or a fair path depends on it. */
export const marksArrivals = ({ timing, prematureTimeouts, properties }: Protocol): boolean =>
  timing.kind !== 'asynchronous' ||
  prematureTimeouts !== undefined ||
  Object.values<Property<never>>(properties).some((property) =>
    property.kind === 'monitor' ? mayPend(property.machine) : aboutProgress.includes(property.kind),
  )

const aboutProgress = [
  'alwaysPossible',
  ...['noDeadlock', 'quiescent', 'eventually', 'leadsTo', 'infinitelyOften', 'stabilizes', 'settles', 'converges'],
  'eventuallyConsistent',
]

export function afterSending(protocol: Protocol, network: readonly Envelope[], envelopes: readonly Envelope[]) {
  const next = [...network]
  const left = ticksOfMessages(protocol)
  for (const sent of envelopes) {
    if (isByzantine(protocol, sent.to) || !isLinked(protocol, sent.from, sent.to)) continue
    const envelope = left === undefined ? sent : { ...sent, left }
    const arrived =
      left === undefined ? next.findIndex((other) => keyOf(other) === keyOf({ ...sent, arrived: true })) : -1
    if (arrived >= 0) next[arrived] = envelope
    else if (!isSet(protocol) || !next.some((other) => keyOf(other) === keyOf(envelope))) next.push(envelope)
  }
  return next
}

/** The network without duplicates. */
export function distinct(network: readonly Envelope[]): readonly Envelope[] {
  const keys = network.map(keyOf)
  return network.filter((_, position) => keys.indexOf(keys[position]!) === position)
}

/**
 * Key of a global state: two states are equal if their keys are. Machines only add and compare times, so the date is no
 * part of it, unless the protocol has a bound, which may be a date.
 */
export const keyOfState = (protocol: Protocol, state: GlobalState): string =>
  protocol.within ? datedKey(protocol, state) : datelessKey(protocol, state)

export const datedKey = (protocol: Protocol, state: GlobalState): string =>
  state.clocks ? keyWithoutClocks(protocol, state) + keyOf(state.clocks) : keyWithoutClocks(protocol, state)

export const datelessKey = (protocol: Protocol, state: GlobalState): string =>
  state.clocks ? withoutDate(keyWithoutClocks(protocol, state), state.clocks) : keyWithoutClocks(protocol, state)

/** A state belongs to one protocol, so this key can be kept. */
const keyWithoutClocks = (protocol: Protocol, state: GlobalState): string =>
  keptKey(state, () => computeKey(protocol, state))

function computeKey(protocol: Protocol, state: GlobalState): string {
  const { network, nodes, inputs, blocked, budgets, monitors, histories, stabilised } = state
  const content = protocol.network.order === 'fifo' ? keyOf(queues(network)) : network.map(keyOf).sort().join()
  const locals = idsOf(protocol).map((id) => keyOfLocal(nodes[id]!))
  const watching = Object.values(monitors).map(keyOfLocal)
  const operations = keyOfHistories(protocol, histories)
  // A node that never starts again has no more use for its input.
  const again = protocol.membership
    ? idsOf(protocol)
    : targetsOf(protocol, protocol.faults.crash?.max ? protocol.faults.crash.nodes : [])
  const remembered = keyOf(again.map((id) => inputs[id]))
  const others = [new Set(blocked), budgets, stabilised].map(keyOf)
  return [...locals, ...watching, operations, content, remembered, ...others].join('\n')
}

function queues(network: readonly Envelope[]) {
  const byLink = new Map<string, Envelope[]>()
  for (const envelope of network) {
    const link = keyOf([envelope.from, envelope.to])
    byLink.set(link, [...(byLink.get(link) ?? []), envelope])
  }
  return byLink
}
