/** Evaluates guards as XState does. Names and combinations are followed here, and all else is left to XState. */
import { type AnyMachineSnapshot, and, type EventObject, not, or } from 'xstate'

interface Guard {
  (args: object, params: undefined): unknown
  check?(snapshot: AnyMachineSnapshot, args: object, guard: Guard): boolean
  readonly guards: readonly unknown[]
}

const [ofAnd, ofOr, ofNot] = [and([]), or([]), not('')].map((guard) => (guard as unknown as Guard).check)

export function isGuardTrue(given: unknown, snapshot: AnyMachineSnapshot, event: EventObject): boolean {
  const guard = (typeof given === 'string' ? snapshot.machine.implementations.guards[given] : given) as Guard
  if (typeof guard !== 'function') return askXState(given, snapshot, event)
  const { check } = guard
  if (check === undefined) return Boolean(guard({ context: snapshot.context, event }, undefined))
  if (check === ofNot) return !isGuardTrue(guard.guards[0], snapshot, event)
  if (check !== ofAnd && check !== ofOr) return askXState(guard, snapshot, event)
  const decisive = check === ofOr
  for (const member of guard.guards) if (isGuardTrue(member, snapshot, event) === decisive) return decisive
  return !decisive
}

/** XState does not export its own function for this from its main module. */
function askXState(guard: unknown, snapshot: AnyMachineSnapshot, event: EventObject): boolean {
  const all = and([guard as never]) as unknown as Guard
  return all.check!(snapshot, { context: snapshot.context, event }, all)
}
