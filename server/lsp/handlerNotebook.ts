/** *Check This Function*: finds the functions of a file that use PostgreSQL or Redis, and proposes a notebook for one. */
import type { Connection } from 'vscode-languageserver/node'
import { handlersIn } from '../language/handlers/fileHandlers.js'
import { notebookFor } from '../language/handlers/notebook.js'
import { handlerNotebook, handlersInFile } from '../wire/editor/handlerNotebook.js'
import { answer } from './requests.js'

export function register(connection: Connection): void {
  answer(connection, handlersInFile, (file) => handlersIn(file).map(({ name, start }) => ({ name, start })))
  answer(connection, handlerNotebook, (file) => notebookFor(file, file.name) ?? null)
}
