/** Maps TypeScript's kinds of names, and their modifiers, to LSP's. */
import { findKey } from 'es-toolkit'
import { type Node, SyntaxKind } from 'typescript-native/ast'
import { CompletionItemKind, SymbolFlags, type Symbol as TypeSymbol } from 'typescript-native/sync'
import { SymbolKind, SymbolTag } from 'vscode-languageserver-types'

/** The main declaration of a symbol. For a name in a pattern, that of the whole variable or parameter. */
export function declarationOf({ declarations, valueDeclaration }: TypeSymbol, isType: boolean): Node | undefined {
  const asType = declarations.find((each) => isType && /^(interface|type)$/.test(kindOf(each) ?? ''))
  let node: Node | undefined = (asType ?? valueDeclaration ?? declarations[0])?.resolve()
  while (node?.kind === SyntaxKind.BindingElement) node = node.parent.parent
  return node
}

/** What a node declares, as the type of a semantic token. */
export const kindOf = (node: Pick<Node, 'kind'> | undefined): string | undefined =>
  node && findKey(declarationKinds, (pattern) => pattern.test(SyntaxKind[node.kind]))

const declarationKinds = {
  property: /Property|Accessor/,
  variable: /^Variable/,
  parameter: /^Parameter/,
  function: /^Function/,
  method: /^Method/,
  class: /^Class/,
  interface: /^Interface/,
  type: /^TypeAlias/,
  typeParameter: /^TypeParameter/,
  enum: /^EnumDeclaration/,
  enumMember: /^EnumMember/,
  namespace: /^Module/,
}

export const symbolKindOf = (kind: string): SymbolKind => symbolKinds[kind] ?? SymbolKind.Variable

export function itemKindOf(flags: SymbolFlags): CompletionItemKind {
  const kind = (['Class', 'Enum', 'Function', 'Variable', 'Module'] as const).find((each) => flags & SymbolFlags[each])
  return CompletionItemKind[kind ?? 'Interface']
}

/** The field `tags` of a symbol, if it has any. */
export const tagsOf = (modifiers = ''): { tags?: SymbolTag[] } =>
  /\bdeprecated\b/.test(modifiers) ? { tags: [SymbolTag.Deprecated] } : {}

const symbolKinds: { readonly [kind: string]: SymbolKind | undefined } = {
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
