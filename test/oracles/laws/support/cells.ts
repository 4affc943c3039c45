/** Runs regression cells as a notebook would. */
import type { Protocol } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../../server/common/report/report.js'
import type { SimulationReport } from '../../../../server/common/report/simulation/simulation.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { regressionText } from '../../../../server/runtime/language/keptRun.js'
import { replay } from '../../../../server/tools/replay/index.js'
import { simulate } from '../../../../server/tools/simulator/index.js'

const call = { text: 'await simulate(model, options)', report: 0, reports: 1 }

/**
 * The cell for the variables `model` and `options`. The trace reaches the editor as JSON, and the cell is saved as UTF-8.
 * @param knowsCall whether the editor finds the call of `simulate` that has made the trace
 */
export function cellOf(trace: Trace, knowsCall = false): string {
  const choice = { trace: JSON.parse(JSON.stringify(trace)), name: 'A bug', protocol: 'model', imports: false }
  return Buffer.from(regressionText({ ...choice, ...(knowsCall && { call }) })).toString()
}

export const runCell = <Report = CheckReport | SimulationReport>(
  cell: string,
  model: Protocol,
  options?: object,
): Promise<Report> =>
  new Function('replay', 'simulate', 'model', 'options', cell.replace(/^await /m, 'return '))(
    replay,
    simulate,
    model,
    options,
  )

export const runRegressionCell = (trace: Trace, model: Protocol): Promise<CheckReport> => runCell(cellOf(trace), model)
