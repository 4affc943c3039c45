/** What an exported verdict assumes. Its reader may never unfold a report, so an export says it below each one. */

import { type CheckTable, checksOf } from '../report/checkTable.js'
import type { OutputKind, Reports } from '../report/output.js'
import { rankedTexts } from '../wording/assumptions.js'

export interface Assumed {
  /** The words before the assumptions, such as `Assumes`. */
  readonly lead: string
  /** A sentence, in which the parts between backticks are code. */
  readonly text: string
}

export function assumedBy(report: Reports[OutputKind]): Assumed[] {
  switch (report.type) {
    case 'check':
    case 'doubt':
    case 'frontier':
      return assumed('Assumes', rankedTexts(report))
    case 'checkTable':
      return assumedByRows(report)
    case 'simulation':
    case 'sweep':
      return assumed('Assumes', report.world ?? [])
    default:
      return []
  }
}

/** What all rows share is said once. */
function assumedByRows(table: CheckTable): Assumed[] {
  const rows = checksOf(table).map((report) => ({ name: report.protocol, texts: rankedTexts(report) }))
  const shared = (rows[0]?.texts ?? []).filter((text) => rows.every(({ texts }) => texts.includes(text)))
  const verb = shared.length > 0 ? 'also assumes' : 'assumes'
  const own = (texts: readonly string[]) => texts.filter((text) => !shared.includes(text))
  return [
    ...assumed('Every design assumes', shared),
    ...rows.flatMap(({ name, texts }) => assumed(`“${name}” ${verb}`, own(texts))),
  ]
}

const assumed = (lead: string, texts: readonly string[]): Assumed[] =>
  texts.length > 0 ? [{ lead, text: texts.join(' · ') }] : []
