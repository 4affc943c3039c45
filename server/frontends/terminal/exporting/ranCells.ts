/** The notebooks that the CLI has run, as cells to export. */
import { readFileSync } from 'node:fs'
import { parseNotebook, readText } from '../../../../notebooks/format/index.js'
import { ChartThread } from '../../../common/charts/chartThread.js'
import type { ExportedCell } from '../../../common/editor/notebookExport.js'
import { bold, escaped, paragraphs } from '../../../common/exchange/markdown/syntax.js'
import type { ReportOutput } from '../../../common/report/output.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { withoutCommands } from '../../../common/util/printable.js'
import type { Drawing } from '../../../runtime/execution/traceFiles.js'
import type { CommandLineOptions } from '../commands.js'
import type { FinishedRun } from '../ending/reporting.js'
import { failureTexts, headline, isWrong } from '../findings/counts.js'
import { placeText } from '../findings/finding.js'
import { findingsForExport } from '../findings/forExport.js'
import { type FinishedNotebook, type PlacedOutput, reportsInOrder } from '../result.js'
import { forExport } from './cells.js'
import { documentOf } from './document.js'
import { markedDocument } from './documentMark.js'

/** The reporter `document`. If the run has failed, the document begins by saying so. */
export async function documentOfRun(run: FinishedRun, options: CommandLineOptions, file?: string): Promise<string> {
  const { ran = [] } = run
  const report = findingsForExport(run.report)
  const notebooks = ran.map((each) => ({ notebook: each.result.file, cells: cellsOf(each) }))
  const wrong = report.notebooks.filter(isWrong)
  const failures = report.notebooks.flatMap((each) => each.errors).map((each) => `${placeText(each)}: ${each.text}`)
  const isFine = ran.length > 0 && !report.errors?.length && wrong.length === 0
  const text = paragraphs([
    !isFine && bold(headline(report)),
    ...[...failureTexts(report), ...wrong.map(({ file }) => `✗ ${file}`), ...failures].map(escaped),
    await drawing(options, (given, stop) => documentOf(notebooks, file, given, stop)),
  ])
  return file === undefined ? withoutCommands(text) : markedDocument(text)
}

/** Calls `draw` with a thread for layouts. An interrupted run has charts, too. The next signal stops their layout. */
export async function drawing<Result>(
  { viewerPath, chartWorkerPath, signal, ending }: CommandLineOptions,
  draw: (drawing: Drawing, stop: AbortSignal | undefined) => Promise<Result>,
): Promise<Result> {
  const thread = new ChartThread(chartWorkerPath)
  try {
    return await draw({ viewerPath, layout: (asked) => thread.layout(asked) }, signal.aborted ? ending?.hurry : signal)
  } finally {
    thread.dispose()
  }
}

export function cellsOf(notebook: FinishedNotebook): ExportedCell[] {
  const { file, notRun, unfinishedCells = [] } = notebook.result
  // The results are shown even if the file has become unreadable.
  const { cells } = parseNotebook(unlessThrown(() => readText(readFileSync(file), file)) ?? '')
  const placed = outputsOf(notebook)
  const lineOf = (index: number) => cells[index]?.origin?.line ?? Number.POSITIVE_INFINITY
  // Lines of outputs count from 1, those of cells from 0.
  const between = (from: number, to: number) =>
    placed.flatMap(({ line, output }) => (line > from && line <= to ? output : []))
  const exported = cells.map(({ kind, text, folded }, index): ExportedCell => {
    const outputs = between(lineOf(index), lineOf(index + 1))
    const left = unfinishedCells.find(({ line }) => line === lineOf(index) + 1)
    const isSkipped = notRun || left || notebook.skipped?.some(({ line }) => line === lineOf(index))
    const isMissing = kind === 'code' && isSkipped && outputs.length === 0
    return { kind, text, folded, outputs, lack: left?.began ? 'unfinished' : isMissing ? 'missing' : undefined }
  })
  // Outputs that belong to no cell come first. The file may have been changed or deleted since the run.
  return forExport([{ kind: 'text', text: '', outputs: between(Number.NEGATIVE_INFINITY, lineOf(0)) }, ...exported], {
    notebook: file,
  })
}

const outputsOf = ({ result, outputs }: FinishedNotebook): readonly PlacedOutput[] =>
  outputs ??
  reportsInOrder(result).map((report) => ({
    line: report.line,
    output: { type: report.type, report, text: '' } as ReportOutput,
  }))
