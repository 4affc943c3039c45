/** *Check This Machine*: finds the machines in a file of the project, and proposes a notebook for one of them. */
import type { Connection } from 'vscode-languageserver/node'
import { askFirstNotebook } from '../language/init/askFirstNotebook.js'
import { machinesInText } from '../language/init/fileMachines.js'
import type { TypeService } from '../language/types/typeService.js'
import { firstNotebook, type MachineChoice, machinesInFile } from '../wire/editor/firstNotebook.js'

export function register(connection: Connection, types: TypeService): void {
  connection.onRequest(machinesInFile.method, ({ path, text }: { path: string; text: string }) =>
    machinesInText(path, text),
  )
  connection.onRequest(
    firstNotebook.method,
    (choice: MachineChoice): Promise<unknown> => askFirstNotebook(types, choice),
  )
}
