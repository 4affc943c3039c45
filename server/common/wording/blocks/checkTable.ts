/** A check of several protocols: its heading, the short verdict of each cell, and the footnotes that qualify them. */
import { type CheckRow, type CheckTable, checksOf, hasEnded } from '../../report/checkTable.js'
import { isOpen } from '../../report/outcome.js'
import type { CheckReport, PropertyReport } from '../../report/report.js'
import { l10n } from '../../util/l10n.js'
import { headingIn, toneIn } from '../exercise.js'
import { headlineOf, type Tone, toneOf, verdictText } from '../headline.js'
import { scopeNotes } from '../scope.js'
import { warningsOf } from '../smallPrint.js'
import { unknownSummaries } from '../unknown/summary.js'
import { type Heading, present } from './block.js'

export interface ShortVerdict {
  /** `undefined` if there is no verdict, or none that may have a sign yet. */
  readonly tone: Tone | undefined
  readonly text: string
  /** Says what was expected instead. Empty if the verdict is as expected. */
  readonly surprise: string
  /** Numbers of footnotes, from 1. */
  readonly footnotes: readonly number[]
}

export interface WordedRow {
  readonly row: CheckRow
  /** Footnotes with the warnings of the row's report. */
  readonly footnotes: readonly number[]
  /** By column: the verdict, `pending` if the row has yet to decide it, or `undefined` if it has no such property. */
  readonly cells: readonly (ShortVerdict | 'pending' | undefined)[]
  /** Shown instead of the cells if the row has thrown or has no properties. */
  readonly whole?: ShortVerdict
}

export interface WordedTable {
  readonly heading: Heading
  readonly columns: readonly string[]
  readonly rows: readonly WordedRow[]
  readonly footnotes: readonly string[]
}

type Cite = (texts: readonly string[]) => number[]

export function wordedTable(table: CheckTable): WordedTable {
  // A report may add a property that was not declared: an unhandled error.
  const names = table.rows.flatMap((row) => [...row.properties, ...Object.keys(row.report?.properties ?? {})])
  const columns = [...new Set(names)]
  const footnotes: string[] = []
  const cite: Cite = (texts) => texts.map((text) => footnotes.indexOf(text) + 1 || footnotes.push(text))
  const rows = table.rows.map((row): WordedRow => {
    const warned = cite(row.report ? warningsOf(row.report) : [])
    const cells = columns.map((name) => cellOf(table, row, name, cite))
    return { row, footnotes: warned, cells, whole: wholeOf(table, row, cite) }
  })
  return { heading: headingOf(table), columns, rows, footnotes }
}

function cellOf(table: CheckTable, row: CheckRow, name: string, cite: Cite): WordedRow['cells'][number] {
  const { report, verdicts, properties } = row
  const judged = report?.properties ?? verdicts ?? {}
  if (!Object.hasOwn(judged, name)) return !hasEnded(row) && properties.includes(name) ? 'pending' : undefined
  const property = judged[name]
  const { verdict, asExpected, expected = 'holds' } = property
  // Only the report knows whether a `holds` has tested anything.
  const isEarly = !report && verdict === 'holds'
  return {
    tone: isEarly ? undefined : toneIn(table, toneOf(property)),
    text: verdict === 'holds' ? holdingText(property) : verdictText(verdict),
    surprise: asExpected ? '' : l10n.t('expected: {0}', verdictText(expected)),
    footnotes: cite(isEarly ? [l10n.t('may yet be vacuous')] : report ? caveatsOf(report, name, property) : []),
  }
}

/** Readers stop at a check mark, so the cell itself says that there is more to know. */
function holdingText({ mayBeVacuous, bounds = [], notes = [] }: PropertyReport): string {
  if (mayBeVacuous) return verdictText('vacuous')
  if (notes.length > 0) return l10n.t('holds, with a caveat')
  return bounds.length > 0 ? l10n.t('holds within bounds') : verdictText('holds')
}

/** How far a `holds` goes, or why a property is unknown. */
function caveatsOf(report: CheckReport, name: string, property: PropertyReport): string[] {
  if (property.verdict === 'holds') return present([scopeNotes(property).join(' · ')])
  if (property.verdict === 'violated') return []
  return [unknownSummaries(report).find(({ names }) => names.includes(name))?.cause ?? property.text]
}

function wholeOf(table: CheckTable, { report, error }: CheckRow, cite: Cite): ShortVerdict | undefined {
  if (error !== undefined)
    return {
      tone: toneIn(table, 'bad'),
      text: l10n.t('error'),
      surprise: l10n.t('no verdict'),
      footnotes: cite([error]),
    }
  if (!report || Object.keys(report.properties).length > 0) return undefined
  const { tone, text } = headlineOf(report)
  return { tone, text, surprise: '', footnotes: cite(scopeNotes(report)) }
}

/** Only a table in which everything holds gets a check mark. An expected violation is still a violation. */
function headingOf(table: CheckTable): Heading {
  const { rows, asExpected } = table
  const ended = rows.filter(hasEnded).length
  if (ended < rows.length) return { type: 'heading', tone: undefined, text: rowsText(table), notes: [] }
  const reports = checksOf(table)
  const surprising = rows.length - reports.filter((report) => report.asExpected).length
  const hasNoFailure = (report: CheckReport) =>
    Object.values(report.properties).every((each) => each.asExpected || isOpen(each))
  const isGood = reports.every((report) => headlineOf(report).tone === 'good')
  const badTone = reports.length === rows.length && reports.every(hasNoFailure) ? 'open' : 'bad'
  const text = asExpected
    ? l10n.t('{0}, as expected', l10n.count(rows.length, 'design'))
    : l10n.t('{0} of {1} not as expected', surprising, l10n.count(rows.length, 'design'))
  const tone = asExpected ? (isGood ? 'good' : undefined) : badTone
  return headingIn<Heading>(table, { type: 'heading', tone, text, notes: [] })
}

/** Describes a table whose rows are still running. */
export const rowsText = ({ rows }: CheckTable): string =>
  l10n.t('{0} of {1} checked', rows.filter(hasEnded).length, l10n.count(rows.length, 'design'))
