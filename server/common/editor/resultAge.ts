import type { SourceLink } from '../report/sourcePosition.js'

/** How and since when a cell's output is out of date. */
export interface ResultAge {
  /**
   * `stale`: the cell, a cell that it needs or a file that it imports has changed since the run.
   * `old`: the code is the same, but the values of the run are gone, as after a reload or a restart of the kernel.
   * `stored`: the result has come with the lesson, and the cell has not run.
   */
  readonly state: 'old' | 'stale' | 'stored'
  /** Start of the run, in milliseconds since 1970. */
  readonly time: number
}

/** Printed text or an error of an earlier run. VS Code's own renderer could not mark it as old. */
export interface PrintedText {
  readonly type: 'printed'
  readonly version: 1
  readonly text: string
  readonly links?: readonly SourceLink[] | undefined
}

export const printedMime = 'application/vnd.protocol-notebook.printed+json'
