/**
 * The children of a node's machine, as a local state holds them. The tree is plain data, so that it is compared,
 * renamed and shifted in time like a context.
 */
import type { AnyMachineSnapshot, StateValue } from 'xstate'
import type { ChildState } from '../../../common/report/trace/trace.js'
import type { Items } from '../../confinement/effects/storedItems.js'

/** A ref in a stored context or event. */
export interface StoredRef {
  /** Path of the actor, such as `job/step`: unique in its node. Empty for the node's own machine. */
  readonly $actor: string
  readonly id: string
}

export type ActorKind = ChildState['kind']

/** `children` of a snapshot, in their order. */
export type StoredChildren = readonly (readonly [id: string, ref: StoredRef | undefined])[]

/** The snapshot fields that only machine actors have. */
export interface ChartState {
  /** Identifies its active states and its history among the snapshots of its logic. */
  readonly key: string
  readonly value: StateValue
  readonly tags: readonly string[]
  readonly children: StoredChildren
}

/** A promise that is waiting for another node's answer. */
export interface Call {
  readonly to: string
  readonly number: number
}

/** One child, or a descendant. An actor that has ended stays only while something refers to it. */
export interface ActorState {
  readonly ref: StoredRef
  /** Path of its parent. */
  readonly parent: string
  /** Name under which `actors` declares it, such as `job.step`. */
  readonly name: string
  /** Identifies its logic: see logics.ts. */
  readonly logic: string
  readonly kind: ActorKind
  readonly phase: 'new' | 'running' | 'stopped'
  /** Its snapshot. For a machine, only status, context, output and error are kept. */
  readonly snapshot: {
    readonly status: 'active' | 'done' | 'error' | 'stopped'
    readonly context?: unknown
    readonly output?: unknown
    readonly error?: unknown
  }
  readonly chart?: ChartState
  /** How many spawned actors of its logic may live at once. Invoked actors have no bound. */
  readonly bound?: number
  /** Present while `system.get` finds the actor. */
  readonly systemId?: string
  /** Present only if the node's data contains this session id. */
  readonly sessionId?: string
  readonly syncsSnapshot?: true
  readonly call?: Call
  /** Number of events that it may still send; absent if there is no limit. */
  readonly mayStillSend?: number
}

export interface Tree {
  /** All child actors and their descendants, sorted by path. */
  readonly actors: readonly ActorState[]
  /** Children of the node's own machine. */
  readonly children: StoredChildren
  /** For each prefix of generated names: the lowest number that is still available (see names.ts). */
  readonly floors: Floors
  /** The `systemId`s in the order of their registration. Present only if there are several, and code may list them. */
  readonly systemIds?: readonly string[]
  /** Absent while the node's browser storage is as at first. */
  readonly items?: Items
}

/** For each prefix of generated names: the lowest number that is still available. */
export type Floors = Readonly<Record<string, number>>

/** `undefined` if the node has no children, holds no refs or stored items, and has sent out no generated names. */
export const treeOf = (snapshot: AnyMachineSnapshot | undefined): Tree | undefined =>
  (snapshot as { readonly tree?: Tree } | undefined)?.tree

export const actorsOf = (snapshot: AnyMachineSnapshot | undefined): readonly ActorState[] =>
  treeOf(snapshot)?.actors ?? []

/** The kind of spawned actor that exceeds its limit of live instances; `undefined` if none does. */
export function actorsBeyondBound(
  snapshot: AnyMachineSnapshot | undefined,
  counts: (actor: ActorState) => boolean = () => true,
): { name: string; max: number } | undefined {
  const live = actorsOf(snapshot).filter(({ phase, bound }) => phase === 'running' && bound !== undefined)
  // Use the last segment only, because a machine that spawns itself has a longer name at each level.
  const lastOf = (name: string) => name.slice(name.lastIndexOf('.') + 1)
  const beyond = live
    .filter(counts)
    .find(({ name, bound = 0 }) => live.filter((it) => lastOf(it.name) === lastOf(name)).length > bound)
  return beyond && { name: beyond.name, max: beyond.bound as number }
}

export const isStoredRef = (value: object): value is StoredRef => typeof (value as StoredRef).$actor === 'string'

export const namesOfMachines = new WeakMap<object, string>()

/** Name of the child that runs a prepared machine, such as `job`; `undefined` for the machine of a node. */
export const childNameOf = (machine: object): string | undefined => namesOfMachines.get(machine)
