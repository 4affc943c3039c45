/** Completion, definition, references and renaming for names in machines: states, ids, tags, guards, events, ... */
import {
  type CompletionItem,
  CompletionItemKind,
  type LocationLink,
  type TextDocumentPositionParams,
} from 'vscode-languageserver/node'
import { type Suggestion, type Suggestions, suggestionsAt } from '../../runtime/language/machines/names/completions.js'
import { handlersOf } from '../../runtime/language/machines/names/handlers.js'
import { type Occurrence, refusalOf } from '../../runtime/language/machines/names/occurrences.js'
import { encloses, type Place } from '../../runtime/language/machines/reading/place.js'
import { contextKeyAt } from '../../runtime/language/machines/roles/contextKeys.js'
import { type MentionEdits, roleAt } from '../../runtime/language/machines/roles/mentions.js'
import { summaryAt } from '../../runtime/language/summary.js'
import { isIdentifier } from '../../runtime/language/syntax.js'
import { unlessRefused } from './edits.js'
import type { Machines } from './machines.js'
import { rangeOf } from './notebooks.js'
import { renamedEverywhere } from './renaming.js'
import type { Contributor, Server } from './server.js'

export function machineNames({ machines, edits }: Server): Contributor {
  const nameAt = (params: TextDocumentPositionParams) => {
    const found = machines.at(params)
    const [here] = found?.occurrences.at(params.textDocument.uri, found.offset) ?? []
    // Leave a shorthand such as `{ leader }` to TypeScript, because the name is also a variable.
    if (!found || !here || here.name.form === 'shorthand') return undefined
    return { ...found, here, all: found.occurrences.of(here.entity) }
  }
  return {
    completion(params) {
      const found = machines.at(params)
      if (!found) return undefined
      const { index, occurrences, document, offset } = found
      const suggestions = suggestionsAt(index, occurrences.groups, document.uri, offset)
      if (!suggestions) return undefined
      const range = rangeOf(document, suggestions.replace)
      const items = suggestions.items.map((item, order) => itemOf(item, suggestions.form, range, order))
      // TypeScript knows no further names here, unless the index cannot follow the machine.
      return items.length > 0 ? items : undefined
    },
    summary(params) {
      const found = machines.at(params)
      return found && summaryAt(found.index, found.document.uri, found.offset)
    },
    definition(params) {
      const found = nameAt(params)
      if (!found) return undefined
      const { index, occurrences, here, all } = found
      const originSelectionRange = machines.rangeOf(here.name)
      const handlers = here.kind === 'event' ? handlersOf(index, occurrences, here.name) : []
      const targets =
        handlers.length > 0 ? handlers.map((name) => ({ ...here, name })) : all.filter(({ declares }) => declares)
      const links = targets.flatMap((each) => linksTo(machines, each))
      return links.length > 0 ? links.map((link) => ({ ...link, originSelectionRange })) : undefined
    },
    references: (params) =>
      nameAt(params)
        ?.all.filter(({ declares }) => params.context.includeDeclaration || !declares)
        .flatMap(({ name }) => machines.locationOf(name) ?? []),
    prepareRename(params) {
      const name = nameAt(params)?.here.name
      const range = name && machines.rangeOf(name)
      return range && { range, placeholder: name.name }
    },
    rename(params) {
      const found = nameAt(params)
      if (!found) return undefined
      const { notebook, occurrences, here } = found
      const refusal = refusalOf(occurrences, here, params.newName)
      return unlessRefused(
        refusal ? { refusal } : edits.ofNotebooks(renamedEverywhere(machines, notebook, here, params.newName)),
      ).edit
    },
  }
}

function itemOf(
  { name, kind, detail }: Suggestion,
  form: Suggestions['form'],
  range: ReturnType<typeof rangeOf>,
  order: number,
): CompletionItem {
  const newText = form === 'key' && !isIdentifier(name) ? `'${name}'` : name
  return {
    label: name,
    kind: kinds[kind],
    detail,
    filterText: newText,
    sortText: String(order).padStart(4, '0'),
    textEdit: { range, newText },
  }
}

const kinds: { readonly [K in Suggestion['kind']]: CompletionItemKind } = {
  state: CompletionItemKind.EnumMember,
  event: CompletionItemKind.Event,
  tag: CompletionItemKind.Constant,
  guard: CompletionItemKind.Function,
  action: CompletionItemKind.Function,
  delay: CompletionItemKind.Unit,
  actor: CompletionItemKind.Module,
  node: CompletionItemKind.Value,
}

/** Links to a declaration: the whole state, or only the name of anything else. */
function linksTo(machines: Machines, { kind, state, name }: Occurrence): LocationLink[] {
  const link = (whole: Place, selected: Place): LocationLink[] => {
    const at = machines.locationOf(selected)
    // LSP requires a link's range to contain its name.
    const targetRange = machines.rangeOf(encloses(whole, selected) ? whole : selected)
    return at && targetRange ? [{ targetUri: at.uri, targetRange, targetSelectionRange: at.range }] : []
  }
  if (kind !== 'state' || !state) return link(name, name)
  // The object that defines a state gets a link, too, if it is not written beside the state's name.
  const isApart = !encloses(state.place, state.body) && name.form !== 'other'
  return [...link(state.place, name), ...(isApart ? link(state.body, state.body) : [])]
}

/** Definition, references and renaming for names that only the flow of data connects: roles, nodes and untyped keys. */
export function flowNames({ machines, edits }: Server): Contributor {
  const at = (params: TextDocumentPositionParams) => {
    const found = machines.at(params)
    if (!found) return undefined
    const place = [found.index, found.occurrences, params.textDocument.uri, found.offset] as const
    const named = roleAt(...place) ?? contextKeyAt(...place)
    return named && { ...named, index: found.index }
  }
  return {
    definition(params) {
      const { here, mentions = [] } = at(params) ?? {}
      const links = mentions.flatMap((each) => {
        const place = each.declares && each !== here && machines.locationOf(each)
        return place ? [{ targetUri: place.uri, targetRange: place.range, targetSelectionRange: place.range }] : []
      })
      return links.length > 0 ? links : undefined
    },
    references: (params) =>
      at(params)
        ?.mentions.filter(({ declares, isKnown }) => isKnown && (params.context.includeDeclaration || !declares))
        .flatMap((each) => machines.locationOf(each) ?? []),
    prepareRename(params) {
      const found = at(params)
      const range = found && machines.rangeOf(found.here)
      return range && { range, placeholder: found.name }
    },
    rename(params) {
      const found = at(params)
      if (!found) return undefined
      const { edits: known, doubtful } = unlessRefused<MentionEdits>(found.renamed(params.newName))
      const offered = doubtful.filter(({ source }) => machines.refusalOf(source) === undefined)
      const label = `Perhaps ${found.description}`
      return unlessRefused(edits.ofIndex(found.index, known, { label, edits: offered })).edit
    },
  }
}
