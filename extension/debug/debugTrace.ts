/** "Protocol: Debug Trace", and the button of a trace: opens the trace in a debug session. */
import { commands, type Disposable, debug, l10n, type NotebookDocument, workspace } from 'vscode'
import type { Trace } from '../../server/common/wire/trace/trace.js'
import { traceFor } from '../traces/chooseTrace.js'
import { runsIn } from '../traces/shownTraces.js'
import type { TraceEditor } from '../traces/traceEditor.js'
import type { Viewers } from '../viewers/viewers.js'
import { configurationFor, type ViewerTrace } from './configurations.js'

export function registerDebugTrace(viewers: Viewers, editor: TraceEditor): Disposable[] {
  return [
    commands.registerCommand('protocolNotebook.debugTrace', async (context?: { readonly property?: string }) => {
      const found = await traceFor(editor, l10n.t('Select a trace to debug'), context)
      if (!found) return false
      const { cell, report, trace } = found
      return debugTrace(cell.notebook, cell.document.uri.toString(), { protocol: report.protocol, trace })
    }),
    viewers.onMessage(async ({ notebook, message }) => {
      if (message.type !== 'debugTrace') return
      const { trace, protocol, origin } = message
      const cell = (origin as { readonly cell?: string } | undefined)?.cell ?? cellOf(notebook, trace)
      if (cell !== undefined) await debugTrace(notebook, cell, { protocol, trace })
    }),
  ]
}

/** @param cell URI of the cell that shows the trace */
export async function debugTrace(notebook: NotebookDocument, cell: string, trace: ViewerTrace): Promise<boolean> {
  // Do not save first: the kernel runs unsaved cells anyway, and saving would replace an untitled notebook with a new
  // one.
  return debug.startDebugging(workspace.getWorkspaceFolder(notebook.uri), configurationFor(notebook, cell, trace), {
    suppressSaveBeforeStart: true,
  })
}

/** URI of the cell whose output shows a trace. */
const cellOf = (notebook: NotebookDocument, { property, text }: Trace): string | undefined =>
  runsIn(notebook)
    .find(({ trace }) => trace.property === property && trace.text === text)
    ?.cell.document.uri.toString()
