/** The main lessons come with the results of their first cells, so that the counterexample is there when they open. */
import { NotebookCellOutput, type NotebookDocument, Uri } from 'vscode'
import { exists, read } from '../examples/files.js'
import { outputItems } from '../notebook/outputs.js'
import { keptOutputsOf } from '../results/keptOutputs.js'
import type { KeptCell } from '../results/result.js'
import { cellsOf, type Example } from './installed.js'
import type { ShippedCell } from './opening.js'

/** @returns nothing unless the lesson has such results, and the copy begins with exactly their code */
export async function shippedResults({ source, file }: Example, copy: NotebookDocument): Promise<KeptCell[]> {
  // All languages have the same code.
  const place = Uri.joinPath(source, 'openings', `${file.split('.')[0]}.json`)
  const shipped: ShippedCell[] = (await exists(place)) ? JSON.parse(await read(place)) : []
  const code = cellsOf(copy).flatMap(({ kind, text }) => (kind === 'code' ? text : []))
  if (!shipped.every(({ text }, index) => text === code[index]?.replaceAll('\r\n', '\n'))) return []
  return shipped.map(({ uri, key, outputs: given }, index) => {
    const text = code[index]
    const outputs = keptOutputsOf({ outputs: given.map((each) => new NotebookCellOutput(outputItems(each, copy))) })
    if (outputs.length === 0) return { uri, text, silentKey: key }
    return {
      uri,
      text,
      result: { key, text, files: [], time: Date.now(), outputs, hasSucceeded: true, isShipped: true },
    }
  })
}
