/** Notebooks with their results as one Markdown document, which is not a notebook itself. */
import { closerOf } from '../../../../notebooks/format/fences.js'
import { parseNotebook } from '../../../../notebooks/format/index.js'
import type { ExportedCell, NotebookExport } from '../../../common/editor/notebookExport.js'
import type { DrawnMachines } from '../../../common/exchange/html.js'
import { layout } from '../../../common/exchange/markdown/blocks.js'
import { machineMarkdown, type Pictures, reportMarkdown } from '../../../common/exchange/markdown/reports.js'
import { bold, fenced, folded, paragraphs, quoted } from '../../../common/exchange/markdown/syntax.js'
import type { CellOutput } from '../../../common/report/output.js'
import { displayText } from '../../../common/text/index.js'
import { markup } from '../../../common/util/markup.js'
import { withSigns } from '../../../common/util/printable.js'
import { present } from '../../../common/wording/blocks/block.js'
import type { Drawing } from '../../../runtime/execution/traceFiles.js'
import { lackTexts, plainTextOf, titleOfCode } from './cells.js'
import { chartsIn } from './charts.js'
import { type Places, withRebasedLinks } from './links.js'
import { loadPainter, type Painter, PictureFolder } from './pictureFolder.js'

/**
 * Writes the pictures of the document, and returns its text.
 * @param file where the text will go. Without a file, diagrams are text.
 * @param stop ends the layout of statecharts
 */
export async function documentOf(
  notebooks: readonly Pick<NotebookExport, 'notebook' | 'workspace' | 'cells'>[],
  file: string | undefined,
  { viewerPath, layout }: Drawing,
  stop?: AbortSignal,
): Promise<string> {
  const outputs = notebooks.flatMap(({ cells }) => cells.flatMap((cell) => cell.outputs))
  const charted = outputs.filter(({ type }) => type === 'protocol' || type === 'value')
  const charts = await chartsIn(file === undefined ? [] : charted, layout, stop)
  const studio =
    file === undefined ? undefined : { folder: new PictureFolder(file), ...(await loadPainter(viewerPath)) }
  const outputText = (output: CellOutput) => outputMarkdown(output, picturesOf(studio, charts.get(output)))
  const parts = notebooks.flatMap(({ notebook, workspace, cells }) =>
    cells.map((cell) => cellMarkdown(cell, { notebook, workspace, file }, outputText)),
  )
  studio?.folder.write()
  return `${paragraphs(parts)}\n`
}

const picturesOf = (studio: (Painter & { folder: PictureFolder }) | undefined, charts?: DrawnMachines): Pictures => ({
  trace: (trace) => studio?.folder.add(trace.property, studio.svgOf(trace, { theme: 'light' })),
  plot: (plot) => studio?.folder.add(plot.title, studio.plotSvg(plot)),
  machine: (name) => {
    const widest = charts?.[name]?.at(-1)
    return widest && studio?.folder.add(name, studio.chartSvg(name, widest))
  },
})

function cellMarkdown(cell: ExportedCell, places: Places, outputText: (output: CellOutput) => string): string {
  const { kind, text, outputs, lack } = cell
  const mark = lack && bold(`⚠ ${lackTexts[lack]}`)
  const results = outputs.map(outputText)
  // A reader may arrive at any of a cell's results, so each has the mark.
  const marked = results.length > 0 ? results.map((result) => paragraphs([mark, result])) : [mark]
  const code = fenced(text, 'ts')
  const source = cell.folded ? folded(markup(withSigns(titleOfCode(text))), code) : code
  return paragraphs([kind === 'code' ? source : proseMarkdown(text, places), ...present(marked).map(quoted)])
}

/** Unsaved prose may have the fence of a cell, or leave a block open that would swallow the rest of the document. */
const proseMarkdown = (prose: string, places: Places): string =>
  paragraphs(
    parseNotebook(prose).cells.map(({ kind, text }) =>
      kind === 'code' ? fenced(text, 'ts') : present([withRebasedLinks(text, places), closerOf(text)]).join('\n'),
    ),
  )

function outputMarkdown(output: CellOutput, pictures: Pictures): string {
  if ('report' in output) return reportMarkdown(output.report, pictures)
  if (output.type === 'error') return paragraphs([bold('✗ The cell has failed'), fenced(plainTextOf(output))])
  if (output.type === 'stream') return fenced(plainTextOf(output))
  const { display } = output
  if (display?.form === 'machine') return machineMarkdown(display.name, display.outline, pictures)
  return fenced(displayText(output, layout))
}
