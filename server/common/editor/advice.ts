/** The requests by which the editor follows the advice of a check. */
import type { RequestOf } from './messages.js'

export interface ReportedCheck {
  /** Text of the cell. */
  readonly text: string
  /** Index of the check's report among the cell's reports of checks. A table counts as one. */
  readonly report: number
  /** Their number. `undefined` while the cell runs. */
  readonly reports?: number
  /** In a table, the row of the report. */
  readonly row?: { readonly index: number; readonly protocol: string }
}

export interface AdvisedCheck extends ReportedCheck {
  /** Code of the `tried` hint. */
  readonly code: string
}

export interface FixedCheck extends ReportedCheck {
  /** The properties that it should no longer expect anything of. */
  readonly names: readonly string[]
}

export interface Insertion {
  /** URI of the cell, if it is not that of the check. */
  readonly cell?: string
  readonly offset: number
  readonly text: string
}

export interface Removal {
  readonly offset: number
  readonly length: number
}

/** Returns what to insert; `null` if the call of the check is not known. */
export const insertionsForAdvice: RequestOf<AdvisedCheck, readonly Insertion[] | null> = {
  method: 'protocolNotebook/insertionsForAdvice',
}

/** Returns what to remove from the cell; `null` if the call of the check, or its `expect`, is not known. */
export const removalsOfExpect: RequestOf<FixedCheck, readonly Removal[] | null> = {
  method: 'protocolNotebook/removalsOfExpect',
}
