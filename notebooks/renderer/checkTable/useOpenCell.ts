/** Which cell of a table is open. The user chooses it, or the host, by asking for a step of its trace. */
import { useEffect, useState } from 'preact/hooks'
import type { TraceMoment } from '../../../server/common/editor/viewer.js'
import { type CheckTable, checksOf, hasEnded } from '../../../server/common/report/checkTable.js'
import { byUrgency } from '../../../server/common/wording/headline.js'
import { useHost } from '../host.js'

export interface OpenCell {
  readonly protocol: string
  /** `undefined` for the report of the whole row. */
  readonly property?: string
  readonly moment?: TraceMoment
}

/** Each row that ends draws the table anew. The user's choice outlasts that, by the names of the table's rows. */
const whileRunning = new Map<string, OpenCell | undefined>()

export function useOpenCell(table: CheckTable): [OpenCell | undefined, (cell: OpenCell | undefined) => void] {
  const host = useHost()
  const key = JSON.stringify(table.rows.map(({ protocol }) => protocol))
  const isRunning = !table.rows.every(hasEnded)
  const [open, setOpen] = useState(() => {
    // The choice may be left from a run that never ended.
    const chosen = whileRunning.get(key)
    if (chosen && !hasReport(table, chosen)) whileRunning.delete(key)
    return whileRunning.has(key) ? whileRunning.get(key) : firstSurprise(table)
  })
  const choose = (cell: OpenCell | undefined) => {
    if (isRunning) whileRunning.set(key, cell)
    setOpen(cell)
  }
  useEffect(() => {
    if (!isRunning) whileRunning.delete(key)
    return host.onShowStep?.((moment) => {
      const { protocol, property } = moment
      if (hasReport(table, moment)) choose({ protocol, property, moment })
    })
  }, [host, table])
  return [open, choose]
}

function hasReport({ rows }: CheckTable, { protocol, property }: OpenCell): boolean {
  const { report, verdicts = {} } = rows.find((each) => each.protocol === protocol) ?? {}
  return property === undefined ? report !== undefined : Object.hasOwn(report?.properties ?? verdicts, property)
}

/** A finished table opens its first unexpected verdict, unless the check has the option `folded`. */
function firstSurprise(table: CheckTable): OpenCell | undefined {
  const report = table.rows.every(hasEnded) && checksOf(table).find((each) => !each.asExpected && !each.repeated)
  return report ? { protocol: report.protocol, property: byUrgency(report.properties)[0] } : undefined
}
