/** Adds the cells in which lenses and commands call the library. */
import type { NotebookCell } from 'vscode'
import type { Server } from '../../client.js'
import { addCell } from '../../viewers/results.js'
import { readCells } from '../readCells.js'
import { type LensFunction, lastRunOf, planCall } from './callPlan.js'

/** Adds `await name(variable, options)` below the cells that already run the protocol, which `source` declares. */
export async function addCall(
  server: Server,
  source: NotebookCell,
  name: LensFunction,
  variable: string,
  options?: string,
): Promise<NotebookCell | undefined> {
  const below = await readCells(server, source.notebook.getCells().slice(source.index + 1))
  const call = `await ${name}(${options ? `${variable}, ${options}` : variable})`
  return addBelow(server, lastRunOf(variable, below)?.cell ?? source, name, call)
}

/** Adds a cell whose text begins with a call of the function `name`, and imports that function if necessary. */
export async function addBelow(
  server: Server,
  above: NotebookCell,
  name: LensFunction,
  text: string,
): Promise<NotebookCell | undefined> {
  const { notebook } = above
  const { callee, imports } = planCall(name, await readCells(server, notebook.getCells().slice(0, above.index + 1)))
  return addCell(notebook, above.index + 1, text.replace(name, callee), imports)
}
