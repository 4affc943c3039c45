/** Distinguishes errors that the real program would throw from *refusals*, which arise only in a check. */
import { ProtocolError } from '../../../protocols/model/index.js'
import { isMarkedBug, isMarkedRefusal } from '../../../protocols/model/refusal.js'
import { IdentityError } from '../values/identity/culprit.js'
import { isChangeInPlace } from '../values/inPlace/frozen.js'
import { OrderMatters } from '../values/orders.js'
import { ImpureError } from '../values/purity.js'
import { NotPlainError } from '../values/values.js'

/**
 * Does this error arise only in a check? Then it aborts the check instead of giving the machine the status `error`. A
 * `ReferenceError` counts too, because the program may be meant for a browser.
 */
export const isRefusal = (error: unknown): boolean =>
  error instanceof ImpureError ||
  error instanceof NotPlainError ||
  error instanceof ProtocolError ||
  error instanceof OrderMatters ||
  error instanceof ReferenceError ||
  isMarkedRefusal(error) ||
  isChangeInPlace(error)

/** Has a check aborted because the user's code throws or misbehaves, and not because the checker cannot model it? */
export function showsBug(error: unknown): boolean {
  if (isMarkedBug(error)) return true
  if (error instanceof ProtocolError && 'cause' in error) return showsBug(error.cause)
  return !isRefusal(error) && !(error instanceof IdentityError)
}
