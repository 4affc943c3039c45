/** The lenses in a lab's file. One runs the stages; the other says how many pass, and leads to the first that fails. */
import {
  type Command,
  commands,
  Disposable,
  l10n,
  type NotebookCell,
  type NotebookDocument,
  type Uri,
  window,
  workspace,
} from 'vscode'
import { exerciseAt } from '../../notebooks/format/index.js'
import { cellsOf } from '../gallery/installed.js'
import type { NotebookController } from '../notebook/controller.js'
import type { Results } from '../results/results.js'
import { showBeside } from '../viewers/columns.js'
import { scrollToResult } from '../viewers/results.js'
import { currentStage, progressTitle, type Stage } from './stages.js'

/** The argument of both commands is the URI of the lab's notebook. */
export const runStages = 'protocolNotebook.runStages'
const showStage = 'protocolNotebook.showStage'

export function registerStages(controller: NotebookController): Disposable {
  const { results } = controller
  const show = async (notebook: NotebookDocument) => {
    const stage = currentStage(stagesIn(notebook, results))
    if (stage) await scrollToResult(stage.cell)
  }
  const run = async (uri: Uri) => {
    if (!workspace.isTrusted)
      return void window.showInformationMessage(l10n.t('Trust this workspace to run the notebook.'))
    const notebook = await showBeside(uri)
    const cells = stagesIn(notebook, results).map(({ cell }) => cell)
    await controller.run(notebook, cells)
    await results.settled(notebook)
    await show(notebook)
  }
  return Disposable.from(
    commands.registerCommand(runStages, run),
    commands.registerCommand(showStage, async (uri: Uri) => show(await showBeside(uri))),
  )
}

export function stageCommands(lab: Uri, results: Results): Command[] {
  const run = { title: `$(play) ${l10n.t('Run Stages')}`, command: runStages, arguments: [lab] }
  const notebook = workspace.notebookDocuments.find(({ uri }) => uri.toString() === lab.toString())
  const title = notebook && progressTitle(stagesIn(notebook, results))
  return title ? [run, { title, command: showStage, arguments: [lab] }] : [run]
}

function stagesIn(notebook: NotebookDocument, results: Results): (Stage & { readonly cell: NotebookCell })[] {
  const [texts, own] = [cellsOf(notebook), results.of(notebook)]
  return notebook.getCells().flatMap((cell) => {
    const number = exerciseAt(texts, cell.index)
    if (number === undefined) return []
    const uri = cell.document.uri.toString()
    const isStale = results.ageOf(cell)?.state === 'stale'
    // Results that an earlier release has stored do not say how their run ended.
    const result = own.of(uri)?.hasSucceeded === undefined ? undefined : own.of(uri)
    return { cell, number, result, isStale, isRunning: own.isRunning(uri) }
  })
}
