/** Structure of cells and of the notebook: outline, folding, selection, and search for symbols in all open notebooks. */
import { type DocumentSymbol, SymbolKind, SymbolTag, type WorkspaceSymbol } from 'vscode-languageserver/node'
import type { OutlineEntry } from '../language/questions.js'
import type { Server } from './server.js'

export function registerSymbols({ connection, asker }: Server): void {
  connection.onDocumentSymbol(async ({ textDocument }, token) => {
    const found = await asker.ask('outline', textDocument, () => ({}), token)
    return found ? found.map(documentSymbol) : null
  })
  connection.onWorkspaceSymbol(async ({ query }, token) => {
    const found = await Promise.all(
      asker.notebooks.all.map((notebook) => asker.askNotebook('symbols', notebook, { query }, token)),
    )
    return found.flat().flatMap((symbol): WorkspaceSymbol[] => {
      if (!symbol) return []
      const { name, kind, container: containerName, deprecated, uri, range } = symbol
      const tags = deprecated ? { tags: [SymbolTag.Deprecated] } : {}
      return [{ name, kind: symbolKindOf(kind), containerName, location: { uri, range }, ...tags }]
    })
  })
}

function documentSymbol({ name, kind, deprecated, range, nameRange, children }: OutlineEntry): DocumentSymbol {
  return {
    name,
    kind: symbolKindOf(kind),
    range,
    selectionRange: nameRange,
    children: children.map(documentSymbol),
    ...(deprecated && { tags: [SymbolTag.Deprecated] }),
  }
}

/** Maps TypeScript's symbol kinds to LSP's. */
export const symbolKindOf = (kind: string): SymbolKind => kinds[kind] ?? SymbolKind.Variable

const kinds: { readonly [kind: string]: SymbolKind | undefined } = {
  class: SymbolKind.Class,
  const: SymbolKind.Constant,
  constructor: SymbolKind.Constructor,
  enum: SymbolKind.Enum,
  'enum member': SymbolKind.EnumMember,
  function: SymbolKind.Function,
  getter: SymbolKind.Property,
  interface: SymbolKind.Interface,
  'local class': SymbolKind.Class,
  'local function': SymbolKind.Function,
  method: SymbolKind.Method,
  module: SymbolKind.Module,
  property: SymbolKind.Property,
  script: SymbolKind.Module,
  setter: SymbolKind.Property,
  type: SymbolKind.Interface,
  'type parameter': SymbolKind.TypeParameter,
}

/** Folding ranges and selection ranges. */
export function registerStructure({ connection, asker }: Server): void {
  connection.onFoldingRanges(({ textDocument }, token) => asker.ask('folding', textDocument, () => ({}), token))
  connection.onSelectionRanges(({ textDocument, positions }, token) =>
    asker.ask('selection', textDocument, () => ({ positions }), token),
  )
}
