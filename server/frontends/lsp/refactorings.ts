/** Refactorings of machines and protocols, as code actions. */
import type { CodeAction, Command } from 'vscode-languageserver/node'
import { renameAt } from '../../common/wire/editor/messages.js'
import { positionAt } from '../../runtime/language/answers/places.js'
import type { Edit } from '../../runtime/language/lint/rule.js'
import type { MachineIndex } from '../../runtime/language/machines/machineIndex.js'
import { type Refactoring, refactoringsAt } from '../../runtime/language/refactor/refactorings.js'
import type { Contributor } from './contributor.js'
import { editOrReason, type WorkspaceEdits } from './edits.js'
import type { Server } from './server.js'

export function refactorings({ machines, edits }: Server): Contributor {
  return {
    codeActions({ textDocument: { uri }, range, context: { only } }) {
      const found = machines.find(uri)
      if (!found) return undefined
      const { document, notebook } = found
      const { index } = machines.of(notebook)
      // In a file, refactorings are left to the editor's own TypeScript, which also does the renaming that follows them.
      const isOffered = ({ kind }: Refactoring) => kind === 'quickfix' || !index.ownFiles.has(document.uri)
      const span = { source: uri, start: document.offsetAt(range.start), end: document.offsetAt(range.end) }
      return refactoringsAt(index, span)
        .filter(isOffered)
        .filter(({ kind }) => !only || only.some((wanted) => kind === wanted || kind.startsWith(`${wanted}.`)))
        .map((refactoring) => actionOf(index, edits, refactoring))
    },
  }
}

function actionOf(index: MachineIndex, workspaceEdits: WorkspaceEdits, refactoring: Refactoring): CodeAction {
  const { title, kind, edits, names, disabled } = refactoring
  if (disabled !== undefined) return { title, kind, disabled: { reason: disabled } }
  const command = names && rename(index, names, edits)
  return { title, kind, ...editOrReason(workspaceEdits.ofIndex(index, edits)), ...(command && { command }) }
}

/** Command that starts a rename at a newly inserted name. Its position refers to the text after all edits. */
function rename({ files }: MachineIndex, names: Edit, edits: readonly Edit[]): Command {
  const own = edits.filter(({ source }) => source === names.source)
  const before = own.filter(({ start }) => start < names.start)
  const offset = before.reduce((at, { start, end, text }) => at + text.length - (end - start), names.start)
  const text = files.get(names.source)?.text ?? ''
  const after = own
    .toSorted((a, b) => b.start - a.start)
    .reduce((changed, each) => changed.slice(0, each.start) + each.text + changed.slice(each.end), text)
  // The name begins after the quote.
  const { line, character } = positionAt(after, offset + 1)
  return { command: renameAt, title: 'Rename', arguments: [names.source, line, character] }
}
