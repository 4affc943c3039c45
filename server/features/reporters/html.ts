/** Writes results as one HTML page: the notebooks, with the reports as the editor shows them. */

import { readFileSync } from 'node:fs'
import type { ExportedCell } from '../../common/editor/notebookExport.js'
import { getOrMake } from '../../common/util/collections.js'
import { markup } from '../../common/util/markup.js'
import type { CommandLineOptions } from '../../frontends/terminal/commands.js'
import type { FinishedRun } from '../../frontends/terminal/ending/reporting.js'
import { type Charts, chartsIn } from '../../frontends/terminal/exporting/charts.js'
import { loadPage } from '../../frontends/terminal/exporting/loadPage.js'
import { cellsOf, drawing } from '../../frontends/terminal/exporting/ranCells.js'
import { failureTexts, headline, isWrong } from '../../frontends/terminal/findings/counts.js'
import { type ExaminedNotebook, type Finding, placeText } from '../../frontends/terminal/findings/finding.js'
import { findingsForExport } from '../../frontends/terminal/findings/forExport.js'
import type { FinishedNotebook } from '../../frontends/terminal/result.js'

interface Drawn {
  /** The cells of each notebook, by its file. */
  readonly cells: ReadonlyMap<string, readonly ExportedCell[]>
  readonly charts: Charts
  /** Text of the notebook renderer's bundle. */
  readonly viewer: string
}

/** A page is written again after each error of the run, but its charts are laid out once. */
const drawings = new WeakMap<readonly FinishedNotebook[], Promise<Drawn>>()

/**
 * The page begins with what is wrong. Each notebook is shown as the editor shows it. Of several notebooks, those that are
 * as expected are folded away.
 */
export async function htmlPage(
  { report: whole, ran, warn }: FinishedRun,
  options: CommandLineOptions,
  pageFile?: string,
): Promise<string> {
  const report = findingsForExport(whole)
  const { cells, charts, viewer } = ran ? await getOrMake(drawings, ran, () => drawn(ran, options)) : nothingDrawn
  const { notebooks } = report
  const Page = loadPage(options.viewerPath)
  const page = new Page(viewer, charts)
  const section = (notebook: ExaminedNotebook): string => {
    const { file, errors } = notebook
    const path = whole.notebooks[notebooks.indexOf(notebook)].file
    const shown = page.cellsText(cells.get(path) ?? [], { notebook: path, file: pageFile })
    const content = [...errors.map(findingText), shown].join('\n')
    const title = `${isWrong(notebook) ? '✗' : '✓'} ${markup(file)}`
    return notebooks.length === 1
      ? `<h2>${title}</h2>\n${content}`
      : `<details class="notebook"${isWrong(notebook) ? ' open' : ''}><summary>${title}</summary>\n${content}</details>`
  }
  const title = headline(report)
  const ordered = [...notebooks].sort((one, other) => Number(isWrong(other)) - Number(isWrong(one)))
  const paragraphs = failureTexts(report).map((message) => `<p>${markup(message)}</p>`)
  const body = [`<h1>${markup(title)}</h1>`, ...paragraphs, ...ordered.map(section)].join('\n')
  for (const image of page.leftOut) warn(`the page leaves out the image ${image}, which is outside the project`)
  return page.text(title, body)
}

const findingText = (finding: Finding): string =>
  `<p><strong>${markup(finding.title)}</strong><br>${markup(`${placeText(finding)}: ${finding.text}`)}</p>`

async function drawn(notebooks: readonly FinishedNotebook[], options: CommandLineOptions): Promise<Drawn> {
  const cells = new Map(notebooks.map((notebook) => [notebook.result.file, cellsOf(notebook)]))
  const outputs = [...cells.values()].flat().flatMap((cell) => cell.outputs)
  const charts = await drawing(options, ({ layout }, stop) => chartsIn(outputs, layout, stop))
  return { cells, charts, viewer: readFileSync(options.viewerPath, 'utf8') }
}

/** Empty input of the reporter `html`, for commands that run no cells. */
const nothingDrawn: Drawn = { cells: new Map(), charts: new Map(), viewer: '' }
