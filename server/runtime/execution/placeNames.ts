/** Names places in the source for a reader, as `file:line`, and cells for each other. */
import { dirname, join, relative } from 'node:path'
import { filePath } from '../../common/editor/fileAddress.js'
import type { SourcePosition } from '../../common/report/sourcePosition.js'

/** Where the cells of a notebook are. An edit of the prose changes this, but makes no cell stale. */
export interface NotebookLayout {
  /** Path of the notebook as the user knows it. */
  readonly file: string
  /** Absolute path of its folder. */
  readonly folder: string
  /** First line of each cell in the file, from 0. A check while typing sees no prose, and has `null` here. */
  readonly lines: { readonly [cell: string]: number | null }
}

/** `raft.protocol.md:44`. If it is not known where the cell begins, the line counts within the cell: `line 3`. */
export function placeName(layout: NotebookLayout | undefined, { uri, line }: Omit<SourcePosition, 'column'>): string {
  const first = layout?.lines[uri]
  if (layout && typeof first === 'number') return `${layout.file}:${first + line + 1}`
  const path = first === undefined && !uri.includes('#') && filePath(uri)
  if (!path) return `line ${line + 1}`
  return `${layout ? join(dirname(layout.file), relative(layout.folder, path)) : path}:${line + 1}`
}

/** `the cell at raft.protocol.md:40`. */
export const cellName = (layout: NotebookLayout | undefined, cell: string): string =>
  typeof layout?.lines[cell] === 'number' ? `the cell at ${placeName(layout, { uri: cell, line: 0 })}` : 'a cell'

/** Rewrites the stack traces in a text. In a kernel they have the ids of cells, which stay right when a cell moves. */
export const withPlaceNames = (layout: NotebookLayout, text: string): string =>
  text.replace(/(?<=\bat | \()([^\s(]+):(\d+)(?=:\d)/g, (frame, uri: string, line: string) =>
    Object.hasOwn(layout.lines, uri) ? placeName(layout, { uri, line: Number(line) - 1 }) : frame,
  )

/** Module specifier with which a compiled cell requires another cell. */
export const cellSpecifier = (id: string): string => `cell:${id}`
