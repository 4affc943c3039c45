/** Checks a list of protocols concurrently, as rows of a table, so that an endless check blocks no other row. */

import { type CheckRow, type CheckTable, checkTableOf, hasEnded } from '../../../common/report/checkTable.js'
import { hasVerdicts, verdictsIn } from '../../../common/report/progress.js'
import type { CheckProgress, CheckReport } from '../../../common/report/report.js'
import { earlyKey } from '../../../common/wording/blocks/early.js'
import { realTimers } from '../../confinement/index.js'
import { blameDifferingRules } from './differingRule.js'
import type { RowCheck, RowReports } from './rows.js'

/**
 * Each row starts once the previous one has finished or has run this long. So quick rows run in sequence, and only slow
 * ones compete for the processors.
 */
const headStartMs = 1000

const tables = new WeakMap<object, CheckTable>()

/** The table to display for a value, if the value is the result of `check([...])`. */
export const checkTableOfResult = (value: unknown): CheckTable | undefined => tables.get(value as object)

/**
 * @param checkRow checks one row
 * @param onChange receives the empty table, and then each update. In the last one, all rows have finished.
 * @throws the error of the first failed row, once all rows have finished
 */
export async function checkRows(
  rows: readonly RowCheck[],
  checkRow: (row: RowCheck, index: number) => Promise<CheckReport>,
  onChange?: (table: CheckTable) => void,
): Promise<RowReports> {
  const empty = rows.map(emptyRow)
  let table = checkTableOf(empty)
  const fill = (index: number, found: Partial<CheckRow>) => {
    table = checkTableOf(table.rows.with(index, { ...empty[index], ...found }))
    if (!table.rows.every(hasEnded)) onChange?.(table)
  }
  const errors = new Map<number, unknown>()
  const run = async ({ protocol, options }: RowCheck, index: number) => {
    const progress = (now: CheckProgress) => {
      const known = table.rows[index]
      const verdicts = verdictsIn(now)
      if (!hasEnded(known) && hasVerdicts(now) && verdictsKey({ ...now, verdicts }) !== verdictsKey(known))
        fill(index, { verdicts })
      options.progress?.(now)
    }
    try {
      fill(index, {
        report: await checkRow({ protocol, options: onChange ? { ...options, progress } : options }, index),
      })
    } catch (error) {
      errors.set(index, error)
      fill(index, { error: error instanceof Error ? error.message : String(error) })
    }
  }
  onChange?.(table)
  const running: Promise<void>[] = []
  for (const [index, row] of rows.entries()) {
    running.push(run(row, index))
    await waitForRowOrHeadStart(running[index])
  }
  await Promise.all(running)
  await blameDifferingRules(rows.map(({ protocol }, index) => ({ protocol, report: table.rows[index].report })))
  onChange?.(table)
  if (errors.size > 0) throw errors.get(Math.min(...errors.keys()))
  const reports = Object.fromEntries(table.rows.map(({ protocol, report }) => [protocol, report!]))
  tables.set(reports, table)
  return reports
}

const emptyRow = ({ protocol, options: { only } }: RowCheck): CheckRow => ({
  protocol: protocol.name,
  properties: Object.keys(protocol.properties).filter((name) => !only || only.includes(name)),
})

/** A key that changes whenever a running row has new verdicts to show. */
const verdictsKey = ({ protocol, verdicts = {} }: Pick<CheckRow, 'protocol' | 'verdicts'>): string =>
  Object.entries(verdicts)
    .map(([name, found]) => earlyKey(protocol, name, found))
    .join()

function waitForRowOrHeadStart(work: Promise<void>): Promise<void> {
  return new Promise((resolve) => {
    const timer = realTimers.setTimeout(resolve, headStartMs)
    void work.finally(() => clearTimeout(timer)).then(resolve)
  })
}
