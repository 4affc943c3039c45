/** Determines whether two versions of a protocol differ only in their code, so that their runs can be compared. */
import { isDeepStrictEqual } from 'node:util'
import { mapValues, omit, pickBy } from 'es-toolkit'
import type { Protocol, Role } from '../../../../protocols/model/index.js'
import { asyncTraitsOf } from '../../../../protocols/model/roles/asyncRoles.js'
import { timersOf } from '../../../../protocols/model/validation/machineNames.js'
import { digestOf } from '../../code/digest.js'
import { isObject, isPlainObject } from '../../code/objects.js'

/** The protocol fields that the comparison ignores. All others are compared, so a new field cannot be forgotten. */
const ignoredProtocolFields = ['declaredAt', 'name', 'identity', 'growing', 'picture', 'with'] as const

/** The name of a protocol field that differs, if any. @param name the property being compared */
export function differenceBetween(faulty: Protocol, fixed: Protocol, name: string): string | undefined {
  // A fix may add a timer, such as one for retries, so only the old timers are compared.
  const isOldTimer = (timer: string) =>
    timer in faulty.delays ||
    Object.values(faulty.nodes).some(({ machine }) => timersOf(machine)?.includes(timer) ?? true)
  const partsOf = (protocol: Protocol): Record<string, unknown> => ({
    ...omit(protocol, ignoredProtocolFields),
    nodes: mapValues(protocol.nodes, environmentOf),
    delays: pickBy(protocol.delays, (_, timer) => isOldTimer(String(timer))),
    properties: { ...protocol.properties[name], declaredAt: undefined },
  })
  const [before, after] = [faulty, fixed].map(partsOf)
  return Object.keys(before).find((part) => !isDeepStrictEqual(comparable(before[part]), comparable(after[part])))
}

/** A role's declaration without its code, but with the budget for failing calls that its machine declares. */
const environmentOf = (role: Role): object => ({
  ...omit(role, ['machine', 'durable', 'effects', 'runs']),
  count: role.count ?? 1,
  failures: asyncTraitsOf(role.machine)?.handler?.maxFailures || undefined,
})

/** Rerunning a cell creates new function objects, so functions are compared by source text and captured values. */
function comparable(value: unknown): unknown {
  if (!isObject(value)) return value
  if (Array.isArray(value)) return value.map(comparable)
  if (typeof value === 'function' || !isPlainObject(value)) return digestOf([value])
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, part]) => (part === undefined ? [] : [[key, comparable(part)]])),
  )
}
