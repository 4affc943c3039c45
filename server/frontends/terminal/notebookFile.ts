/** Reads a notebook from a file. Each code cell has its place in the file. */
import { readFileSync, statSync } from 'node:fs'
import { relative, resolve } from 'node:path'
import { partition } from 'es-toolkit'
import { EncodingError, parseNotebook, readText, type Warning, warningsOf } from '../../../notebooks/format/index.js'
import { fileAddress, filePath } from '../../common/editor/fileAddress.js'
import type { SourcePosition } from '../../common/report/sourcePosition.js'
import { number } from '../../common/util/amounts.js'
import { unlessThrown } from '../../common/util/errors.js'
import { isPattern, notebooksIn } from './notebookPaths.js'

/** A code cell. `line` is the first line of its text in the file, from 0. */
export interface FileCell {
  readonly id: string
  readonly text: string
  readonly line: number
}

export interface NotebookFile {
  readonly cells: readonly FileCell[]
  /** These fail a run. */
  readonly warnings: readonly Warning[]
  /** These do not. */
  readonly remarks: readonly Warning[]
}

/** A place in a file. Lines and columns count from 1. */
export interface Place {
  readonly file: string
  readonly line: number
  readonly column: number
}

/** Largest size of a notebook, in bytes. It is far above the size of any real notebook. */
const maxBytes = 10_000_000
/** Largest number of code cells. Each cell needs memory for the names that it sees in the cells above it. */
const maxCells = 1000

/** @returns an error message if the file is not a notebook */
export function readNotebook(file: string): NotebookFile | string {
  let text: string
  try {
    const { size } = statSync(file)
    if (size > maxBytes)
      return `The file has ${number(size)} bytes; a notebook has at most ${number(maxBytes)}. Split it.`
    text = readText(readFileSync(file), 'The file')
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    if (error instanceof EncodingError) return message
    if (code === 'ENOENT') return isPattern(file) ? 'No notebook matches this pattern.' : 'There is no such file.'
    if (code !== 'EISDIR' && unlessThrown(() => statSync(file).isDirectory()))
      return `This folder cannot be read (${code}), and may have notebooks. Allow reading it, or name only other folders.`
    if (code !== 'EISDIR') return `It cannot be read: ${message}`
    return notebooksIn(file).length > 0
      ? 'This is a folder; name a notebook in it.'
      : 'This folder has no notebook: no file that ends with .protocol.md.'
  }
  return notebookOf(text, file)
}

/**
 * Reads a notebook from the text of its file.
 * @returns an error message if it is not a notebook
 */
export function notebookOf(text: string, file: string): NotebookFile | string {
  const url = fileAddress(resolve(file))
  const cells = parseNotebook(text)
    .cells.filter(({ kind }) => kind === 'code')
    .map((cell, index) => ({ id: `${url}#cell${index + 1}`, text: cell.text, line: cell.origin?.line ?? 0 }))
  if (cells.length > maxCells) {
    return `The notebook has ${number(cells.length)} code cells, but at most ${number(maxCells)} are allowed. Split it.`
  }
  if (cells.length === 0)
    return 'This is not a notebook: it has no code cell, which is a fence that begins with ```ts protocol.'
  const [remarks, warnings] = partition(warningsOf(text), ({ mayBeExample }) => mayBeExample === true)
  return { cells, warnings, remarks }
}

/** Converts a position in a cell or a file, counted from 0, to a place in a file, counted from 1. */
export function placeOf({ uri, line, column }: SourcePosition, file: string, cells: readonly FileCell[]): Place {
  const cell = cells.find(({ id }) => id === uri)
  if (cell) return { file, line: cell.line + line + 1, column: column + 1 }
  return { file: relative('', filePath(uri) ?? uri), line: line + 1, column: column + 1 }
}
