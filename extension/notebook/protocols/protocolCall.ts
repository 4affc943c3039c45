/** The commands of a protocol's lenses: each runs a cell that calls its function with a protocol, or adds one. */

import { takeWhile } from 'es-toolkit'
import {
  commands,
  type Disposable,
  l10n,
  type NotebookCell,
  NotebookCellKind,
  type NotebookDocument,
  window,
  workspace,
} from 'vscode'
import {
  type CheckProtocol,
  type ChosenProtocol,
  checkProtocol,
  doubtProtocol,
  exploreProtocol,
  playProtocol,
} from '../../../server/common/editor/messages.js'
import type { Server } from '../../client.js'
import { addCell, revealResult } from '../../viewers/results.js'
import { activeNotebook } from '../activeNotebook.js'
import type { NotebookController } from '../controller.js'
import { checksIn } from '../outputs.js'
import { type ReadCell, readCells } from '../readCells.js'
import { type CellLine, cellsSeeing, type LensFunction, lastRunOf, offeredProtocols, planCall } from './callPlan.js'

export function registerProtocolCalls(server: Server, controller: NotebookController): Disposable[] {
  const calling = (name: LensFunction, placeHolder: string) => async (context?: Partial<ChosenProtocol>) => {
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
    if (known) return runAndReveal(controller, known.cell)
    const below = source?.cell ?? notebook.getCells().at(-1)
    const added = below && (await addCall(server, below, name, variable))
    if (added) await runAndReveal(controller, added)
  }
  return [
    registerCheckProtocol(server, controller),
    commands.registerCommand('protocolNotebook.check', calling('check', l10n.t('Select a protocol to check'))),
    commands.registerCommand(exploreProtocol, calling('explore', l10n.t('Select a protocol to explore'))),
    commands.registerCommand(playProtocol, calling('play', l10n.t('Select a protocol to play'))),
    commands.registerCommand(doubtProtocol, calling('doubt', l10n.t('Select a protocol to doubt'))),
  ]
}

export const runAndReveal = (controller: NotebookController, cell: NotebookCell): Promise<void> =>
  revealResult(cell, () => controller.run(cell.notebook, [cell]))

/** A selected text counts as the code cell above it. */
function cursorIn(notebook: NotebookDocument, cells: readonly ReadCell[]): CellLine {
  const selected = window.visibleNotebookEditors.find((each) => each.notebook === notebook)?.selection.start ?? 0
  const cell = cells.findLastIndex((each) => each.cell.index <= selected)
  const editor = window.visibleTextEditors.find(({ document }) => document === cells[cell]?.cell.document)
  return { cell, line: editor?.selection.active.line ?? 0 }
}

/** Source of the protocol with a name that a cell runs. If that is not certain, the user chooses one. */
export async function chooseProtocolOf(server: Server, cell: NotebookCell, name: string): Promise<string | undefined> {
  const runs = (await readCells(server, [cell])).flatMap(({ runs }) => runs)
  const checks = runs.filter((run) => run.name === 'check')
  const shown = checksIn(cell.outputs).map(({ protocol }) => protocol)
  // The reports come in the order of the calls, unless a function or a loop makes them.
  const isInOrder = checks.length === shown.length && !checks.some(({ isLocal }) => isLocal)
  const own = isInOrder ? checks.filter((_, index) => shown[index] === name) : []
  const subjects = (own.length > 0 ? own : runs).map(({ subject }) => subject)
  return chooseProtocol(subjects, l10n.t('Select the protocol of the trace'))
}

async function chooseProtocol(names: readonly string[], placeHolder: string): Promise<string | undefined> {
  const known = [...new Set(names)]
  if (known.length === 1) return known[0]
  const items = known.map((source) => ({ label: source.replace(/\s+/g, ' '), source }))
  if (known.length > 1) return (await window.showQuickPick(items, { placeHolder }))?.source
  return window.showInputBox({ prompt: l10n.t('Name of the variable that holds the protocol'), placeHolder: 'raft' })
}

/**
 * The command of the lenses "Check" and "Simulate" above a protocol. Runs the cells that check or simulate it;
 * if there are none, adds one. Shows the result of the first.
 */
function registerCheckProtocol(server: Server, controller: NotebookController): Disposable {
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

/** Adds `await name(variable, options)` below `source`, which declares the protocol. */
async function addCall(
  server: Server,
  source: NotebookCell,
  name: LensFunction,
  variable: string,
  options?: string,
): Promise<NotebookCell | undefined> {
  const following = source.notebook.getCells().slice(source.index + 1)
  const below = await readCells(
    server,
    takeWhile(following, ({ kind }) => kind === NotebookCellKind.Code),
  )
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
  const call = text.replace(name, callee)
  return addCell(notebook, above.index + 1, imports ? `${imports}\n${call}` : call)
}
