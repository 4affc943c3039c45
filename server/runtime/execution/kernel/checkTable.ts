/** `check` of several protocols in a cell. */
import type { Protocol } from '../../../../protocols/model/index.js'
import { type CheckTable, hasEnded } from '../../../common/report/checkTable.js'
import type { CheckReport } from '../../../common/report/report.js'
import { printable } from '../../../common/text/index.js'
import { type CheckOptions, checkRows, type RowReports, rowsOf } from '../../../engine/checker/index.js'
import type { Call } from './call.js'

export interface RowPlace {
  readonly index: number
  /** Number of rows in the table. */
  readonly of: number
}

type RowChecker = (call: Call, protocol: Protocol, options: CheckOptions, row: RowPlace) => Promise<CheckReport>

/** Shows the table as progress while its rows run, and then as an output, even if one of them has thrown. */
export function checkTable(
  call: Call,
  protocols: readonly Protocol[],
  given: object,
  checkRow: RowChecker,
): Promise<RowReports> {
  const rows = rowsOf(protocols, given)
  for (const { protocol } of rows) call.admit(protocol)
  const show = (table: CheckTable) => {
    const running = table.rows.find((row) => !hasEnded(row))
    if (running) call.sink.progress({ protocol: running.protocol, table })
    else call.show(table)
  }
  const ofRow = call.withoutEarlyVerdicts()
  return checkRows(
    rows,
    async ({ protocol, options }, index) =>
      printable(await checkRow(ofRow, protocol, options, { index, of: rows.length })),
    show,
  )
}
