/** Lists the assumptions that follow from a protocol's declaration alone, without a search. */

import { type Budget, choicesOf, idsByRole, nodesOf, type Protocol } from '../../../../protocols/model/index.js'
import { maxFailuresOf, mayCommunicate, savedDataKey } from '../../../../protocols/model/roles/asyncRoles.js'
import { rolesWithNodes } from '../../../../protocols/model/roles/nodes.js'
import type {
  ActorBehaviour,
  ActorOutcome,
  Assumption,
  AssumptionOf,
  ImpossibleFault,
} from '../../../common/report/assumptions.js'
import { eventText } from '../../../common/wording/values.js'
import { kindOf } from '../../code/nodeKind.js'
import {
  budgetedTimers,
  canOverlap,
  clockOf,
  connectedPairs,
  connectedPeers,
  declaredLosses,
  type Logic,
  type Model,
  mayHit,
  prefixOf,
  undeclaredDelays,
} from '../../semantics/index.js'
import { knownActors } from '../actors/knownActors.js'
import { fairnessAssumptions } from '../fairnessText.js'
import { impossibleFaults } from './impossibleFaults.js'

/** Tests whether a kind of fault can happen. The result is true unless the fault is known to be impossible. */
type IsFaultPossible = (fault: ImpossibleFault['fault']) => boolean

/**
 * @param impossible faults that can never happen. They are listed as impossible instead of as assumed.
 * @param started nodes that have taken steps, and so know their actors
 */
export function assumptionsOf(
  protocol: Protocol,
  impossible: readonly ImpossibleFault[] = impossibleFaults(protocol),
  started?: Model['nodes'],
): Assumption[] {
  const { network, within } = protocol
  const can: IsFaultPossible = (fault) => !impossible.some((each) => each.fault === fault)
  function* all(): Iterable<Assumption> {
    yield* nodeAssumptions(protocol)
    yield { kind: 'order', fifo: network.order === 'fifo' }
    if (network.links) yield { kind: 'links', links: network.links.map(({ from, to, both }) => ({ from, to, both })) }
    yield messageFaultAssumption('loss', can('loss') ? network.loss : undefined)
    yield messageFaultAssumption('duplicate', can('duplication') ? network.duplication : undefined)
    if (network.duplication === 'unbounded' && network.order !== 'fifo' && can('duplication'))
      yield { kind: 'messagesStay' }
    yield* connectionAssumptions(protocol, can)
    yield* failedCallAssumptions(protocol)
    yield timingAssumption(protocol, can)
    yield* crashAssumptions(protocol, can)
    yield partitionAssumption(protocol, impossible)
    yield* lossAssumptions(protocol, impossible)
    yield* membershipAssumptions(protocol, can)
    yield* otherFaultAssumptions(protocol, can)
    for (const fault of impossible) yield { kind: 'impossibleFault', ...fault }
    yield* inputAssumptions(protocol)
    yield* timerAssumptions(protocol)
    if (network.unhandled === 'keep') yield { kind: 'unhandledKept' }
    yield* actorAssumptions(protocol, started)
    if (within) yield { kind: 'within' }
    for (const { role, name } of undeclaredDelays(protocol)) yield { kind: 'undeclaredDelay', role, name }
    yield* fairnessAssumptions(protocol)
  }
  return [...all()]
}

/** The assumptions about timer budgets. In a timed model, an exhausted budget stops time for all later timers. */
export function timerAssumptions(protocol: Protocol): Assumption[] {
  const stopsTime = protocol.timing.kind !== 'asynchronous'
  const { prematureTimeouts } = protocol
  return [
    ...budgetedTimers(protocol).map(({ name, max }): Assumption => ({ kind: 'timerBudget', name, max, stopsTime })),
    ...(prematureTimeouts === undefined ? [] : [{ kind: 'prematureTimeouts', max: prematureTimeouts } as const]),
  ]
}

function* nodeAssumptions(protocol: Protocol): Iterable<Assumption> {
  const roles = rolesWithNodes(protocol)
  yield { kind: 'nodes', counts: Object.fromEntries(roles.map(([role, { count = 1 }]) => [role, count])) }
  const byRole = idsByRole(protocol)
  for (const [role, { input }] of roles) {
    const [id, ...peers] = byRole[role]
    const count = choicesOf(input?.(id, peers, byRole)).length
    if (count > 1) yield { kind: 'initialInputs', role, count }
  }
  if (protocol.initially) yield { kind: 'initially' }
  const prefix = prefixOf(protocol)
  if (prefix) yield { kind: 'from', steps: prefix.steps }
}

function messageFaultAssumption(fault: 'loss' | 'duplicate', budget: Budget | undefined): Assumption {
  const max = budget === 'unbounded' ? budget : budget?.max
  return max ? { kind: 'messageFault', fault, max } : { kind: 'noFault', fault }
}

function* failedCallAssumptions({ nodes, timing }: Protocol): Iterable<Assumption> {
  for (const [role, declared] of Object.entries(nodes)) {
    const max = maxFailuresOf(declared)
    if (max) yield { kind: 'failedCalls', role, max, ...(timing.kind !== 'asynchronous' && { isSlow: true }) }
  }
}

function* connectionAssumptions(protocol: Protocol, can: IsFaultPossible): Iterable<Assumption> {
  const { connections } = protocol.network
  if (!connections) return
  const { between, breaks } = connections
  const max = breaks === 'unbounded' ? breaks : breaks?.max
  const overlap = overlapOf(protocol, Boolean(max || protocol.faults.crash?.max))
  const acceptors = typeof connections.overlap === 'object' && connections.overlap
  yield { kind: 'connections', between, ...(overlap && { overlap }), ...(acceptors && { acceptors }) }
  if (max && can('breaks')) yield { kind: 'breaks', max }
}

function overlapOf(protocol: Protocol, mayBreak: boolean): AssumptionOf<'connections'>['overlap'] {
  const overlaps = canOverlap(protocol)
  const possible = connectedPairs(protocol).map(([a, b]) => overlaps(a, b))
  if (protocol.network.connections?.overlap) return possible.includes(false) ? 'not of services' : 'all'
  return mayBreak && possible.includes(true) ? 'none' : undefined
}

/** True if every message travels on a connection. A crash then delays no messages, although it may lose some. */
function isAllConnected(protocol: Protocol): boolean {
  const nodes = nodesOf(protocol)
  const peers = connectedPeers(protocol)
  const isCovered = (a: number, b: number) =>
    a === b || peers[a].has(b) || !mayCommunicate(protocol.nodes, nodes[a], nodes[b])
  return peers.some(({ size }) => size > 0) && nodes.every((_, a) => nodes.every((_, b) => isCovered(a, b)))
}

function timingAssumption(protocol: Protocol, can: IsFaultPossible): Assumption {
  const { timing, faults } = protocol
  const clock = clockOf(protocol)
  if (timing.kind === 'asynchronous' || !clock) return { kind: 'asynchronous' }
  const { delta, drift = 0, skew, horizon } = timing
  const fault = can('clockSkew') ? faults.clockSkew : undefined
  const worst = Math.max(drift, fault?.drift ?? 0)
  // Without `nodes`, the fault applies to all clocks.
  const clocks = fault?.nodes ? { drift, faultyClocks: { nodes: fault.nodes, drift: worst } } : { drift: worst }
  return { kind: 'timing', partial: timing.kind !== 'synchronous', delta, tick: clock.tick, ...clocks, skew, horizon }
}

function* crashAssumptions({ faults: { crash }, nodes }: Protocol, can: IsFaultPossible): Iterable<Assumption> {
  if (!crash?.max || !can('crash')) {
    yield { kind: 'noFault', fault: 'crash' }
    return
  }
  const scope = { nodes: crash.nodes, restart: crash.restart !== false }
  yield crash.max === Number.POSITIVE_INFINITY
    ? { kind: 'unboundedCrashes', ...scope }
    : { kind: 'crash', max: crash.max, ...scope }
  if (crash.maxDown) yield { kind: 'maxDown', max: crash.maxDown }
  if (crash.midStep && can('midStep')) yield { kind: 'midStep' }
  if (crash.midStep === false) yield { kind: 'wholeSteps' }
  for (const [role, { durable, machine }] of Object.entries(nodes)) {
    const mayCrash = nodesOf({ nodes }).some((node) => node.role === role && mayHit(crash.nodes, node))
    if (!durable?.length || !mayCrash || durable.includes(savedDataKey)) continue
    yield kindOf(machine).isReadyMade ? { kind: 'durableStore', role } : { kind: 'durable', role, keys: durable }
  }
}

function partitionAssumption({ faults: { partition } }: Protocol, impossible: readonly ImpossibleFault[]): Assumption {
  const shapes = [partition?.shape ?? 'halves'].flat().filter((one) => !impossible.some(({ shape }) => shape === one))
  return partition?.max && shapes.length > 0
    ? { kind: 'partition', max: partition.max, nodes: partition.nodes, shapes }
    : { kind: 'noFault', fault: 'partition' }
}

/** The assumptions on whether crashes and partitions lose or only delay messages outside connections. */
function* lossAssumptions(protocol: Protocol, impossible: readonly ImpossibleFault[]): Iterable<Assumption> {
  if (nodesOf(protocol).length < 2 || isAllConnected(protocol)) return
  const { byCrash, byPartition } = declaredLosses(protocol)
  if (protocol.faults.crash?.max && !impossible.some(({ fault }) => fault === 'crash'))
    yield byCrash ? { kind: 'losesMessages', fault: 'crash' } : { kind: 'heldMessages', until: 'restart' }
  if (partitionAssumption(protocol, impossible).kind === 'partition')
    yield byPartition ? { kind: 'losesMessages', fault: 'partition' } : { kind: 'heldMessages', until: 'heal' }
}

function* membershipAssumptions({ membership }: Protocol, can: IsFaultPossible): Iterable<Assumption> {
  if (!membership) return
  if (membership.absent?.length) yield { kind: 'absent', nodes: membership.absent }
  for (const change of ['join', 'leave'] as const) {
    const allowed = can(change) ? membership[change] : undefined
    yield { kind: 'membership', change, max: allowed?.max ?? 0, nodes: allowed?.nodes }
  }
  if (membership.storage === 'new') yield { kind: 'newStorage' }
}

function* otherFaultAssumptions(
  { faults: { storage, byzantine } }: Protocol,
  can: IsFaultPossible,
): Iterable<Assumption> {
  if (storage?.sync === 'explicit' && can('storage')) {
    yield { kind: 'explicitSync', nodes: storage.nodes, torn: storage.torn === true && can('torn') }
  }
  if (byzantine && can('byzantine')) {
    const types = [...new Set(byzantine.messages.map(({ type }) => type))]
    yield { kind: 'byzantine', nodes: byzantine.nodes, types, max: byzantine.max }
  }
}

/** Inputs of a role that differ only in their payloads share one assumption. */
function* inputAssumptions({ inputs }: Protocol): Iterable<Assumption> {
  for (const [role, entries] of Object.entries(inputs)) {
    const alike = new Map<string, AssumptionOf<'inputs'>>()
    for (const { event, max, when } of entries) {
      const { type } = event
      const key = `${max} ${type} ${when}`
      if (!alike.has(key)) alike.set(key, { kind: 'inputs', role, type, events: [], max, conditional: Boolean(when) })
      alike.get(key)!.events.push(eventText(event))
    }
    yield* alike.values()
  }
}

// Assumptions about the stubbed actors, whose bodies never run during a check.

/** One assumption for each group of a role's actors that behave alike. @param nodes see {@link knownActors} */
export function actorAssumptions(protocol: Protocol, nodes?: Model['nodes']): Assumption[] {
  const isTimed = protocol.timing.kind !== 'asynchronous'
  return knownActors(protocol, nodes).flatMap(({ role, logics }): Assumption[] => {
    const groups = new Map<string, AssumptionOf<'actorBodies'>>()
    for (const logic of logics.filter(({ runs }) => !runs)) {
      const behaviour = behaviourOf(logic, isTimed)
      const key = JSON.stringify(behaviour)
      const names = new Set(groups.get(key)?.names).add(logic.name)
      groups.set(key, { kind: 'actorBodies', role, names: [...names], behaviour })
    }
    const bodies: Assumption[] = [...groups.values()]
    const names = Object.keys(protocol.nodes[role].system ?? {})
    if (names.length > 0) bodies.push({ kind: 'outsideActors', role, names })
    return protocol.nodes[role].parent === 'outside' ? [...bodies, { kind: 'outsideParent', role }] : bodies
  })
}

function behaviourOf({ kind, options = {} }: Logic, isTimed: boolean): ActorBehaviour {
  const { resolves, rejects, hangs, calls, listens, max, takes } = options
  const sends = outcomeOf(options.sends) === 'declared'
  // In a timed model, an event must occur once it is due; in an untimed one, it need not.
  const timed = isTimed && takes !== undefined && (kind === 'promise' || sends)
  if (calls !== undefined) return { as: 'call', timed, callee: typeof calls === 'string' ? calls : undefined }
  if (kind === 'promise') {
    return { as: 'promise', timed, resolves: outcomeOf(resolves), rejects: outcomeOf(rejects), hangs: Boolean(hangs) }
  }
  const mayEnd = (given: unknown) => (given ? outcomeOf(given) === 'declared' : kind !== 'callback')
  return {
    as: 'source',
    timed,
    sends,
    max: sends ? max : undefined,
    listens: Boolean(listens),
    completes: mayEnd(resolves),
    fails: mayEnd(rejects),
  }
}

function outcomeOf(given: unknown): ActorOutcome {
  if (!given) return 'default'
  return Array.isArray(given) && given.length === 0 ? 'never' : 'declared'
}
