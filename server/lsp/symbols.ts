/** Structure of cells and of the notebook: outline, folding, selection, and search for symbols in all open notebooks. */
import {
  type Connection,
  type DocumentSymbol,
  type FoldingRange,
  type SelectionRange,
  SymbolKind,
  SymbolTag,
  type WorkspaceSymbol,
} from 'vscode-languageserver/node'
import type { OutlineEntry, PositionRange } from '../language/questions.js'
import type { Asker } from './ask.js'

export function registerSymbols(connection: Connection, asker: Asker): void {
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
export function registerStructure(connection: Connection, asker: Asker): void {
  connection.onFoldingRanges(async ({ textDocument }, token) => {
    const found = await asker.ask('folding', textDocument, () => ({}), token)
    return found ? found.map((part): FoldingRange => ({ ...part })) : null
  })
  connection.onSelectionRanges(async ({ textDocument, positions }, token) => {
    const found = await asker.ask(
      'selection',
      textDocument,
      (document) => ({ offsets: positions.map((position) => document.offsetAt(position)) }),
      token,
    )
    return found ? found.flatMap((ranges) => nested(ranges) ?? []) : null
  })
}

/** The innermost range, linked to the ranges around it. */
function nested(ranges: readonly PositionRange[]): SelectionRange | undefined {
  return ranges.reduceRight<SelectionRange | undefined>(
    (parent, range) => ({ range, ...(parent && { parent }) }),
    undefined,
  )
}
