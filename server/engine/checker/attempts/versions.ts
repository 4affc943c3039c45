/** Tells whether two versions of a protocol differ only in their code, so that their runs can be compared. */
import { isDeepStrictEqual } from 'node:util'
import { mapValues, omit, pickBy } from 'es-toolkit'
import type { Protocol, Role } from '../../../../protocols/model/index.js'
import { asyncTraitsOf } from '../../../../protocols/model/roles/asyncRoles.js'
import { timersOf } from '../../../../protocols/model/validation/machineNames.js'
import { digestOf } from '../../code/digest.js'
import { isObject, isPlainObject } from '../../code/objects.js'

/** All other parts count, so that a new one cannot be forgotten. */
const notCompared = ['declaredAt', 'name', 'identity', 'growing', 'picture', 'with'] as const

/** @param name of the property that is compared @returns the name of a part that differs */
export function differenceBetween(faulty: Protocol, fixed: Protocol, name: string): string | undefined {
  // A fix may bring a timer of its own, such as that of a retry.
  const isOldTimer = (timer: string) =>
    timer in faulty.delays ||
    Object.values(faulty.nodes).some(({ machine }) => timersOf(machine)?.includes(timer) ?? true)
  const partsOf = (protocol: Protocol): Record<string, unknown> => ({
    ...omit(protocol, notCompared),
    nodes: mapValues(protocol.nodes, environmentOf),
    delays: pickBy(protocol.delays, (_, timer) => isOldTimer(String(timer))),
    properties: { ...protocol.properties[name], declaredAt: undefined },
  })
  const [before, after] = [faulty, fixed].map(partsOf)
  return Object.keys(before).find((part) => !isDeepStrictEqual(comparable(before[part]), comparable(after[part])))
}

/** A handler's failed calls are faults, although its machine declares them. */
const environmentOf = (role: Role): object => ({
  ...omit(role, ['machine', 'durable', 'effects', 'runs']),
  count: role.count ?? 1,
  failures: asyncTraitsOf(role.machine)?.handler?.maxFailures || undefined,
})

/** A cell that runs again makes new functions, so they count by their text and by what they close over. */
function comparable(value: unknown): unknown {
  if (!isObject(value)) return value
  if (Array.isArray(value)) return value.map(comparable)
  if (typeof value === 'function' || !isPlainObject(value)) return digestOf([value])
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, part]) => (part === undefined ? [] : [[key, comparable(part)]])),
  )
}
