/**
 * Classifies actor logic (machine, promise, callback, ...). Custom logic with a `start` counts as a callback, and never
 * runs.
 */
import type { AnyActorLogic, AnyStateMachine } from 'xstate'
import { unlessThrown } from '../../../common/wire/errors.js'
import { isMachine } from '../../code/objects.js'
import { stateNodes } from '../../confinement/effects/stateNodes.js'
import type { ActorKind } from './tree.js'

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

export function kindOf(logic: AnyActorLogic): ActorKind {
  if (!kinds.has(logic)) kinds.set(logic, probe(logic))
  return kinds.get(logic) as ActorKind
}

/** XState does not label its logics, so they are told apart by the events that change their snapshots. */
function probe(logic: AnyActorLogic): ActorKind {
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
