/** Positions in the source. */

/** A position in a cell or a file. Lines and columns count from 0, columns in UTF-16 units. */
export interface SourcePosition {
  /** URI of the cell's document, or of the file. */
  readonly uri: string
  readonly line: number
  readonly column: number
}

export const isSourcePosition = (value: unknown): value is SourcePosition =>
  typeof Object(value).uri === 'string' && 'line' in Object(value) && 'column' in Object(value)

/** A place as a text names it, such as `raft.protocol.md:44`, and the position to which it leads. */
export interface SourceLink {
  readonly place: string
  readonly at?: SourcePosition | undefined
}
