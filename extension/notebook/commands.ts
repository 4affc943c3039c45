/** Registers commands of the category "Protocol". */
import { commands, type Disposable, type ExtensionContext, Position, Uri } from 'vscode'
import { renameAt } from '../../server/common/editor/messages.js'
import { registerNewNotebook } from '../examples/newNotebook.js'
import { activeNotebook } from './activeNotebook.js'
import type { NotebookController } from './controller.js'

export function registerCommands(context: ExtensionContext, controller: NotebookController): Disposable[] {
  return [
    registerNewNotebook(context),
    commands.registerCommand('protocolNotebook.runAll', () => commands.executeCommand('notebook.execute')),
    commands.registerCommand(renameAt, (uri: string, line: number, character: number) =>
      commands.executeCommand('editor.action.rename', [Uri.parse(uri), new Position(line, character)]),
    ),
    commands.registerCommand('protocolNotebook.interruptKernel', (context?: unknown) => {
      const notebook = activeNotebook(context)
      return notebook && controller.interrupt(notebook)
    }),
    commands.registerCommand('protocolNotebook.restartKernel', (context?: unknown) => {
      const notebook = activeNotebook(context)
      return notebook && controller.restart(notebook)
    }),
  ]
}
