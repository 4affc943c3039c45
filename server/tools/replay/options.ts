/** Options of `replay` and `conforms`. */

import { type Machines, type RunStep, type RunStepKind, runStepKinds } from '../../../protocols/model/index.js'
import {
  byName,
  call,
  type Fields,
  limit,
  listOf,
  type Names,
  object,
  oneOf,
  type Shape,
  signal,
  text,
  whole,
} from '../../../protocols/model/validation/shape.js'
import { validateOptions } from '../../../protocols/model/validation/validation.js'
import type { LogProgress } from '../../common/wire/progress.js'
import type { Verdict } from '../../common/wire/report.js'
import { runStep } from '../../engine/following/index.js'
import { verdict } from '../../engine/properties/index.js'
import type { explains, taken } from './claims.js'
import type { LogNames, LogReading } from './logSteps.js'

/** Expected verdicts on a run. */
export interface ReplayOptions<P extends string = string> {
  /** Expected verdict for each property. Default: the run can be taken, and it violates no property. */
  readonly expect?: { readonly [K in P | typeof taken | 'no unhandled error']?: Verdict }
  /** Length of a tick in milliseconds, if the steps are those of a trace with a finer one than the protocol's. */
  readonly tick?: number
}

/** Options for checking a log against a protocol. */
export interface LogOptions<P extends string = string, R extends Machines = Machines> extends LogReading<R> {
  /**
   * Expected verdict for each property, and for whether the log is a behaviour of the model. Default: the log conforms,
   * and violates no property.
   */
  readonly expect?: { readonly [K in P | typeof taken | typeof explains]?: Verdict }
  /**
   * Kinds of steps that may have happened without an entry in the log. Default: those that no node notices, which are
   * losses, partitions and their end, and the passing of time.
   */
  readonly hidden?: readonly RunStepKind[]
  /**
   * Order of the entries. Default: `'hosts'`.
   *
   * - `'hosts'`: if a system's log cannot have happened in the written order, other orders are tried. Each host's
   *   entries keep their order, and causes come before their effects.
   * - `'written'`: the log happened in the written order, for example because one clock stamped all entries.
   *
   * ITF traces and lists of entries always happen in the written order.
   */
  readonly order?: 'hosts' | 'written'
  /**
   * Largest number of states to follow, over all entries. Default: 200,000, or 20 for each
   * entry of the log if that is more.
   */
  readonly states?: number
  /** Aborts the check. For a live log it only stops the reading, and the report says how far the log was checked. */
  readonly signal?: AbortSignal
  /** Called periodically while a live log is being checked. */
  readonly progress?: (progress: LogProgress) => void
}

// Validation of the arguments of `replay` and `conforms`.

/** Accepts any name. Only the author's log or protocol knows which exist. */
const any: Names = { known: undefined, lack: '' }

/** Expected verdicts. Whether the properties exist is checked after the run has been followed. */
const expect: Shape<{ readonly [name: string]: Verdict | undefined }> = byName(any, verdict)

/** @throws ProtocolError for the first fault in the steps of a run or the options */
export function validateReplay(steps: readonly RunStep[], options: ReplayOptions): void {
  validateOptions('replay', { steps }, { steps: { needed: listOf(runStep) } })
  validateOptions<ReplayOptions>('replay', options, { expect, tick: whole(1) })
}

const names: Fields<LogNames> = {
  nodes: byName(any, text),
  messages: byName(any, text),
  timers: byName(any, text),
  states: byName(any, text),
}

/** @throws ProtocolError for the first fault in the options */
export const validateReading = (options: LogOptions): void =>
  validateOptions<LogOptions>('conforms', options, {
    names: object(names),
    entry: call,
    expect,
    hidden: listOf(oneOf(...runStepKinds)),
    order: oneOf('hosts', 'written'),
    states: limit,
    signal,
    progress: call,
  })
