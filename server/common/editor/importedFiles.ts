/** Messages about the files that notebooks import. */

import type { SourceOffset } from '../report/places.js'
import type { NotificationOf, RequestOf } from './messages.js'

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

/** Client to server: the URIs of the workspace's notebooks. Sent at the start, and whenever one changes on disk. */
export const notebooksOnDisk: NotificationOf<{ uris: readonly string[] }> = {
  method: 'protocolNotebook/notebooksOnDisk',
}

/** An error that the editor's own TypeScript shows in a file. */
export interface TypeErrorInFile {
  readonly range: { readonly start: SourceOffset; readonly end: SourceOffset }
  readonly code: number
  readonly message: string
}

/** Client to server: all present errors of the editor's own TypeScript in a file, so that the lint does not repeat them. */
export const typeErrorsInFile: NotificationOf<{ uri: string; errors: readonly TypeErrorInFile[] }> = {
  method: 'protocolNotebook/typeErrorsInFile',
}
