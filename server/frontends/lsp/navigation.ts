/** Navigation from a name to its declarations, its uses and its callers, and by the structure of cells. */
import { firstResult } from '../../common/util/collections.js'
import { at } from './ask.js'
import type { Contributor, Server } from './server.js'

export function registerNavigation({ connection, asker }: Server, contributors: readonly Contributor[]): void {
  connection.onDefinition(async (params, token) => {
    const contributed = firstResult(contributors, (each) => each.definition?.(params))
    // Every editor with notebooks understands LocationLinks.
    if (contributed) return contributed
    return asker.ask('definition', params.textDocument, at(params.position), token)
  })
  connection.onTypeDefinition(
    async ({ textDocument, position }, token) =>
      (await asker.ask('typeDefinition', textDocument, at(position), token)) ?? [],
  )
  connection.onImplementation(
    async ({ textDocument, position }, token) =>
      (await asker.ask('implementation', textDocument, at(position), token)) ?? [],
  )

  connection.onReferences(async (params, token) => {
    const { textDocument, position, context } = params
    const contributed = contributors.flatMap((each) => each.references?.(params) ?? [])
    if (contributed.length > 0) return contributed
    const asked = { declaration: context.includeDeclaration }
    return asker.ask('references', textDocument, at(position, asked), token)
  })
  connection.onDocumentHighlight(
    async ({ textDocument, position }, token) =>
      (await asker.ask('highlights', textDocument, at(position), token)) ?? [],
  )

  const { callHierarchy } = connection.languages
  callHierarchy.onPrepare(async ({ textDocument, position }, token) => {
    const notebook = asker.notebooks.findCell(textDocument.uri)?.notebook ?? ''
    const found = await asker.ask('callables', textDocument, at(position), token)
    // An item records its notebook, because several notebooks may import the same file.
    return found ? found.map((item) => ({ ...item, data: { notebook } })) : null
  })
  callHierarchy.onIncomingCalls(
    async ({ item }, token) => (await asker.askNotebook('incomingCalls', item.data.notebook, { item }, token)) ?? [],
  )
  callHierarchy.onOutgoingCalls(
    async ({ item }, token) => (await asker.askNotebook('outgoingCalls', item.data.notebook, { item }, token)) ?? [],
  )

  connection.onDocumentSymbol(({ textDocument }, token) => asker.ask('outline', textDocument, () => ({}), token))
  connection.onWorkspaceSymbol(async ({ query }, token) => {
    const found = await Promise.all(
      asker.notebooks.all.map((notebook) => asker.askNotebook('symbols', notebook, { query }, token)),
    )
    return found.flatMap((symbols) => symbols ?? [])
  })

  connection.onFoldingRanges(({ textDocument }, token) => asker.ask('folding', textDocument, () => ({}), token))
  connection.onSelectionRanges(({ textDocument, positions }, token) =>
    asker.ask('selection', textDocument, () => ({ positions }), token),
  )
}
