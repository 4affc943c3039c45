/** Completion, definition, references and renaming for names in machines: states, ids, tags, guards, events, ... */
import { type CompletionItem, CompletionItemKind, type Location, type LocationLink } from 'vscode-languageserver/node'
import { type Suggestion, type Suggestions, suggestionsAt } from '../language/machines/names/completions.js'
import type { Occurrence } from '../language/machines/names/occurrences.js'
import { refusalOf, written } from '../language/machines/names/renaming.js'
import { summaryAt } from '../language/summary.js'
import type { Contributor } from './contributor.js'
import { unlessRefused, type WorkspaceEdits } from './edits.js'
import type { Machines } from './machines.js'
import { rangeOf } from './notebooks.js'

export function machineNames(machines: Machines, edits: WorkspaceEdits): Contributor {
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
      return items.length > 0 ? { items, exclusive: true } : undefined
    },
    summary(params) {
      const found = machines.at(params)
      return found && summaryAt(found.index, found.document.uri, found.offset)
    },
    definition(params) {
      const found = machines.at(params)
      const [here] = found?.occurrences.at(params.textDocument.uri, found.offset) ?? []
      // Leave a shorthand such as `{ leader }` to TypeScript, because the name is also a variable.
      if (!found || !here || here.name.form === 'shorthand') return undefined
      const all = found.occurrences.of(here.entity)
      const originSelectionRange = machines.rangeOf(here.name)
      const links = all
        .filter(({ declares }) => declares)
        .flatMap((each): LocationLink[] => {
          const place = machines.locationOf(each.name)
          const whole = machines.rangeOf(wholeOf(each))
          if (!place || !whole || !originSelectionRange) return []
          return [
            { originSelectionRange, targetUri: place.uri, targetRange: whole, targetSelectionRange: place.range },
            ...bodyLink(machines, each, originSelectionRange),
          ]
        })
      return links.length > 0 ? links : undefined
    },
    references(params) {
      const found = machines.at(params)
      const [here] = found?.occurrences.at(params.textDocument.uri, found.offset) ?? []
      if (!found || !here || here.name.form === 'shorthand') return undefined
      return found.occurrences
        .of(here.entity)
        .filter(({ declares }) => params.context.includeDeclaration || !declares)
        .flatMap(({ name }): Location[] => [machines.locationOf(name)].filter((at) => at !== undefined))
    },
    prepareRename(params) {
      const found = machines.at(params)
      const [here] = found?.occurrences.at(params.textDocument.uri, found.offset) ?? []
      if (!here || here.name.form === 'shorthand') return undefined
      const range = machines.rangeOf(here.name)
      return range && { range, placeholder: here.name.name }
    },
    rename(params) {
      const found = machines.at(params)
      const [here] = found?.occurrences.at(params.textDocument.uri, found.offset) ?? []
      if (!found || !here || here.name.form === 'shorthand') return undefined
      const { index, occurrences } = found
      const refusal = refusalOf(occurrences, here, params.newName)
      const renamed = occurrences.of(here.entity).map(({ name }) => ({
        ...name,
        text: written(name, params.newName, index.files.get(name.source)?.text ?? ''),
      }))
      return unlessRefused(refusal ? { refusal } : edits.ofIndex(index, renamed)).edit
    },
  }
}

function itemOf(
  { name, kind, detail }: Suggestion,
  form: Suggestions['form'],
  range: ReturnType<typeof rangeOf>,
  order: number,
): CompletionItem {
  const newText = form === 'key' && !/^[\p{ID_Start}$_][\p{ID_Continue}$]*$/u.test(name) ? `'${name}'` : name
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

/** Range of a declaration: the whole state, or only the name of anything else. */
const wholeOf = ({ kind, state, name }: Occurrence) => (kind === 'state' && state ? withinOf(state.place, name) : name)

/** Returns `whole` if it contains `name`, and otherwise `name`: LSP requires a link's range to contain its name. */
const withinOf = <P extends { source: string; start: number; end: number }>(whole: P, name: P): P =>
  whole.source === name.source && whole.start <= name.start && name.end <= whole.end ? whole : name

/** Link to the object that defines a state, if it is not written beside the state's name. */
function bodyLink(
  machines: Machines,
  { kind, state, name }: Occurrence,
  originSelectionRange: LocationLink['originSelectionRange'],
): LocationLink[] {
  if (kind !== 'state' || !state) return []
  const { body, place } = state
  if (body.source === place.source && place.start <= body.start && body.end <= place.end) return []
  if (name.form === 'other') return []
  const at = machines.locationOf(body)
  return at
    ? [
        {
          ...(originSelectionRange && { originSelectionRange }),
          targetUri: at.uri,
          targetRange: at.range,
          targetSelectionRange: at.range,
        },
      ]
    : []
}
