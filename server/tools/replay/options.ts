/** Options of `replay`. */

import type { RunStep } from '../../../protocols/model/index.js'
import { byName, listOf, type Names, type Shape, whole } from '../../../protocols/model/validation/shape.js'
import { validateOptions } from '../../../protocols/model/validation/validation.js'
import type { Verdict } from '../../common/wire/report.js'
import { runStep } from '../../engine/following/index.js'
import { verdict } from '../../engine/properties/index.js'
import type { taken } from './claims.js'

/** Expected verdicts on a run. */
export interface ReplayOptions<P extends string = string> {
  /** Expected verdict for each property. Default: the run can be taken, and it violates no property. */
  readonly expect?: { readonly [K in P | typeof taken | 'no unhandled error']?: Verdict }
  /** Length of a tick in milliseconds, if the steps are those of a trace with a finer one than the protocol's. */
  readonly tick?: number
}

/** Accepts any name. Only the author's log or protocol knows which exist. */
export const any: Names = { known: undefined, lack: '' }

/** Expected verdicts. Whether the properties exist is checked after the run has been followed. */
export const expect: Shape<{ readonly [name: string]: Verdict | undefined }> = byName(any, verdict)

/** @throws ProtocolError for the first fault in the steps of a run or the options */
export function validateReplay(steps: readonly RunStep[], options: ReplayOptions): void {
  validateOptions('replay', { steps }, { steps: { needed: listOf(runStep) } })
  validateOptions<ReplayOptions>('replay', options, { expect, tick: whole(1) })
}
