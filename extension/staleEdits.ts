/** Rejects edits from the server if their text has changed since. Such edits would damage the text. */

import type { CodeAction, WorkspaceEdit } from 'vscode-languageclient'
import { documentName } from '../server/common/editor/fileAddress.js'
import { l10n } from '../server/common/util/l10n.js'

/** Version and state of a text in the editor. */
export interface TextNow {
  readonly version: number
  readonly isDirty: boolean
}

/**
 * The answer of the server, without outdated edits.
 *
 * @param textAt returns a text of the editor; `undefined` if it is not open
 * @throws an error that tells the user to try again, if the answer is a single outdated edit
 */
export function upToDate(method: string, answer: unknown, textAt: (uri: string) => TextNow | undefined): unknown {
  if (!answer) return answer
  if (method === 'textDocument/codeAction')
    return (answer as CodeAction[]).filter(({ edit }) => changedSince(edit, textAt) === undefined)
  if (!['codeAction/resolve', 'textDocument/rename', 'workspace/willRenameFiles'].includes(method)) return answer
  const edit = method === 'codeAction/resolve' ? (answer as CodeAction).edit : (answer as WorkspaceEdit)
  const changed = changedSince(edit, textAt)
  if (changed === undefined) return answer
  throw new Error(l10n.t('{0} has changed in the meantime. Try again.', documentName(changed)))
}

/** URI of a text that has changed since the edit was made; `undefined` if there is none. */
function changedSince(
  edit: WorkspaceEdit | undefined,
  textAt: (uri: string) => TextNow | undefined,
): string | undefined {
  for (const change of edit?.documentChanges ?? []) {
    if (!('textDocument' in change)) continue
    const { uri, version } = change.textDocument
    const now = textAt(uri)
    // An edit without a version is for the file on disk.
    if (now && (version === null ? now.isDirty : now.version !== version)) return uri
  }
  return undefined
}
