/**
 * Finds the actions of states, the messages that they send and the names that they use. Names of actions are resolved.
 */

import type {
  Effect,
  Implementation,
  ImplementationKind,
  Machine,
  Sending,
  StateNode,
  Transition,
  Use,
} from './machine.js'
import { guardUses } from './reading/effects.js'
import type { Name } from './reading/place.js'

export function implementationOf(machine: Machine, kind: ImplementationKind, name: string): Implementation | undefined {
  return machine.implementations.find((each) => each.kind === kind && each.name.name === name)
}

/** Expands named and enqueued actions into their own effects. */
export function doneBy(machine: Machine, effects: readonly Effect[], within: readonly string[] = []): Effect[] {
  return effects.flatMap((effect) => {
    if (effect.kind === 'enqueue') return doneBy(machine, effect.effects, within)
    if (effect.kind !== 'named') return [effect]
    const { name } = effect.use.name
    // Stop the recursion if an action enqueues itself.
    if (within.includes(name)) return []
    const implementation = implementationOf(machine, 'action', name)
    return implementation ? doneBy(machine, implementation.effects, [...within, name]) : [effect]
  })
}

/** All effects of a state: on entry, on exit and in its own transitions. */
export const effectsOfState = (state: StateNode): Effect[] => [
  ...state.entry,
  ...state.exit,
  ...state.transitions.flatMap(({ actions }) => actions),
]

/** Messages, raised events and observations of a state. The implementations are those of `machine`. */
export function sendingsOf(state: StateNode, machine: Machine = state.machine): Sending[] {
  return doneBy(machine, effectsOfState(state)).filter((effect) => effect.kind === 'send-message')
}

/** Event types that a machine has transitions for, in the order of the text. `*` and `prefix.*` stay as written. */
export function handledTypes(machine: Machine): string[] {
  return [...new Set(eventsOf(transitionsOf(machine)).map(({ name }) => name))]
}

/** True if a descriptor in `on` (`vote`, `vote.*`, `*`) matches an event type. */
export function matchesType(descriptor: string, type: string): boolean {
  if (descriptor === '*' || descriptor === type) return true
  return descriptor.endsWith('.*') && (type === descriptor.slice(0, -2) || type.startsWith(descriptor.slice(0, -1)))
}

/** Names of implementations that effects use, including those within `enqueueActions`. */
function usesIn(effects: readonly Effect[]): Use[] {
  return effects.flatMap((effect): Use[] => {
    if (effect.kind === 'named') return [effect.use]
    if (effect.kind === 'enqueue') return [...usesIn(effect.effects), ...effect.checks.flatMap(guardUses)]
    return 'uses' in effect ? [...effect.uses] : []
  })
}

/** All uses of implementations in a machine: in its states, and in other implementations. */
export function usesOf(machine: Machine): Use[] {
  const { states, implementations } = machine
  return [
    ...states.flatMap((state) => [
      ...usesIn(effectsOfState(state)),
      ...state.transitions.flatMap(({ guard, trigger }) => [...guardUses(guard), ...delayUse(trigger)]),
      ...state.invokes.flatMap(({ src }) => src ?? []),
    ]),
    ...implementations.flatMap(({ guard, effects }) => [...guardUses(guard), ...usesIn(effects)]),
  ]
}

/** The named delay that a trigger uses. Empty for a numeric delay, as in `after: { 100: ... }`. */
const delayUse = (trigger: Transition['trigger']): Use[] =>
  trigger.kind === 'after' && trigger.delay.form !== 'other' && Number.isNaN(Number(trigger.delay.name))
    ? [{ kind: 'delay', name: trigger.delay }]
    : []

export const transitionsOf = ({ states }: Machine): Transition[] => states.flatMap(({ transitions }) => transitions)

/** The event types that transitions wait for. */
export const eventsOf = (transitions: readonly Transition[]): Name[] =>
  transitions.flatMap(({ trigger }) => (trigger.kind === 'event' ? trigger.type : []))

/** Messages, raised events and observations of all states of a machine. */
export const allSendingsOf = (machine: Machine): Sending[] =>
  machine.states.flatMap((state) => sendingsOf(state, machine))

/** All actions of a machine, including those inside `enqueueActions`. */
export function actionsOf({ states, implementations }: Machine): Effect[] {
  const withEnqueued = (effect: Effect): Effect[] =>
    effect.kind === 'enqueue' ? [effect, ...effect.effects.flatMap(withEnqueued)] : [effect]
  return [...states.flatMap(effectsOfState), ...implementations.flatMap(({ effects }) => effects)].flatMap(withEnqueued)
}
