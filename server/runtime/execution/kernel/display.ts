/** Makes the output that shows a value below its cell. */

import { types } from 'node:util'
import { isProtocol } from '../../../../protocols/model/index.js'
import { logReportOf } from '../../../common/exchange/logs/logTrace.js'
import { isPlot } from '../../../common/plots/index.js'
import { textOfReport } from '../../../common/text/index.js'
import type { SystemLog } from '../../../common/wire/log.js'
import {
  type CellOutput,
  type OutputKind,
  outputKinds,
  type ReportOutput,
  type Reports,
} from '../../../common/wire/output.js'
import { isObject } from '../../../common/wire/text/values.js'
import type { ValueOutput } from '../../../common/wire/value/display.js'
import { protocolCard } from '../../../engine/checker/index.js'
import { runTo } from '../../../engine/traces/writer.js'
import { fieldOf, typeOf } from '../values/summary.js'
import { type Variables, valueOutputOf } from '../values/valueOutput.js'
import { cellErrorOf } from './stacks.js'

/** Result of `check`, `frontier`, `simulate`, `sweep` or `explore`. */
export type Report = {
  [Kind in OutputKind]: (typeof outputKinds)[Kind]['isResult'] extends true ? Reports[Kind] : never
}[OutputKind]

/** Outputs that show a value. */
export type ShownOutput = ReportOutput | ValueOutput

/**
 * Output for a value. A protocol is shown as its card, a report as a table with its traces, plots and logs as drawings,
 * and any other value by its display.
 *
 * @param variables give a machine its name
 */
export function outputOf(value: unknown, variables: Variables = () => []): ShownOutput {
  if (!types.isProxy(value) && isProtocol(value)) return shown('protocol', protocolCard(value))
  if (isReport(value)) return shown(value.type, value)
  if (typeOf(value) && isLog(value)) return shown('logReport', logReportOf(value))
  const plots = Array.isArray(value) && typeOf(fieldOf(value, 0)) ? value : [value]
  if (typeOf(plots[0]) && plots.every(isPlot)) return shown('plots', { type: 'plots', version: 1, plots })
  return valueOutputOf(value, variables)
}

/** The error that ends a cell, below the run that leads to it, if a step has thrown it. */
export function outputsOfError(thrown: unknown): CellOutput[] {
  const error = { type: 'error', error: cellErrorOf(thrown) } as const
  const trace = runTo(thrown)
  if (!trace) return [error]
  const { property: file, steps } = trace
  return [shown('logReport', { type: 'logReport', version: 1, file, entries: steps.length, trace }), error]
}

const shown = <Kind extends OutputKind>(type: Kind, report: Reports[Kind]): ReportOutput =>
  ({ type, report, text: textOfReport(type, report) }) as ReportOutput

/** True for the results of `check`, `frontier`, `simulate`, `sweep` and `explore`. */
export function isReport(value: unknown): value is Report {
  const type = typeOf(value)
  return typeof type === 'string' && Object.hasOwn(outputKinds, type) && outputKinds[type as OutputKind].isResult
}

/** True for the result of `openLog`. */
const isLog = (value: unknown): value is SystemLog => isObject(value) && value.type === 'log' && value.version === 1
