/** The lens *Check This Function*: writes a notebook beside a function that uses PostgreSQL or Redis, and opens it. */
import { readFile, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { CodeLens, commands, Disposable, l10n, languages, Range, Uri, window, workspace } from 'vscode'
import { handlerNotebook, handlersInFile, standInsByImport } from '../../server/common/wire/editor/handlerNotebook.js'
import type { Server } from '../client.js'
import { selector } from './lenses.js'

const command = 'protocolNotebook.checkFunction'

export function registerCheckFunction(server: Server): Disposable {
  const run = async (uri: Uri, name: string) => {
    const text = (await workspace.openTextDocument(uri)).getText()
    const notebook = await server.request(handlerNotebook, { path: uri.fsPath, text, name })
    if (!notebook) throw new Error(l10n.t('{0} could not be read. Save its file and try again.', name))
    await writeFile(notebook.path, notebook.text, { flag: 'wx' }).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'EEXIST') throw error
    })
    await window.showNotebookDocument(await workspace.openNotebookDocument(Uri.file(notebook.path)), { preview: false })
  }
  const lenses = languages.registerCodeLensProvider(selector, {
    async provideCodeLenses(document, token) {
      const [path, text] = [document.uri.fsPath, document.getText()]
      // Cheap tests come first, so that other projects do not start the language server.
      const mayHaveHandlers =
        text.includes('async') && text.includes('export') && !document.uri.path.includes('/node_modules/')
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
  const names = [...Object.keys(standInsByImport), 'drizzle-orm', '@prisma/client']
  return (
    names.some((name) => manifest.includes(`"${name}":`)) || (dirname(folder) !== folder && hasClients(dirname(folder)))
  )
}
