/** The output of a check of several protocols: a row for each protocol, and a column for each property. */
import type { MayBeInExercise } from './exercise.js'
import type { CheckProgress, CheckReport } from './report.js'

export interface CheckTable extends MayBeInExercise {
  readonly type: 'checkTable'
  readonly version: 1
  readonly rows: readonly CheckRow[]
  /** True if every row has a report that is as expected. */
  readonly asExpected: boolean
  /** Set if the kernel has ended before all rows had. */
  readonly isAbandoned?: true
}

/** A row with neither `report` nor `error` has not ended. */
export interface CheckRow {
  /** Name of the protocol. */
  readonly protocol: string
  /** Names of the properties that the row is to judge. */
  readonly properties: readonly string[]
  readonly report?: CheckReport
  /** Message of the error that the row's check has thrown. */
  readonly error?: string
  /** The verdicts that are final already, while the row runs. */
  readonly verdicts?: CheckProgress['verdicts']
}

export const checkTableOf = (rows: readonly CheckRow[]): CheckTable => ({
  type: 'checkTable',
  version: 1,
  rows,
  asExpected: rows.every(({ report }) => report?.asExpected),
})

export const hasEnded = ({ report, error }: CheckRow): boolean => report !== undefined || error !== undefined

/** The report of a row, as outputs show it. It is in an exercise if its table is. */
export const reportOfRow = ({ inExercise }: CheckTable, { report }: CheckRow): CheckReport | undefined =>
  report && { ...report, inTable: true, ...(inExercise && { inExercise }) }

/** The checks that a report stands for: itself, the rows of a table that have a report, or none. */
export function checksOf(report: { readonly type: string }): CheckReport[] {
  if (report.type === 'check') return [report as CheckReport]
  if (report.type !== 'checkTable') return []
  const table = report as CheckTable
  return table.rows.flatMap((row) => reportOfRow(table, row) ?? [])
}

/** The table with other reports in its rows. */
export const withReports = (table: CheckTable, changed: (report: CheckReport) => CheckReport): CheckTable => ({
  ...table,
  ...checkTableOf(table.rows.map((row) => (row.report ? { ...row, report: changed(row.report) } : row))),
})
