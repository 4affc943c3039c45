/** Definition, references and renaming for roles and their nodes. */
import type { TextDocumentPositionParams } from 'vscode-languageserver/node'
import { roleAt } from '../../runtime/language/machines/roles/mentions.js'
import { type RoleEdits, renamedRole } from '../../runtime/language/machines/roles/renaming.js'
import type { Contributor } from './contributor.js'
import { unlessRefused } from './edits.js'
import type { Server } from './server.js'

export function roleNames({ machines, edits }: Server): Contributor {
  const at = (params: TextDocumentPositionParams) => {
    const found = machines.at(params)
    const role = found && roleAt(found.index, found.occurrences, params.textDocument.uri, found.offset)
    return role && { role, index: found.index }
  }
  return {
    definition(params) {
      const { here, mentions = [] } = at(params)?.role ?? {}
      const links = mentions.flatMap((each) => {
        const place = each.declares && each !== here && machines.locationOf(each)
        return place ? [{ targetUri: place.uri, targetRange: place.range, targetSelectionRange: place.range }] : []
      })
      return links.length > 0 ? links : undefined
    },
    references: (params) =>
      at(params)
        ?.role.mentions.filter(({ declares, isKnown }) => isKnown && (params.context.includeDeclaration || !declares))
        .flatMap((each) => machines.locationOf(each) ?? []),
    prepareRename(params) {
      const role = at(params)?.role
      const range = role && machines.rangeOf(role.here)
      return range && { range, placeholder: role.name }
    },
    rename(params) {
      const found = at(params)
      if (!found) return undefined
      const { edits: known, doubtful } = unlessRefused<RoleEdits>(renamedRole(found.role, params.newName))
      const offered = doubtful.filter(({ source }) => machines.refusalOf(source) === undefined)
      const label = `Perhaps the role "${found.role.name}" or one of its nodes`
      return unlessRefused(edits.ofIndex(found.index, known, { label, edits: offered })).edit
    },
  }
}
