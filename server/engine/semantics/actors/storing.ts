/** Turns the children of a node into plain data at the end of a step. */
import type { AnyMachineSnapshot, EventObject } from 'xstate'
import { rulesOf } from '../../confinement/effects/effectRules.js'
import type { Items } from '../../confinement/effects/storedItems.js'
import { isObject } from '../../confinement/values/identity/parts.js'
import { holdsNoActor } from '../../confinement/values/journal/watched.js'
import { ImpureError } from '../../confinement/values/purity.js'
import type { SavePoint } from '../environment/storage.js'
import { chartText } from '../machine/snapshotKey.js'
import type { Pending, Timer } from '../timers/timers.js'
import { type Child, freePath, phaseOf } from './child.js'
import type { Children } from './children.js'
import { occursIn, textsIn } from './names.js'
import { exchanged, walk } from './refs.js'
import { idAmongAll, isRelay } from './relays.js'
import { type ActorState, type ChartState, isStoredRef, type StoredChildren, type Tree } from './tree.js'

/** The parts of a step's result that may contain actor refs. */
export interface WithRefs {
  readonly snapshot: AnyMachineSnapshot
  readonly timers: readonly Pending[]
  readonly timersSet: readonly Timer[]
  readonly sent: readonly { readonly event: EventObject }[]
  readonly observed: readonly EventObject[]
  readonly synced: object | undefined
  readonly savePoints?: readonly SavePoint[] | undefined
}

/** Converts a step's result to plain data: live actors become stored refs, and the snapshot gets the actor tree. */
export function stored(
  children: Children,
  step: WithRefs,
  hadTree: boolean,
  items: Items | undefined,
): Omit<WithRefs, 'sent'> {
  const { registered } = children
  const { names, machine } = children.host
  // Store `self` as a ref only if the node has an actor tree. Merely generating names does not count.
  const self = hadTree || children.all.length > 0 ? children.host.self : undefined
  const timers = step.timers.filter(({ timer }) => mayArrive(children, timer, step.snapshot))
  const kept = reachable(children, step.snapshot, timers)
  const paths = settlePaths(kept)
  let holdsRefs = false
  const refFor = (part: object): object | undefined => {
    const ref = part === self ? { $actor: '', id: (self as { id: string }).id } : children.of(part)?.ref
    holdsRefs ||= ref !== undefined
    return ref
  }
  const done = new Map<object, unknown>()
  const store: Store = (value) => (children.mayHoldRefs ? exchanged(value, refFor, done) : value)
  const own = store(dataOf(step.snapshot))
  const pending = timers.map(({ timer, from }) => ({
    timer: from < 0 ? moved(timer, paths, store) : storedAgain(timer, store),
    from,
  }))
  const actors = kept.map((child) => stateOf(children, child, store)).sort((a, b) => byPath(a, b))
  const observed = store(step.observed)
  const held = [own, items, pending.map(({ timer }) => timer.event), actors.map(({ snapshot }) => snapshot)]
  let texts: string[] | undefined
  const occurs = (name: string) => occursIn((texts ??= textsIn(held)), name)
  for (const [index, state] of actors.entries()) {
    const { sessionId } = kept.find(({ ref }) => ref === state.ref) as Child
    const isHeld = sessionId !== undefined && (sessionId === state.ref.id || occurs(sessionId))
    if (isHeld) actors[index] = { ...state, sessionId }
  }
  const leaving = [...step.sent, ...pending.flatMap(({ timer }) => (timer.to === undefined ? [] : [timer]))]
  for (const { event } of leaving) refuseRefs(children, event)
  names.giveAway([leaving.map(({ event }) => event), observed])
  const tree: Tree = {
    actors,
    children: childrenOf(step.snapshot, store),
    floors: { ...names.floors },
    ...(registered.size > 1 && rulesOf(machine).listsActors && { systemIds: [...registered.keys()] }),
    ...(items && { items }),
  }
  const isEmpty = !holdsRefs && !items && actors.length + tree.children.length + Object.keys(tree.floors).length === 0
  const needsTree = !isEmpty || pending.some(({ timer }) => isRelay(timer.event) || hasStoredRef(timer.event))
  const snapshot = { ...step.snapshot, ...own, children: {}, tree: needsTree ? tree : undefined }
  const timersSet = step.timersSet.map((timer) => moved(timer, paths, store))
  const [synced, savePoints] = store([step.synced, step.savePoints] as const)
  return { snapshot: snapshot as AnyMachineSnapshot, timers: pending, timersSet, observed, synced, savePoints }
}

function hasStoredRef(value: unknown): boolean {
  let found = false
  walk(value, (part) => (found ||= isObject(part) && isStoredRef(part)))
  return found
}

const byPath = (a: ActorState, b: ActorState): number => (a.ref.$actor < b.ref.$actor ? -1 : 1)

/** The child that a live or a stored ref names. */
const childOf = (children: Children, ref: object): Child | undefined =>
  children.of(ref) ?? (isStoredRef(ref) ? children.at(ref.$actor) : undefined)

/** Is the receiver of a timer's event still there? */
function mayArrive(children: Children, { event, to }: Timer, own: AnyMachineSnapshot): boolean {
  if (to !== undefined || (isRelay(event) && !event.target)) return true
  const child = isRelay(event) ? childOf(children, event.target as object) : undefined
  return child ? phaseOf(child) === 'running' : own.status === 'active'
}

const dataOf = ({ status, context, output, error }: AnyMachineSnapshot): ActorState['snapshot'] => ({
  status,
  context,
  output,
  error,
})

/** The children that are still running or still referenced, in their original order. */
function reachable(children: Children, own: AnyMachineSnapshot, timers: readonly Pending[]): Child[] {
  if (children.all.length === 0) return []
  const found = new Set<Child>()
  const seen = new Set<object>()
  const keep = (child: Child | undefined): void => {
    if (!child || found.has(child)) return
    found.add(child)
    keep(child.parent)
    const { _snapshot: snapshot } = child.actor
    search(child.logic.kind === 'machine' ? [dataOf(snapshot), snapshot.children] : snapshot)
  }
  const search = (value: unknown): void => {
    const visit = (part: unknown): boolean => {
      const child = isObject(part) ? childOf(children, part) : undefined
      keep(child)
      return child !== undefined || part === children.host.self || holdsNoActor(part)
    }
    walk(value, visit, seen)
  }
  search([dataOf(own), own.children, [...children.registered.values()], timers.map(({ timer }) => timer.event)])
  for (const { timer } of timers) if (timer.owner !== undefined) keep(children.at(timer.owner))
  for (const child of children.all) if (phaseOf(child) === 'running') keep(child)
  return children.all.filter((child) => found.has(child))
}

/**
 * Gives new children their final paths: the first ones that are free once ended children are removed.
 *
 * @returns the new paths by the provisional ones
 */
function settlePaths(kept: readonly Child[]): ReadonlyMap<string, string> {
  const paths = new Map<string, string>()
  const taken = new Set(kept.flatMap(({ label, ref }) => (label === undefined ? [ref.$actor] : [])))
  for (const child of kept) {
    if (child.label === undefined) continue
    const path = freePath(child.parent, child.label, (path) => taken.has(path))
    taken.add(path)
    paths.set(child.ref.$actor, path)
    child.ref = { $actor: path, id: child.ref.id }
  }
  return paths
}

type Store = <T>(value: T) => T

/** A timer that the step has set, with the final path of its owner. */
function moved(timer: Timer, paths: ReadonlyMap<string, string>, store: Store): Timer {
  const event = timer.to === undefined ? store(timer.event) : timer.event
  const owner = timer.owner === undefined ? undefined : paths.get(timer.owner)
  if (owner === undefined) return { ...timer, event }
  return { ...timer, event, owner, id: timer.id && idAmongAll(owner, JSON.parse(timer.id)[1]) }
}

/** A timer of an earlier step. It has live actors only if the step has run on a copy of it. */
function storedAgain(timer: Timer, store: Store): Timer {
  const event = timer.outcome ? timer.event : store(timer.event)
  return event === timer.event ? timer : { ...timer, event }
}

const childrenOf = ({ children }: AnyMachineSnapshot, store: Store): StoredChildren =>
  store(Object.entries(children ?? {})) as StoredChildren

function stateOf({ registered }: Children, child: Child, store: Store): ActorState {
  const { actor, logic, parent, ref, bound, syncsSnapshot, call, mayStillSend } = child
  const { _snapshot: snapshot, systemId = actor._systemId } = actor
  const phase = phaseOf(child)
  // A machine that fails at its start may have no states.
  const chart = logic.kind === 'machine' && snapshot._nodes ? chartOf(child, store) : undefined
  return {
    ref,
    parent: parent?.ref.$actor ?? '',
    name: logic.name,
    logic: logic.key,
    kind: logic.kind,
    phase,
    snapshot: store(chart ? dataOf(snapshot) : snapshot),
    ...(chart && { chart }),
    ...(bound !== undefined && { bound }),
    ...(systemId !== undefined && registered.get(systemId) === actor && { systemId }),
    ...(syncsSnapshot && { syncsSnapshot }),
    ...(phase === 'running' && call && { call }),
    ...(phase === 'running' && mayStillSend !== undefined && { mayStillSend }),
  }
}

function chartOf({ actor: { _snapshot: snapshot }, logic: { charts } }: Child, store: Store): ChartState {
  const key = chartText(snapshot)
  if (!charts.has(key)) charts.set(key, { ...snapshot, context: undefined, children: {} })
  const { value, tags } = charts.get(key) as AnyMachineSnapshot
  // Clone `value`: an object that two steps both return would be mistaken for one of the user's constants.
  return {
    key,
    value: typeof value === 'string' ? value : structuredClone(value),
    tags: [...tags],
    children: childrenOf(snapshot, store),
  }
}

function refuseRefs(children: Children, message: EventObject): void {
  walk(message, (part) => {
    const child = children.of(part)
    if (!child) return part === children.host.self
    throw new ImpureError(
      `the message "${message.type}" holds the actor "${child.ref.$actor}", which cannot cross the network. Send its id.`,
    )
  })
}
