import type { OutputKind, Reports } from '../wire/output.js'
import { textOfReport } from './reportTexts.js'
import { withText } from './style.js'

/** Makes `String(report)` the text of a report of any kind. */
export function printable<Report extends Reports[OutputKind] & { readonly type: OutputKind }>(report: Report): Report {
  return withText(report, () => textOfReport<OutputKind>(report.type, report))
}
