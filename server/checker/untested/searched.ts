/** What the tables of a search show to be untested. They hold at least all that has happened, so nothing is made up. */
import type { AnyStateMachine } from 'xstate'
import { eventsOf, withDescendants } from '../../../protocols/model/validation/machineNames.js'
import { isImplied, type KnownProperty, propertiesOf } from '../../properties/index.js'
import type { CheckOptions, Search } from '../../search/index.js'
import { type Model, pure, treeOf } from '../../semantics/index.js'
import { functionsOf, type IdleCondition } from '../../traces/index.js'
import type { ImpossibleFault } from '../../wire/assumptions.js'
import type { Untested } from '../../wire/untested.js'
import { gapsOf } from '../exercised.js'
import { untestedByServices } from './standIns.js'
import { contextKeysIn } from './syntax.js'

/** @returns a function that says it for a property that holds */
export function untestedIn(
  search: Search,
  options: CheckOptions,
  idle: readonly IdleCondition[],
  impossible: readonly ImpossibleFault[],
): (name: string, property: KnownProperty) => Untested[] {
  const { model } = search
  const faults = [...new Set(impossible.map(({ fault }) => fault))]
  const ofNetwork: Untested[] = faults.map((fault) => ({ kind: 'impossibleFault', fault }))
  if (!faults.includes('partition') && stopsNoMessage(model)) ofNetwork.push({ kind: 'idlePartition' })
  if (!faults.includes('breaks') && breaksNoMessage(model)) ofNetwork.push({ kind: 'idleConnections' })
  const { order, unhandled } = model.protocol.network
  if (order === 'fifo' && unhandled === 'keep') ofNetwork.push({ kind: 'blockedLinks' })
  const ofServices = untestedByServices(model)
  // A name that is no property's is that of `within`, `initially` or the condition of an input.
  const concerns = (by: string, name: string) => by === name || !Object.hasOwn(model.protocol.properties, by)
  let traffic: Untested[] | undefined
  let errors: Untested[] | undefined
  return (property, declared) => [
    ...model.askedNames.unknown.flatMap(({ by, kind, name }) => (concerns(by, property) ? { kind, name } : [])),
    ...idle.flatMap((each) => (each.property === property ? ({ kind: 'condition', text: each.text } as const) : [])),
    ...unobserved(declared, model),
    ...(declared.decidedBy === 'deadlock' ? neverStuck(declared, search, options) : []),
    ...idleInputs(search),
    ...(errors ??= options.only ? hiddenErrors(search) : []),
    ...unknownKeys(declared, model),
    ...transientStates(property, model),
    ...(declared.kind === 'eventually' ? trueAtStart(property, declared.predicate, search) : []),
    ...(traffic ??= [...loneRoles(model), ...lostMessages(model)]),
    ...ofNetwork,
    ...ofServices(declared),
  ]
}

const stopsNoMessage = ({ partitions, envelopes, connections }: Model): boolean =>
  partitions.length > 0 &&
  !connections &&
  !partitions.some((partition) => envelopes.all.some(({ from, to }) => partition.blocks(from, to)))

const breaksNoMessage = ({ connections, envelopes, protocol }: Model): boolean =>
  Boolean(protocol.network.connections?.breaks) &&
  !envelopes.all.some(({ isNotice }, envelope) => !isNotice && connections?.carries(envelope))

function unobserved(property: KnownProperty, { coverage: { emitted, operations } }: Model): Untested[] {
  if (property.ofOperations) {
    const unanswered = [...operations.keys()].filter((name) => !operations.get(name)).sort()
    if (unanswered.length === operations.size) return [{ kind: 'noOperation' }]
    return unanswered.map((name) => ({ kind: 'unansweredOperation', name }))
  }
  if (property.decidedBy !== 'observations') return []
  const awaited: readonly string[] = (property.kind === 'monitor' && eventsOf(property.machine as AnyStateMachine)) || [
    '*',
  ]
  const isSeen = awaited.some((type) => (type === '*' ? emitted.size > 0 : emitted.has(type)))
  if (!isSeen) return [{ kind: 'noObservation' }]
  const unseen = awaited.filter((type) => type !== '*' && !emitted.has(type))
  return unseen.map((name) => ({ kind: 'unseenObservation', name }))
}

function neverStuck({ kind }: KnownProperty, search: Search, { checkpoint }: CheckOptions): Untested[] {
  // An earlier check, or another machine, may have judged the stuck states.
  const hasSeenAll = checkpoint === undefined && !search.distributedResult
  if (kind === 'quiescent') return hasSeenAll && !search.hasJudgedStuck ? [{ kind: 'noQuiescence' }] : []
  const { localStates, timerBudgets } = search.model
  const names = new Set<string>()
  for (const { local, timer, step } of localStates.firings())
    if (step.next === local && !timerBudgets.slots.has(timer.name)) names.add(timer.name)
  return [...names].sort().map((name) => ({ kind: 'restlessTimer', name }))
}

/** An input of several payloads or nodes counts as one. */
function idleInputs({ model: { inputs, coverage, protocol }, reductions }: Search): Untested[] {
  // A proof ignores conditions.
  const isAllowed = (input: number) => reductions?.proofs || coverage.allowedInputs.has(input)
  const isHandled = (role: string, type: string) => eventsOf(protocol.nodes[role].machine)?.includes(type) ?? true
  const possible = inputs.filter(
    ({ when, event, role }, input) => (!when || isAllowed(input)) && isHandled(role, event.type),
  )
  const idle = inputs.filter(
    ({ role, event }) => !possible.some((each) => each.role === role && each.event.type === event.type),
  )
  return [...new Set(idle.map(({ event }) => event.type))].map((name) => ({ kind: 'idleInput', name }))
}

/** The tables also have steps that no run takes, so only a stored state shows that a node fails. */
function hiddenErrors(search: Search): Untested[] {
  const { model, states, findings } = search
  const isJudged = ([name, property]: readonly [string, KnownProperty]) =>
    property.kind === 'noUnhandledError' && (!isImplied(property) || findings.some((each) => each.property === name))
  if (!model.coverage.hasErrors || !search.store.isIndexed || propertiesOf(model.protocol).some(isJudged)) return []
  const roles = new Set<string>()
  const locals = new Int32Array(model.width)
  for (let state = 0; state < states.size; state++) {
    search.configurations.read(states.configuration(state), locals)
    for (const [node, { role }] of model.nodes.entries())
      if (model.localStates.all[locals[node]].chart?.status === 'error') roles.add(role)
  }
  return [...roles].sort().map((role) => ({ kind: 'hiddenError', role }))
}

/** As when `with` has added a role, because its name was misspelt. */
function loneRoles({ nodes, envelopes }: Model): Untested[] {
  const talking = new Set(envelopes.all.flatMap(({ from, to }) => [nodes[from].role, nodes[to].role]))
  const lone = new Set(nodes.flatMap(({ role }) => (talking.has(role) ? [] : role)))
  return talking.size > 0 ? [...lone].map((role) => ({ kind: 'loneRole', role })) : []
}

function lostMessages({ nodes, envelopes, protocol }: Model): Untested[] {
  const known = new Map(
    Object.entries(protocol.nodes).map(([role, { machine }]) => {
      // A child may listen to the messages of its node.
      return [role, withDescendants(machine).length > 1 ? undefined : eventsOf(machine)]
    }),
  )
  const isTaken = new Map<string, boolean>()
  for (const {
    from,
    to,
    event: { type },
    order,
    isNotice,
  } of envelopes.all) {
    if (order || isNotice || isTaken.get(type)) continue
    isTaken.set(
      type,
      nodes[to].byzantine || (envelopes.arrives(from, to) && (known.get(nodes[to].role)?.includes(type) ?? true)),
    )
  }
  return [...isTaken.keys()].sort().flatMap((name) => (isTaken.get(name) ? [] : { kind: 'lostMessage', name }))
}

function unknownKeys(property: KnownProperty, { localStates }: Model): Untested[] {
  // The context of a child is not among those of the nodes.
  if (localStates.all.some(({ chart }) => treeOf(chart))) return []
  const keys = new Set(functionsOf(property).flatMap(([, own]) => contextKeysIn(own)))
  return [...keys].flatMap((name) =>
    localStates.all.some(({ context }) => name in context) ? [] : { kind: 'unknownKey', name },
  )
}

function transientStates(property: string, model: Model): Untested[] {
  const { askedNames, localStates } = model
  const asked = askedNames.statesAskedBy(property)
  const isSeen = (name: string) => localStates.all.some(({ chart }) => chart?.matches(name))
  const unseen = asked.filter(({ role, name }) => role !== undefined && !name.startsWith('{') && !isSeen(name))
  const unentered = unseen.length > 0 ? gapsOf(model).states : []
  return unseen.flatMap(({ role, name }) =>
    unentered.includes(`${role}: ${name}`) ? [] : { kind: 'transientState', name },
  )
}

function trueAtStart(name: string, predicate: (state: never) => boolean, search: Search): Untested[] {
  const { states, successors, judge } = search
  const test = judge.predicate(name, predicate)
  for (let state = 0; state < states.size && search.isInitial(state); state++) {
    search.load(state)
    if (!pure(() => test.at(states.configuration(state), successors.configuration, successors.network))) return []
  }
  return [{ kind: 'trueAtStart' }]
}
