/** Starts walks, and serves those in outputs and panels: passes their requests on to the notebook's kernel. */
import { commands, type Disposable, l10n, Uri } from 'vscode'
import { exploringCell, walk } from '../../server/common/editor/messages.js'
import { momentOf } from '../../server/common/editor/viewer.js'
import type { ProtocolCall } from '../../server/common/report/exploring/exploring.js'
import type { Server } from '../client.js'
import type { NotebookController } from '../notebook/controller.js'
import { addBelow, chooseProtocolOf, runAndReveal } from '../notebook/protocols/protocolCall.js'
import { cellOf, traceAt } from '../traces/selectedTrace.js'
import { keepExploration, runsIn } from '../traces/shownTraces.js'
import type { Viewers } from '../viewers/viewers.js'

export function registerWalks(server: Server, controller: NotebookController, viewers: Viewers): Disposable {
  return viewers.onMessage(async ({ notebook, message, reply }) => {
    if (message.type === 'walkAsked') {
      const noAnswer = {
        gone: l10n.t('The language server is not responding. Reload the window, and run the cell again.'),
      }
      const { cell, nth = 0 } = (message.origin ?? {}) as Partial<ProtocolCall>
      const call = message.asked.do === 'adapt' && cell && { call: { cell: server.uriOf(Uri.parse(cell)), nth } }
      const answer = await server
        .request(walk, { notebook: server.uriOf(notebook.uri), asked: { ...message.asked, ...call } })
        .catch(() => noAnswer)
      reply({ type: 'walked', id: message.id, answer })
    }
    if (message.type === 'runAgain') {
      const cell = notebook.getCells().find(({ document }) => document.uri.toString() === cellOf(message.origin))
      if (cell) void controller.run(notebook, [cell])
    }
    if (message.type === 'keepWalk') {
      keepExploration(message.exploration)
      const command = message.how === 'export' ? 'exportTrace' : 'addRegressionCell'
      const context = { walk: message.exploration.walk, notebookEditor: { notebookUri: notebook.uri } }
      void commands.executeCommand(`protocolNotebook.${command}`, context)
    }
  })
}

/** Adds a cell for a walk through a protocol from a step of a trace. */
export function registerExplore(server: Server, controller: NotebookController, viewers: Viewers): Disposable {
  return viewers.onMessage(async ({ notebook, message }) => {
    if (message.type !== 'exploreFrom') return
    const { trace, steps, origin } = message
    // A debugger branch appears in no output, so fall back to the trace that it forks from.
    const found =
      traceAt(notebook, { moment: momentOf(message.protocol, trace, steps), origin }) ??
      runsIn(notebook).find(
        ({ report, property }) => report.protocol === message.protocol && property === trace.property,
      )
    const below = found?.cell ?? notebook.cellAt(notebook.cellCount - 1)
    const protocol = await chooseProtocolOf(server, below, message.protocol)
    if (protocol === undefined) return
    const text = await server.request(exploringCell, { trace, steps, protocol })
    const cell = await addBelow(server, below, 'explore', text)
    if (cell) await runAndReveal(controller, cell)
  })
}
