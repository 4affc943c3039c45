/** Prepares reports for the page of the reporter `html`. */
import { readFileSync } from 'node:fs'
import { readText } from '../../../notebooks/format/index.js'
import { ChartThread } from '../../charts/chartThread.js'
import type { DrawnMachines } from '../../exchange/html.js'
import { chartsOf } from '../../execution/machineCharts.js'
import type { CommandLineOptions } from '../commands.js'
import { until } from '../ending/ending.js'
import type { NotebookResult } from '../result.js'
import type { Drawn, Report } from './html.js'

export async function drawnReports(
  results: readonly NotebookResult[],
  { viewerPath, chartWorkerPath, ending }: CommandLineOptions,
): Promise<Drawn> {
  const thread = new ChartThread(chartWorkerPath)
  try {
    const charts = new Map<Report, DrawnMachines>()
    for (const report of results.flatMap(({ checks }) => checks)) {
      if (ending?.hurry.aborted) break
      charts.set(
        report,
        (await until(
          ending?.hurry,
          chartsOf(report, (asked) => thread.layout(asked)),
        )) ?? {},
      )
    }
    const inOrder = ({ checks, frontiers, doubts = [], simulations, sweeps }: NotebookResult): Report[] =>
      [...checks, ...frontiers, ...doubts, ...simulations, ...sweeps].sort((one, other) => one.line - other.line)
    return {
      reports: new Map(results.map((result) => [result.file, inOrder(result)])),
      texts: new Map(results.map(({ file }) => [file, textOf(file)])),
      chartsOf: (report) => charts.get(report) ?? {},
      viewer: readFileSync(viewerPath, 'utf8'),
    }
  } finally {
    thread.dispose()
  }
}

/** Reads a notebook without throwing, so that the page shows its results even if the file is unreadable. */
function textOf(file: string): string {
  try {
    return readText(readFileSync(file), file)
  } catch {
    return ''
  }
}

/** Empty input of the reporter `html`, for commands that run no cells. */
export const nothingDrawn: Drawn = { reports: new Map(), texts: new Map(), chartsOf: () => ({}), viewer: '' }
