/** Indexes the machines and protocols of a notebook from its file. */
import ts from 'typescript'
import { fileAddress, filePath } from '../../common/editor/fileAddress.js'
import { parseCell, tooDeep } from '../../runtime/language/cells.js'
import { libraryFiles } from '../../runtime/language/machines/libraryFiles.js'
import { indexMachines, type MachineIndex } from '../../runtime/language/machines/machineIndex.js'
import type { Place } from '../../runtime/language/machines/reading/place.js'
import type { FindFile } from '../../runtime/language/machines/reading/sources.js'
import { codeOf, isNotebook } from '../../runtime/language/notebookFile.js'
import { findImport } from '../../runtime/language/project/findImport.js'
import { isCode } from '../../runtime/language/project/importGraph.js'
import type { FileRange } from './findings/finding.js'
import { type FileCell, placeOf } from './notebookFile.js'
import type { ErrorResult } from './result.js'

/** @param parts folder with the sources of the library's machines */
export const machineIndexOf = (cells: readonly FileCell[], parts: string): MachineIndex =>
  indexMachines(cells, libraryFiles(parts, findFile))

/** The error for a notebook whose nesting overflowed the stack, in the same words that `run` uses. */
export function tooDeepIn(file: string, cells: readonly FileCell[]): ErrorResult {
  const cell = cells.find((each) => parseCell(each).syntax[0]?.message === tooDeep)
  if (cell) return { file, line: cell.line + 1, column: 1, name: 'SyntaxError', message: tooDeep }
  return { file, name: 'SyntaxError', message: `In a cell, or in a file that it imports: ${tooDeep}` }
}

/** True for a stack overflow, even if another thread has passed it on as a string. */
export const isTooDeep = (thrown: unknown): boolean => String(thrown).includes('Maximum call stack size exceeded')

const findFile: FindFile = (specifier, importer) => {
  const from = filePath(importer)
  const found = from === undefined ? undefined : findImport(specifier, from)
  if (found?.kind !== 'file' || !isCode(found)) return undefined
  const text = ts.sys.readFile(found.path)
  if (text === undefined) return undefined
  return { id: fileAddress(found.path), text: isNotebook(found.path) ? codeOf(text) : text }
}

/**
 * Converts a place in the index to a range of a file.
 * @param file file of the notebook
 */
export function fileRangeOf(
  { files }: MachineIndex,
  { source, start, end }: Place,
  file: string,
  cells: readonly FileCell[],
): FileRange | undefined {
  const text = files.get(source)
  if (!text) return undefined
  const place = (offset: number) => {
    const { line, character } = text.getLineAndCharacterOfPosition(offset)
    return placeOf({ uri: source, line, column: character }, file, cells)
  }
  const { line, column } = place(end)
  return { ...place(start), endLine: line, endColumn: column }
}
