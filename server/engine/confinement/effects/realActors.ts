/**
 * Guards the application's own actors, which a step may reach through a variable, an input or its context. An event or a
 * listener that they got in one explored run would stay attached. Reading their snapshots is harmless.
 */
import { types } from 'node:util'
import { engineName } from '../../code/standIns.js'
import { addPatches, wrapping } from '../patches.js'
import type { WorldGuard } from './worldGuard.js'

interface Actor {
  readonly _parent?: Actor
}

type Method = (this: Actor, ...args: unknown[]) => unknown

/** All that changes an actor passes through these. `send` is bound to each actor, so it cannot be patched. */
const changingMethods = ['_send', 'start', '_stop', 'subscribe', 'on']

/** The root actors that checked code has made for itself. */
const made = new WeakSet<Actor>()
const guardedPrototypes = new WeakSet<object>()

/** The root of a node's children is the engine's stand-in for the node. */
const isReal = (actor: Actor): boolean =>
  actor._parent ? isReal(actor._parent) : !(engineName in actor) && !made.has(actor)

/** Has a node invoked or spawned it? */
export const isChildOfNode = ({ _parent }: Actor): boolean =>
  _parent !== undefined && (engineName in _parent || isChildOfNode(_parent))

/** Is a value `Actor.prototype` of some copy of XState? */
export const isActorPrototype = (value: object): boolean =>
  !types.isProxy(value) && Object.hasOwn(value, '_initState') && Object.hasOwn(value, '_send')

export function guardActors(prototype: object, guard: WorldGuard): void {
  if (guardedPrototypes.has(prototype)) return
  guardedPrototypes.add(prototype)
  const before = (keys: readonly string[], notice: (actor: Actor) => void) =>
    wrapping<Method>(
      prototype,
      keys,
      (real) =>
        function (...args) {
          if (guard.isOfModel) notice(this)
          return real.apply(this, args)
        },
    )
  addPatches([
    // The constructor calls this.
    ...before(['_initState'], (actor) => actor._parent ?? made.add(actor)),
    ...before(changingMethods, (actor) => isReal(actor) && guard.block('Using a real actor')),
  ])
}
