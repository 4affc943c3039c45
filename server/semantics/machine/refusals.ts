/** Tells the errors of a program from those that only a check has. */
import { ProtocolError } from '../../../protocols/model/index.js'
import { isMarkedRefusal } from '../../../protocols/model/refusal.js'
import { isChangeInPlace } from '../values/inPlace/frozen.js'
import { OrderMatters } from '../values/orders.js'
import { ImpureError } from '../values/purity.js'
import { NotPlainError } from '../values/values.js'

/**
 * Would the real program not throw this error? Then it ends the check, and does not give a machine the status `error`.
 * A name that is not defined counts, too, because the program may run in a browser.
 */
export const isRefusal = (error: unknown): boolean =>
  error instanceof ImpureError ||
  error instanceof NotPlainError ||
  error instanceof ProtocolError ||
  error instanceof OrderMatters ||
  error instanceof ReferenceError ||
  isMarkedRefusal(error) ||
  isChangeInPlace(error)
