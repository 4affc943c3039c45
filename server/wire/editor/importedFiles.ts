/** Messages about the files that notebooks import. */
import type { RequestOf } from './messages.js'

/**
 * Tells the server the paths of all files and notebooks with unsaved edits. Returns those of them that each open
 * notebook imports, directly or not, by the notebook's URI.
 */
export const unsavedImports: RequestOf<{ paths: readonly string[] }, { readonly [notebook: string]: string[] }> = {
  method: 'protocolNotebook/unsavedImports',
}

export interface Importer {
  /** Path of the notebook. */
  readonly path: string
  /** True if the notebook is a lab, and the file is the one that its students write. */
  readonly isLab: boolean
}

/** Returns the saved notebooks that import a file directly, from its own folder or from the one above. */
export const importersOfFile: RequestOf<{ path: string }, readonly Importer[]> = {
  method: 'protocolNotebook/importersOfFile',
}
