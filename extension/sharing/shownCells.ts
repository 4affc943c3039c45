/** The cells of a notebook as they are on the screen, for an export. */
import { type NotebookCell, NotebookCellKind, type NotebookCellOutput, type NotebookDocument } from 'vscode'
import type { ExportedCell } from '../../server/common/editor/notebookExport.js'
import { type PrintedText, printedMime } from '../../server/common/editor/resultAge.js'
import type { CheckTable } from '../../server/common/report/checkTable.js'
import { type DisplayedValue, valueMime } from '../../server/common/report/display.js'
import { type CellOutput, liveMime, outputKinds, type ReportOutput } from '../../server/common/report/output.js'
import type { EarlyOutput, LiveOutput } from '../../server/common/report/progress.js'
import type { NotebookController } from '../notebook/controller.js'
import { errorMime, valuesIn } from '../notebook/outputs.js'

export const shownCells = (controller: NotebookController, notebook: NotebookDocument): ExportedCell[] =>
  notebook.getCells().map((cell) => ({
    kind: cell.kind === NotebookCellKind.Code ? 'code' : 'text',
    text: cell.document.getText(),
    folded: cell.metadata.folded === true,
    outputs: cell.outputs.flatMap(outputsOf),
    lack: cell.kind === NotebookCellKind.Code ? lackOf(controller, cell) : undefined,
  }))

function lackOf(controller: NotebookController, cell: NotebookCell): ExportedCell['lack'] {
  const { results } = controller
  const hasOutputs = cell.outputs.length > 0
  if (hasOutputs && results.ageOf(cell)?.state === 'stale') return 'stale'
  if (controller.runningTextOf(cell) !== undefined) return 'unfinished'
  const [uri, text] = [cell.document.uri.toString(), cell.document.getText()]
  return hasOutputs || !text.trim() || results.of(cell.notebook).isSilent({ uri, text }) ? undefined : 'missing'
}

const reportMimes: string[] = Object.values(outputKinds).map(({ mime }) => mime)

function outputsOf(output: NotebookCellOutput): CellOutput[] {
  const first = <Value>(...mimes: string[]) => valuesIn<Value>([output], ...mimes).at(0)
  const plain = output.items.filter(({ mime }) => /^text\/plain$|\.std(?:out|err)$/.test(mime))
  const printed = first<PrintedText>(printedMime)?.text
  const text = printed ?? plain.map(({ data }) => new TextDecoder().decode(data)).join('')
  const live = first<LiveOutput | EarlyOutput | CheckTable>(liveMime)
  const report = first<ReportOutput['report']>(...reportMimes) ?? (live && reportSoFar(live))
  // Another version may have stored a report in a form that only its text can stand for.
  if (report?.version === 1) return [{ type: report.type, report, text } as ReportOutput]
  const error = first<Error>(errorMime)
  if (error) return [{ type: 'error', error: { name: error.name, message: error.message, frames: [] } }]
  const value = first<DisplayedValue>(valueMime)
  return value || text ? [value ?? { type: 'value', text }] : []
}

const reportSoFar = (live: LiveOutput | EarlyOutput | CheckTable): ReportOutput['report'] | undefined =>
  live.type === 'checkTable' ? { ...live, isAbandoned: true } : live.type === 'early' ? live.report : undefined
