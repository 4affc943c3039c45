/** Runs the debug adapter in the extension host. Its requests go to the language server and the kernel. */

import { basename } from 'node:path'
import {
  type DebugAdapterDescriptor,
  type DebugAdapterDescriptorFactory,
  DebugAdapterInlineImplementation,
  type DebugSession,
  l10n,
  NotebookCellKind,
  Uri,
  workspace,
} from 'vscode'
import { callsAny } from '../../server/common/editor/cellFacts.js'
import { identityOf } from '../../server/common/report/trace/traceIdentity.js'
import type { Server } from '../client.js'
import { firstLinesOf } from '../notebook/cellPlaces.js'
import type { NotebookController } from '../notebook/controller.js'
import { readCells } from '../notebook/readCells.js'
import { placeText } from '../notebook/stackText.js'
import type { Selection } from '../traces/selectedTrace.js'
import { runsIn, type ShownTrace } from '../traces/shownTraces.js'
import type { TraceEditor } from '../traces/traceEditor.js'
import { showNotebook } from '../viewers/columns.js'
import { TraceDebugSession } from './adapter/traceDebugSession.js'
import { handedOver, type TraceConfiguration, uriNamed } from './configurations.js'

/** The trace that a session debugs. */
export type DebuggedTrace = Omit<Selection, 'step'>

export class DebuggedTraces implements DebugAdapterDescriptorFactory {
  /** Traces by the ids of their sessions. */
  readonly #traces = new Map<string, DebuggedTrace>()

  constructor(
    readonly server: Server,
    readonly controller: NotebookController,
    readonly editor: TraceEditor,
  ) {}

  createDebugAdapterDescriptor({ id }: DebugSession): DebugAdapterDescriptor {
    const server = this.server
    return new DebugAdapterInlineImplementation(
      new TraceDebugSession({
        find: async (configuration) => {
          const found = await find(configuration as TraceConfiguration, server, this.controller)
          this.#traces.set(id, found)
          const { cell, protocol, trace } = found
          // The debugger opens sources in the active editor group, where they cover the output or scroll it away.
          await this.editor.open({ ...found, step: 0 }, true)
          await showNotebook(cell.notebook, false)
          return {
            notebook: server.uriOf(cell.notebook.uri),
            cell: server.uriOf(cell.document.uri),
            protocol,
            trace,
          }
        },
        request: (request, params) => server.request(request, params),
        uriOf: (path) => server.uriOf(uriNamed(path)),
        sourceOf,
      }),
    )
  }

  of({ id }: DebugSession): DebuggedTrace | undefined {
    const found = this.#traces.get(id)
    if (!found?.cell.notebook.isClosed) return found
    // If a notebook was closed and opened again, VS Code has made new cell objects with the same URIs.
    const uri = found.cell.document.uri.toString()
    const cells = workspace.notebookDocuments.flatMap((notebook) => notebook.getCells())
    const cell = cells.find(({ document }) => document.uri.toString() === uri)
    return cell && { ...found, cell }
  }

  forget({ id }: DebugSession): void {
    this.#traces.delete(id)
  }
}

/**
 * Finds the trace of a configuration. Shows its notebook, and runs the notebook's checks until
 * one of them shows the trace.
 */
async function find(
  configuration: TraceConfiguration,
  server: Server,
  controller: NotebookController,
): Promise<DebuggedTrace> {
  const { notebook: named, property, cell } = configuration
  const document = await workspace.openNotebookDocument(uriNamed(named))
  await showNotebook(document, true)
  const given = handedOver(configuration)
  const shows = document.getCells().find((each) => each.document.uri.toString() === cell)
  if (given && shows) return revived({ cell: shows, ...given }, controller)
  const isRequested = (trace: ShownTrace) =>
    (property === undefined || trace.property === property) &&
    (cell === undefined || trace.cell.document.uri.toString() === cell)
  const found = () => runsIn(document).find(isRequested)
  for (const each of await readCells(server, document.getCells())) {
    if (found()) break
    if (callsAny(each, 'check', 'replay', 'conforms')) await controller.run(document, [each.cell])
  }
  const shown = found()
  if (!shown) {
    const name = basename(document.uri.path)
    throw new Error(
      property === undefined
        ? l10n.t('No cell of {0} shows a trace. Correct the name of the property, or run the cells.', name)
        : l10n.t(
            'No cell of {0} shows a trace of “{1}”. Correct the name of the property, or run the cells.',
            name,
            property,
          ),
    )
  }
  return revived({ cell: shown.cell, protocol: shown.report.protocol, trace: shown.trace }, controller)
}

/** Runs the cell of a restored output, because expressions need its protocol. Returns the trace of the new output. */
async function revived(debugged: DebuggedTrace, controller: NotebookController): Promise<DebuggedTrace> {
  const { cell, protocol, trace } = debugged
  if (!controller.results.of(cell.notebook).isRevivable(cell.document.uri.toString())) return debugged
  await controller.run(cell.notebook, [cell])
  const traces = runsIn(cell.notebook)
    .filter((each) => each.cell === cell && each.report.protocol === protocol && each.property === trace.property)
    .map((each) => each.trace)
  return { ...debugged, trace: traces.find((each) => identityOf(each) === identityOf(trace)) ?? traces[0] ?? trace }
}

function sourceOf(text: string): { path: string; name: string } {
  const uri = Uri.parse(text)
  if (uri.scheme === 'file') return { path: uri.fsPath, name: basename(uri.fsPath) }
  const cell = workspace.notebookDocuments
    .flatMap((notebook) => notebook.getCells().filter(({ kind }) => kind === NotebookCellKind.Code))
    .find(({ document }) => document.uri.toString() === uri.toString())
  if (!cell) return { path: text, name: basename(uri.path) }
  // VS Code adds the line within the cell, which must not be taken for a line of the file.
  return { path: text, name: l10n.t('cell at {0}', placeText(uri.toString(), 0, firstLinesOf(cell.notebook))) }
}
