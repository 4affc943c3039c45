/** Serves the walks in the outputs of notebooks: passes their requests on to the notebook's kernel. */
import { commands, type Disposable, l10n, notebooks } from 'vscode'
import { notebookType, walk } from '../../server/common/wire/editor/messages.js'
import type { ViewerCommand, ViewerMessage } from '../../server/common/wire/editor/viewer.js'
import type { Server } from '../client.js'
import type { NotebookController } from '../notebook/controller.js'
import { cellOfWalk, keepExploration } from '../traces/shownTraces.js'

export function registerWalks(server: Server, controller: NotebookController): Disposable {
  const messaging = notebooks.createRendererMessaging(notebookType)
  return messaging.onDidReceiveMessage(async ({ editor, message }) => {
    const request: ViewerMessage = message
    const { notebook } = editor
    if (request.type === 'walkAsked') {
      const noAnswer = {
        gone: l10n.t('The language server is not responding. Reload the window, and run the cell again.'),
      }
      const answer = await server
        .request(walk, { notebook: server.uriOf(notebook.uri), asked: request.asked })
        .catch(() => noAnswer)
      const command: ViewerCommand = { type: 'walked', id: request.id, answer }
      void messaging.postMessage(command, editor)
    }
    if (request.type === 'runAgain') {
      const cell = cellOfWalk(notebook, request.walk)
      if (cell) void controller.run(notebook, [cell])
    }
    if (request.type === 'keepWalk') {
      keepExploration(request.exploration)
      const command = request.how === 'export' ? 'exportTrace' : 'addRegressionCell'
      const context = { walk: request.exploration.walk, notebookEditor: { notebookUri: notebook.uri } }
      void commands.executeCommand(`protocolNotebook.${command}`, context)
    }
  })
}
