/** Converts between the outputs that VS Code shows and those that are kept. */
import { l10n, type NotebookCell, NotebookCellOutput, NotebookCellOutputItem } from 'vscode'
import { type PrintedText, printedMime, type ResultAge } from '../../server/common/editor/resultAge.js'
import { valueMime } from '../../server/common/report/display.js'
import { liveMime, outputKinds } from '../../server/common/report/output.js'
import { errorMime } from '../notebook/outputs.js'
import { linksIn, withoutLinks } from '../notebook/stackText.js'
import type { OutputOrigin } from '../traces/selectedTrace.js'
import type { DrawnKind, KeptOutput } from './result.js'

const drawnKinds = { ...outputKinds, value: { mime: valueMime } }
const kinds = new Map(Object.entries(drawnKinds).map(([kind, { mime }]) => [mime as string, kind as DrawnKind]))

/** A cell's outputs in storable form. Consecutive printed texts are merged, so that they get only one age note. */
export function keptOutputsOf({ outputs }: Pick<NotebookCell, 'outputs'>): KeptOutput[] {
  const kept: KeptOutput[] = []
  for (const { items } of outputs) {
    if (items.some(({ mime }) => mime === liveMime)) continue
    const rich = items.find(({ mime }) => kinds.has(mime))
    const kind = rich && kinds.get(rich.mime)
    const text = items.map(plainTextOf).join('')
    const links = items.flatMap((item) => (item.mime === errorMime ? linksIn(stackOf(item)) : []))
    const last = kept.at(-1)
    if (kind) kept.push({ text, report: { kind, json: decoded(rich) } })
    else if (last && !last.report)
      kept[kept.length - 1] = { text: `${last.text.trimEnd()}\n${text}`, links: [...(last.links ?? []), ...links] }
    else if (text) kept.push({ text, links })
  }
  return kept
}

/** Rebuilds VS Code outputs from stored ones. Their age goes into the metadata, so that the first render shows it. */
export function restoredOutputs(
  cell: NotebookCell,
  outputs: readonly KeptOutput[],
  age: ResultAge,
): NotebookCellOutput[] {
  const origin: OutputOrigin = { cell: cell.document.uri.toString() }
  return outputs.map(({ text, links, report }) => {
    const printed: PrintedText = { type: 'printed', version: 1, text, links }
    const rich = report
      ? NotebookCellOutputItem.text(report.json, drawnKinds[report.kind].mime)
      : NotebookCellOutputItem.json(printed, printedMime)
    return new NotebookCellOutput([rich, NotebookCellOutputItem.text(text)], {
      ...origin,
      age,
      translations: l10n.bundle,
    })
  })
}

/** True if the cell has an output that VS Code renders itself, which cannot be marked as old or stale. */
export const showsPlainText = ({ outputs }: NotebookCell): boolean =>
  outputs.some(({ items }) => !items.some(({ mime }) => kinds.has(mime) || mime === printedMime))

function plainTextOf(item: NotebookCellOutputItem): string {
  if (item.mime !== errorMime) return /^text\/plain$|\.std(?:out|err)$/.test(item.mime) ? decoded(item) : ''
  return withoutLinks(stackOf(item))
}

function stackOf(item: NotebookCellOutputItem): string {
  const { stack, message = '' } = JSON.parse(decoded(item)) as Partial<Error>
  return stack || message
}

const decoded = ({ data }: NotebookCellOutputItem): string => new TextDecoder().decode(data)
