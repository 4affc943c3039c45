/** "Protocol: New Notebook" makes a file from a template. */
import { homedir } from 'node:os'
import {
  commands,
  type Disposable,
  type ExtensionContext,
  env,
  InputBoxValidationSeverity,
  l10n,
  Uri,
  window,
  workspace,
} from 'vscode'
import { titleOf } from '../gallery/gallery.js'
import { notebookPath, stemOf, suffix, templatesIn } from './fileNames.js'
import { defaultFolder, exists, read, showNotebook, unusedIn } from './files.js'

/** The template that gets its title from the name of the file. */
const blank = 'blank'

export function registerNewNotebook({ extensionUri, globalStorageUri }: ExtensionContext): Disposable {
  const templates = Uri.joinPath(extensionUri, 'extension', 'templates')
  // No prompts if the caller passes the template as an argument.
  return commands.registerCommand('protocolNotebook.new', async (named?: string) => {
    const files = (await workspace.fs.readDirectory(templates)).map(([file]) => file)
    const isNamed = named !== undefined && files.includes(named)
    const template = isNamed ? named : await chooseTemplate(templates, files)
    if (!template) return
    const isBlank = stemOf(template) === blank
    const name = isBlank ? 'notebook' : stemOf(template)
    const file = isNamed ? await unusedIn(defaultFolder(globalStorageUri), name, suffix) : await askForFile(name)
    if (!file) return
    const text = await read(Uri.joinPath(templates, template))
    const titled = isBlank ? text.replace(titleOf(text), () => stemOf(file.path)) : text
    await workspace.fs.writeFile(file, Buffer.from(titled))
    await showNotebook(file)
  })
}

async function chooseTemplate(folder: Uri, files: readonly string[]): Promise<string | undefined> {
  const choices = await Promise.all(
    templatesIn(files, env.language).map(async (file) => ({
      label: titleOf(await read(Uri.joinPath(folder, file))),
      description: stemOf(file),
      file,
    })),
  )
  const options = { placeHolder: l10n.t('Select a template for the new notebook'), matchOnDescription: true }
  return (await window.showQuickPick(choices, options))?.file
}

/** Asks for the name of a file that does not exist yet. */
async function askForFile(proposal: string): Promise<Uri | undefined> {
  const folder = await chooseFolder()
  if (!folder) return undefined
  const validateInput = async (typed: string) => {
    const path = notebookPath(typed)
    if (typed.trim() === '') return l10n.t('Type a name.')
    if (path === undefined) return l10n.t('This is not a valid file name.')
    const file = Uri.joinPath(folder, path)
    if (await exists(file)) return l10n.t('{0} already exists. Choose another name.', path)
    return { message: l10n.t('Creates {0}', file.fsPath), severity: InputBoxValidationSeverity.Info }
  }
  const typed = await window.showInputBox({
    title: l10n.t('Name of the New Notebook'),
    value: stemOf((await unusedIn(folder, proposal, suffix)).path),
    prompt: l10n.t('Creates {0}', Uri.joinPath(folder, `…${suffix}`).fsPath),
    ignoreFocusOut: true,
    validateInput,
  })
  const path = typed && notebookPath(typed)
  if (!path) return undefined
  // Check again: the file may have been created while the input box was open.
  return unusedIn(folder, path.slice(0, -suffix.length), suffix)
}

async function chooseFolder(): Promise<Uri | undefined> {
  const folders = workspace.workspaceFolders ?? []
  if (folders.length > 1) return (await window.showWorkspaceFolderPick())?.uri
  return folders[0]?.uri ?? Uri.file(homedir())
}
