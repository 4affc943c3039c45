/** Adds a cell for a walk through a protocol from a step of a trace. */
import type { Disposable } from 'vscode'
import { exploringCell } from '../../server/common/wire/editor/messages.js'
import { momentOf } from '../../server/common/wire/editor/viewer.js'
import type { Server } from '../client.js'
import type { NotebookController } from '../notebook/controller.js'
import { chooseProtocolOf, runBelow } from '../notebook/protocols/protocolCall.js'
import { traceAt } from '../traces/selectedTrace.js'
import { runsIn } from '../traces/shownTraces.js'
import type { Viewers } from '../viewers/viewers.js'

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
    const protocol = await chooseProtocolOf(server, below)
    if (protocol === undefined) return
    const text = await server.request(exploringCell, { trace, steps, protocol })
    await runBelow(server, controller, below, 'explore', text)
  })
}
