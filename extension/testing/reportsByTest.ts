/** Matches the tests that the text of a cell declares with the reports that the cell shows. */

import type { DeclaredTest } from '../../server/common/editor/tests.js'
import { type CheckTable, checksOf } from '../../server/common/report/checkTable.js'
import type { CheckReport } from '../../server/common/report/report.js'

/**
 * @returns a function that hands out each report once. A test gets one, or all of a table whose rows the text does not
 * show. It gets none if one of them is missing.
 */
export function reportsByTest(
  shown: readonly (CheckReport | CheckTable)[],
): (test: Pick<DeclaredTest, 'protocol' | 'row'>) => CheckReport[] {
  const taken = new Set<object>()
  return ({ protocol, row }) => {
    const isOwn = (each: { readonly protocol: string }, index: number | undefined) =>
      !taken.has(each) && (protocol === undefined ? (row ?? index) === index : each.protocol === protocol)
    for (const output of shown) {
      if (output.type === 'check') {
        if (row !== undefined || !isOwn(output, undefined)) continue
        taken.add(output)
        return [output]
      }
      const rows = output.rows.filter(isOwn)
      for (const each of rows) taken.add(each)
      const own: CheckTable = { ...output, rows }
      if (rows.length > 0) return rows.every(({ report }) => report) ? checksOf(own) : []
    }
    return []
  }
}
