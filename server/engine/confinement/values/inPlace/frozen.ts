/** Detects when a step mutates a frozen value, which several states share. */
import { isBytes } from '../../../code/objects.js'
import { isObject, partsOf } from '../identity/parts.js'
import { lend, refusals } from './traps.js'

/** Matches the errors that V8 throws when a frozen value is changed. */
const changesFrozen =
  /^Cannot (assign to read only|add|delete|define|redefine) property|is not extensible|trap returned falsish/

export const isChangeInPlace = (error: unknown): boolean =>
  error instanceof TypeError && (refusals.has(error) || changesFrozen.test(error.message))

/** Why a change in place is refused even on a copy. */
export const sharedObject =
  'A check follows a change in place only in the context of a node, and only if nothing else may hold the same ' +
  'object, such as a constant, a timer or a child. Use assign with a copy.'

/** Says that a step has had the binary data in a value. It cannot be frozen, so it is compared after any code. */
export function lendBytes(value: unknown): void {
  if (!isObject(value)) return
  if (isBytes(value)) lend(value)
  else for (const part of partsOf(value)) lendBytes(part)
}
