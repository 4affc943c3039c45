/** The command *Check This Machine*: writes a notebook beside a machine's file, opens it and runs it. */

import {
  commands,
  type Disposable,
  l10n,
  ProgressLocation,
  type TextDocument,
  Uri,
  WorkspaceEdit,
  window,
  workspace,
} from 'vscode'
import {
  type FileMachine,
  firstNotebook,
  type TrialStage,
  trialProgress,
} from '../../server/common/wire/editor/firstNotebook.js'
import type { Server } from '../client.js'
import { showNotebook, writeIfAbsent } from '../examples/files.js'
import { runStages } from '../labs/register.js'
import type { NotebookController } from '../notebook/controller.js'
import { importerOf, runChecks } from './importers.js'
import { checkMachine, machinesOf } from './lenses.js'

export function registerCheckMachine(server: Server, controller: NotebookController): Disposable {
  /** The lens passes the file and the machine. Without them, the command concerns the active editor. */
  const run = async (uri?: Uri, name?: string) => {
    const document = uri ? await workspace.openTextDocument(uri) : window.activeTextEditor?.document
    const lab = document && (await importerOf(document, server))
    // The machines of a lab need each other, and the input that its notebook gives them.
    if (lab?.isLab) return commands.executeCommand(runStages, Uri.file(lab.path))
    const machine = await chosen(document ? await machinesOf(document, server) : [], name)
    if (!document || !machine || !(await isExported(document, machine))) return
    // The notebook is tried on the saved text.
    if (document.isDirty && !(await document.save())) return
    const file = await notebookFor(document, machine, server)
    if (!file) return
    await runChecks(server, controller, await showNotebook(file))
  }
  return commands.registerCommand(checkMachine, run)
}

async function chosen(all: readonly FileMachine[], name: string | undefined): Promise<FileMachine | undefined> {
  const machines = all.filter((machine) => name === undefined || machine.name === name)
  if (machines.length === 0) void window.showInformationMessage(l10n.t('Open a file with an XState machine first.'))
  if (machines.length <= 1 || name !== undefined) return machines.find(({ obstacle }) => !obstacle) ?? machines[0]
  const items = machines.map((machine) => ({ label: machine.name, machine }))
  return (await window.showQuickPick(items, { placeHolder: l10n.t('Select the machine to check') }))?.machine
}

/** True if a notebook can import the machine. If only `export` is missing, offers to add it. */
async function isExported(document: TextDocument, { name, obstacle, exportAt }: FileMachine): Promise<boolean> {
  if (!obstacle) return true
  if (obstacle === 'enclosed') {
    void window.showWarningMessage(
      l10n.t(
        'This machine is created inside other code, so a notebook cannot import it. Move it to an exported constant, or to an exported function that returns it.',
      ),
    )
    return false
  }
  const { version } = document
  const message = l10n.t('{0} is not exported, so a notebook cannot import it.', name)
  const answer = await window.showWarningMessage(
    message,
    ...(exportAt === undefined ? [] : [l10n.t('Export and Check')]),
  )
  // The offset is valid only for the text that the server has seen.
  if (!answer || exportAt === undefined || document.version !== version) return false
  const edit = new WorkspaceEdit()
  edit.insert(document.uri, document.positionAt(exportAt), 'export ')
  return (await workspace.applyEdit(edit)) && document.save()
}

const stageText = (stage: TrialStage): string =>
  ({
    trying: l10n.t('Trying the proposed values'),
    hunting: l10n.t('Looking for errors far from the start'),
    reaching: l10n.t('Looking for ways into more states'),
    bounding: l10n.t('Looking for a bound within which the check ends'),
    unloadable: l10n.t('The file did not load with side effects blocked'),
  })[stage]

/** The file of the machine's notebook. It is written unless it exists. `undefined` if the user has cancelled. */
async function notebookFor(document: TextDocument, { name }: FileMachine, server: Server): Promise<Uri | undefined> {
  const path = document.uri.fsPath
  const options = { location: ProgressLocation.Notification, cancellable: true }
  const answer = await window.withProgress(options, (progress, token) => {
    progress.report({ message: l10n.t('Reading the types of {0}', name) })
    const listener = server.on(trialProgress, (trial) => {
      if (trial.path === path) progress.report({ message: stageText(trial.stage) })
    })
    return server
      .request(firstNotebook, { path, machine: name }, token)
      .then((found) => (token.isCancellationRequested ? 'cancelled' : found))
      .finally(() => listener.dispose())
  })
  if (answer === 'cancelled') return undefined
  if (!answer || 'machines' in answer)
    throw new Error(l10n.t('{0} could not be read. Save its file and try again.', name))
  return writeIfAbsent(answer.path, answer.text)
}
