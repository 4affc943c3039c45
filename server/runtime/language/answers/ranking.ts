/** Ranks completions and imports by what the author of a protocol most likely means. */
import ts from 'typescript'
import type { Snippet } from '../snippets.js'

const libraries = ['protocol-notebook', 'xstate']

export const isLibrary = (module: string | undefined): boolean => libraries.includes(module ?? '')

/** 0 for our library, 1 for XState, and 2 for any other module. */
export const rankOfModule = (module = ''): number => (isLibrary(module) ? libraries.indexOf(module) : libraries.length)

/** Sort keys that fit between TypeScript's: 10 to 14 for members and local names, 15 for globals, 16 for imports. */
const orders = { likelySnippet: '0', keyword: '14a', snippet: '14b', libraryFunction: '14c' }

/** New statements and properties usually start from a snippet. Elsewhere, keys and the author's names come first. */
export const orderOfSnippet = ({ form, kind }: Snippet, isInProperties: boolean): string =>
  form === 'statement' || (kind && isInProperties) ? orders.likelySnippet : orders.snippet

/** @param prefixes of the snippets that are offered beside the entry */
export function orderOfEntry({ name, kind, sortText, data }: ts.CompletionEntry, prefixes: readonly string[]): string {
  if (kind === ts.ScriptElementKind.keyword) return orders.keyword
  if (kind === ts.ScriptElementKind.alias && !data && prefixes.includes(name)) return orders.libraryFunction
  if (!data) return sortText
  // XState's hundreds of types stay behind globals such as `Map`.
  const isLibraryFunction = isLibrary(data.moduleSpecifier) && /^[a-z]/.test(name)
  return `${isLibraryFunction ? orders.libraryFunction : sortText}${rankOfModule(data.moduleSpecifier)}`
}
