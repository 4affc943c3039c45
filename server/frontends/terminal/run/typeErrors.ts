/** Finds the type errors of a notebook while it runs. */
import { resolve } from 'node:path'
import { fileAddress } from '../../../common/editor/fileAddress.js'
import type { ErrorPlace } from '../../../runtime/execution/mistyped.js'
import { compilerPath, typesAreOff } from '../../../runtime/language/types/compilerPath.js'
import type { TypeService } from '../../../runtime/language/types/typeServiceThread.js'
import { until } from '../ending/ending.js'
import { isTooDeep, tooDeepIn } from '../machineIndexOf.js'
import { type FileCell, placeOf } from '../notebookFile.js'
import type { ErrorResult } from '../result.js'

/**
 * Type errors in cells and in the files that they import, with the codes that editors show. Never rejects.
 *
 * @param stop aborts the search. The result is then empty.
 * @param staysOpen true if the notebook will soon be examined again, which is then faster
 */
export async function typeErrors(
  types: TypeService,
  file: string,
  cells: readonly FileCell[],
  stop: AbortSignal,
  staysOpen = false,
): Promise<readonly ErrorResult[]> {
  if (stop.aborted) return []
  if (!compilerPath()) return [{ file, name: 'TypeScript', message: typesAreOff }]
  const path = resolve(file)
  types.update({ uri: path, path, cells })
  const ask = async () =>
    stop.aborted ? undefined : until(stop, types.ask('typeErrors', { notebook: path, cell: '' }, {}))
  try {
    // Retry once: if the TypeScript thread dies, there is no answer, and a new thread takes over.
    const found = (await ask()) ?? (await ask())
    if (!found && !stop.aborted) throw new Error('TypeScript has ended unexpectedly.')
    return (found ?? []).map(({ uri, line, character, code, message }) => ({
      ...placeOf({ uri, line, column: character }, file, cells),
      name: `TS${code}`,
      message,
    }))
  } catch (error) {
    if (isTooDeep(error)) return [tooDeepIn(file, cells)]
    const [reason] = (error as Error).message.split('\n')
    return [{ file, name: 'TypeScript', message: `The types could not be checked: ${reason}` }]
  } finally {
    if (!staysOpen) types.close(path)
  }
}

/** Converts the places of errors from lines of files to lines of cells. @param notebook file of the cells */
export const errorPlaces = (
  errors: readonly ErrorResult[],
  notebook: string,
  cells: readonly FileCell[],
): ErrorPlace[] =>
  errors.map(({ file, line = 1, column = 1 }) => {
    const cell = file === notebook ? cells.findLast((each) => each.line < line) : undefined
    return { uri: cell?.id ?? fileAddress(resolve(file)), line: line - 1 - (cell?.line ?? 0), character: column - 1 }
  })
