/** Asks the language server what cells declare and call. The extension has no parser. */
import { type NotebookCell, NotebookCellKind } from 'vscode'
import { type CellFacts, cellFacts } from '../../server/common/editor/cellFacts.js'
import type { Server } from '../client.js'

export interface ReadCell extends CellFacts {
  readonly cell: NotebookCell
}

/** The code cells among `cells`, with their facts. */
export async function readCells(server: Server, cells: readonly NotebookCell[]): Promise<ReadCell[]> {
  const code = cells.filter(({ kind }) => kind === NotebookCellKind.Code)
  const facts = await server.request(cellFacts, { texts: code.map(({ document }) => document.getText()) })
  return code.map((cell, index) => ({ ...facts[index], cell }))
}

/** Does this cell, or one above it, import a function of the library? */
export async function isImportedAt(server: Server, { notebook, index }: NotebookCell, name: string): Promise<boolean> {
  const above = await readCells(server, notebook.getCells().slice(0, index + 1))
  return above.some(({ imported }) => imported.includes(name))
}
