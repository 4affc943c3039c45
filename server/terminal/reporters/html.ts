/** Writes results as one HTML page: the notebooks, with the reports as the editor shows them. */

import { readFileSync } from 'node:fs'
import markdownIt from 'markdown-it'
import { parseNotebook, readText } from '../../../notebooks/format/index.js'
import { ChartThread } from '../../charts/chartThread.js'
import { type DrawnMachines, pageOf, placeOf, type ShownReport } from '../../exchange/html.js'
import { chartsOf, drawnMachines, type LayoutChart } from '../../execution/traceFiles.js'
import { unlessThrown } from '../../wire/errors.js'
import { characterReference, markup } from '../../wire/text/markup.js'
import { linesWithSigns, withoutCommands } from '../../wire/text/printable.js'
import { displayed } from '../../wire/value/display.js'
import type { CommandLineOptions } from '../commands.js'
import { until } from '../ending/ending.js'
import { type FinishedNotebook, type ReportLists, reportsInOrder, type ValueResult } from '../result.js'
import { failureTexts, headline, isWrong } from './counts.js'
import { type Examined, type ExaminedNotebook, type Finding, placeText } from './finding.js'

/** A report of a notebook. */
export type Report = ReportLists[keyof ReportLists][number]

/** What the page shows below a cell. */
type Output = Report | ValueResult

export interface Drawn {
  /** Reports, and then values, by the file of their notebook. */
  readonly reports: ReadonlyMap<string, readonly Output[]>
  /** Texts of the notebooks by their files. */
  readonly texts: ReadonlyMap<string, string>
  chartsOf(output: Output): DrawnMachines
  /** Text of the notebook renderer's bundle. */
  readonly viewer: string
}

/**
 * The page begins with what is wrong. A single notebook is shown as the editor shows it. Of several notebooks, those that
 * are as expected are folded away, and so are reports that are as expected.
 */
export function htmlText(examined: Examined, { reports, texts, chartsOf, viewer }: Drawn): string {
  const { notebooks } = examined
  const shown: ShownReport[] = []
  const place = (output: object, charts: DrawnMachines) => placeOf(shown.push({ output, charts }) - 1)
  const isOpen = (report: Report) => notebooks.length === 1 || !isExpected(report)
  const outputText = (output: Output): string => {
    if (output.type !== 'value') return details(output, isOpen(output), place(output, chartsOf(output)))
    const value = displayed(output)
    return `<div class="value">${value ? place(value, chartsOf(output)) : `<pre>${markup(output.text)}</pre>`}</div>`
  }
  const section = (notebook: ExaminedNotebook): string => {
    const { file, errors } = notebook
    const content = [
      ...errors.map(findingText),
      notebookText(texts.get(file) ?? '', reports.get(file) ?? [], outputText),
    ].join('\n')
    const title = `${isWrong(notebook) ? '✗' : '✓'} ${markup(file)}`
    return notebooks.length === 1
      ? `<h2>${title}</h2>\n${content}`
      : `<details class="notebook"${isWrong(notebook) ? ' open' : ''}><summary>${title}</summary>\n${content}</details>`
  }
  const title = headline(examined)
  const ordered = [...notebooks].sort((one, other) => Number(isWrong(other)) - Number(isWrong(one)))
  const paragraphs = failureTexts(examined).map((message) => `<p>${markup(message)}</p>`)
  const body = [`<h1>${markup(title)}</h1>`, ...paragraphs, ...ordered.map(section)].join('\n')
  return pageOf(title, body, shown, viewer)
}

/** Raw HTML in a notebook is escaped, because it could run scripts. */
const markdown = markdownIt({ html: false })

const prose = (text: string): string => withoutCommands(markdown.render(linesWithSigns(text)), characterReference)

/** The cells of a notebook, each with its outputs below. */
function notebookText(text: string, outputs: readonly Output[], outputText: (output: Output) => string): string {
  const { cells } = parseNotebook(text)
  const lineOf = (index: number) => cells[index]?.origin?.line ?? Number.POSITIVE_INFINITY
  const parts = cells.map(({ kind, text, folded }, index) => {
    const content = kind === 'code' ? codeText(text, folded) : prose(text)
    // Lines of reports count from 1, those of cells from 0.
    const own = outputs.filter(({ line }) => line > lineOf(index) && line <= lineOf(index + 1))
    return [`<div class="${kind}">${content}</div>`, ...own.map(outputText)].join('\n')
  })
  // Reports that belong to no cell come first. The file may have been changed or deleted since the run.
  const homeless = outputs.filter(({ line }) => line <= lineOf(0))
  return [...homeless.map(outputText), ...parts].join('\n')
}

/** Folded code shows its first line, as in the editor. A comment there loses its slashes. */
function codeText(code: string, folded = false): string {
  const block = `<pre><code>${markup(code)}</code></pre>`
  const title = code
    .trimStart()
    .split('\n', 1)[0]
    .replace(/^\/\/\s*/, '')
  return folded ? `<details><summary>${markup(title)}</summary>${block}</details>` : block
}

const findingText = (finding: Finding): string =>
  `<p><strong>${markup(finding.title)}</strong><br>${markup(`${placeText(finding)}: ${finding.text}`)}</p>`

const isExpected = (report: Report): boolean => !('asExpected' in report) || report.asExpected !== false

const details = (report: Report, isOpen: boolean, place: string): string => {
  const summary = `${isExpected(report) ? '✓' : '✗'} line ${report.line}: ${report.protocol}`
  return `<details${isOpen ? ' open' : ''}><summary>${markup(summary)}</summary>${place}</details>`
}

// Prepares reports for the page of the reporter `html`.

export async function drawnReports(
  notebooks: readonly FinishedNotebook[],
  { viewerPath, chartWorkerPath, ending }: CommandLineOptions,
): Promise<Drawn> {
  const thread = new ChartThread(chartWorkerPath)
  try {
    const layout: LayoutChart = (asked) => thread.layout(asked)
    const reports = new Map(
      notebooks.map(({ result, values = [] }) => [result.file, [...reportsInOrder(result), ...values]]),
    )
    const charts = new Map<Output, DrawnMachines>()
    for (const output of [...reports.values()].flat()) {
      if (ending?.hurry.aborted) break
      charts.set(output, (await until(ending?.hurry, chartsIn(output, layout))) ?? {})
    }
    return {
      reports,
      texts: new Map(notebooks.map(({ result: { file } }) => [file, textOf(file)])),
      chartsOf: (report) => charts.get(report) ?? {},
      viewer: readFileSync(viewerPath, 'utf8'),
    }
  } finally {
    thread.dispose()
  }
}

async function chartsIn(output: Output, layout: LayoutChart): Promise<DrawnMachines> {
  if (output.type === 'check') return chartsOf(output, layout)
  const display = output.type === 'value' ? output.display : undefined
  return display?.form === 'machine' ? drawnMachines({ [display.name]: display.outline }, layout) : {}
}

/** Reads a notebook without throwing, so that the page shows its results even if the file is unreadable. */
const textOf = (file: string): string => unlessThrown(() => readText(readFileSync(file), file)) ?? ''

/** Empty input of the reporter `html`, for commands that run no cells. */
export const nothingDrawn: Drawn = { reports: new Map(), texts: new Map(), chartsOf: () => ({}), viewer: '' }
