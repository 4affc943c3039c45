/** The request by which the editor follows the advice of an `unknown`. */
import type { RequestOf } from './messages.js'

export interface AdvisedCheck {
  /** Text of the cell. */
  readonly text: string
  /** Code of the `tried` hint. */
  readonly code: string
  /** Index of the check's report among the cell's reports of checks, and their number. */
  readonly report: number
  readonly reports: number
}

export interface Insertion {
  readonly offset: number
  readonly text: string
}

/** Returns what to insert into the cell; `null` if the call of the check is not known. */
export const insertionsForAdvice: RequestOf<AdvisedCheck, readonly Insertion[] | null> = {
  method: 'protocolNotebook/insertionsForAdvice',
}
