/**
 * Converts the outputs of cells to output items of VS Code: one for the renderer of this extension, and plain
 * text for all other programs.
 */
import { type NotebookCellOutput, NotebookCellOutputItem, type NotebookDocument } from 'vscode'
import { type PrintedText, printedMime } from '../../server/common/editor/resultAge.js'
import { type CheckTable, checksOf } from '../../server/common/report/checkTable.js'
import { displayed, valueMime } from '../../server/common/report/display.js'
import { type CellOutput, liveMime, outputKinds } from '../../server/common/report/output.js'
import type { EarlyOutput, LiveOutput } from '../../server/common/report/progress.js'
import type { CheckReport } from '../../server/common/report/report.js'
import type { SimulationProgress } from '../../server/common/report/simulation/simulation.js'
import { rowsText } from '../../server/common/wording/blocks/checkTable.js'
import { earlyHeading, suspicionHeading } from '../../server/common/wording/blocks/early.js'
import { bugsIn, type ShownBug } from '../../server/common/wording/fixes.js'
import { headlineOf } from '../../server/common/wording/headline.js'
import { firstLinesOf } from './cellPlaces.js'
import { progressText } from './progressText.js'
import { linksIn, stackText, withoutLinks } from './stackText.js'

export function outputItems(output: CellOutput, notebook: NotebookDocument): NotebookCellOutputItem[] {
  switch (output.type) {
    case 'value': {
      const value = displayed(output)
      if (!value) return [NotebookCellOutputItem.text(output.text)]
      return [NotebookCellOutputItem.json(value, valueMime), NotebookCellOutputItem.text(value.display.text)]
    }
    case 'stream':
      return [NotebookCellOutputItem[output.stream](output.text)]
    case 'error':
      return errorItems(output.error.name, output.error.message, stackText(output.error, firstLinesOf(notebook)))
    default:
      return [
        NotebookCellOutputItem.json(output.report, outputKinds[output.type].mime),
        NotebookCellOutputItem.text(output.text),
      ]
  }
}

/** Output items of a running simulation. @param cell URI of the cell, by which later messages find the output */
export function liveItems(cell: string, progress: SimulationProgress): NotebookCellOutputItem[] {
  const live: LiveOutput = { type: 'live', version: 1, cell, progress }
  return [
    NotebookCellOutputItem.json(live, liveMime),
    NotebookCellOutputItem.text(`${progress.protocol}: ${progressText(progress)}`),
  ]
}

/** Output items of a running check. */
export function earlyItems(output: EarlyOutput): NotebookCellOutputItem[] {
  const { protocol, verdicts, suspicions = [], status, report } = output
  const lines = [
    ...(report ? [headlineOf(report).text] : []),
    ...Object.entries(verdicts).map(([name, found]) => earlyHeading(protocol, name, found).text),
    ...suspicions.map((trace) => suspicionHeading(protocol, trace).text),
  ]
  return [NotebookCellOutputItem.json(output, liveMime), NotebookCellOutputItem.text([status, ...lines].join('\n'))]
}

/** Output items of a table in which some rows have not ended. */
export const tableItems = (table: CheckTable, mime: string): NotebookCellOutputItem[] => [
  NotebookCellOutputItem.json(table, mime),
  NotebookCellOutputItem.text(rowsText(table)),
]

/**
 * Our renderer shows an error, because VS Code's clips long lines. Other extensions can still read the standard item.
 *
 * @param stack full text of the error: name, message and any details
 */
export function errorItems(name: string, message: string, stack = message): NotebookCellOutputItem[] {
  const printed: PrintedText = { type: 'printed', version: 1, text: withoutLinks(stack), links: linksIn(stack) }
  return [NotebookCellOutputItem.json(printed, printedMime), NotebookCellOutputItem.error({ name, message, stack })]
}

export const errorMime = 'application/vnd.code.notebook.error'

/** The values of the JSON items that have one of the given types. */
export const valuesIn = <T>(outputs: readonly NotebookCellOutput[], ...mimes: string[]): T[] =>
  outputs
    .flatMap(({ items }) => items.filter(({ mime }) => mimes.includes(mime)))
    .map(({ data }) => JSON.parse(new TextDecoder().decode(data)))

/** The reports of checks that outputs show, also those in the rows of tables. */
export const checksIn = (outputs: readonly NotebookCellOutput[]): CheckReport[] =>
  valuesIn<CheckReport | CheckTable>(outputs, outputKinds.check.mime, outputKinds.checkTable.mime).flatMap(checksOf)

const resultMimes = Object.values(outputKinds).flatMap(({ mime, isResult }) => (isResult ? mime : []))

export const bugsShownBy = (outputs: readonly NotebookCellOutput[]): ShownBug[] =>
  bugsIn(valuesIn(outputs, ...resultMimes))
