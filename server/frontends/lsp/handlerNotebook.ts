/** *Check This Function*: finds the functions of a file that use PostgreSQL or Redis, and proposes a notebook for one. */
import type { Connection } from 'vscode-languageserver/node'
import { handlerNotebook, handlersInFile } from '../../common/wire/editor/handlerNotebook.js'
import { handlersIn } from '../../runtime/language/handlers/fileHandlers.js'
import { notebookFor } from '../../runtime/language/handlers/notebook.js'
import { answer } from './requests.js'

export function register(connection: Connection): void {
  answer(connection, handlersInFile, (file) => handlersIn(file).map(({ name, start }) => ({ name, start })))
  answer(connection, handlerNotebook, (file) => notebookFor(file, file.name) ?? null)
}
