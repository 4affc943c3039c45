/** Ranks completions and imports by what the author of a protocol most likely means. */
import { type CompletionEntry, CompletionItemKind, SymbolFlags } from 'typescript-native/sync'
import type { Snippet } from '../snippets.js'

const libraries = ['protocol-notebook', 'xstate']

export const isLibrary = (module: string | undefined): boolean => libraries.includes(module ?? '')

/** 0 for our library, 1 for XState, and 2 for any other module. */
export const rankOfModule = (module = ''): number => (isLibrary(module) ? libraries.indexOf(module) : libraries.length)

/** Sort keys that fit between TypeScript's: 10 to 14 for members and local names, 15 for globals, 16 for imports. */
const orders = { likelySnippet: '0', keyword: '14a', snippet: '14b', libraryFunction: '14c', import: '16' }
export const localOrder = '11'

/** New statements and properties usually start from a snippet. Elsewhere, keys and the author's names come first. */
export const orderOfSnippet = ({ form, kind }: Snippet, isInProperties: boolean): string =>
  form === 'statement' || (kind && isInProperties) ? orders.likelySnippet : orders.snippet

/** `source` is the module from which the completion imports its name. */
export type Entry = CompletionEntry & { readonly source?: string }

/** @param prefixes of the snippets that are offered beside the entry */
export function orderOfEntry(
  { name, kind, sortText = '', symbol, source }: Entry,
  prefixes: readonly string[],
): string {
  if (kind === CompletionItemKind.Keyword) return orders.keyword
  const isImported = symbol && symbol.flags & SymbolFlags.Alias
  if (!source) return isImported && prefixes.includes(name) ? orders.libraryFunction : sortText
  // XState's hundreds of types stay behind globals such as `Map`.
  return `${isLibrary(source) && /^[a-z]/.test(name) ? orders.libraryFunction : orders.import}${rankOfModule(source)}`
}
