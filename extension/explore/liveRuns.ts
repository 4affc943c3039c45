/** Serves the live clusters in the outputs of notebooks: passes their requests on to the kernel, and keeps their runs. */
import { type Disposable, env, l10n, type NotebookDocument, notebooks, window } from 'vscode'
import { keptRun, notebookType, steer } from '../../server/common/editor/messages.js'
import type { ViewerCommand, ViewerMessage } from '../../server/common/editor/viewer.js'
import { outputKinds } from '../../server/common/report/output.js'
import { type Playback, sessionOf } from '../../server/common/report/simulation/playback.js'
import type { SimulationReport } from '../../server/common/report/simulation/simulation.js'
import type { Server } from '../client.js'
import type { NotebookController } from '../notebook/controller.js'
import { valuesIn } from '../notebook/outputs.js'
import { addBelow, runAndReveal } from '../notebook/protocols/protocolCall.js'
import { cellOf } from '../traces/selectedTrace.js'

export function registerLiveRuns(server: Server, controller: NotebookController): Disposable {
  const messaging = notebooks.createRendererMessaging(notebookType)
  return messaging.onDidReceiveMessage(async ({ editor, message }) => {
    const request: ViewerMessage = message
    if (request.type === 'keepRun') await keep(server, controller, editor.notebook, request)
    if (request.type !== 'steerAsked') return
    const answer = await server
      .request(steer, { notebook: server.uriOf(editor.notebook.uri), asked: request.asked })
      .catch(() => ({ gone: true }) as const)
    const command: ViewerCommand = { type: 'steered', id: request.id, answer }
    void messaging.postMessage(command, editor)
  })
}

/** Adds a cell that repeats a run, below the one that shows it. */
async function keep(
  server: Server,
  controller: NotebookController,
  notebook: NotebookDocument,
  { session, options, origin }: ViewerMessage & { type: 'keepRun' },
): Promise<void> {
  const cell = notebook.getCells().find(({ document }) => document.uri.toString() === cellOf(origin))
  if (!cell) return
  const played = valuesIn<Playback>(cell.outputs, outputKinds.playback.mime).map((each) => each.session)
  const simulated = valuesIn<SimulationReport>(cell.outputs, outputKinds.simulation.mime).map(sessionOf)
  const [tool, all] = played.includes(session) ? (['play', played] as const) : (['simulate', simulated] as const)
  const asked = { text: cell.document.getText(), tool, report: all.indexOf(session), reports: all.length, options }
  const { text, isCell } = await server.request(keptRun, asked)
  if (isCell) {
    const added = await addBelow(server, cell, 'simulate', text)
    return added && runAndReveal(controller, added)
  }
  const reason = l10n.t(
    'It is not certain which call has made this run. Add its options to a call of simulate yourself.',
  )
  if (await window.showInformationMessage(reason, l10n.t('Copy the options'))) await env.clipboard.writeText(text)
}
