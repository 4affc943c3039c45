/** The button below an `unknown`: inserts the advised change into the call of the check, and runs the cell again. */
import { type Disposable, env, l10n, WorkspaceEdit, window, workspace } from 'vscode'
import { insertionsForAdvice } from '../../../server/common/wire/editor/advice.js'
import { outputKinds } from '../../../server/common/wire/output.js'
import type { CheckReport } from '../../../server/common/wire/report.js'
import type { Server } from '../../client.js'
import { cellOf } from '../../traces/selectedTrace.js'
import type { Viewers } from '../../viewers/viewers.js'
import type { NotebookController } from '../controller.js'
import { valuesIn } from '../outputs.js'
import { runAndReveal } from './protocolCall.js'

export function registerFollowAdvice(server: Server, controller: NotebookController, viewers: Viewers): Disposable {
  return viewers.onMessage(async ({ notebook, message }) => {
    if (message.type !== 'followAdvice') return
    const { code, protocol, seconds, origin } = message
    const cell = notebook.getCells().find(({ document }) => document.uri.toString() === cellOf(origin))
    // The calls of an edited cell may no longer be those that have reported.
    if (!cell || controller.results.ageOf(cell)?.state === 'stale') return offerCopy(code)
    const { document, outputs } = cell
    const { version } = document
    const all = valuesIn<CheckReport>(outputs, outputKinds.check.mime)
    const report = all.findIndex((each) => each.protocol === protocol && each.statistics.seconds === seconds)
    const asked = { text: document.getText(), code, report, reports: all.length }
    const insertions = await server.request(insertionsForAdvice, asked)
    if (document.version !== version || insertions?.length === 0) return
    if (!insertions) return offerCopy(code)
    const edit = new WorkspaceEdit()
    for (const { offset, text } of insertions) edit.insert(document.uri, document.positionAt(offset), text)
    if (await workspace.applyEdit(edit)) await runAndReveal(controller, cell)
  })
}

async function offerCopy(code: string): Promise<void> {
  const text = l10n.t('It is not certain which call has made this report. Add the change to its protocol yourself.')
  if (await window.showInformationMessage(text, l10n.t('Copy the change'))) await env.clipboard.writeText(code)
}
