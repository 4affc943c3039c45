import type { OutputKind, Reports } from '../wire/output.js'
import { textOfReport } from './reportTexts.js'

/** Makes `String(report)` the text of a report. The method is not enumerable, so the report stays plain data. */
export function printable<Report extends Reports[OutputKind] & { readonly type: OutputKind }>(report: Report): Report {
  const value = (): string => textOfReport<OutputKind>(report.type, report)
  return Object.defineProperty(report, 'toString', { value, configurable: true, writable: true })
}
