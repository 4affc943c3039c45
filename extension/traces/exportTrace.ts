/** "Protocol: Export Trace...": writes a trace of a notebook to a file for other programs. */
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
import { exportTrace } from '../../server/common/wire/editor/messages.js'
import type { PaletteName } from '../../server/common/wire/text/palettes.js'
import { type TraceFormat, traceFormats } from '../../server/common/wire/trace/traceFormats.js'
import type { Server } from '../client.js'
import { rasterised } from '../viewers/raster.js'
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
