/**
 * The command of the lenses "Check" and "Simulate" above a protocol. Runs the cells that check or simulate it;
 * if there are none, adds one. Shows the result of the first.
 */
import { commands, type Disposable, type NotebookDocument, workspace } from 'vscode'
import { type CheckProtocol, checkProtocol } from '../../../server/common/wire/editor/messages.js'
import type { Server } from '../../client.js'
import { revealResult } from '../../viewers/results.js'
import type { NotebookController } from '../controller.js'
import { addCall } from './addCall.js'

export function registerCheckProtocol(server: Server, controller: NotebookController): Disposable {
  return commands.registerCommand(checkProtocol, async ({ cells, beside, add }: CheckProtocol) => {
    const notebook = workspace.notebookDocuments.find((each) => cellsOf(each, [beside]).length > 0)
    if (!notebook) return
    const [source] = cellsOf(notebook, [beside])
    const added = add && (await addCall(server, source, add.name, add.variable, add.options))
    const run = added ? [added] : cellsOf(notebook, cells)
    if (run.length > 0) await revealResult(run[0], () => controller.run(notebook, run))
  })
}

const cellsOf = (notebook: NotebookDocument, uris: readonly string[]) =>
  notebook.getCells().filter(({ document }) => uris.includes(document.uri.toString()))
