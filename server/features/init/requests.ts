/** *Check This Machine* and *Check This Function*: finds those of a file, and proposes a notebook for one. */

import { firstNotebook, machinesInFile, type TrialStage, trialProgress } from '../../common/editor/firstNotebook.js'
import { handlerNotebook, handlersInFile } from '../../common/editor/handlerNotebook.js'
import { answer } from '../../frontends/lsp/requests.js'
import type { Server } from '../../frontends/lsp/server.js'
import { proposeNotebook } from './firstNotebook.js'
import { proposeFunctionNotebook } from './functions/functionNotebook.js'
import { handlersInText } from './functions/reading/fileHandlers.js'
import { machinesInText } from './reading/fileMachines.js'

export function register({ connection, types, kernel }: Server): void {
  answer(connection, machinesInFile, ({ path, text }) => machinesInText(path, text))
  answer(connection, firstNotebook, async (choice, signal) => {
    const progress = (stage: TrialStage) =>
      void connection.sendNotification(trialProgress.method, { path: choice.path, stage })
    return (await proposeNotebook(types, choice, { kernel, signal, progress })) ?? null
  })
  answer(connection, handlersInFile, ({ path, text }) =>
    handlersInText(path, text).map(({ name, start }) => ({ name, start })),
  )
  answer(connection, handlerNotebook, async (choice, signal) => {
    return (await proposeFunctionNotebook(types, choice, { kernel, signal, progress() {} })) ?? null
  })
}
