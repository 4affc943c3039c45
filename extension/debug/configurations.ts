/** Starts debug sessions. Their launch configurations name the notebook and the trace to debug. */
import {
  commands,
  type DebugConfiguration,
  type DebugConfigurationProvider,
  type Disposable,
  debug,
  l10n,
  type NotebookDocument,
  Uri,
  type WorkspaceFolder,
  window,
  workspace,
} from 'vscode'
import { debugType } from '../../server/common/editor/debugSession.js'
import { notebookType } from '../../server/common/editor/messages.js'
import type { TraceInCell } from '../../server/common/report/places.js'
import type { Trace } from '../../server/common/report/trace/trace.js'
import { chooseTrace, traceFor } from '../traces/chooseTrace.js'
import { runsIn, type ShownTrace } from '../traces/shownTraces.js'
import type { TraceEditor } from '../traces/traceEditor.js'
import type { Viewers } from '../viewers/viewers.js'

export interface TraceConfiguration extends DebugConfiguration {
  /** Path of the notebook's file, or its URI. */
  readonly notebook: string
  /**
   * Property whose counterexample or witness is debugged. Default: the notebook's only trace, or
   * the one that the user chooses.
   */
  readonly property?: string
  /** URI of the cell that shows the trace. Default: any cell. */
  readonly cell?: string
  /** Index into {@link viewerTraces}, if the session was started from a trace viewer. */
  readonly handedOver?: number
}

/** A trace that a viewer hands over. It can come from outputs other than reports of checks. */
export type ViewerTrace = Pick<TraceInCell, 'protocol' | 'trace'>

const viewerTraces: ViewerTrace[] = []

export const handedOver = ({ handedOver: number }: TraceConfiguration): ViewerTrace | undefined =>
  number === undefined ? undefined : viewerTraces[number]

/** Configuration for a trace that a notebook shows. */
const configurationOf = (notebook: NotebookDocument, cell: string, property: string): TraceConfiguration => ({
  type: debugType,
  request: 'launch',
  name: property,
  notebook: notebook.uri.toString(),
  property,
  cell,
})

export const configurationProvider: DebugConfigurationProvider = {
  provideDebugConfigurations(folder) {
    const notebook = notebookInFront()
    return (notebook ? runsIn(notebook) : []).map((trace) => launchOf(trace, folder))
  },
  async resolveDebugConfiguration(_folder, configuration) {
    // The console would only repeat the verdict, and cover the nodes' state.
    const defaults = { internalConsoleOptions: 'neverOpen' }
    if (configuration.notebook) return { ...defaults, ...configuration }
    // F5 without a configuration debugs a trace of the active notebook.
    const notebook = notebookInFront()
    if (!notebook) {
      void window.showInformationMessage(l10n.t('Open a protocol notebook first, or name one in launch.json.'))
      return undefined
    }
    const found = await chooseTrace(notebook, l10n.t('Select a trace to debug'), { property: configuration.property })
    return found && { ...defaults, ...configurationOf(notebook, found.cell.document.uri.toString(), found.property) }
  },
}

/** Configuration in the form of `launch.json`. */
function launchOf({ cell, property }: ShownTrace, folder: WorkspaceFolder | undefined): DebugConfiguration {
  const { uri } = cell.notebook
  const prefix = folder ? `${folder.uri.path}/` : undefined
  const isInside = prefix !== undefined && uri.path.startsWith(prefix)
  const notebook = isInside ? `\${workspaceFolder}/${uri.path.slice(prefix.length)}` : uri.toString()
  return { type: debugType, request: 'launch', name: l10n.t('Trace: {0}', property), notebook, property }
}

function notebookInFront(): NotebookDocument | undefined {
  const notebook = window.activeNotebookEditor?.notebook
  return notebook?.notebookType === notebookType ? notebook : undefined
}

/** URI of a document that a configuration or a breakpoint names by its path or its URI. */
export const uriNamed = (name: string): Uri => (/^[a-z][a-z0-9+.-]+:/i.test(name) ? Uri.parse(name) : Uri.file(name))

/** "Protocol: Debug Trace", and the button of a trace: opens the trace in a debug session. */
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
export async function debugTrace(notebook: NotebookDocument, cell: string, shown: ViewerTrace): Promise<boolean> {
  const { protocol, trace } = shown
  const handedOver = viewerTraces.push({ protocol, trace }) - 1
  const launch = { ...configurationOf(notebook, cell, trace.property), handedOver }
  // Do not save first: the kernel runs unsaved cells anyway, and saving would replace an untitled notebook with a new
  // one.
  return debug.startDebugging(workspace.getWorkspaceFolder(notebook.uri), launch, { suppressSaveBeforeStart: true })
}

/** URI of the cell whose output shows a trace. */
const cellOf = (notebook: NotebookDocument, { property, text }: Trace): string | undefined =>
  runsIn(notebook)
    .find(({ trace }) => trace.property === property && trace.text === text)
    ?.cell.document.uri.toString()
