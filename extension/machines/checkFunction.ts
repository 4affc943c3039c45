/** The lens *Check This Function*: writes a notebook beside a function that uses PostgreSQL or Redis, and runs it. */
import { readFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import {
  CodeLens,
  commands,
  Disposable,
  l10n,
  languages,
  ProgressLocation,
  Range,
  type Uri,
  window,
  workspace,
} from 'vscode'
import { handlerNotebook, handlersInFile, standInsByImport } from '../../server/common/wire/editor/handlerNotebook.js'
import type { Server } from '../client.js'
import { showNotebook, writeIfAbsent } from '../examples/files.js'
import type { NotebookController } from '../notebook/controller.js'
import { runChecks } from './importers.js'
import { selector } from './lenses.js'

const command = 'protocolNotebook.checkFunction'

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
        const title = l10n.t('Check This Function')
        return new CodeLens(new Range(position, position), { title, command, arguments: [document.uri, name] })
      })
    },
  })
  return Disposable.from(commands.registerCommand(command, run), lenses)
}

/** Does a `package.json` in or above the folder name a client or an ORM? */
async function hasClients(folder: string): Promise<boolean> {
  const manifest = await readFile(join(folder, 'package.json'), 'utf8').catch(() => '')
  const names = [...Object.keys(standInsByImport), 'drizzle-orm']
  return (
    names.some((name) => manifest.includes(`"${name}":`)) || (dirname(folder) !== folder && hasClients(dirname(folder)))
  )
}
