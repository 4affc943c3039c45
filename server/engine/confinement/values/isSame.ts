import { isOpaque } from '../../../common/util/instances.js'
import { entriesIn, haveSameIndices, itemsIn } from '../../code/items.js'
import { isPlainObject } from '../../code/objects.js'
import type { LastingObjects } from './identity/aliases.js'
import { unchangedMembers } from './memberLists.js'
import { hasSymbolKeys, keysIn } from './orders.js'

/**
 * Does a value equal a canonical one? Only `true` is conclusive: some equal values are not recognised.
 *
 * @param lasting is notified of the objects in the value
 */
export function isSame(value: unknown, canonical: unknown, lasting?: LastingObjects): boolean {
  if (Object.is(value, canonical)) return true
  if (typeof value !== 'object' || typeof canonical !== 'object' || value === null || canonical === null) return false
  if (isOpaque(canonical) || isOpaque(value) || !hasSameParts(value, canonical, lasting)) return false
  lasting?.noteAgain(value, canonical)
  return true
}

/** Do two objects whose parts are canonical have the same canonical form? */
export function hasSameFields(one: object, other: object): boolean {
  if (one === other) return true
  for (const name in one) if (!Object.is(one[name as never], other[name as never])) return false
  const names = Object.keys(one)
  const others = Object.keys(other)
  if (names.length !== others.length || names.some((name, i) => name !== others[i])) return false
  return isRecord(one) && isRecord(other)
}

/** Is the object nothing but its fields? */
export const isRecord = (object: object): boolean => isPlainObject(object) && !isOpaque(object)

function hasSameParts(value: object, canonical: object, lasting: LastingObjects | undefined): boolean {
  if (Array.isArray(value)) {
    if (unchangedMembers(value)?.original === canonical) return true
    if (!Array.isArray(canonical) || !haveSameIndices(value, canonical)) return false
    for (let i = 0; i < value.length; i++) if (!isSame(value[i], canonical[i], lasting)) return false
    return true
  }
  if (value instanceof Set) {
    if (!(canonical instanceof Set) || value.size !== canonical.size) return false
    // Items that are objects are compared by identity.
    for (const item of itemsIn(value)) if (!canonical.has(item)) return false
    return isBare(value, Set.prototype)
  }
  if (value instanceof Map) {
    if (!(canonical instanceof Map) || value.size !== canonical.size) return false
    for (const [key, item] of entriesIn(value))
      if (!canonical.has(key) || !isSame(item, canonical.get(key), lasting)) return false
    return isBare(value, Map.prototype)
  }
  if (!isPlainObject(value) || !isPlainObject(canonical)) return false
  const names = keysIn(value)
  if (names.length !== keysIn(canonical).length || hasSymbolKeys(value)) return false
  for (const name of names) {
    if (!Object.hasOwn(canonical, name) || !isSame(value[name as never], canonical[name as never], lasting))
      return false
  }
  return true
}

const isBare = (value: object, prototype: object): boolean => Object.getPrototypeOf(value) === prototype
