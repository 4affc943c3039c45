/** The logics of a role's actors: their kinds, their names, and what the protocol declares about them. */
import type { AnyActorLogic, AnyMachineSnapshot, AnyStateMachine } from 'xstate'
import type { ActorOptions, Role } from '../../../../protocols/model/index.js'
import { getOrMake } from '../../../common/util/collections.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { isMachine } from '../../code/objects.js'
import { stateNodes } from '../../confinement/effects/stateNodes.js'
import { given } from '../../confinement/values/instances/opaque.js'
import { ImpureError } from '../../confinement/values/purity.js'
import { checkAfter } from '../machine/delays.js'
import { type ActorKind, namesOfMachines } from './tree.js'

/** An actor logic at one position in the actor tree. */
export interface Logic {
  /** Identifies the logic. It is stable across threads. */
  readonly key: string
  /** Name under which `actors` declares it, such as `job.step`. */
  readonly name: string
  /** Name of the entry that has its `calls`. The last part is the type of its request. */
  readonly callName: string
  readonly kind: ActorKind
  /** The actor's entry in the protocol's `actors`; `undefined` if it has none. */
  readonly options: ActorOptions | undefined
  /** The logic that is executed (for a machine, its prepared copy); `undefined` if its body never runs. */
  readonly runs: AnyActorLogic | undefined
  /** Its name in the `actors` of its parent's machine. */
  readonly src: string | undefined
  /** The user's logic. */
  readonly source: AnyActorLogic
  /** For a machine: its snapshots, by `ChartState.key`. Only their active states and history are used. */
  readonly charts: Map<string, AnyMachineSnapshot>
}

/** How an actor is started. */
export interface Origin {
  readonly logic: AnyActorLogic
  /** Its name in the `actors` of its parent's machine. */
  readonly src: string | undefined
  /** The id that the user has given it. */
  readonly id: string | undefined
  /** Key of the state that invokes it; `undefined` if it is spawned. */
  readonly state: string | undefined
}

/** A fingerprint of an unnamed logic that does not depend on the order of discovery. */
const outlineOf = (logic: AnyActorLogic): string =>
  isMachine(logic)
    ? stateNodes(logic.root)
        .map(({ id, transitions }) => `${id} ${[...transitions.keys()]}`)
        .join()
    : String(logic.config ?? logic.transition)

/** The kind of stub that replaces a logic. Promises and observables keep their kind; otherwise the options decide. */
function declaredKind(kind: ActorKind, { resolves, calls, sends }: ActorOptions = {}): ActorKind {
  if (kind === 'promise' || kind.endsWith('observable')) return kind
  const settles = kind !== 'callback' || resolves !== undefined || calls !== undefined
  return settles && !sends ? 'promise' : 'callback'
}

/** The entry for one id keeps the `calls` of the entry for its `src`, unless it says what else settles the actor. */
function withCalls(own: ActorOptions | undefined, general: ActorOptions | undefined): ActorOptions | undefined {
  const isSettled = own?.calls !== undefined || own?.resolves || own?.hangs || own?.sends
  return isSettled || general?.calls === undefined ? own : { ...own, calls: general.calls }
}

export class Logics {
  readonly #byKey = new Map<string, Logic>()
  /** The calls whose input has replaced the actor's name as the type of the message. */
  readonly renamedCalls = new Map<string, { readonly name: string; readonly type: string; readonly to: string }>()
  /** Types of the replies that have settled a call. */
  readonly replyTypes = new Set<string>()
  /** Prefixes of the fresh names that nodes of the role have used: see names.ts. */
  readonly prefixes = new Set<string>()
  /** True if an actor declares `listens`, so that messages reach the role's nodes only through listening actors. */
  readonly listens: boolean
  /** Class of XState's actors, known once a child has been made. */
  Actor: (new (logic: object, options: object) => object) | undefined

  /**
   * @param parent where `sendParent` of the node's own machine goes
   * @param prepare prepares the machine of a child; its `name` is {@link Logic.name}
   */
  constructor(
    readonly declared: Readonly<Record<string, ActorOptions | undefined>>,
    readonly parent: string | undefined,
    readonly prepare: (machine: AnyStateMachine, name: string) => AnyStateMachine,
    readonly system: Role['system'] = {},
    /** Is it the name of a role with `count: 0`, or of a node that this role would have? */
    readonly isLeftOut: (name: string) => boolean = () => false,
  ) {
    for (const options of Object.values(declared))
      given([options?.resolves, options?.rejects, options?.sends].filter(Array.isArray))
    this.listens = Object.values(declared).some((options) => options?.listens)
  }

  /**
   * Has a node of the role had a child or generated an id? Then its steps have no code path.
   */
  get areUsed(): boolean {
    return this.Actor !== undefined || this.listens || this.prefixes.size > 0
  }

  /** May an actor of the role call this node? */
  mayCall(node: string): boolean {
    return Object.values(this.declared).some(
      (options) => typeof options?.calls === 'function' || options?.calls === node,
    )
  }

  /** All logics seen so far. */
  get all(): readonly Logic[] {
    return [...this.#byKey.values()]
  }

  at(key: string): Logic {
    return this.#byKey.get(key) as Logic
  }

  /**
   * @param parent `undefined` for a child of the node's own machine
   * @throws ImpureError if a step has made the machine
   */
  of(origin: Origin, parent: Logic | undefined): Logic {
    const { logic: source, src, id, state } = origin
    const kind = getOrMake(kinds, source, () => kindOf(source))
    const machineId = isMachine(source) && !state ? source.config.id : undefined
    const names = [src, machineId, id, state, 'anonymous'].flatMap((name) =>
      name === undefined ? [] : [parent ? `${parent.name}.${name}` : name],
    )
    // An id is more specific than a src.
    const byId = id !== undefined && (parent ? `${parent.name}.${id}` : id)
    const name = [byId || names[0], ...names].find((name) => Object.hasOwn(this.declared, name)) ?? names[0]
    const options = withCalls(this.declared[name], this.declared[names[0]])
    const isStub = [options?.resolves, options?.rejects, options?.calls, options?.sends].some(Boolean)
    const runs = (kind === 'machine' || kind === 'transition') && !isStub
    const key = JSON.stringify([parent?.key, name, kind, runs ? (src ?? outlineOf(source)) : ''])
    const known = this.#byKey.get(key)
    if (known && (!runs || known.source === source)) return known
    if (known) {
      throw new ImpureError(
        `the logic of the actor "${name}" is created inside a step, or two different ones have this name. Create it once, ` +
          'give it a name in setup({ actors }), and pass its data as input.',
      )
    }
    const logic: Logic = {
      key,
      name,
      callName: options === this.declared[name] ? name : names[0],
      kind: runs ? kind : declaredKind(kind, options),
      options,
      runs: runs ? this.#runnable(source, name) : undefined,
      src,
      source,
      charts: new Map(),
    }
    this.#byKey.set(key, logic)
    return logic
  }

  #runnable(source: AnyActorLogic, name: string): AnyActorLogic {
    if (!isMachine(source)) return source
    checkAfter(name, source)
    const prepared = this.prepare(source, name)
    namesOfMachines.set(prepared, name)
    return prepared
  }
}

const kinds = new WeakMap<object, ActorKind>()

/** Stands for an actor that a machine invokes by name, and that the application provides later. */
const placeholder = (kind: ActorKind): object => {
  const logic = {}
  kinds.set(logic, kind)
  return logic
}

/** Placeholders for the actors that a machine invokes but does not have. XState would start nothing. */
export function missingActors({ root, implementations }: AnyStateMachine): Record<string, object> {
  const missing = stateNodes(root)
    .flatMap(({ invoke }) => invoke)
    .filter(({ src }) => typeof src === 'string' && !src.startsWith('xstate.invoke.') && !implementations.actors[src])
  const isAwaited = (name: unknown) => missing.some(({ src, onDone }) => src === name && onDone !== undefined)
  return Object.fromEntries(missing.map(({ src }) => [src, placeholder(isAwaited(src) ? 'promise' : 'callback')]))
}

/**
 * XState does not label its logics, so they are told apart by the events that change their snapshots. Custom logic with
 * a `start` counts as a callback, and never runs.
 */
function kindOf(logic: AnyActorLogic): ActorKind {
  if (isMachine(logic)) return 'machine'
  if (!logic.start) return 'transition'
  const changesOn = (type: string): boolean => {
    const before = { status: 'active' }
    return unlessThrown(() => logic.transition(before, { type, data: 0 }, {} as never) !== before) ?? false
  }
  if (changesOn('xstate.promise.resolve')) return 'promise'
  if (changesOn('xstate.observable.next')) return 'observable'
  return changesOn('xstate.observable.complete') ? 'event observable' : 'callback'
}
