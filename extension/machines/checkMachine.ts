/** *Check This Machine* and *Check This Function*: write a notebook beside a file, open it and run it. */

import { readFile } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import {
  type CancellationToken,
  CodeLens,
  type Command,
  commands,
  Disposable,
  l10n,
  languages,
  ProgressLocation,
  Range,
  type TextDocument,
  Uri,
  WorkspaceEdit,
  window,
  workspace,
} from 'vscode'
import {
  type FileMachine,
  firstNotebook,
  machinesInFile,
  mayHaveMachines,
  type TrialStage,
  trialProgress,
} from '../../server/common/editor/firstNotebook.js'
import { handlerNotebook, handlersInFile, standInsByImport } from '../../server/common/editor/handlerNotebook.js'
import type { Server } from '../client.js'
import { showNotebook, writeIfAbsent } from '../examples/files.js'
import { runStages, stageCommands } from '../labs/register.js'
import type { NotebookController } from '../notebook/controller.js'
import type { Results } from '../results/results.js'
import { importerOf, runChecks, runNotebook } from './importers.js'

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
  // U+FFFD stands for bytes that the editor could not decode, and saving the file would lose them.
  const isEditable = exportAt !== undefined && !document.getText().includes('\uFFFD')
  const answer = await window.showWarningMessage(message, ...(isEditable ? [l10n.t('Export and Check')] : []))
  // The offset is valid only for the text that the server has seen.
  if (!answer || !isEditable || document.version !== version) return false
  const edit = new WorkspaceEdit()
  edit.insert(document.uri, document.positionAt(exportAt), 'export ')
  return (await workspace.applyEdit(edit)) && document.save()
}

const stageText = (stage: TrialStage): string =>
  ({
    trying: l10n.t('Trying the proposed values'),
    sampling: l10n.t('Looking for errors far from the start'),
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

export const checkMachine = 'protocolNotebook.checkMachine'
const checkFunction = 'protocolNotebook.checkFunction'

const selector = ['typescript', 'typescriptreact', 'javascript', 'javascriptreact'].map((language) => ({
  scheme: 'file',
  language,
}))

/** The lenses above the machines in a project's own files: *Check This Machine*, or those of their notebook. */
export function registerMachineLenses(server: Server, results: Results): Disposable {
  /** Replace *Check This Machine* where the machine, checked alone, would miss the other nodes of its protocol. */
  const notebookCommands = async (document: TextDocument): Promise<Command[] | undefined> => {
    const importer = await importerOf(document, server).catch(() => undefined)
    if (!importer) return undefined
    const uri = Uri.file(importer.path)
    if (importer.isLab) return stageCommands(uri, results)
    if (!/['"]protocol-notebook['"]/.test(document.getText())) return undefined
    return [{ title: `$(play) ${l10n.t('Run {0}', basename(importer.path))}`, command: runNotebook, arguments: [uri] }]
  }
  return languages.registerCodeLensProvider(selector, {
    onDidChangeCodeLenses: results.onLook,
    async provideCodeLenses(document, token) {
      const machines = await machinesOf(document, server, token).catch(() => [])
      const ofNotebook = machines.length > 0 ? await notebookCommands(document) : undefined
      return machines.flatMap(({ name, start }) => {
        const position = document.positionAt(start)
        const check = { title: l10n.t('Check This Machine'), command: checkMachine, arguments: [document.uri, name] }
        return (ofNotebook ?? [check]).map((command) => new CodeLens(new Range(position, position), command))
      })
    },
  })
}

/**
 * Lists the machines in a file. A cheap text test comes first, so that other files do not start the language server.
 */
async function machinesOf(
  document: TextDocument,
  server: Server,
  token?: CancellationToken,
): Promise<readonly FileMachine[]> {
  if (languages.match(selector, document) === 0 || document.uri.path.includes('/node_modules/')) return []
  const text = document.getText()
  return mayHaveMachines(text) ? server.request(machinesInFile, { path: document.uri.fsPath, text }, token) : []
}

/** The lens *Check This Function*: writes a notebook beside a function that uses PostgreSQL or Redis, and runs it. */
export function registerCheckFunction(server: Server, controller: NotebookController): Disposable {
  const run = async (uri: Uri, name: string) => {
    const document = await workspace.openTextDocument(uri)
    // The function is tried on the saved text.
    if (document.isDirty && !(await document.save())) return
    const options = {
      location: ProgressLocation.Notification,
      cancellable: true,
      title: l10n.t('Looking for data that {0} needs', name),
    }
    const answer = await window.withProgress(options, async (_, token) => {
      const found = await server.request(handlerNotebook, { path: uri.fsPath, name }, token)
      return token.isCancellationRequested ? 'cancelled' : found
    })
    if (answer === 'cancelled') return
    if (!answer || 'functions' in answer)
      throw new Error(l10n.t('{0} could not be read. Save its file and try again.', name))
    if ('install' in answer)
      return void window.showWarningMessage(
        l10n.t('A check of SQL needs PGlite. Install it, and try again: {0}', answer.install),
      )
    const notebook = await showNotebook(await writeIfAbsent(answer.path, answer.text))
    if (answer.hasLoaded) await runChecks(server, controller, notebook)
  }
  const lenses = languages.registerCodeLensProvider(selector, {
    async provideCodeLenses(document, token) {
      const [path, text] = [document.uri.fsPath, document.getText()]
      // Cheap tests come first, so that other projects do not start the language server.
      const mayHaveHandlers = text.includes('export') && !document.uri.path.includes('/node_modules/')
      if (!mayHaveHandlers || !(await hasClients(dirname(path)))) return []
      const handlers = await server.request(handlersInFile, { path, text }, token).catch(() => [])
      return handlers.map(({ name, start }) => {
        const position = document.positionAt(start)
        const check = { title: l10n.t('Check This Function'), command: checkFunction, arguments: [document.uri, name] }
        return new CodeLens(new Range(position, position), check)
      })
    },
  })
  return Disposable.from(commands.registerCommand(checkFunction, run), lenses)
}

/** Does a `package.json` in or above the folder name a client or an ORM? */
async function hasClients(folder: string): Promise<boolean> {
  const manifest = await readFile(join(folder, 'package.json'), 'utf8').catch(() => '')
  const names = [...Object.keys(standInsByImport), 'drizzle-orm']
  return (
    names.some((name) => manifest.includes(`"${name}":`)) || (dirname(folder) !== folder && hasClients(dirname(folder)))
  )
}
