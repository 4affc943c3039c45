/** The request with which the editor exports a notebook. The CLI exports the same cells. */

import type { CellOutput } from '../report/output.js'
import type { RequestOf } from './messages.js'

export interface ExportedCell {
  readonly kind: 'code' | 'text'
  readonly text: string
  readonly folded?: boolean
  /** Is it an imported file? Its lines follow a comment with its name. */
  readonly isFile?: true
  readonly outputs: readonly CellOutput[]
  /** Set if the outputs are not the whole result of this code. */
  readonly lack?: 'stale' | 'missing' | 'unfinished'
}

export interface NotebookExport {
  readonly format: 'html' | 'markdown'
  /** Paths of the notebook, and of the file to write. */
  readonly notebook: string
  readonly file: string
  /** The folder of the workspace that has the notebook. */
  readonly workspace?: string | undefined
  readonly cells: readonly ExportedCell[]
}

/** Returns the images that are left out, because they are outside the project and the workspace. */
export const exportNotebook: RequestOf<NotebookExport, string[]> = { method: 'protocolNotebook/exportNotebook' }
