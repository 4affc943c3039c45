/** Maps TypeScript's kinds of names, and their modifiers, to LSP's. */
import { findKey } from 'es-toolkit'
import { type Node, SyntaxKind } from 'typescript-native/ast'
import type { Symbol as TypeSymbol } from 'typescript-native/sync'
import { CompletionItemKind, SymbolKind, SymbolTag } from 'vscode-languageserver-types'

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

export const itemKindOf = (kind: string): CompletionItemKind => itemKinds[kind] ?? CompletionItemKind.Text

/** The field `tags` of a symbol or a completion item, if it has any. */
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

const itemKinds: { readonly [kind: string]: CompletionItemKind | undefined } = {
  alias: CompletionItemKind.Reference,
  call: CompletionItemKind.Method,
  class: CompletionItemKind.Class,
  const: CompletionItemKind.Constant,
  construct: CompletionItemKind.Constructor,
  constructor: CompletionItemKind.Constructor,
  directory: CompletionItemKind.Folder,
  enum: CompletionItemKind.Enum,
  'enum member': CompletionItemKind.EnumMember,
  'external module name': CompletionItemKind.Module,
  function: CompletionItemKind.Function,
  getter: CompletionItemKind.Property,
  interface: CompletionItemKind.Interface,
  keyword: CompletionItemKind.Keyword,
  let: CompletionItemKind.Variable,
  'local class': CompletionItemKind.Class,
  'local function': CompletionItemKind.Function,
  'local var': CompletionItemKind.Variable,
  method: CompletionItemKind.Method,
  module: CompletionItemKind.Module,
  parameter: CompletionItemKind.Variable,
  'primitive type': CompletionItemKind.Keyword,
  property: CompletionItemKind.Field,
  script: CompletionItemKind.File,
  setter: CompletionItemKind.Property,
  string: CompletionItemKind.Constant,
  type: CompletionItemKind.Interface,
  'type parameter': CompletionItemKind.TypeParameter,
  var: CompletionItemKind.Variable,
}
