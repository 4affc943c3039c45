/**
 * TypeScript 7 loads no plugin, such as server/typeScriptPlugin.ts. But it puts all open files without a tsconfig.json
 * into one project. So they get the types of `xstate` and `protocol-notebook` from a file that is open, though not shown.
 * Other projects take only files from their own folders, so they have to install the package.
 */
import { debounce } from 'es-toolkit'
import { type Diagnostic, Disposable, l10n, languages, Uri, window, workspace } from 'vscode'

const usesTypeScript7 = (): boolean =>
  ['js/ts', 'typescript'].some((section) => workspace.getConfiguration(section).get('experimental.useTsgo'))

export function supplyFallbackTypes(path: string): Disposable {
  const file = Uri.file(path)
  const open = () => usesTypeScript7() && workspace.openTextDocument(file)
  void open()
  return Disposable.from(
    adviseInstallation(),
    workspace.onDidChangeConfiguration(open),
    // VS Code closes a document that no editor shows after some minutes.
    workspace.onDidCloseTextDocument(({ uri }) => uri.fsPath === file.fsPath && open()),
  )
}

/** A file without a tsconfig.json has the same errors until TypeScript has read the declarations. */
const settleMs = 5000

const lacksPackage = ({ source, code, message }: Diagnostic): boolean =>
  source === 'ts' && code === 2307 && /[^/\w-](protocol-notebook|xstate)(?![\w-])/.test(message)

function adviseInstallation(): Disposable {
  const advise = () => {
    const found = languages.getDiagnostics().find(([{ scheme }, all]) => scheme === 'file' && all.some(lacksPackage))
    if (!found || !usesTypeScript7()) return
    listener.dispose()
    void window.showWarningMessage(
      l10n.t(
        'With TypeScript 7, {0} gets no types from this extension. Install protocol-notebook and xstate in its project.',
        workspace.asRelativePath(found[0]),
      ),
    )
  }
  const listener = languages.onDidChangeDiagnostics(debounce(advise, settleMs))
  return listener
}
