/** Requests of the language features to TypeScript. Positions are UTF-16 offsets in a cell. */

import type { Request } from '../../threads/channel.js'
import type { CellSource } from '../cell.js'
import type { Answer, Asked, CellProblem, QuestionKind } from '../questions.js'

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

/**
 * Answers requests about the cells of notebooks. An answer is about the texts of the latest {@link update} before the
 * request, or of a later one. The answer is `undefined` if a newer request has replaced this one, if the signal has
 * aborted it, or, for diagnostics, if the text has changed.
 */
export interface TypeService {
  /** Opens a notebook or updates its cells. */
  update(notebook: NotebookSource): void
  close(uri: string): void
  /** To be called when files that cells may import have changed on disk. */
  filesChanged(): void
  /** Sets the text of a file in an editor, saved or not. Without a text: the editor has closed the file. */
  fileEdited(path: string, text?: string): void
  /**
   * Diagnostics of a cell. They are computed in the background: requests that a person waits for interrupt the check,
   * and it starts again afterwards.
   */
  diagnostics(notebook: string, cell: string): Promise<readonly CellProblem[] | undefined>
  ask<K extends QuestionKind>(
    kind: K,
    place: CellPlace,
    asked: Asked<K>,
    signal?: AbortSignal,
  ): Promise<Answer<K> | undefined>
  dispose(): Promise<void>
}

// Messages between the language server's main thread and the TypeScript thread. They contain plain values only.

export interface TypeRequest<K extends QuestionKind = QuestionKind> {
  readonly kind: K
  readonly notebook: string
  /** Id of the cell in question; `''` if the request is about the whole notebook. */
  readonly cell: string
  readonly asked: Asked<K>
}

export type ToWorker =
  | {
      readonly type: 'update'
      readonly notebook: string
      readonly path: string
      /** Ids of all code cells, in the order of the notebook. */
      readonly order: readonly string[]
      /** New cells, and cells with a changed text. */
      readonly changed: readonly CellSource[]
    }
  | { readonly type: 'close'; readonly notebook: string }
  | { readonly type: 'filesChanged' }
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
  readonly urgent: SharedArrayBuffer
  /** True to run the thread at low priority, because nobody is waiting for its answers. */
  readonly patient: boolean
}
