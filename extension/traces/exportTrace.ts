/** Keeps a trace of a notebook: as a file for other programs ("Protocol: Export Trace..."), or as a cell. */
import {
  type ColorTheme,
  ColorThemeKind,
  commands,
  Disposable,
  l10n,
  type NotebookDocument,
  Uri,
  window,
  workspace,
} from 'vscode'
import { type CallInCell, exportTrace, regressionCell } from '../../server/common/editor/messages.js'
import { tracesOfReport } from '../../server/common/editor/outputTraces.js'
import type { RasterAnswer } from '../../server/common/editor/viewer.js'
import { outputKinds } from '../../server/common/report/output.js'
import type { SimulationReport } from '../../server/common/report/simulation/simulation.js'
import type { Trace } from '../../server/common/report/trace/trace.js'
import { type TraceFormat, traceFormats } from '../../server/common/report/trace/traceFormats.js'
import { plural } from '../../server/common/util/amounts.js'
import type { PaletteName } from '../../server/common/util/palettes.js'
import type { Server } from '../client.js'
import { valuesIn } from '../notebook/outputs.js'
import { chooseProtocolOf } from '../notebook/protocols/protocolCall.js'
import { isImportedAt } from '../notebook/readCells.js'
import { pathOf } from '../sharing/exportNotebook.js'
import { addCell, revealCell } from '../viewers/results.js'
import type { Viewers } from '../viewers/viewers.js'
import { traceFor } from './chooseTrace.js'
import { traceAt } from './selectedTrace.js'
import type { ShownTrace } from './shownTraces.js'
import type { TraceEditor } from './traceEditor.js'

/** Arguments of the command, for other commands and tests. The user is asked for any that are missing. */
interface ExportChoice {
  readonly property?: string
  /** Id of the walk to export. */
  readonly walk?: string
  readonly format?: TraceFormat
  readonly file?: Uri
}

export function registerExportTrace(server: Server, viewers: Viewers, editor: TraceEditor): Disposable {
  const write = async (found: ShownTrace | undefined, context?: ExportChoice) => {
    const format = found && (context?.format ?? (await chooseFormat()))
    if (!format) return
    const { report, property, cell } = found
    const { notebook } = cell
    // A PNG file is made from the SVG drawing.
    const asked = {
      notebook: pathOf(notebook),
      report,
      property,
      format: format === 'png' ? 'svg' : format,
      theme: themeOf(window.activeColorTheme),
    }
    const file = await server.request(exportTrace, asked)
    const name = format === 'png' ? file?.name.replace(/svg$/, 'png') : file?.name
    const place = file && (context?.file ?? (await choosePlace(notebook, name!)))
    if (!place) return
    const content =
      format === 'png' ? await rasterised(viewers, notebook, file.text) : new TextEncoder().encode(file.text)
    await workspace.fs.writeFile(place, content)
    const open = await window.showInformationMessage(
      l10n.t('Wrote {0}.', workspace.asRelativePath(place)),
      l10n.t('Open'),
    )
    if (open) await commands.executeCommand('vscode.open', place)
  }
  return Disposable.from(
    commands.registerCommand('protocolNotebook.exportTrace', async (context?: ExportChoice) =>
      write(await traceFor(editor, l10n.t('Select a trace to export'), { ...context, logs: true }), context),
    ),
    viewers.onMessage(({ notebook, message }) => {
      if (message.type !== 'exportTrace') return
      write(traceAt(notebook, message)).catch((error: Error) => window.showErrorMessage(error.message))
    }),
  )
}

/** Palette of a picture: dark or light, like the editor. */
const themeOf = ({ kind }: ColorTheme): PaletteName =>
  kind === ColorThemeKind.Dark || kind === ColorThemeKind.HighContrast ? 'dark' : 'light'

async function chooseFormat(): Promise<TraceFormat | undefined> {
  const items = traceFormats.map(({ format, label, detail, ending }) => ({
    format,
    label: l10n.t(label),
    detail: l10n.t(detail),
    description: `.${ending}`,
  }))
  return (await window.showQuickPick(items, { placeHolder: l10n.t('Select a file format') }))?.format
}

function choosePlace(notebook: NotebookDocument, name: string): Thenable<Uri | undefined> {
  const folder = notebook.isUntitled ? workspace.workspaceFolders?.[0]?.uri : Uri.joinPath(notebook.uri, '..')
  return window.showSaveDialog({
    saveLabel: l10n.t('Export'),
    title: l10n.t('Export Trace'),
    ...(folder && { defaultUri: Uri.joinPath(folder, name) }),
  })
}

/** Time limit for an answer of the page. */
const answerTimeoutMs = 15_000

let requests = 0

/**
 * A page that shows the notebook's outputs or its trace does the drawing.
 * @param svg text of an SVG file
 * @returns content of a PNG file
 * @throws Error if no page answers, or if the page cannot draw the picture
 */
async function rasterised(viewers: Viewers, notebook: NotebookDocument, svg: string): Promise<Uint8Array> {
  const request = ++requests
  let listening: Disposable | undefined
  const answer = await new Promise<RasterAnswer | undefined>((resolve) => {
    setTimeout(() => resolve(undefined), answerTimeoutMs)
    listening = viewers.onMessage(({ message }) => {
      if (message.type === 'rasterised' && message.request === request) resolve(message)
    })
    viewers.post(notebook, { type: 'rasterise', request, svg })
  })
  listening?.dispose()
  if (!answer)
    throw new Error(
      l10n.t(
        'A PNG file can only be made while the notebook shows the trace. Scroll to the trace and try again, or export an SVG file.',
      ),
    )
  if ('error' in answer) throw new Error(l10n.t('The PNG file could not be made: {0}', answer.error))
  return Buffer.from(answer.png, 'base64')
}

/** "Protocol: Add Regression Cell": adds a cell that replays a trace of the notebook. */
export function registerRegressionCell(server: Server, editor: TraceEditor): Disposable {
  return commands.registerCommand(
    'protocolNotebook.addRegressionCell',
    async (context?: { property?: string; walk?: string; name?: string }) => {
      const found = await traceFor(editor, l10n.t('Select a trace to keep as a test'), { ...context, fixed: true })
      if (!found) return
      const { notebook } = found.cell
      const protocol = await chooseProtocolOf(server, found.cell, found.report.protocol)
      if (protocol === undefined) return
      const name = context?.name ?? (await askName(found.trace))
      if (!name?.trim()) return
      const imports = !(await isImportedAt(server, found.cell, 'replay'))
      const choice = { trace: found.trace, name, protocol, imports, call: simulationOf(found) }
      const text = await server.request(regressionCell, choice)
      const cell = await addCell(notebook, found.cell.index + 1, text)
      if (cell) await revealCell(cell)
    },
  )
}

/** The call of `simulate` that has made a trace; `undefined` for other traces. */
function simulationOf({ cell, trace }: ShownTrace): CallInCell | undefined {
  const reports = valuesIn<SimulationReport>(cell.outputs, outputKinds.simulation.mime)
  const json = JSON.stringify(trace)
  const report = reports.findIndex((each) => tracesOfReport(each).some((own) => JSON.stringify(own.trace) === json))
  return report < 0 ? undefined : { text: cell.document.getText(), report, reports: reports.length }
}

async function askName({ property, steps, purpose }: Trace): Promise<string | undefined> {
  const count = plural(steps.length, 'step')
  return window.showInputBox({
    prompt: l10n.t('Name of the test. It is the first line of the new cell, and the name in the Testing view.'),
    value: `${property}: ${purpose === 'violation' ? 'violated' : 'shown'} in ${count}`,
  })
}
