/**
 * TypeScript 7 loads no plugin, such as server/typeScriptPlugin.ts. But it puts all open files without a tsconfig.json
 * into one project. So they get the types of `xstate` and `protocol-notebook` from a file that is open, though not shown.
 */
import { Disposable, Uri, workspace } from 'vscode'

const usesTypeScript7 = (): boolean =>
  ['js/ts', 'typescript'].some((section) => workspace.getConfiguration(section).get('experimental.useTsgo'))

export function supplyFallbackTypes(path: string): Disposable {
  const file = Uri.file(path)
  const open = () => usesTypeScript7() && workspace.openTextDocument(file)
  void open()
  return Disposable.from(
    workspace.onDidChangeConfiguration(open),
    // VS Code closes a document that no editor shows after some minutes.
    workspace.onDidCloseTextDocument(({ uri }) => uri.fsPath === file.fsPath && open()),
  )
}
