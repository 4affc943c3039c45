/** The commands of a protocol's lenses: each runs a cell that calls its function with a protocol, or adds one. */

import { commands, type Disposable, l10n, type NotebookCell, type NotebookDocument, window, workspace } from 'vscode'
import { type ChosenProtocol, doubtProtocol, exploreProtocol } from '../../../server/common/wire/editor/messages.js'
import type { Server } from '../../client.js'
import { revealResult } from '../../viewers/results.js'
import { activeNotebook } from '../activeNotebook.js'
import type { NotebookController } from '../controller.js'
import { type ReadCell, readCells } from '../readCells.js'
import { addBelow, addCall } from './addCall.js'
import { cellsSeeing } from './callPlan.js'
import { registerCheckProtocol } from './checkProtocol.js'
import { type CellLine, offeredProtocols } from './offeredProtocols.js'

type CallName = 'check' | 'explore' | 'doubt'

export const registerProtocolCalls = (server: Server, controller: NotebookController): Disposable[] => [
  registerCheckProtocol(server, controller),
  register('protocolNotebook.check', server, controller, 'check', l10n.t('Select a protocol to check')),
  register(exploreProtocol, server, controller, 'explore', l10n.t('Select a protocol to explore')),
  register(doubtProtocol, server, controller, 'doubt', l10n.t('Select a protocol to doubt')),
]

function register(
  command: string,
  server: Server,
  controller: NotebookController,
  name: CallName,
  placeHolder: string,
): Disposable {
  return commands.registerCommand(command, async (context?: Partial<ChosenProtocol>) => {
    const isSource = (cell: NotebookCell) => cell.document.uri.toString() === context?.cell
    const notebook =
      workspace.notebookDocuments.find((each) => each.getCells().some(isSource)) ?? activeNotebook(context)
    if (!notebook) return
    const cells = await readCells(server, notebook.getCells())
    const offered = offeredProtocols(cells, cursorIn(notebook, cells))
    const subjects = offered.map(({ subject }) => subject)
    const variable = context?.variable ?? (await chooseProtocol(subjects, placeHolder))
    if (variable === undefined) return
    const chosen = offered.find(({ subject }) => subject === variable)
    const source = cells.find(({ cell }) => isSource(cell)) ?? (chosen && cells[chosen.cell])
    const inScope = source ? [source, ...cellsSeeing(variable, cells.slice(cells.indexOf(source) + 1))] : cells
    // With options, `explore` may start in the middle of a trace.
    const known = inScope.find(({ runs }) =>
      runs.some((call) => call.name === name && call.subject === variable && (name !== 'explore' || !call.hasOptions)),
    )
    if (known) return run(controller, known.cell)
    const below = source?.cell ?? notebook.getCells().at(-1)
    const added = below && (await addCall(server, below, name, variable))
    if (added) await run(controller, added)
  })
}

/** Adds a cell that calls the function `name`, and runs it. */
export async function runBelow(
  server: Server,
  controller: NotebookController,
  above: NotebookCell,
  name: CallName,
  text: string,
): Promise<void> {
  const cell = await addBelow(server, above, name, text)
  if (cell) await run(controller, cell)
}

const run = (controller: NotebookController, cell: NotebookCell) =>
  revealResult(cell, () => controller.run(cell.notebook, [cell]))

/** A selected text counts as the code cell above it. */
function cursorIn(notebook: NotebookDocument, cells: readonly ReadCell[]): CellLine {
  const selected = window.visibleNotebookEditors.find((each) => each.notebook === notebook)?.selection.start ?? 0
  const cell = cells.findLastIndex((each) => each.cell.index <= selected)
  const editor = window.visibleTextEditors.find(({ document }) => document === cells[cell]?.cell.document)
  return { cell, line: editor?.selection.active.line ?? 0 }
}

/** Source of the protocol that a cell runs. If there are several, the user chooses one. */
export async function chooseProtocolOf(server: Server, cell: NotebookCell): Promise<string | undefined> {
  const subjects = (await readCells(server, [cell])).flatMap(({ runs }) => runs.map(({ subject }) => subject))
  return chooseProtocol(subjects, l10n.t('Select the protocol of the trace'))
}

async function chooseProtocol(names: readonly string[], placeHolder: string): Promise<string | undefined> {
  const known = [...new Set(names)]
  if (known.length === 1) return known[0]
  const items = known.map((source) => ({ label: source.replace(/\s+/g, ' '), source }))
  if (known.length > 1) return (await window.showQuickPick(items, { placeHolder }))?.source
  return window.showInputBox({ prompt: l10n.t('Name of the variable that holds the protocol'), placeHolder: 'raft' })
}
