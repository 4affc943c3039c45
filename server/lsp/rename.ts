/** Renaming across cells and files. */
import type { Connection } from 'vscode-languageserver/node'
import { type Asker, at } from './ask.js'
import { type Contributor, firstAnswer } from './contributor.js'
import { unlessRefused, type WorkspaceEdits } from './edits.js'

export function registerRename(
  connection: Connection,
  asker: Asker,
  edits: WorkspaceEdits,
  contributors: readonly Contributor[],
): void {
  connection.onPrepareRename(async (params, token) => {
    const contributed = await firstAnswer(contributors, (each) => each.prepareRename?.(params, token))
    if (contributed) return contributed
    const found = await asker.askOfText('prepareRename', params.textDocument, at(params.position), token)
    if (!found) return null
    const { range, name: placeholder } = unlessRefused(found)
    return { range, placeholder }
  })
  connection.onRenameRequest(async (params, token) => {
    const contributed = await firstAnswer(contributors, (each) => each.rename?.(params, token))
    if (contributed) return contributed
    const { textDocument, position, newName: to } = params
    const found = await asker.askOfText('rename', textDocument, at(position, { to }), token)
    return found ? unlessRefused(edits.of(unlessRefused(found).changes)).edit : null
  })
}
