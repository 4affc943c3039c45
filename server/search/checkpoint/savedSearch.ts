/**
 * Content of a checkpoint: the state of a search from which another process can continue it: a JSON value and arrays of
 * numbers.
 */
export interface SavedSearch {
  readonly scalars: unknown
  readonly arrays: readonly Int32Array[]
  /** Version of the file from which the content was read. Default: the current one. */
  readonly version?: number
}
