/** Completions in a cell. All ranges are in the cell's own text. */
import { escapeRegExp, unionBy } from 'es-toolkit'
import ts from 'typescript'
import { type APIRequestGenerator, CompletionItemKind, SymbolFlags } from 'typescript-native/sync'
import { type CompletionItem, CompletionItemTag } from 'vscode-languageserver-types'
import type { TextSpan } from '../cell.js'
import { specifierOf } from '../imports.js'
import type { Asked, ItemOrigin } from '../questions.js'
import { snippetsAt } from '../snippetOffers.js'
import { nodeAt } from '../syntax.js'
import type { CellAnswer, CellModule, NotebookProgram } from '../types/notebookProgram.js'
import { type Importable, importables, importOf } from './autoImports.js'
import { described, documented } from './descriptions.js'
import { ownChanges } from './edits.js'
import { itemKindOf } from './kinds.js'
import { changesIn, rangeWithin, within } from './places.js'
import { type Entry, localOrder, orderOfEntry } from './ranking.js'
import { preferencesOf } from './style.js'

export const completionsAt: CellAnswer<'completion'> = (program, module, asked) => {
  const offset = within(module, asked.offset)
  const file = program.treeOf(module.path)!
  const { quotePreference, includeCompletionsForModuleExports } = preferencesOf(program, asked.style)
  const snippets = asked.trigger ? [] : snippetsAt(module.cell, file, offset)
  const prefixes = snippets.map(({ label }) => label)
  const entries = entriesAt(program, module, offset, asked.trigger)
  const node = nodeAt(file, offset - 1)
  const string = ts.isStringLiteralLike(node) && (offset < node.end || node.isUnterminated) ? node : undefined
  const [access, word] = /(?:\??\.\s*)?([\p{ID_Continue}$#]*)$/u.exec(module.text.slice(0, offset))!
  const imports = includeCompletionsForModuleExports ? importsBeside(program, module, entries, word, asked) : []
  const isAfterImport = /\bimport +$/.test(module.text.slice(0, offset - word.length))
  const isPackage = string && specifierOf(string.parent) && !/[./]/.test(string.text)
  const libraries = isPackage
    ? [...program.libraries.keys()].map((name) => ({ name, kind: CompletionItemKind.Module }))
    : []
  const all = isAfterImport
    ? imports.map(asImportClause)
    : [...unionBy(entries, libraries, ({ name }) => name), ...imports]
  const quoted = (text: string) =>
    string ? text : text.replace(/["']([^"'\\]*)["'](?=[\]?]?$)/, quotePreference === 'double' ? '"$1"' : "'$1'")
  const items = all.map((entry: Entry): CompletionItem => {
    const { name, kind, insertText = name, filterText, sortText, source, symbol } = entry
    // When `a.b` becomes `a?.b`, the dot is replaced, too. The text after the position stays.
    const start = offset - (/^\??\./.test(filterText ?? '') ? access : word).length
    const range = rangeWithin(module, string ? replacedIn(string, entry, offset) : { start, end: offset })
    return {
      label: quoted(name),
      kind,
      sortText: orderOfEntry(entry, prefixes),
      textEdit: { range, newText: quoted(insertText) },
      ...(filterText && { filterText: quoted(filterText) }),
      // TypeScript sorts what is deprecated to the end.
      ...(sortText?.startsWith('z') && { tags: [CompletionItemTag.Deprecated] }),
      labelDetails: source ? { description: source } : entry.labelDetails,
      data: { cell: module.cell.id, offset, name: symbol?.name ?? name, source } satisfies ItemOrigin,
    }
  })
  return { isIncomplete: false, items: [...items, ...snippets] }
}

export const completionDetailsAt: CellAnswer<'completionDetails'> = (program, module, { item, style }) => {
  const { offset, name, source } = item.data as ItemOrigin
  const isMeant = (entry: Entry) => entry.symbol?.name === name && entry.source === source
  const imported = source ? importables(program, module, style, source.startsWith('node:')).find(isMeant) : undefined
  const { symbol } = imported ?? entriesAt(program, module, within(module, offset)).find(isMeant) ?? {}
  if (!symbol) return null
  const { types } = program
  const { signature, summary, documentation } = described(
    types,
    symbol,
    types.typeOf(symbol),
    program.treeOf(module.path)!,
  )
  const changes = imported && ownChanges(module, [importOf(program, module, imported, style)])
  return {
    ...item,
    detail: source ? `${source}\n${signature}` : signature,
    ...documented(`${summary}\n\n${documentation}`.trim()),
    ...(changes && { additionalTextEdits: changesIn(module.cell.text, changes) }),
  }
}

function entriesAt(
  { types }: NotebookProgram,
  { path }: CellModule,
  offset: number,
  trigger?: string,
): readonly Entry[] {
  const options = { triggerCharacter: trigger, includeSymbol: true }
  return types.project.languageService.getCompletionsAtPosition(path, offset, options)?.entries ?? []
}

/** Imports fit where global names and keywords do: values beside `NaN`, and types elsewhere. */
function importsBeside(
  program: NotebookProgram,
  module: CellModule,
  entries: readonly Entry[],
  word: string,
  { style }: Asked<'completion'>,
): Entry[] {
  const orders = new Map(entries.map(({ name, sortText }) => [name, sortText]))
  if (!orders.has('globalThis') || !orders.has('typeof')) return []
  const meaning = orders.has('NaN') ? SymbolFlags.Value : SymbolFlags.Type | SymbolFlags.Namespace
  const letters = new RegExp([...word].map(escapeRegExp).join('.*'), 'i')
  // Node's two thousand names would bury those of the libraries. A quick fix still imports them.
  const all = importables(program, module, style, !program.borrowsNodeTypes).filter(({ name }) => letters.test(name))
  const { checker } = program.types
  function* entryOf(each: Importable): APIRequestGenerator<Entry[]> {
    const flags = yield* checker.getSymbolFlags.gen(each.symbol)
    if (!(flags & meaning) || orders.get(each.name) === localOrder) return []
    const symbol =
      each.symbol.flags & SymbolFlags.Alias ? yield* checker.getAliasedSymbol.gen(each.symbol) : each.symbol
    const tags = yield* checker.getJsDocTagsOfSymbol.gen(symbol)
    // One deprecated overload does not deprecate a function.
    const count = tags.filter(({ name }) => name === 'deprecated').length
    return [{ ...each, kind: itemKindOf(flags), sortText: count > 0 && count >= symbol.declarations.length ? 'z' : '' }]
  }
  return program.batch(all.map(entryOf)).flat()
}

function asImportClause({ name, kind, source, symbol }: Entry): Entry {
  const insertText = `${symbol?.name === 'default' ? name : `{ ${name} }`} from '${source}'`
  return { name, kind, insertText, labelDetails: { description: source } }
}

/** The content of a string, or the last part of a path. */
function replacedIn(string: ts.StringLiteralLike, { kind }: Entry, offset: number): TextSpan {
  const start = string.getStart() + 1
  if (kind !== CompletionItemKind.File && kind !== CompletionItemKind.Folder)
    return { start, end: string.isUnterminated ? offset : string.end - 1 }
  return { start: Math.max(start, string.getSourceFile().text.lastIndexOf('/', offset - 1) + 1), end: offset }
}
