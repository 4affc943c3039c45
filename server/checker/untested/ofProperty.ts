/** What one property asks for, and never meets in a search. */
import type { AnyStateMachine } from 'xstate'
import { otherNames } from '../../../protocols/model/fairness.js'
import { eventsOf } from '../../../protocols/model/validation/machineNames.js'
import { sourceOf } from '../../code/functions.js'
import { isObject } from '../../code/objects.js'
import { fairnessFor, isOwedAtStart, type KnownProperty } from '../../properties/index.js'
import type { CheckOptions, Search } from '../../search/index.js'
import { childViews, type Model, membersReadBy, pure, treeOf } from '../../semantics/index.js'
import { functionsOf } from '../../traces/index.js'
import { getOrMake } from '../../wire/collections.js'
import { isOpaque } from '../../wire/text/instances.js'
import type { Untested } from '../../wire/untested.js'
import { gapsOf } from '../exercised.js'
import { contextKeysIn, membersOf, nestedKeysIn } from './syntax.js'

export function untestedOf(name: string, property: KnownProperty, search: Search, options: CheckOptions): Untested[] {
  const { model } = search
  // A name that is no property's is that of `within`, `initially` or the condition of an input.
  const asked = model.askedNames.unknown.filter(
    ({ by }) => by === name || !Object.hasOwn(model.protocol.properties, by),
  )
  return [
    ...asked.map(({ by: _, ...unknown }) => unknown),
    ...unobserved(property, model),
    ...unreadWrites(name, property, model),
    ...ofObserver(name, property, search),
    ...(property.demand ? idleFairness(property, model) : []),
    ...(asksForDuplicates(property, model) ? [{ kind: 'noDuplicateStep' } as const] : []),
    ...(property.decidedBy === 'deadlock' ? neverStuck(property, search, options) : []),
    ...unknownKeys(property, model),
    ...unknownChildren(property, model),
    ...(property.kind === 'always' ? unchangedKeys(property, model) : []),
    ...unseenStates(name, model),
    ...byzantineRoles(property, model),
    ...(property.kind === 'eventually' ? trueAtStart(name, property, search) : []),
  ]
}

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

/** Only a read shows what the writes have done. */
function unreadWrites(name: string, { kind }: KnownProperty, { coverage }: Model): Untested[] {
  const all = [...coverage.accesses.values()].filter(({ property }) => property === name)
  const writers = new Set(all.flatMap(({ access, role }) => (access === 'write' ? role : [])))
  const readers = all.flatMap(({ access, role }) => (access === 'write' ? [] : role))
  if (writers.size === 0) return []
  if (readers.length === 0) return [{ kind: 'noRead' }]
  return kind === 'readYourWrites' && !readers.some((role) => writers.has(role)) ? [{ kind: 'noReadingWriter' }] : []
}

function neverStuck({ kind }: KnownProperty, search: Search, { checkpoint }: CheckOptions): Untested[] {
  // An earlier check may have judged the stuck states.
  const hasSeenAll = checkpoint === undefined
  if (kind === 'quiescent') return hasSeenAll && !search.hasJudgedStuck ? [{ kind: 'noQuiescence' }] : []
  const { localStates, timerBudgets } = search.model
  const names = new Set<string>()
  for (const { local, timer, step } of localStates.firings())
    if (step.next === local && !timerBudgets.slots.has(timerBudgets.keyOf(timer.name))) names.add(timer.name)
  return [...names].sort().map((name) => ({ kind: 'restlessTimer', name }))
}

function unknownKeys(property: KnownProperty, { localStates }: Model): Untested[] {
  const functions = functionsOf(property).map(([, own]) => own)
  const isInSome = (test: (context: Record<string, unknown>) => boolean) =>
    localStates.all.some(
      ({ context, chart }) =>
        test(context as never) || treeOf(chart)?.actors.some(({ snapshot }) => test(Object(snapshot.context))),
    )
  const keys = functions.flatMap(contextKeysIn).filter((key) => !isInSome((context) => key in context))
  // Of a value that is always `null`, nothing is read. A key of a constant may be up to a Proxy.
  const nested = functions
    .flatMap(nestedKeysIn)
    .filter(([outer]) => isInSome((context) => isObject(context[outer]) && !isOpaque(context[outer])))
    .filter(([outer, inner]) => !isInSome((context) => inner in Object(context[outer])))
  const names = new Set([...keys, ...nested.map((path) => path.join('.'))])
  return [...names].map((name) => ({ kind: 'unknownKey', name }))
}

/** As when the property names a child by its `src`, although it has an id. */
function unknownChildren(property: KnownProperty, { localStates }: Model): Untested[] {
  const ids = new Set(functionsOf(property).flatMap(([, own]) => membersOf('children', own)))
  const trees = ids.size > 0 ? localStates.all.flatMap(({ chart }) => treeOf(chart) ?? []) : []
  // A context may have `children`, too.
  if (trees.length === 0 || localStates.all.some(({ context }) => 'children' in context)) return []
  const forget = (views: ReturnType<typeof childViews>): void => {
    for (const [id, view] of Object.entries(views)) {
      ids.delete(id)
      if (view) forget(view.children)
    }
  }
  for (const tree of trees) if (ids.size > 0) forget(childViews(tree))
  return [...ids].map((name) => ({ kind: 'idleNode', name }))
}

function unseenStates(property: string, model: Model): Untested[] {
  const { askedNames, localStates } = model
  const asked = askedNames.statesAskedBy(property)
  const isSeen = (name: string) => localStates.all.some(({ chart }) => chart?.matches(name))
  const unseen = asked.filter(({ role, name }) => role !== undefined && !name.startsWith('{') && !isSeen(name))
  const unentered = unseen.length > 0 ? gapsOf(model).states : []
  return unseen.map(({ role, name }) => ({
    kind: unentered.includes(`${role}: ${name}`) ? 'unenteredState' : 'transientState',
    name,
  }))
}

function trueAtStart(name: string, property: KnownProperty & { kind: 'eventually' }, search: Search): Untested[] {
  const { states, successors, judge, model } = search
  if (!pure(() => isOwedAtStart(model, name))) return [{ kind: 'trueInPrefix' }]
  const test = judge.predicate(name, property.predicate)
  for (let state = 0; state < states.size && search.isInitial(state); state++) {
    search.load(state)
    if (!pure(() => test.at(states.configuration(state), successors.configuration, successors.network))) return []
  }
  return [{ kind: 'trueAtStart' }]
}

/** The members of a node's view, or of the state, that may change although no context does. */
const changing = ['matches', 'hasTag', 'value', 'status', 'error', 'can', 'children', 'clock', 'messages']

function unchangedKeys(property: KnownProperty, { localStates, nodes }: Model): Untested[] {
  const own = functionsOf(property).flatMap(([, each]) => contextKeysIn(each))
  if (own.length === 0) return []
  const first = new Map<number, Record<string, unknown>>()
  const changed = new Set<string>()
  for (const { node, context, up } of localStates.all) {
    if (!up || nodes[node].byzantine) continue
    const known = getOrMake(first, node, () => context as Record<string, unknown>)
    // Equal values of a model are one object.
    for (const [key, value] of Object.entries(context)) if (!Object.is(value, known[key])) changed.add(key)
    if (own.some((key) => changed.has(key))) return []
  }
  const members = membersReadBy([property])
  if ([...changing, ...changed].some((name) => members.has(name))) return []
  return own.flatMap((name) =>
    [...first.values()].some((context) => name in context) ? { kind: 'unchangedKey', name } : [],
  )
}

/** A Byzantine node stays in its initial state. */
function byzantineRoles(property: KnownProperty, { nodes, protocol }: Model): Untested[] {
  const roles = Object.keys(protocol.nodes).filter((role) =>
    nodes.every((node) => node.role !== role || node.byzantine),
  )
  const members = roles.length > 0 ? membersReadBy([property]) : undefined
  return roles.flatMap((name) => (members?.has(name) ? { kind: 'idleNode', name } : []))
}

function ofObserver(name: string, property: KnownProperty, { model, successors }: Search): Untested[] {
  const { coverage, protocol } = model
  const hasMachine =
    property.kind === 'refines' || (property.kind === 'monitor' && unobserved(property, model).length === 0)
  const found: Untested[] = hasMachine && !coverage.movedObservers.has(name) ? [{ kind: 'idleObserver' }] : []
  // Observations of different nodes are concurrent for `causally` anyway.
  if (property.decidedBy !== 'observations' || property.kind === 'causally') return found
  const awaited = property.kind === 'monitor' ? eventsOf(property.machine as AnyStateMachine) : ['invoke']
  const starting = pure(() => successors.initialise()).filter(({ observed }) =>
    observed.some(({ type }) => awaited?.includes(type) ?? true),
  )
  if (starting.length > 1)
    found.push({ kind: property.ofOperations && coverage.hasLaterOperation ? 'overlappingStarts' : 'orderedStarts' })
  // After a crash, it is a new operation.
  if (property.ofOperations && coverage.hasRepeatedOperation && !protocol.faults.crash?.max)
    found.push({ kind: 'repeatedOperation' })
  if (protocol.faults.crash?.max && awaited?.some((type) => type.startsWith('effect.')))
    found.push({ kind: 'atomicEffects' })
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

function asksForDuplicates(property: KnownProperty, { protocol: { network } }: Model): boolean {
  const isSet = network.duplication === 'unbounded' && network.order === 'unordered'
  return isSet && property.kind === 'step' && /['"]duplicate['"]/.test(sourceOf(property.predicate))
}
