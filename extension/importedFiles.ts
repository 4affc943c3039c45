/**
 * The client's part of the help in files that notebooks import. VS Code's own TypeScript serves these files too, and
 * the user should see nothing twice.
 */
import { isDeepStrictEqual } from 'node:util'
import {
  type CompletionItem,
  CompletionItemKind,
  type CompletionList,
  commands,
  DiagnosticSeverity,
  Disposable,
  languages,
  type Position,
  type TextDocument,
  type Uri,
} from 'vscode'
import { notebooksOnDisk, type TypeErrorInFile, typeErrorsInFile } from '../server/common/editor/importedFiles.js'
import type { NotificationOf } from '../server/common/editor/messages.js'
import { watchNotebookFiles } from './notebook/notebookFiles.js'

type Notify = <Params>(notification: NotificationOf<Params>, params: Params) => void
type UriOf = (uri: Uri) => string

/** Tells a running server what only the editor knows, at once and after each change. */
export const informServer = (notify: Notify, uriOf: UriOf): Disposable =>
  Disposable.from(reportNotebooks(notify, uriOf), reportTypeErrors(notify, uriOf))

function reportNotebooks(notify: Notify, uriOf: UriOf): Disposable {
  const known = new Map<string, Uri>()
  const report = () => notify(notebooksOnDisk, { uris: [...known.keys()] })
  return watchNotebookFiles({
    found(files) {
      for (const file of files) known.set(uriOf(file), file)
      report()
    },
    changed: report,
    deleted(isGone) {
      const gone = [...known.values()].filter(isGone)
      for (const file of gone) known.delete(uriOf(file))
      if (gone.length > 0) report()
    },
  })
}

function reportTypeErrors(notify: Notify, uriOf: UriOf): Disposable {
  const reported = new Map<string, TypeErrorInFile[]>()
  const report = (files: readonly Uri[]) => {
    for (const file of files.filter(({ scheme }) => scheme === 'file')) {
      const [uri, errors] = [uriOf(file), typeErrorsIn(file)]
      // The server's own diagnostics fire the event, too.
      if (isDeepStrictEqual(errors, reported.get(uri) ?? [])) continue
      reported.set(uri, errors)
      notify(typeErrorsInFile, { uri, errors })
    }
  }
  report(languages.getDiagnostics().map(([uri]) => uri))
  return languages.onDidChangeDiagnostics(({ uris }) => report(uris))
}

function typeErrorsIn(file: Uri): TypeErrorInFile[] {
  const all = languages.getDiagnostics(file)
  // Without findings of ours, nothing can be repeated.
  if (!all.some(({ source }) => source === 'protocol')) return []
  const plain = ({ line, character }: Position) => ({ line, character })
  return all
    .filter(({ source, severity }) => source === 'ts' && severity === DiagnosticSeverity.Error)
    .map(({ range, code, message }) => ({
      range: { start: plain(range.start), end: plain(range.end) },
      code: Number(code),
      message,
    }))
}

/** Places at which the other providers are being asked. VS Code then asks ours again. */
const asking = new Set<string>()

/** Our completions in a file, without the names that other providers offer there, such as the guards of a `setup`. */
export async function newCompletions(
  document: TextDocument,
  position: Position,
  ours: () => Promise<readonly CompletionItem[]>,
): Promise<CompletionItem[]> {
  const place = `${document.uri} ${document.version} ${document.offsetAt(position)}`
  const items = asking.has(place) ? [] : await ours()
  if (items.length === 0) return []
  asking.add(place)
  try {
    const others = await commands.executeCommand<CompletionList>(
      'vscode.executeCompletionItemProvider',
      document.uri,
      position,
    )
    const offered = new Set(others.items.filter(isOfLanguage).map(nameOf))
    return items.filter((item) => !offered.has(nameOf(item)))
  } finally {
    asking.delete(place)
  }
}

/** VS Code proposes the words of the file only while no provider has anything, so they repeat nothing. */
const isOfLanguage = ({ kind }: CompletionItem): boolean =>
  kind !== CompletionItemKind.Text && kind !== CompletionItemKind.Snippet

/** TypeScript quotes some keys, and marks optional ones. */
const nameOf = ({ label }: CompletionItem): string =>
  (typeof label === 'string' ? label : label.label).replace(/^["']|["']?\??$/g, '')
