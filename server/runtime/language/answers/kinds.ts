/** Maps TypeScript's kinds of names, and their modifiers, to LSP's. */
import { CompletionItemKind, SymbolKind, SymbolTag } from 'vscode-languageserver-types'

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
