/** `conforms`: is the log of a system a run of the protocol? If not, where does it differ? */
import { type Machines, type Protocol, type RunStepKind, runStepKinds } from '../../../protocols/model/index.js'
import {
  byName,
  call,
  type Fields,
  limit,
  listOf,
  object,
  oneOf,
  signal,
  text,
} from '../../../protocols/model/validation/shape.js'
import { validateOptions } from '../../../protocols/model/validation/validation.js'
import type { SystemLog } from '../../common/report/log.js'
import type { LogProgress } from '../../common/report/progress.js'
import type { CheckReport, Verdict } from '../../common/report/report.js'
import { printable } from '../../common/text/index.js'
import { unnoticed } from '../../engine/following/index.js'
import type { explains, taken } from '../../tools/replay/claims.js'
import type { LoggedFact, LogNames, LogReading } from '../../tools/replay/logSteps.js'
import { any, defaultStates, expect, judged, placing, taskOfLog } from '../../tools/replay/replayRun.js'
import { followLog, type GrowingLog } from './growing/followLog.js'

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

/**
 * Checks whether the log of a real system is a behaviour of the protocol. If it is not, the report names the first
 * entry that the protocol does not allow, and what the protocol could have done there. Operations that the log records
 * are judged by the protocol's consistency models, such as `linearizable`.
 *
 * A log that grows is followed until it shows something wrong, or until the signal ends the reading.
 *
 * @param log result of `openLog`, or entries in the order in which they happened; an entry may leave out what the log
 *   does not say
 * @throws ProtocolError when an entry makes no sense, or a machine or a property is at fault
 * @example await conforms(raft, await openLog('run.jsonl'), { names: { nodes: { 'db-0': 'server1' } } })
 * @example await conforms(raft, [{ at: 'server1', state: 'candidate', context: { term: 1 } }])
 */
export async function conforms<R extends Machines, P extends string>(
  protocol: Protocol<R, P>,
  log: readonly LoggedFact[] | SystemLog | GrowingLog,
  options: LogOptions<NoInfer<P>, NoInfer<R>> = {},
): Promise<CheckReport> {
  validateReading(options as LogOptions)
  const { hidden = unnoticed, expect = {}, order = 'hosts' } = options
  const callers = new Error().stack ?? ''
  const given = protocol as unknown as Protocol
  if ('type' in log && log.type === 'growingLog') {
    const how = { hidden, ignoresCopies: true, states: options.states ?? defaultStates, reorders: order === 'hosts' }
    const { progress = () => {}, signal = new AbortController().signal } = options
    const reading = options as LogReading
    const growing = { protocol: given, log, reading, how, expect, signal, progress }
    return placing(given, callers, () => followLog(growing)).then(printable)
  }
  const task = taskOfLog(given, log, { ...(options as LogOptions), hidden, order })
  const report = await placing(task.protocol, callers, () => judged(task))
  return printable(
    'type' in log && log.warnings ? { ...report, warnings: [...log.warnings, ...(report.warnings ?? [])] } : report,
  )
}

const names: Fields<LogNames> = {
  nodes: byName(any, text),
  messages: byName(any, text),
  timers: byName(any, text),
  states: byName(any, text),
}

/** @throws ProtocolError for the first fault in the options */
const validateReading = (options: LogOptions): void =>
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
