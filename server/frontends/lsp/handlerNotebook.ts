/** *Check This Function*: finds the functions of a file that use PostgreSQL or Redis, and proposes a notebook for one. */
import { handlerNotebook, handlersInFile } from '../../common/wire/editor/handlerNotebook.js'
import { proposeFunctionNotebook } from '../../features/init/functions/functionNotebook.js'
import { handlersInText } from '../../features/init/functions/reading/fileHandlers.js'
import { answer } from './requests.js'
import type { Server } from './server.js'

export function register({ connection, types, kernel }: Server): void {
  answer(connection, handlersInFile, ({ path, text }) =>
    handlersInText(path, text).map(({ name, start }) => ({ name, start })),
  )
  answer(connection, handlerNotebook, async (choice, signal) => {
    return (await proposeFunctionNotebook(types, choice, { kernel, signal, progress() {} })) ?? null
  })
}
