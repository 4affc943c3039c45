/**
 * Hands a notebook to others. "Protocol: Copy Link to Notebook" puts it into a link, and "Protocol: Open Shared
 * Notebook" takes it out. "Export Notebook" writes it with its results.
 */
import { createHash } from 'node:crypto'
import {
  commands,
  Disposable,
  type ExtensionContext,
  env,
  l10n,
  type NotebookDocument,
  Uri,
  window,
  workspace,
} from 'vscode'
import { onDisk } from '../examples/files.js'
import { activeNotebook } from '../notebook/activeNotebook.js'
import type { NotebookController } from '../notebook/controller.js'
import { textOfNotebook } from '../notebook/serializer.js'
import { linkTo, textIn } from './link.js'

export const openShared = 'protocolNotebook.openShared'

export function registerSharing(
  { extension, globalStorageUri }: ExtensionContext,
  controller: NotebookController,
): Disposable {
  return Disposable.from(
    commands.registerCommand('protocolNotebook.exportNotebook', async (context?: unknown) => {
      const notebook = activeNotebook(context)
      if (notebook) await (await import('./exportNotebook.js')).runExport(controller, notebook)
    }),
    commands.registerCommand('protocolNotebook.copyLink', (context?: unknown) =>
      copyLink(activeNotebook(context), extension.id),
    ),
    commands.registerCommand(openShared, (link?: string) => open(onDisk(globalStorageUri), link)),
  )
}

async function copyLink(notebook: NotebookDocument | undefined, extension: string): Promise<void> {
  if (!notebook) return
  const link = linkTo(textOfNotebook(notebook), env.uriScheme, extension)
  if (link === undefined) {
    return void window.showErrorMessage(
      l10n.t('This notebook is too long for a link. Send its file, or export it with its results.'),
    )
  }
  await env.clipboard.writeText(link)
  void window.showInformationMessage(l10n.t('Link copied. It holds the notebook, but no imported files.'))
}

/** @param given link from the browser or from another program. Default: the user pastes one */
async function open(storage: Uri, given?: string): Promise<void> {
  const link =
    given ??
    (await window.showInputBox({
      title: l10n.t('Open Shared Notebook'),
      prompt: l10n.t('Paste the link you received'),
      ignoreFocusOut: true,
      validateInput: (value) => (value && textIn(value) === undefined ? noNotebook() : undefined),
    }))
  if (link === undefined || (link === '' && given === undefined)) return // the user has closed the box
  const text = textIn(link)
  if (text === undefined) return void window.showErrorMessage(noNotebook())
  const accept = l10n.t('Open')
  const answer = await window.showWarningMessage(
    l10n.t('Open a notebook that someone has sent?'),
    {
      modal: true,
      detail: l10n.t('Its code runs on your computer as soon as you run or change a cell. Read it first.'),
    },
    accept,
  )
  if (answer !== accept) return
  // Open it from a file: filling an untitled notebook would count as an edit, and start a check.
  const file = await writeShared(Uri.joinPath(storage, 'shared'), Buffer.from(text))
  await window.showNotebookDocument(await workspace.openNotebookDocument(file))
}

/** Writes a notebook into a file of its own, and never over one that the user has changed. */
async function writeShared(folder: Uri, bytes: Uint8Array): Promise<Uri> {
  const hash = createHash('sha256').update(bytes).digest('hex').slice(0, 8)
  for (let number = 1; ; number++) {
    const file = Uri.joinPath(folder, `shared-${hash}${number > 1 ? `-${number}` : ''}.protocol.md`)
    const present = await workspace.fs.readFile(file).then(undefined, () => undefined)
    if (present && !Buffer.from(bytes).equals(present)) continue
    if (!present) await workspace.fs.writeFile(file, bytes)
    return file
  }
}

const noNotebook = () => l10n.t('This link is incomplete or contains no notebook. Copy the whole link.')
