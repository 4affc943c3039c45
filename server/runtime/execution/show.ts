/** Values and reports as text, for programs and tests. */
import { displayText, plain, textOfReport, widest } from '../../common/text/index.js'
import { isReport, outputOf } from './kernel/display.js'

/**
 * Shows a value. In a notebook the value appears below the cell: a protocol as a card, a report as a drawing. Any other
 * program prints it to the console as text.
 *
 * @example show(raft)
 */
export function show(value: unknown): void {
  const output = outputOf(value)
  console.log(output.type === 'value' ? displayText(output) : output.text)
}

/**
 * Fails a test unless every property of a report has its expected verdict: `holds`, or what the option `expect` says.
 * It works in any test runner.
 *
 * @throws Error with the reason and the diagram of each violation
 * @example assertExpected(await check(raft))
 */
export function assertExpected(report: { readonly asExpected: boolean }): void {
  if (!isReport(report) || typeof report.asExpected !== 'boolean')
    throw new TypeError('assertExpected takes a report with verdicts, as in assertExpected(await check(model)).')
  if (report.asExpected) return
  const error = new Error(textOfReport(report.type, report, { style: plain, width: widest, verbose: false }))
  // Test runners quote the code at the first frame.
  Error.captureStackTrace(error, assertExpected)
  throw error
}
