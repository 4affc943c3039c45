/** *Check This Machine*: finds the machines in a file of the project, and proposes a notebook for one of them. */
import {
  firstNotebook,
  machinesInFile,
  type TrialStage,
  trialProgress,
} from '../../common/wire/editor/firstNotebook.js'
import { importersOfFile } from '../../common/wire/editor/importedFiles.js'
import { answer } from '../../frontends/lsp/requests.js'
import type { Server } from '../../frontends/lsp/server.js'
import { importersOf } from '../../runtime/language/importers.js'
import { proposeNotebook } from './firstNotebook.js'
import { machinesInText } from './reading/fileMachines.js'

export function register({ connection, types, kernel }: Server): void {
  answer(connection, machinesInFile, ({ path, text }) => machinesInText(path, text))
  answer(connection, importersOfFile, ({ path }) => importersOf(path))
  answer(connection, firstNotebook, async (choice, signal) => {
    const progress = (stage: TrialStage) =>
      void connection.sendNotification(trialProgress.method, { path: choice.path, stage })
    return (await proposeNotebook(types, choice, { kernel, signal, progress })) ?? null
  })
}
