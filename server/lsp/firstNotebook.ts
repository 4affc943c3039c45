/** *Check This Machine*: finds the machines in a file of the project, and proposes a notebook for one of them. */
import type { Connection } from 'vscode-languageserver/node'
import { proposeNotebook, type TrialOptions } from '../init/firstNotebook.js'
import { machinesInText } from '../init/reading/fileMachines.js'
import { importersOf } from '../language/importers.js'
import type { TypeService } from '../language/types/typeServiceThread.js'
import { firstNotebook, machinesInFile, type TrialStage, trialProgress } from '../wire/editor/firstNotebook.js'
import { importersOfFile } from '../wire/editor/importedFiles.js'
import { answer } from './requests.js'

export function register(connection: Connection, types: TypeService, kernel: TrialOptions['kernel']): void {
  answer(connection, machinesInFile, ({ path, text }) => machinesInText(path, text))
  answer(connection, importersOfFile, ({ path }) => importersOf(path))
  answer(connection, firstNotebook, async (choice, signal) => {
    const progress = (stage: TrialStage) =>
      void connection.sendNotification(trialProgress.method, { path: choice.path, stage })
    return (await proposeNotebook(types, choice, { kernel, signal, progress })) ?? null
  })
}
