/** The buttons of a check's output: each stops the check, or changes the code as the report advises and runs it again. */
import { type Disposable, env, l10n, type NotebookCell, Range, WorkspaceEdit, window, workspace } from 'vscode'
import { insertionsForAdvice, type ReportedCheck, removalsOfExpect } from '../../../server/common/editor/advice.js'
import type { ReportId } from '../../../server/common/editor/viewer.js'
import { type CheckTable, checksOf } from '../../../server/common/report/checkTable.js'
import { liveMime, outputKinds } from '../../../server/common/report/output.js'
import type { CheckReport } from '../../../server/common/report/report.js'
import type { Server } from '../../client.js'
import { cellOf } from '../../traces/selectedTrace.js'
import type { Viewers } from '../../viewers/viewers.js'
import type { NotebookController } from '../controller.js'
import { valuesIn } from '../outputs.js'
import { runAndReveal } from './protocolCall.js'

export function registerFollowAdvice(server: Server, controller: NotebookController, viewers: Viewers): Disposable {
  /** @returns `undefined` if the cell has been edited, so that its calls may no longer be those that have reported */
  function reportedIn(cell: NotebookCell, { protocol, seconds }: ReportId): ReportedCheck | undefined {
    const text = cell.document.getText()
    const shown = valuesIn<CheckReport | CheckTable>(
      cell.outputs,
      outputKinds.check.mime,
      outputKinds.checkTable.mime,
      liveMime,
    )
    // Of what is still running, only a table has reports.
    const all = shown.filter(({ type }) => type === 'check' || type === 'checkTable')
    const isOwn = (each: CheckReport) => each.protocol === protocol && each.statistics.seconds === seconds
    const report = all.findIndex((each) => checksOf(each).some(isOwn))
    const own = all[report]
    const index = own?.type === 'checkTable' ? own.rows.findIndex((each) => each.protocol === protocol) : undefined
    const row = index === undefined ? undefined : { index, protocol }
    const running = controller.runningTextOf(cell)
    if (running !== undefined)
      return running === text ? { text, row, report: report < 0 ? all.length : report } : undefined
    return controller.results.ageOf(cell)?.state === 'stale' ? undefined : { text, row, report, reports: all.length }
  }

  async function applyAndRun(cell: NotebookCell, edit: WorkspaceEdit): Promise<void> {
    if (!(await workspace.applyEdit(edit))) return
    await controller.endRunOf(cell)
    await runAndReveal(controller, cell)
  }

  async function insert(cell: NotebookCell, id: ReportId, code: string): Promise<void> {
    const reported = reportedIn(cell, id)
    const versions = () =>
      cell.notebook
        .getCells()
        .map(({ document }) => document.version)
        .join()
    const before = versions()
    const insertions = reported && (await server.request(insertionsForAdvice, { ...reported, code }))
    if (versions() !== before) return
    if (!insertions) return offerCopy(code)
    const edit = new WorkspaceEdit()
    for (const { cell: other, offset, text } of insertions) {
      const { document } = cell.notebook.getCells().find((each) => server.uriOf(each.document.uri) === other) ?? cell
      edit.insert(document.uri, document.positionAt(offset), text)
    }
    if (insertions.length > 0) await applyAndRun(cell, edit)
  }

  async function dropExpect(cell: NotebookCell, id: ReportId, names: readonly string[]): Promise<void> {
    const { document } = cell
    const reported = reportedIn(cell, id)
    const removals = reported && (await server.request(removalsOfExpect, { ...reported, names }))
    if (!removals || reported.text !== document.getText()) {
      const text = l10n.t('It is not certain where this check gets its `expect`. Remove it yourself.')
      return void window.showInformationMessage(text)
    }
    const edit = new WorkspaceEdit()
    for (const { offset, length } of removals)
      edit.delete(document.uri, new Range(document.positionAt(offset), document.positionAt(offset + length)))
    await applyAndRun(cell, edit)
  }

  return viewers.onMessage(async ({ notebook, message }) => {
    if (message.type === 'stopCheck') return controller.stopChecks(notebook)
    if (message.type !== 'followAdvice' && message.type !== 'dropExpect') return
    const cell = notebook.getCells().find(({ document }) => document.uri.toString() === cellOf(message.origin))
    if (message.type === 'followAdvice') await (cell ? insert(cell, message, message.code) : offerCopy(message.code))
    else if (cell) await dropExpect(cell, message, message.names)
  })
}

async function offerCopy(code: string): Promise<void> {
  const text = l10n.t('It is not certain which call has made this report. Add the change to its protocol yourself.')
  if (await window.showInformationMessage(text, l10n.t('Copy the change'))) await env.clipboard.writeText(code)
}
