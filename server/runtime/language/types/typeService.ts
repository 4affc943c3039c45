/** Requests of the language features to TypeScript. Positions are UTF-16 offsets in a cell. */

import type { Request } from '../../../common/threads/channel.js'
import type { CellSource } from '../cell.js'
import type { Asked, QuestionKind } from '../questions.js'

/** A notebook with its code cells, in their order. */
export interface NotebookSource {
  readonly uri: string
  /** Path of the notebook on disk. It need not exist. Imports are resolved from there. */
  readonly path: string
  readonly cells: readonly CellSource[]
}

/** A cell by its id, and its notebook by its URI. */
export interface CellPlace {
  readonly notebook: string
  /** Id of the cell; `''` if the request is about the whole notebook. */
  readonly cell: string
}

// Messages between the language server's main thread and the TypeScript thread. They contain plain values only.

export interface TypeRequest<K extends QuestionKind = QuestionKind> extends CellPlace {
  readonly kind: K
  readonly asked: Asked<K>
}

export type ToWorker =
  | ({ readonly type: 'update' } & NotebookSource)
  | { readonly type: 'close'; readonly notebook: string }
  | { readonly type: 'filesChanged' }
  | { readonly type: 'releaseMemory' }
  /** Text of a file in an editor, saved or not. No text if the editor has closed the file. */
  | { readonly type: 'file'; readonly path: string; readonly text?: string }
  | Request<TypeRequest>

/** Data that the thread starts with. */
export interface TypeServiceStart {
  /** Root folder of the bundled type declarations; see `typesLayout`. */
  readonly typesRoot: string
  /**
   * A shared Int32 that counts the urgent messages sent so far, which must interrupt diagnostics. The thread polls it
   * while type-checking, because it cannot receive messages then.
   */
  readonly urgent: Int32Array
  readonly compilerId: Int32Array
}
