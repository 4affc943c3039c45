/** Decides whether the values that some code gets must trap writes, or need only be frozen. */

import { isProtocol, type Machines, type Protocol } from '../../../../protocols/model/index.js'
import { asyncTraitsOf } from '../../../../protocols/model/roles/asyncRoles.js'
import { mayHideWrites } from '../../../code/silentWrites.js'
import { inspect } from '../../../code/standIns.js'
import { memoize } from '../../../code/syntax.js'
import { currentHold } from '../../patches.js'
import { CanonicalValues } from '../values.js'

/** What is known of the code, for one check only: between two checks, the user may change what a function captures. */
let known = { hold: -1, harmless: new WeakSet<object>(), others: new WeakSet<object>() }

/** @param code machines, specifications, or anything else that leads to the functions */
export function needsTraps(...code: readonly unknown[]): boolean {
  const hold = currentHold()
  if (hold === undefined || hold !== known.hold)
    known = { hold: hold ?? -1, harmless: new WeakSet(), others: new WeakSet() }
  const { harmless, others } = known
  return code.some((part) => {
    if (others.has(part as object)) return true
    if (!inspect(() => mayHideWrites([part], harmless))) return false
    others.add(part as object)
    return true
  })
}

/** A table for the values that only this code gets. */
export const valuesFor = (...code: readonly unknown[]): CanonicalValues =>
  new CanonicalValues(undefined, needsTraps(...code))

const specNeedsTraps = memoize((spec: object) => needsTraps(spec))

/** A specification may judge thousands of small histories, so outside of a check it is read only once. */
export const valuesForSpec = (spec: object): CanonicalValues =>
  currentHold() === undefined ? new CanonicalValues(undefined, specNeedsTraps(spec)) : valuesFor(spec)

/** The parts of a protocol whose functions may get its values, or put a function into them. */
export function codeOf(protocol: Protocol): unknown[] {
  const { nodes, properties, with: _, picture: __, ...options } = protocol as Protocol<Machines>
  // Handlers and services work on copies.
  const roles = Object.values(nodes).flatMap(({ machine, ...role }) => [
    asyncTraitsOf(machine) ? machine.config.context : machine,
    role,
  ])
  // A derived protocol may refer to the one that it is made from.
  const others = Reflect.ownKeys(options).flatMap((key) => {
    const option: unknown = Reflect.get(options, key)
    return isProtocol(option) ? codeOf(option) : [option]
  })
  return [...roles, ...Object.values(properties), ...others]
}
