/** Lays out the statecharts of outputs in advance, because an exported notebook has no layout engine. */
import type { DrawnMachines } from '../../../common/exchange/html.js'
import { type CheckTable, checksOf } from '../../../common/report/checkTable.js'
import type { CellOutput } from '../../../common/report/output.js'
import { chartsOf, drawnMachines, type LayoutChart } from '../../../runtime/execution/traceFiles.js'
import { until } from '../ending/ending.js'

export type Charts = ReadonlyMap<CellOutput, DrawnMachines>

/** @param stop ends the layout. The remaining machines are shown as text. */
export async function chartsIn(
  outputs: readonly CellOutput[],
  layout: LayoutChart,
  stop?: AbortSignal,
): Promise<Charts> {
  const charts = new Map<CellOutput, DrawnMachines>()
  for (const output of outputs) {
    if (stop?.aborted) break
    charts.set(output, (await until(stop, chartsOfOutput(output, layout))) ?? {})
  }
  return charts
}

async function chartsOfOutput(output: CellOutput, layout: LayoutChart): Promise<DrawnMachines> {
  if (output.type === 'check') return chartsOf(output.report, layout)
  if (output.type === 'checkTable') return chartsOfRows(output.report, layout)
  if (output.type === 'protocol')
    return drawnMachines(Object.fromEntries(output.report.roles.map(({ role, machine }) => [role, machine])), layout)
  const display = output.type === 'value' ? output.display : undefined
  return display?.form === 'machine' ? drawnMachines({ [display.name]: display.outline }, layout) : {}
}

/** Rows may have different machines in one role. Equal ones share their charts, which therefore have no coverage. */
async function chartsOfRows(table: CheckTable, layout: LayoutChart): Promise<DrawnMachines> {
  const roles = checksOf(table).flatMap(({ machines = {} }) => Object.entries(machines))
  const distinct = new Map(roles.map((role) => [JSON.stringify(role), role]))
  const charts = [...distinct].map(async ([key, [name, machine]]) => [
    key,
    (await drawnMachines({ [name]: machine }, layout))[name],
  ])
  return Object.fromEntries(await Promise.all(charts))
}
