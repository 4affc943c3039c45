/** Makes the output that shows a value: below its cell, or as text for programs and tests. */
import { inspect, types } from 'node:util'
import type { AnyStateMachine } from 'xstate'
import { isProtocol } from '../../../../protocols/model/index.js'
import { logReportOf } from '../../../common/exchange/logs/logTrace.js'
import { isPlot } from '../../../common/plots/index.js'
import { type Datum, type Form, isCompound, type ValueOutput } from '../../../common/report/display.js'
import type { SystemLog } from '../../../common/report/log.js'
import {
  type CellOutput,
  type OutputKind,
  outputKinds,
  type ReportOutput,
  type Reports,
} from '../../../common/report/output.js'
import { displayText, formText, plain, textOfReport, widest } from '../../../common/text/index.js'
import {
  limited,
  lineColumns,
  lineOf,
  maxTextDepth,
  maxTextLength,
  notationOf,
} from '../../../common/wording/notation.js'
import { isObject } from '../../../common/wording/values.js'
import { checkTableOfResult, protocolCard, type RowReports } from '../../../engine/checker/index.js'
import { outlineOf } from '../../../engine/traces/index.js'
import { runTo } from '../../../engine/traces/writer.js'
import { datumOf } from '../values/datum.js'
import { fieldOf, idOf, isMachine, summaryOf, typeOf } from '../values/summary.js'
import { tableOf } from '../values/table.js'
import { cellErrorOf } from './stacks.js'

/** Result of `check`, `frontier`, `simulate`, `sweep` or `explore`. */
export type Report = {
  [Kind in OutputKind]: (typeof outputKinds)[Kind]['isResult'] extends true ? Reports[Kind] : never
}[OutputKind]

/** Outputs that show a value. */
type ShownOutput = ReportOutput | ValueOutput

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

/**
 * Shows a value. In a notebook the value appears below the cell: a protocol as a card, a report as a drawing. Any other
 * program prints it to the console as text.
 *
 * @example show(raft)
 */
export function show(value: unknown): void {
  const output = outputOf(checkTableOfResult(value) ?? value)
  console.log(output.type === 'value' ? displayText(output) : output.text)
}

/**
 * Fails a test unless every property of a report has its expected verdict: `holds`, or what the option `expect` says.
 * It works in any test runner.
 *
 * @throws Error with the reason and the diagram of each violation
 * @example assertExpected(await check(raft))
 */
export function assertExpected(result: { readonly asExpected: boolean } | RowReports): void {
  const report = checkTableOfResult(result) ?? result
  if (!isReport(report) || typeof report.asExpected !== 'boolean')
    throw new TypeError('assertExpected takes a report with verdicts, as in assertExpected(await check(model)).')
  if (report.asExpected) return
  const error = new Error(textOfReport(report.type, report, { style: plain, width: widest, verbose: false }))
  // Test runners quote the code at the first frame.
  Error.captureStackTrace(error, assertExpected)
  throw error
}

/** The variables of a notebook, as pairs of a name and a value. The nearest come first. */
type Variables = () => readonly (readonly [string, unknown])[]

export function valueOutputOf(value: unknown, variables: Variables): ValueOutput {
  const output = (text: string, form?: Form): ValueOutput => ({
    type: 'value',
    text,
    ...(form && { display: { ...form, text: formText(form) } }),
  })
  const printed = () => limited(inspect(value, { maxStringLength: maxTextLength, breakLength: lineColumns }))
  if (typeof value === 'string') return output(printed(), { form: 'text', text: limited(value) })
  // Inside other data, an error is shown without its stack.
  if (types.isNativeError(value)) return output(printed())
  const nameOf = (machine: AnyStateMachine) => machineName(machine, variables)
  const datum = datumOf(value, (part) => summaryOf(part, nameOf))
  if (!isMachine(value)) return output(notationOf(datum), formOf(datum))
  return output(notationOf(datum), { form: 'machine', name: nameOf(value) ?? 'machine', outline: outlineOf(value) })
}

function formOf(root: Datum): Form | undefined {
  if (!isCompound(root)) return undefined
  const table = tableOf(root)
  if (table) return { form: 'table', ...table }
  const line = lineOf(root)
  return line.length > lineColumns || line !== lineOf(root, maxTextDepth) ? { form: 'tree', root } : undefined
}

/** The variable that holds a machine, or else the machine whose `provide` has made it, or else its id. */
function machineName(machine: AnyStateMachine, variables: Variables): string | undefined {
  const all = variables()
  const [name] =
    all.find(([, value]) => value === machine) ??
    all.find(([, value]) => isMachine(value) && value.config === machine.config) ??
    []
  return name ?? idOf(machine)
}
