/** A child actor during a step: the XState actor, plus our own bookkeeping. */
import type { AnyActorScope, AnyMachineSnapshot, EventObject } from 'xstate'
import type { Logic } from './logics.js'
import type { ActorState, Call, StoredRef } from './tree.js'

/** XState's `Actor`, with the private fields that restoring one needs. */
export interface LiveActor {
  id: string
  sessionId: string
  systemId: string | undefined
  /** Takes the place of `systemId` in older versions of XState. */
  readonly _systemId?: string
  logic: object
  readonly src: unknown
  readonly options: { readonly id?: string; readonly input?: unknown }
  readonly _parent: object
  readonly _actorScope: { -readonly [K in keyof AnyActorScope]: AnyActorScope[K] }
  readonly mailbox: { start(): void }
  _snapshot: AnyMachineSnapshot
  _syncSnapshot: boolean | undefined
  /** Index in {@link phases}. */
  _processingStatus: number
  _send(event: EventObject): void
  _stop(): void
  getSnapshot(): AnyMachineSnapshot
  subscribe(observer: object): unknown
  on: unknown
}

export const phases = ['new', 'running', 'stopped'] as const satisfies readonly ActorState['phase'][]

export interface Child {
  readonly actor: LiveActor
  readonly logic: Logic
  /** The parent actor; `undefined` if that is the node's own machine. */
  readonly parent: Child | undefined
  /** If the child was created in this step, its path is provisional until the step ends. */
  ref: StoredRef
  /** Preferred last segment of its path; `undefined` if the child existed before this step. */
  readonly label: string | undefined
  readonly bound: number | undefined
  readonly syncsSnapshot: boolean
  /** The actor's XState session id, generated on first use. */
  sessionId: string | undefined
  call: Call | undefined
  mayStillSend: number | undefined
}

export const phaseOf = ({ actor }: Child): ActorState['phase'] => phases[actor._processingStatus]

/** The first unused path for a child: `parent/label`, then `parent/label (2)`, and so on. */
export function freePath(parent: Child | undefined, label: string, isTaken: (path: string) => boolean): string {
  const plain = parent ? `${parent.ref.$actor}/${label}` : label
  let path = plain
  for (let number = 2; path === '' || isTaken(path); number++) path = `${plain} (${number})`
  return path
}
