/** Finds the situations that a property is about, but that never occur in a search. */
import type { AnyStateMachine } from 'xstate'
import { otherNames } from '../../../protocols/model/fairness.js'
import { ProtocolError } from '../../../protocols/model/index.js'
import { eventsOf } from '../../../protocols/model/validation/machineNames.js'
import type { Untested } from '../../common/report/untested.js'
import { distinctBy } from '../../common/util/collections.js'
import { unlessThrown } from '../../common/util/errors.js'
import { pure } from '../../engine/confinement/index.js'
import { awaitsAtStart, fairnessFor, type KnownProperty } from '../../engine/properties/index.js'
import type { Search } from '../../engine/search/index.js'
import { type Model, membersReadBy } from '../../engine/semantics/index.js'
import { scarceInputs } from './scarceInputs.js'
import { unnamedAmong } from './unnamedEvents.js'

export function untestedOf(name: string, property: KnownProperty, search: Search): Untested[] {
  const { model } = search
  return [
    ...(property.ofOperations ? ofHistory(model) : []),
    ...(property.kind === 'monitor' ? ofMonitor(name, property.machine, search) : []),
    ...(property.demand ? idleFairness(property, model) : []),
    ...scarceInputs(property, search),
    ...(property.kind === 'noDeadlock' ? restlessTimers(model) : []),
    ...byzantineRoles(property, model),
    ...loneRoles(property, model),
    ...(property.kind === 'eventually' ? trueAtStart(name, property, search) : []),
  ]
}

function ofHistory({ coverage: { operations, hasRepeatedOperation }, protocol }: Model): Untested[] {
  const names = [...operations.keys()].filter((name) => !operations.get(name)).sort()
  if (names.length === operations.size) return [{ kind: 'noOperation' }]
  const found = names.map((name): Untested => ({ kind: 'unansweredOperation', name }))
  // After a crash, it is a new operation.
  if (hasRepeatedOperation && !protocol.faults.crash?.max) found.push({ kind: 'repeatedOperation' })
  return found
}

function restlessTimers({ localStates, timerBudgets }: Model): Untested[] {
  const names = new Set<string>()
  for (const { local, timer, step } of localStates.firings())
    if (step.next === local && !timerBudgets.slots.has(timerBudgets.keyOf(timer.name))) names.add(timer.name)
  return [...names].sort().map((name) => ({ kind: 'restlessTimer', name }))
}

function trueAtStart(name: string, property: KnownProperty & { kind: 'eventually' }, search: Search): Untested[] {
  const { states, successors, judge, model } = search
  if (!pure(() => awaitsAtStart(model, name))) return [{ kind: 'trueInPrefix' }]
  const test = judge.predicate(name, property.predicate)
  for (let state = 0; state < states.size && search.isInitial(state); state++) {
    search.load(state)
    if (!pure(() => test.at(states.configuration(state), successors.configuration, successors.network))) return []
  }
  return [{ kind: 'trueAtStart' }]
}

/** A Byzantine node stays in its initial state. */
function byzantineRoles(property: KnownProperty, { nodes, protocol }: Model): Untested[] {
  const roles = Object.keys(protocol.nodes).filter((role) =>
    nodes.every((node) => node.role !== role || node.byzantine),
  )
  const members = roles.length > 0 ? membersReadBy([property]) : undefined
  return roles.flatMap((name) => (members?.has(name) ? { kind: 'idleNode', name } : []))
}

/**
 * A property cannot fail if all roles that it reads take no part: they never move, and no message concerns them. If some
 * code names an event that would move one, it is a result of the check that the event is never sent.
 */
function loneRoles(property: KnownProperty, { nodes, envelopes, localStates, protocol }: Model): Untested[] {
  const talking = new Set(envelopes.all.flatMap(({ from, to }) => [nodes[from].role, nodes[to].role]))
  const moves = (role: string) =>
    localStates.all.filter(({ node, up }) => up && nodes[node].role === role).length > (protocol.nodes[role].count ?? 1)
  const roles = Object.keys(protocol.nodes)
  const idle = roles.filter((role) => talking.size > 0 && !talking.has(role) && !moves(role))
  if (idle.length === 0) return []
  const members = membersReadBy([property])
  const read = roles.filter((role) => members.has(role))
  if (!read.every((role) => idle.includes(role))) return []
  const sent = new Set(envelopes.all.map(({ type }) => type))
  const events = read.flatMap((role) => protocol.nodes[role].machine.events)
  const unsent = new Set(events.filter((type) => !type.startsWith('xstate.'))).difference(sent)
  const isExempt = unnamedAmong([...unsent], protocol.nodes).size < unsent.size
  return isExempt ? [] : read.map((role) => ({ kind: 'loneRole', role }))
}

/** With more nodes that emit as they start, their orders are too many to compare. */
const maxStartsCompared = 12

/** All nodes start in the initial state, in one order. Would another one leave a monitor in another state? */
function isOrderOfStartsSeen(name: string, { model: { observers }, successors }: Search): boolean {
  const monitor = observers.all.findIndex(({ property }) => property === name)
  const isSeenIn = (starts: readonly number[]): boolean => {
    if (starts.length > maxStartsCompared) return true
    // By the subset of the nodes that have started, as bits: the states that its orders lead to.
    const after = [new Set([observers.all[monitor].initial])]
    for (let subset = 1; subset < 2 ** starts.length; subset++) {
      const byLast = starts.flatMap((observed, last) =>
        subset & (1 << last)
          ? [...after[subset ^ (1 << last)]].map((at) => observers.after(monitor, at, observed))
          : [],
      )
      after.push(new Set(byLast))
      if (after[subset].size > maxStartsCompared) return true
    }
    return after.at(-1)!.size > 1
  }
  const observedAt = (start: number) => successors.initialise(start).flatMap(({ observations }) => observations || [])
  const all = pure(() => distinctBy(successors.starts.map(observedAt)))
  // The monitor may fail in an order that it does not expect. Keys that come in a new order restart the search.
  return all.some(
    (starts) => starts.length > 1 && (unlessThrown(() => pure(() => isSeenIn(starts)), ProtocolError) ?? true),
  )
}

function ofMonitor(name: string, monitor: AnyStateMachine, search: Search): Untested[] {
  const { model } = search
  const awaited = eventsOf(monitor)
  const found: Untested[] = isOrderOfStartsSeen(name, search) ? [{ kind: 'orderedStarts' }] : []
  const { faults, nodes } = model.protocol
  // Without durable keys, a crash leaves no write behind that the effect could lack.
  const maySplit =
    faults.crash?.max && faults.crash.midStep !== false && Object.values(nodes).some(({ durable }) => durable?.length)
  if (maySplit && awaited?.some((type) => type.startsWith('effect.'))) found.push({ kind: 'atomicEffects' })
  return found
}

/** A timer with an `id` has that name, and the timer of a child has the child's name in front. */
function idleFairness(property: KnownProperty, { protocol, localStates, envelopes }: Model): Untested[] {
  const { timers, deliveries } = fairnessFor(protocol, property)
  const namesIn = (levels: unknown) =>
    (typeof levels === 'object' ? Object.keys(levels!) : []).filter((name) => name !== otherNames)
  const isSet = (name: string) => localStates.all.some((local) => local.timers.some((timer) => timer.name === name))
  const isSent = (name: string) => envelopes.all.some(({ event }) => event.type === name)
  return [
    ...namesIn(timers).flatMap((name): Untested[] => (isSet(name) ? [] : [{ kind: 'unknownTimer', name }])),
    ...namesIn(deliveries).flatMap((name): Untested[] => (isSent(name) ? [] : [{ kind: 'lostMessage', name }])),
  ]
}
