import { assetExtensions } from '../project/assets.js'

/**
 * Declarations that every cell may use without an import if Node's types are not installed. They contain only names
 * that a protocol can use. Timers, processes and files are left out on purpose, because a machine that uses them cannot
 * be checked.
 */
export const ambientDeclarations = `
/** Writes lines to the output of the cell. */
declare const console: {
  debug(...values: unknown[]): void
  error(...values: unknown[]): void
  info(...values: unknown[]): void
  log(...values: unknown[]): void
  table(rows: unknown): void
  trace(...values: unknown[]): void
  warn(...values: unknown[]): void
}

/** A deep copy of a value. */
declare function structuredClone<Value>(value: Value): Value
`

const declared = (patterns: readonly string[], type: string): string =>
  patterns.map((pattern) => `declare module '*${pattern}' { const value: ${type}; export default value }\n`).join('')

const endings = (extensions: readonly string[]): string[] => extensions.map((extension) => `.${extension}`)

/** Declarations of what code that was written for a bundler gets from the kernel. */
export const bundlerDeclarations = [
  'interface ImportMetaEnv { readonly [name: string]: any }\n',
  'interface ImportMeta { url: string; readonly env: ImportMetaEnv }\n',
  declared(endings(assetExtensions.style), '{ readonly [name: string]: string }'),
  declared([...endings(assetExtensions.url), '?raw', '?url', '?inline'], 'string'),
].join('')
