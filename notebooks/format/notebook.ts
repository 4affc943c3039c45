/** Parts of a notebook file, with their origins in the file. */

/**
 * `code`: a top-level fence that `marksCell` accepts, such as `ts protocol`. `text`: the Markdown between code cells.
 */
export type CellKind = 'code' | 'text'

/**
 * A cell of a notebook. One that was parsed from a file has an `origin`, and is written back byte for byte unless its
 * text or kind has changed.
 */
export interface NotebookCell {
  readonly kind: CellKind
  /** Text without the fences. Lines are joined by `\n`, and the last line has no line end. */
  readonly text: string
  /** Does the code open collapsed? If absent, the cell is written as its origin has it. */
  readonly folded?: boolean
  readonly origin?: CellOrigin
}

/** Origin of a cell in its file. Plain JSON, so that an editor can store it with the cell. */
export interface CellOrigin {
  /** Index of the cell in its file, from 0. */
  readonly index: number
  /** Line in the file at which the cell's text begins, from 0. For code, this is the line after the opening fence. */
  readonly line: number
  /** The cell exactly as in the file, with its fences, but without the last line end. */
  readonly raw: string
  /** Line ends and blank lines between this cell and the next one, or the end of the file. */
  readonly after: string
}

export interface Notebook {
  readonly cells: readonly NotebookCell[]
  /** Absent if the notebook was not read from a file. */
  readonly origin?: NotebookOrigin
}

/** Parts of the file that belong to no cell. Plain JSON. */
export interface NotebookOrigin {
  /** Byte order mark, if there is one, and blank lines before the first cell. */
  readonly before: string
  /** Line end for edited cells: the first line end in the file. */
  readonly lineEnd: '\n' | '\r\n' | '\r'
  /** Number of cells in the file. */
  readonly count: number
}
