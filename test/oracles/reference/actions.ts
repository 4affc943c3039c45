/** All actions that are possible in a global state, each with the state it leads to. */

import type { EventObject } from 'xstate'
import {
  idsByRole,
  type NodeId,
  nodesOf,
  orderOf,
  type PartitionShape,
  type Protocol,
} from '../../../protocols/model/index.js'
import { eventsFor } from '../../../protocols/model/roles/anyNode.js'
import {
  afterSending,
  afterStep,
  datedKey,
  distinct,
  type Envelope,
  type GlobalState,
  idsOf,
  isByzantine,
  isConnected,
  isLinked,
  isSet,
  isUnaware,
  type Link,
  marksArrivals,
  nodeOf,
  noticeFor,
  targetsOf,
} from './globalState.js'
import {
  fire,
  isDown,
  keyOfLocal,
  type Local,
  type LocalStep,
  nameOfTimer,
  nextStage,
  stagesOf,
  start,
  step,
  type Timer,
  timerText,
  turnOf,
} from './localStep.js'
import { isLostByFault } from './losses.js'
import { outcomes } from './outcomes.js'
import { afterLoss, afterTimeout, allowedTimers, type Rules } from './premature.js'
import { durableOf } from './storage.js'
import type { Successor } from './successor.js'
import { showClocks } from './time/nodeClocks.js'
import { isTimed, stabilisations, ticks } from './time/timing.js'
import { keyOf } from './values.js'
import { viewOf } from './view.js'

/** Successors of the states that were already expanded: first a search asks for them, then the replay of its traces. */
const known = new WeakMap<Protocol, Map<string, readonly Successor[]>>()

/** All actions, in no particular order. */
export function successors(protocol: Protocol, state: GlobalState): readonly Successor[] {
  const ofProtocol = known.get(protocol) ?? new Map<string, readonly Successor[]>()
  known.set(protocol, ofProtocol)
  const key = datedKey(protocol, state)
  const found = ofProtocol.get(key) ?? compute(protocol, state).map((each) => ({ ...each, before: state }))
  ofProtocol.set(key, found)
  return found
}

function compute(protocol: Protocol, state: GlobalState): Successor[] {
  showClocks(state.clocks)
  const possible = deliverable(protocol, state)
  const kinds = [
    losses,
    turnedAway,
    timers,
    inputs,
    crashes,
    restarts,
    joins,
    leaves,
    partitions,
    heals,
    breaks,
    lies,
    stabilisations,
  ]
  return [
    ...possible.flatMap((delivery) => delivered(protocol, state, delivery)),
    ...kinds.flatMap((kind) => kind(protocol, state)),
    ...ticks(
      protocol,
      state,
      possible.map(({ envelope }) => envelope),
    ),
  ]
}

/** Does the action let the protocol go on? A fault that merely may happen does not. */
export const isProgress = ({ action, envelope, isOptional }: Successor) =>
  !isOptional &&
  ['deliver', 'timer', 'input', 'restart', 'join', 'heal', 'tick'].includes(action.type) &&
  !envelope?.arrived

const isBusy = (local: Local): boolean => stagesOf(local).length > 0

/** The state after all nodes have finished their steps. */
export function finished(protocol: Protocol, state: GlobalState): GlobalState {
  const busy = idsOf(protocol).find((id) => isBusy(state.nodes[id]!))
  return busy ? finished(protocol, afterStep(protocol, state, busy, nextStage(state.nodes[busy]!))) : state
}

/** A message that can be delivered, and the step that its receiver takes. */
interface Delivery {
  readonly envelope: Envelope
  readonly position: number
  readonly taken: LocalStep
}

function deliverable(protocol: Protocol, state: GlobalState): Delivery[] {
  const { network } = state
  const fifo = protocol.network.order === 'fifo'
  const found: Delivery[] = []
  for (const [position, envelope] of network.entries()) {
    const { from, to, event } = envelope
    const behind = (other: Envelope) =>
      fifo
        ? other.from === from && other.to === to && waitsFor(protocol, network, envelope, other)
        : keyOf(other) === keyOf(envelope)
    const isCut = state.blocked.some((link) => link[0] === from && link[1] === to)
    if (!envelope.isNotice && (isCut || network.slice(0, position).some(behind))) continue
    const before = state.nodes[to]!
    const order = orderOf(event)
    if ((isDown(before) && !order) || isBusy(before)) continue
    const all = outcomes(() =>
      order
        ? obeyed(protocol, state, to, order)
        : step(nodeOf(protocol, to), before, { ...event, from } as EventObject),
    )
    if (
      protocol.network.unhandled === 'keep' &&
      !order &&
      !envelope.isNotice &&
      all.every((taken) => isIdle(before, taken))
    )
      continue
    found.push(...all.map((taken) => ({ envelope, position, taken })))
  }
  return found
}

/** Which connection of its link a message in flight has used, as its receiver sees it. */
function connectionOf(network: readonly Envelope[], envelope: Envelope): 'old' | 'current' | 'new' {
  if (envelope.isOld) return 'old'
  return isUnaware(network.slice(0, network.indexOf(envelope)), envelope.to, envelope.from) ? 'new' : 'current'
}

function acceptsEarly(protocol: Protocol, node: NodeId): boolean {
  const overlap = protocol.network.connections?.overlap ?? false
  return typeof overlap === 'boolean' ? overlap : targetsOf(protocol, overlap).includes(node)
}

/** Must a message wait for an earlier one of its link? */
const waitsFor = (protocol: Protocol, network: readonly Envelope[], later: Envelope, earlier: Envelope): boolean =>
  !acceptsEarly(protocol, later.to) || connectionOf(network, later) === connectionOf(network, earlier)

/** The delivery of a message on a connection, with what it does to the other messages of its link. */
function onConnection(network: readonly Envelope[], envelope: Envelope) {
  const own = connectionOf(network, envelope)
  const sentOn = (connection: string) =>
    network.filter(
      (other) =>
        other.from === envelope.from && other.to === envelope.to && connectionOf(network, other) === connection,
    )
  const gone = [
    envelope,
    ...(envelope.isNotice ? sentOn(own) : []),
    ...(own === 'new' || envelope.isNotice ? sentOn('old') : []),
  ]
  const replaced = own === 'new' ? sentOn('current') : []
  const aged = (other: Envelope): Envelope => ({
    ...other,
    event: other.isNotice ? ({ type: 'disconnected', replaced: true } as EventObject) : other.event,
    isOld: true,
  })
  return {
    rest: network.flatMap((other) => (gone.includes(other) ? [] : replaced.includes(other) ? aged(other) : other)),
    isOptional: own !== 'current',
    overtaken: envelope.isNotice && own === 'current' ? sentOn(own) : replaced,
  }
}

/** The delivery of a message, and its duplicate (which leaves a copy in flight) if the budget allows one. */
function delivered(protocol: Protocol, state: GlobalState, { envelope, position, taken }: Delivery): Successor[] {
  const { network, budgets } = state
  const { from, to, event } = envelope
  const message = { ...event, from }
  const happens = (type: 'deliver' | 'duplicate', before: GlobalState): Successor => ({
    action: { type, node: to, from, message, ...(envelope.left === 0 && !envelope.arrived && { due: true }) },
    state: afterStep(protocol, before, to, taken),
    envelope,
  })
  if (isSet(protocol)) return [happens('deliver', { ...state, network: arrivedIn(protocol, network, position) })]
  if (isConnected(protocol, from, to)) {
    const { rest, ...traits } = onConnection(network, envelope)
    return [{ ...happens('deliver', { ...state, network: rest }), ...traits }]
  }
  const kept = { ...state, budgets: { ...budgets, duplication: budgets.duplication - 1 } }
  return [
    happens('deliver', { ...state, network: network.toSpliced(position, 1) }),
    ...(budgets.duplication > 0 ? [happens('duplicate', kept)] : []),
  ]
}

/** Network after a delivery from a set of messages: the message stays, as its own duplicate. */
function arrivedIn(protocol: Protocol, network: readonly Envelope[], position: number): readonly Envelope[] {
  return marksArrivals(protocol) ? distinct(network.with(position, { ...network[position]!, arrived: true })) : network
}

function losses(protocol: Protocol, state: GlobalState): Successor[] {
  const { network, budgets } = state
  return network.flatMap((envelope, position) => {
    const isFree = isLostByFault(protocol, state, position)
    if (budgets.loss === 0 && !isFree) return []
    const seen = network.slice(0, position).some((other) => keyOf(other) === keyOf(envelope))
    if (protocol.network.order === 'unordered' && seen) return []
    const { from, to, event } = envelope
    const next = {
      ...state,
      network: network.toSpliced(position, 1),
      budgets: isFree ? budgets : afterLoss(protocol, budgets, 'loss'),
    }
    return [
      {
        action: { type: 'lose', from, to, message: { ...event, from } },
        state: next,
        envelope,
      },
    ]
  })
}

/** Messages that a full queue rejects, in every order in which the messages on their way may have arrived. */
function turnedAway(protocol: Protocol, state: GlobalState): Successor[] {
  const { network } = state
  const isFifo = protocol.network.order === 'fifo'
  return nodesOf(protocol).flatMap(({ id, role }) => {
    const { concurrency = 1, queue = Infinity, ...own } = { ...protocol.capacity?.[role], ...protocol.capacity?.[id] }
    const local = state.nodes[id]!
    if (!local.up || isBusy(local) || queue === Infinity) return []
    const waiting = network.filter((envelope) => {
      const { from, to, event } = envelope
      if (to !== id || orderOf(event) || own.beside?.includes(event.type)) return false
      const all = outcomes(() => step(nodeOf(protocol, id), local, { ...event, from } as EventObject))
      return protocol.network.unhandled !== 'keep' || all.some((taken) => !isIdle(local, taken))
    })
    const found = new Map<string, Envelope>()
    const arrive = (arrived: readonly Envelope[], coming: readonly Envelope[]) => {
      for (const envelope of coming) {
        if (isFifo && coming.find(({ from }) => from === envelope.from) !== envelope) continue
        const all = [...arrived, envelope]
        if (all.length <= concurrency + queue) arrive(all, coming.toSpliced(coming.indexOf(envelope), 1))
        else if (!state.blocked.some(([from, to]) => from === envelope.from && to === id)) {
          const gone = own.shed === 'oldest' && queue > 0 ? all[concurrency]! : envelope
          found.set(isFifo ? String(network.indexOf(gone)) : keyOf(gone), gone)
        }
      }
    }
    arrive([], waiting)
    return [...found.values()].flatMap((gone) => {
      const { from, to, event } = gone
      const next = { ...state, network: network.toSpliced(network.indexOf(gone), 1) }
      const refused = () =>
        own.refuse && step(nodeOf(protocol, id), local, { type: own.refuse, from } as never as EventObject)
      return outcomes(refused).map(
        (refuse): Successor => ({
          action: { type: 'lose', from, to, message: { ...event, from } as EventObject, turnedAway: true },
          state: refuse ? afterStep(protocol, next, id, refuse) : next,
          envelope: gone,
        }),
      )
    })
  })
}

function timers(protocol: Protocol, state: GlobalState): Successor[] {
  const timed = isTimed(protocol, state)
  const allowed =
    protocol.prematureTimeouts === undefined ? undefined : allowedTimers(protocol, state, rulesOf(protocol))
  const spending = (id: string, timer: Timer): GlobalState =>
    allowed ? { ...state, budgets: afterTimeout(protocol, state.budgets, id, allowed.get(timer)) } : state
  return idsOf(protocol).flatMap((id) => {
    const local = state.nodes[id]!
    if (!local.up) return []
    if (isBusy(local)) {
      const action = { type: 'timer', node: id, timer: stagesOf(local)[0]!.name } as const
      return [{ action, state: afterStep(protocol, state, id, nextStage(local)) }]
    }
    const ready = local.timers.filter(
      (timer) => !timed || (timer.due!.earliest === 0 && turnOf(timer, local.timers) === 0),
    )
    // Equal timers give one action. The one that was set first fires, which decides the turns of those that stay.
    const keys = ready.map(keyOf)
    const different = ready.filter((_, at) => keys.indexOf(keys[at]!) === at)
    return different.flatMap((timer) =>
      outcomes(() => fire(nodeOf(protocol, id), local, timer)).map(
        (taken): Successor => ({
          action: { type: 'timer', node: id, timer: timerText(timer) },
          state: afterStep(protocol, charged(spending(id, timer), nameOfTimer(timer)), id, taken),
          timer,
        }),
      ),
    )
  })
}

const rulesOf = (protocol: Protocol): Rules => ({
  fired: (state, id, timer) =>
    outcomes(() => fire(nodeOf(protocol, id), state.nodes[id] as Local & { up: true }, timer)).map((taken) =>
      afterStep(protocol, state, id, taken),
    ),
  pending(state) {
    if (Object.values(state.nodes).some(isBusy)) return [finished(protocol, state)]
    const arrivals = deliverable(protocol, state).flatMap((each) => delivered(protocol, state, each))
    const isKeptOut = ({ from, to, event }: Envelope, position: number) =>
      isLostByFault(protocol, { ...state, network: state.network.slice(0, position + 1) }, position) &&
      ((isDown(state.nodes[to]!) && !orderOf(event) && protocol.faults.crash?.losesMessages !== false) ||
        (state.blocked.some((link) => link[0] === from && link[1] === to) &&
          protocol.faults.partition?.losesMessages !== false))
    return [
      ...arrivals.filter(isProgress).map((each) => each.state),
      ...state.network.flatMap((envelope, position) =>
        !envelope.arrived && isKeptOut(envelope, position)
          ? { ...state, network: state.network.toSpliced(position, 1) }
          : [],
      ),
    ]
  },
})

function charged(state: GlobalState, name: string): GlobalState {
  const { timers } = state.budgets
  const timer = Object.hasOwn(timers, name) ? name : '*'
  if (!Object.hasOwn(timers, timer)) return state
  return { ...state, budgets: { ...state.budgets, timers: { ...timers, [timer]: timers[timer]! - 1 } } }
}

/** A timer beyond its budget is possible, but no run follows it. */
export const isOverdrawn = ({ state }: Successor): boolean =>
  state.budgets.premature < 0 || Object.values(state.budgets.timers).some((left) => left < 0)

/** Does the step do nothing? A timer that is set again is a change, because it fires later. */
function isIdle(before: Local, { local, sent, observed }: LocalStep): boolean {
  if (keyOfLocal(local) !== keyOfLocal(before) || sent.length > 0 || observed.length > 0) return false
  const known = new Set(before.up ? before.timers.map(({ event }) => event) : [])
  return !local.up || local.timers.every(({ event }) => known.has(event))
}

function inputs(protocol: Protocol, state: GlobalState): Successor[] {
  const found: Successor[] = []
  for (const [role, entries] of Object.entries(protocol.inputs)) {
    const left = state.budgets.inputs[role]!
    const all = entries.flatMap((entry, index) =>
      eventsFor(entry.event, idsByRole(protocol)).map((event) => ({ ...entry, event, index })),
    )
    for (const { index, event, when, fairness = 'none' as const } of all) {
      if (left[index] === 0) continue
      const budgets = {
        ...state.budgets,
        inputs: {
          ...state.budgets.inputs,
          [role]: left.with(index, left[index]! - 1),
        },
      }
      const view = when && viewOf(protocol, state)
      for (const { id } of nodesOf(protocol).filter((node) => node.role === role)) {
        if (isByzantine(protocol, id) || isBusy(state.nodes[id]!)) continue
        if (when && !when(view as never, { node: view![role]!.find((node) => node.id === id) as never, event }))
          continue
        const all = outcomes(() => step(nodeOf(protocol, id), state.nodes[id]!, event as EventObject))
        if (all.every((taken) => !taken.handled && isIdle(state.nodes[id]!, taken))) continue
        for (const taken of all) {
          found.push({
            action: { type: 'input', node: id, event },
            input: { index, fairness },
            state: afterStep(protocol, { ...state, budgets }, id, taken),
          })
        }
      }
    }
  }
  return found
}

function crashes(protocol: Protocol, state: GlobalState): Successor[] {
  const { crash } = protocol.faults
  if (state.budgets.crash === 0 || Object.values(state.nodes).filter(isDown).length === crash?.maxDown) return []
  return targetsOf(protocol, crash?.nodes).flatMap((node) => {
    const local = state.nodes[node]!
    if (!local.up || isByzantine(protocol, node)) return []
    const budgets = { ...state.budgets, crash: state.budgets.crash - 1 }
    const peers = idsOf(protocol).filter((peer) => isConnected(protocol, node, peer))
    let network = state.network.filter(({ from, to }) => to !== node || !peers.includes(from))
    for (const peer of peers) if (state.nodes[peer]!.up) network = brokenFor(network, peer, node)
    return local.left.map((durable): Successor => {
      const nodes = { ...state.nodes, [node]: { up: false, absent: false, durable } as const }
      return { action: { type: 'crash', node }, state: { ...state, nodes, network, budgets } }
    })
  })
}

/** The messages to a node after a break. What waited for the node to accept a new connection is lost. */
function brokenFor(network: readonly Envelope[], node: NodeId, peer: NodeId): Envelope[] {
  if (!isUnaware(network, node, peer)) return [...network, noticeFor(node, peer)]
  return network.filter(
    ({ from, to }, at) => from !== peer || to !== node || !isUnaware(network.slice(0, at), node, peer),
  )
}

function breaks(protocol: Protocol, state: GlobalState): Successor[] {
  if (state.budgets.breaks === 0) return []
  const budgets = afterLoss(protocol, state.budgets, 'breaks')
  const running = idsOf(protocol).filter((id) => state.nodes[id]!.up)
  return running.flatMap((a, index) =>
    running.slice(index + 1).flatMap((b): Successor[] => {
      if (!isConnected(protocol, a, b) || (isUnaware(state.network, a, b) && isUnaware(state.network, b, a))) return []
      const network = brokenFor(brokenFor(state.network, a, b), b, a)
      return [{ action: { type: 'disconnect', between: [a, b] }, state: { ...state, network, budgets } }]
    }),
  )
}

function restarts(protocol: Protocol, state: GlobalState): Successor[] {
  if (protocol.faults.crash?.restart === false) return []
  return idsOf(protocol).flatMap((node) => {
    if (!isDown(state.nodes[node]!)) return []
    return outcomes(() => started(protocol, state, node)).map(
      (taken): Successor => ({ action: { type: 'restart', node }, state: afterStep(protocol, state, node, taken) }),
    )
  })
}

function joins(protocol: Protocol, state: GlobalState): Successor[] {
  if (state.budgets.join === 0) return []
  const budgets = { ...state.budgets, join: state.budgets.join - 1 }
  return targetsOf(protocol, protocol.membership?.join?.nodes).flatMap((node) => {
    const local = state.nodes[node]!
    if (local.up || !local.absent) return []
    return outcomes(() => started(protocol, state, node)).map(
      (taken): Successor => ({
        action: { type: 'join', node },
        state: afterStep(protocol, { ...state, budgets }, node, taken),
      }),
    )
  })
}

function leaves(protocol: Protocol, state: GlobalState): Successor[] {
  if (state.budgets.leave === 0) return []
  const budgets = { ...state.budgets, leave: state.budgets.leave - 1 }
  return targetsOf(protocol, protocol.membership?.leave?.nodes).flatMap((node) => {
    const local = state.nodes[node]!
    if ((!local.up && local.absent) || isByzantine(protocol, node) || isBusy(local)) return []
    const nodes = { ...state.nodes, [node]: gone(protocol, node, local) }
    return [{ action: { type: 'leave', node }, state: { ...state, nodes, budgets } }]
  })
}

/** The node after it has left. */
function gone(protocol: Protocol, node: NodeId, local: Local): Local {
  const { storage } = nodeOf(protocol, node)
  const kept = local.up ? durableOf(storage, local.snapshot.context) : local.durable
  return { up: false, absent: true, durable: protocol.membership?.storage === 'new' ? {} : kept }
}

/** First step of a node that is down or absent. */
function started(protocol: Protocol, state: GlobalState, node: NodeId): LocalStep {
  const local = state.nodes[node]!
  return start(nodeOf(protocol, node, state.inputs[node]), local.up ? {} : local.durable)
}

/** Step of a node that is told to start or to leave. */
function obeyed(protocol: Protocol, state: GlobalState, node: NodeId, order: 'boot' | 'retire'): LocalStep {
  const local = state.nodes[node]!
  if (order === 'boot' && !local.up) return started(protocol, state, node)
  const stays = order === 'boot' || (!local.up && local.absent)
  return { local: stays ? local : gone(protocol, node, local), sent: [], observed: [], handled: !stays }
}

function partitions(protocol: Protocol, state: GlobalState): Successor[] {
  const { partition } = protocol.faults
  if (!partition || state.blocked.length || state.budgets.partition === 0) return []
  const shapes = typeof partition.shape === 'string' ? [partition.shape] : (partition.shape ?? ['halves'])
  const members = targetsOf(protocol, partition.nodes)
  const found = new Map<string, readonly Link[]>()
  const everybody = targetsOf(protocol, undefined)
  const cutsOf = (shape: PartitionShape) =>
    shape === 'isolate'
      ? members.map((member) =>
          partitionsOf('one-way', everybody).flatMap((cut) => cut.filter((link) => link.includes(member))),
        )
      : partitionsOf(shape, members)
  for (const cut of shapes.flatMap(cutsOf)) {
    const blocked = cut.filter(([from, to]) => isLinked(protocol, from, to))
    if (blocked.length > 0) found.set(keyOf(new Set(blocked)), blocked)
  }
  const budgets = { ...state.budgets, partition: state.budgets.partition - 1 }
  return [...found.values()].map((blocked) => ({
    action: { type: 'partition', blocked },
    state: { ...state, blocked, budgets },
  }))
}

function partitionsOf(shape: Exclude<PartitionShape, 'isolate'>, nodes: readonly NodeId[]): Link[][] {
  const pairs = nodes.flatMap((from) => nodes.filter((to) => to !== from).map((to): Link => [from, to]))
  const cut = (group: readonly NodeId[]) => pairs.filter(([from, to]) => group.includes(from) !== group.includes(to))
  switch (shape) {
    case 'one-way':
      return pairs.map((link) => [link])
    case 'halves':
      return subsets(nodes)
        .map(cut)
        .filter((links) => links.length)
    case 'bridge':
      return nodes.flatMap((bridge) => {
        const others = nodes.filter((node) => node !== bridge)
        return partitionsOf('halves', others)
      })
  }
}

const subsets = (nodes: readonly NodeId[]): NodeId[][] =>
  nodes.reduce<NodeId[][]>((found, node) => found.concat(found.map((group) => [...group, node])), [[]])

function heals(_: Protocol, state: GlobalState): Successor[] {
  return state.blocked.length ? [{ action: { type: 'heal' }, state: { ...state, blocked: [] } }] : []
}

/** A byzantine node sends each message of its alphabet that is not already in flight to the receiver. */
function lies(protocol: Protocol, state: GlobalState): Successor[] {
  const { byzantine } = protocol.faults
  if (!byzantine || state.budgets.byzantine === 0) return []
  const liars = idsOf(protocol).filter((id) => isByzantine(protocol, id))
  const honest = idsOf(protocol).filter((id) => !isByzantine(protocol, id))
  const budgets = { ...state.budgets, byzantine: state.budgets.byzantine - 1 }
  return liars.flatMap((from) =>
    honest.flatMap((to) =>
      byzantine.messages.flatMap((message): Successor[] => {
        if (!isLinked(protocol, from, to)) return []
        const event = message as EventObject
        const same = (other: Envelope) => other.from === from && other.to === to && keyOf(other.event) === keyOf(event)
        if (state.network.some(same)) return []
        const network = afterSending(protocol, state.network, [{ from, to, event }])
        return [
          { action: { type: 'byzantine', node: from, to, message: event }, state: { ...state, network, budgets } },
        ]
      }),
    ),
  )
}
