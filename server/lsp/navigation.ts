/** Navigation from a name to its declarations, its uses and its callers. */
import {
  type CallHierarchyItem,
  DocumentHighlightKind,
  type Location,
  type LocationLink,
} from 'vscode-languageserver/node'
import type { Callable, Target } from '../language/questions.js'
import { at } from './ask.js'
import { type Contributor, firstAnswer } from './contributor.js'
import type { Server } from './server.js'
import { symbolKindOf } from './symbols.js'

/** Go to definition, type definition and implementation. */
export function registerDefinition({ connection, asker }: Server, contributors: readonly Contributor[]): void {
  connection.onDefinition(async (params, token) => {
    const contributed = firstAnswer(contributors, (each) => each.definition?.(params))
    // Every editor with notebooks understands LocationLinks.
    if (contributed) return contributed
    const found = await asker.ask('definition', params.textDocument, at(params.position), token)
    return found ? found.targets.map((target) => ({ ...linkOf(target), originSelectionRange: found.origin })) : null
  })
  connection.onTypeDefinition(async ({ textDocument, position }, token) =>
    ((await asker.ask('typeDefinition', textDocument, at(position), token)) ?? []).map(locationOf),
  )
  connection.onImplementation(async ({ textDocument, position }, token) =>
    ((await asker.ask('implementation', textDocument, at(position), token)) ?? []).map(locationOf),
  )
}

const linkOf = ({ uri, range, nameRange }: Target): LocationLink => ({
  targetUri: uri,
  targetRange: range,
  targetSelectionRange: nameRange,
})

const locationOf = ({ uri, nameRange }: Target): Location => ({ uri, range: nameRange })

/** References to a name in all cells and files, and highlights within a cell. */
export function registerReferences({ connection, asker }: Server, contributors: readonly Contributor[]): void {
  connection.onReferences(async (params, token) => {
    const { textDocument, position, context } = params
    const contributed = contributors.flatMap((each) => each.references?.(params) ?? [])
    if (contributed.length > 0) return contributed
    const asked = { declaration: context.includeDeclaration }
    return asker.ask('references', textDocument, at(position, asked), token)
  })
  connection.onDocumentHighlight(async ({ textDocument, position }, token) =>
    ((await asker.ask('highlights', textDocument, at(position), token)) ?? []).map(({ range, writes }) => ({
      range,
      kind: writes ? DocumentHighlightKind.Write : DocumentHighlightKind.Read,
    })),
  )
}

/** Call hierarchy: callers and callees of a function. */
export function registerCallHierarchy({ connection, asker }: Server): void {
  const { callHierarchy } = connection.languages
  callHierarchy.onPrepare(async ({ textDocument, position }, token) => {
    const notebook = asker.notebooks.findCell(textDocument.uri)?.notebook ?? ''
    const found = await asker.ask('callables', textDocument, at(position), token)
    return found ? found.map((callable) => itemOf(callable, notebook)) : null
  })
  callHierarchy.onIncomingCalls(async ({ item }, token) => {
    const { notebook, place } = originOf(item)
    const found = await asker.askNotebook('incomingCalls', notebook, { place }, token)
    return (found ?? []).map(({ other, ranges }) => ({ from: itemOf(other, notebook), fromRanges: ranges }))
  })
  callHierarchy.onOutgoingCalls(async ({ item }, token) => {
    const { notebook, place } = originOf(item)
    const found = await asker.askNotebook('outgoingCalls', notebook, { place }, token)
    return (found ?? []).map(({ other, ranges }) => ({ to: itemOf(other, notebook), fromRanges: ranges }))
  })
}

/** Makes a call hierarchy item. It records its notebook, because several notebooks may import the same file. */
function itemOf({ name, kind, container, uri, range, nameRange }: Callable, notebook: string): CallHierarchyItem {
  return {
    name,
    kind: symbolKindOf(kind),
    uri,
    range,
    selectionRange: nameRange,
    data: { notebook },
    ...(container !== '' && { detail: container }),
  }
}

function originOf({ uri, selectionRange, data }: CallHierarchyItem) {
  return { notebook: (data as { notebook: string }).notebook, place: { uri, range: selectionRange } }
}
