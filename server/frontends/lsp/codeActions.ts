/** Quick fixes, refactorings, and actions for imports. */
import { isDeepStrictEqual } from 'node:util'
import { partition, uniqBy } from 'es-toolkit'
import { type CodeAction, type CodeActionParams, CodeActionTriggerKind, type Command } from 'vscode-languageserver/node'
import type { TextDocument } from 'vscode-languageserver-textdocument'
import { renameAt } from '../../common/editor/messages.js'
import { positionAt } from '../../runtime/language/answers/places.js'
import type { Edit } from '../../runtime/language/lint/rule.js'
import type { MachineIndex } from '../../runtime/language/machines/machineIndex.js'
import type { Action, LaterAction } from '../../runtime/language/questions.js'
import type { Refactoring } from '../../runtime/language/refactor/refactoring.js'
import { refactoringsAt } from '../../runtime/language/refactor/refactorings.js'
import { spanIn } from './ask.js'
import { editOrReason, unlessRefused, type WorkspaceEdits } from './edits.js'
import type { Contributor, Server } from './server.js'

/** Data of an action whose edit is computed when the user chooses it. */
interface ActionOrigin {
  readonly cell: string
  readonly version: number
  readonly later: LaterAction
}

export function registerCodeActions(
  { connection, asker, edits, settings }: Server,
  contributors: readonly Contributor[],
): void {
  connection.onCodeAction(async (params, token) => {
    const { textDocument, range, context } = params
    // The hover of an error gets the fixes of the light bulb. All fixes would start the program of TypeScript 6.
    const isHover =
      context.triggerKind === CodeActionTriggerKind.Invoked &&
      context.only?.join() === 'quickfix' &&
      context.diagnostics.some((each) => isDeepStrictEqual(each.range, range))
    const invoked = context.triggerKind !== CodeActionTriggerKind.Automatic && !isHover
    // A request with `only` comes from a save, which must not wait.
    if (!invoked && !context.only) await asker.notebooks.foreground.idle()
    if (token.isCancellationRequested) return []
    // A rule and a refactoring may offer the same edit.
    const contributed = uniqBy(
      contributors.flatMap((each) => each.codeActions?.(params) ?? []),
      ({ title, edit }) => JSON.stringify([title, edit]),
    )
    const style = await settings.style()
    const found = await asker.askOfText(
      'actions',
      textDocument,
      (document) => ({
        span: spanIn(document, range),
        problems: problemsIn(document, params),
        invoked,
        style,
        ...(context.only && !isHover && { only: context.only }),
      }),
      token,
    )
    const version = asker.notebooks.findCell(textDocument.uri)?.document.version ?? 0
    const wanted = (found ?? []).filter(({ kind }) => !isHover || kind === 'quickfix')
    const all = [...contributed, ...wanted.map((action) => codeAction(action, edits, params, version))]
    return partition(all, ({ kind }) => kind === 'quickfix').flat()
  })

  connection.onCodeActionResolve(async (action, token) => {
    const { cell, version, later } = (action.data ?? {}) as Partial<ActionOrigin>
    if (cell === undefined || !later) return action
    // If the cell has changed since the action was offered, the action's spans are stale.
    if (asker.notebooks.findCell(cell)?.document.version !== version) return action
    const style = await settings.style()
    const done = await asker.askOfText('action', { uri: cell }, () => ({ action: later, style }), token)
    if (!done) return action
    const { changes, rename } = done
    const command = rename && {
      command: renameAt,
      title: 'Rename',
      arguments: [rename.uri, rename.line, rename.character],
    }
    return { ...action, edit: unlessRefused(edits.of(changes)).edit, ...(command && { command }) }
  })
}

/** TypeScript's diagnostics among those of the request. */
function problemsIn(document: TextDocument, { context }: CodeActionParams) {
  return context.diagnostics.flatMap(({ source, code, range }) =>
    source === 'ts' && typeof code === 'number' ? [{ code, span: spanIn(document, range) }] : [],
  )
}

function codeAction(
  { changes, later, resolves, ...action }: Action,
  edits: WorkspaceEdits,
  { textDocument, context }: CodeActionParams,
  version: number,
): CodeAction {
  const fixed = context.diagnostics.filter(({ source, code }) => source === 'ts' && code === resolves)
  return {
    ...action,
    ...(resolves !== undefined && { diagnostics: fixed }),
    ...(changes && editOrReason(edits.of(changes))),
    ...(later && { data: { cell: textDocument.uri, version, later } satisfies ActionOrigin }),
  }
}

/** Refactorings of machines and protocols, as code actions. */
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
