/**
 * Exports a notebook with its results, or a trace from the output of a cell: in a format of another program, or as a
 * cell that replays or explores it.
 */
import type { Connection } from 'vscode-languageserver/node'
import { exploringCell, exportTrace, regressionCell } from '../../common/editor/messages.js'
import { exportNotebook } from '../../common/editor/notebookExport.js'
import { fileNameOf } from '../../common/exchange/formats.js'
import { exploringCell as exploringText } from '../../common/exchange/regression.js'
import { withoutLocalPaths } from '../../runtime/execution/localPaths.js'
import { type Drawing, traceFile } from '../../runtime/execution/traceFiles.js'
import { regressionText } from '../../runtime/language/keptRun.js'
import { answer } from './requests.js'

export function register(connection: Connection, drawing: Drawing): void {
  answer(connection, exportTrace, async ({ notebook, report: whole, property, format, theme }) => {
    const report = withoutLocalPaths(whole, notebook)
    const { trace } = report.properties[property] ?? {}
    if (!trace) return null
    const found = { report, property, trace }
    return { name: fileNameOf(found, format), text: await traceFile(found, format, drawing, theme) }
  })
  answer(connection, exportNotebook, async (asked) =>
    (await import('../terminal/exporting/writeExport.js')).writeExport(asked, drawing),
  )
  answer(connection, exploringCell, ({ trace, steps, protocol }) => exploringText(trace, steps, protocol))
  answer(connection, regressionCell, regressionText)
}
