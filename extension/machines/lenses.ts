/** The lenses above the machines in a project's own files: *Check This Machine*, or those of their notebook. */
import { basename } from 'node:path'
import {
  type CancellationToken,
  CodeLens,
  type Command,
  type Disposable,
  l10n,
  languages,
  Range,
  type TextDocument,
  Uri,
} from 'vscode'
import { type FileMachine, machinesInFile, mayHaveMachines } from '../../server/common/wire/editor/firstNotebook.js'
import type { Server } from '../client.js'
import { stageCommands } from '../labs/register.js'
import type { Results } from '../results/results.js'
import { importerOf, runNotebook } from './importers.js'

export const checkMachine = 'protocolNotebook.checkMachine'

export const selector = ['typescript', 'typescriptreact', 'javascript', 'javascriptreact'].map((language) => ({
  scheme: 'file',
  language,
}))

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
export async function machinesOf(
  document: TextDocument,
  server: Server,
  token?: CancellationToken,
): Promise<readonly FileMachine[]> {
  if (languages.match(selector, document) === 0 || document.uri.path.includes('/node_modules/')) return []
  const text = document.getText()
  return mayHaveMachines(text) ? server.request(machinesInFile, { path: document.uri.fsPath, text }, token) : []
}
