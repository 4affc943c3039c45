/** The data of a node's machine, of its children and of its timers, as one value that a step may change in place. */

import type { AnyMachineSnapshot, EventObject } from 'xstate'
import type { Substitutions } from '../../confinement/substitutions.js'
import type { Aliasing } from '../../confinement/values/inPlace/aliasing.js'
import type { Changes, Treatment } from '../../confinement/values/inPlace/changes.js'
import type { InPlace } from '../../confinement/values/inPlace/inPlace.js'
import { Likenesses } from '../../confinement/values/inPlace/likenesses.js'
import { withContext } from '../machine/snapshots.js'
import type { Pending, Timer } from '../timers/timers.js'
import { isOutcomeEvent, isRelay } from './relays.js'
import { type ActorState, actorsOf, isStoredRef, treeOf } from './tree.js'

/** `undefined` if the node has no aliases, or does not record them. */
export const aliasingIn = (snapshot: AnyMachineSnapshot | undefined): Aliasing | undefined =>
  (snapshot as { readonly aliasing?: Aliasing } | undefined)?.aliasing

interface NodeData {
  $context: object | undefined
  readonly $children?: readonly (object | undefined)[]
  /** A Set, because the order of timers depends on their contents. */
  readonly $timers?: ReadonlySet<readonly [id: Timer['id'], to: Timer['to'], event: EventObject]>
}

const dataOf = (snapshot: AnyMachineSnapshot, timers: readonly Timer[]): NodeData => ({
  $context: snapshot.context,
  $children: treeOf(snapshot)?.actors.map(dataOfChild),
  $timers: timers.length > 0 ? new Set(timers.map(({ id, to, event }) => [id, to, event] as const)) : undefined,
})

/** Other kinds of actors run no code. An actor whose `systemId` is taken has no snapshot. */
const dataOfChild = ({ kind, snapshot }: ActorState): object | undefined =>
  snapshot && (kind === 'machine' || kind === 'transition')
    ? { context: snapshot.context, output: snapshot.output }
    : undefined

/** The outcome of an actor comes from outside, and a message that waits to leave has been copied. */
const mayShare = ({ outcome, held }: Timer): boolean => outcome === undefined && held === undefined

const sharingTimers = (timers: readonly Pending[]): Timer[] => timers.map(({ timer }) => timer).filter(mayShare)

/** What a step starts from. */
export interface StepInput {
  readonly snapshot: AnyMachineSnapshot
  readonly event: EventObject
  readonly timers: readonly Pending[]
}

/** Mutable copies of all that a step gets. @param fired the timer that has the event, if one does */
export function withCopies(
  inPlace: InPlace,
  { snapshot, event, timers }: StepInput,
  fired?: Timer,
  changes?: Changes,
): StepInput {
  const aliasing = aliasingIn(snapshot)
  const mayHaveAliases = aliasing !== undefined || !inPlace.recordsAliases
  const firing = fired && mayShare(fired) ? [{ ...fired, event }] : []
  const copied = [...firing, ...(mayHaveAliases ? sharingTimers(timers) : [])]
  const draft = changes && inPlace.draftOf(snapshot.context, changes)
  const data = dataOf(snapshot, copied)
  if (draft) data.$context = undefined
  const { $context: context = draft!, $children, $timers } = inPlace.copyOfData(data, aliasing, changes)
  const events = Array.from($timers ?? [], (timer) => timer[2])
  const tree = treeOf(snapshot)
  const actors = tree?.actors.map((actor, at) =>
    $children?.[at] ? { ...actor, snapshot: { ...actor.snapshot, ...$children[at] } } : actor,
  )
  let next = firing.length
  const withEvent = ({ timer, from }: Pending): Pending => ({
    timer: mayShare(timer) ? { ...timer, event: events[next++] } : timer,
    from,
  })
  return {
    snapshot: withContext(snapshot, context, { aliasing, tree: tree && { ...tree, actors } }),
    event: firing.length > 0 ? events[0] : inPlace.copyOfEvent(event),
    timers: mayHaveAliases ? timers.map(withEvent) : timers,
  }
}

export type OwnData = Omit<StepInput, 'event'>

/** The values from which all that a step may change can be reached. */
export function rootsOf({ snapshot, timers }: OwnData): unknown[] {
  const ofChildren = actorsOf(snapshot).flatMap((actor) => Object.values(dataOfChild(actor) ?? {}))
  return [snapshot.context, ...ofChildren, ...sharingTimers(timers).map(({ event }) => event)]
}

/** A snapshot with another value for each of its {@link rootsOf roots}. */
export function withRoots(snapshot: AnyMachineSnapshot, otherFor: <T>(root: T) => T): AnyMachineSnapshot {
  const tree = treeOf(snapshot)
  const actors = tree?.actors.map((actor) => {
    const roots = Object.entries(dataOfChild(actor) ?? {}).filter(([, root]) => root !== undefined)
    const others = Object.fromEntries(roots.map(([key, root]) => [key, otherFor(root)]))
    return roots.length > 0 ? { ...actor, snapshot: { ...actor.snapshot, ...others } } : actor
  })
  return { ...snapshot, context: otherFor(snapshot.context), ...(tree && { tree: { ...tree, actors } }) } as never
}

/** Equal parts of an actor's outcome become separate copies, although the real actor may give one object twice. */
export function noteSeparateOutcome(event: EventObject, substitutions: Substitutions): void {
  if (!isRelay(event) || !isOutcomeEvent(event.event)) return
  const likenesses = new Likenesses()
  likenesses.of(event.event)
  if (likenesses.repeated.size > 0) substitutions.note({ kind: 'separateOutcomes' })
}

/** The snapshot after a step that has run on copies, with the record of its aliases. */
export function withAliasing(inPlace: InPlace, { snapshot, timers }: OwnData, changes?: Changes): AnyMachineSnapshot {
  const sharing = sharingTimers(timers)
  const isEvent = (object: object) =>
    sharing.some(({ event }) => event === object || (isRelay(event) && event.event === object))
  const treatmentOf: Treatment = (object, top, isCopy) => {
    if (isStoredRef(object)) return 'separate'
    if (object === snapshot.context || !(isCopy ? Object.isFrozen(object) : inPlace.isConstant(object)))
      return undefined
    // A state holds the canonical form of a constant, which only the record distinguishes from a declared event.
    if (inPlace.kept.has(object)) return 'fixed'
    // Each timer has its own copy of an event that the machine declares.
    return top === '$timers' && (isEvent(object) || !inPlace.constants.has(object)) ? 'separate' : 'fixed'
  }
  const aliasing = inPlace.aliasingOf(dataOf(snapshot, sharing), treatmentOf, changes)
  // Drafts may form a cycle only with an alias. Interning then reads through them, and refuses it.
  const context = changes && !aliasing ? changes.contentsOf(snapshot.context) : snapshot.context
  if (!aliasing && !aliasingIn(snapshot) && context === snapshot.context) return snapshot
  return withContext(snapshot, context, { aliasing, tree: treeOf(snapshot) })
}
