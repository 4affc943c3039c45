/** Completion of names in cells. */
import {
  type CompletionItem,
  CompletionItemKind,
  CompletionItemTag,
  InsertTextFormat,
  MarkupKind,
} from 'vscode-languageserver/node'
import type { TextDocument } from 'vscode-languageserver-textdocument'
import type { CompletionEntry, CompletionKey, SnippetOffer } from '../language/questions.js'
import { type Contributor, firstAnswer } from './contributor.js'
import { rangeOf } from './notebooks.js'
import type { Server } from './server.js'

export const completionCapabilities = {
  completionProvider: { triggerCharacters: ['.', '"', "'", '`', '/', '@', '<', '#'], resolveProvider: true },
}

export function registerCompletion(
  { connection, asker, settings }: Server,
  contributors: readonly Contributor[],
): void {
  connection.onCompletion(async (params, token) => {
    const { textDocument, position, context } = params
    const contributed = firstAnswer(contributors, (each) => each.completion?.(params))
    if (contributed) return { isIncomplete: false, items: contributed }
    const style = await settings.style()
    const document = asker.notebooks.findCell(textDocument.uri)?.document
    if (!document) return null
    const place = { cell: textDocument.uri, offset: document.offsetAt(position) }
    const asked = { offset: place.offset, style, trigger: context?.triggerCharacter }
    const completions = await asker.ask('completion', textDocument, () => asked, token)
    if (!completions) return null
    return {
      isIncomplete: completions.incomplete,
      items: [
        ...completions.entries.map((entry) => itemOf(entry, document, place)),
        ...completions.snippets.map(snippetItem),
      ],
    }
  })

  connection.onCompletionResolve(async (item, token) => {
    const { place, name, key } = (item.data ?? {}) as Partial<ItemOrigin>
    if (!place || name === undefined) return item
    const { cell: uri, offset } = place
    const style = await settings.style()
    const asked = { offset, name, style, ...(key && { key }) }
    const details = await asker.ask('completionDetails', { uri }, () => asked, token)
    if (!details) return item
    const { signature, summary, changes } = details
    const documentation = [summary, details.documentation].filter((part) => part).join('\n\n')
    return {
      ...item,
      detail: key ? `${item.labelDetails?.description ?? ''}\n${signature}`.trim() : signature,
      ...(documentation && { documentation: { kind: MarkupKind.Markdown, value: documentation } }),
      ...(changes.length > 0 && { additionalTextEdits: changes }),
    }
  })
}

/** Data of a completion item that the request for its details needs. */
interface ItemOrigin {
  readonly place: { readonly cell: string; readonly offset: number }
  readonly name: string
  readonly key?: CompletionKey
}

function itemOf(entry: CompletionEntry, document: TextDocument, place: ItemOrigin['place']): CompletionItem {
  const { name, kind, order, insert, replace, from, key } = entry
  // When `a.b` becomes `a?.b`, the dot is replaced, too. The editor compares the whole replaced text with the filter
  // text.
  const replacesDot = replace && insert !== undefined && document.getText(rangeOf(document, replace)).startsWith('.')
  return {
    label: entry.optional ? `${name}?` : name,
    kind: kinds[kind] ?? CompletionItemKind.Text,
    sortText: order,
    ...((insert !== undefined || entry.optional) && { insertText: insert ?? name }),
    ...(replace && { textEdit: { range: rangeOf(document, replace), newText: insert ?? name } }),
    ...((replacesDot || entry.optional) && { filterText: replacesDot ? `.${name}` : name }),
    ...(entry.deprecated && { tags: [CompletionItemTag.Deprecated] }),
    ...(from !== undefined && { labelDetails: { description: from } }),
    data: { place, name, ...(key && { key }) } satisfies ItemOrigin,
  }
}

const snippetItem = ({ prefix, description, body, order, changes }: SnippetOffer): CompletionItem => ({
  label: prefix,
  kind: CompletionItemKind.Snippet,
  labelDetails: { description },
  sortText: order,
  insertText: body,
  insertTextFormat: InsertTextFormat.Snippet,
  additionalTextEdits: changes,
})

/** Maps TypeScript's completion kinds to LSP's. */
const kinds: { readonly [kind: string]: CompletionItemKind | undefined } = {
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
