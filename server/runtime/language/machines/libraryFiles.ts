/**
 * Sources of the library's machines. The machine index follows a call such as `workQueue()` into them, so that the
 * editor knows the states and messages of a part as it knows those of the user's machines.
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileAddress } from '../../../common/editor/fileAddress.js'
import type { CellSource } from '../cell.js'
import type { FindFile } from './reading/sources.js'

/**
 * @param folder folder with the sources. Its `index.ts` names all exports.
 * @param others finds all other files
 */
export function libraryFiles(folder: string, others: FindFile = () => undefined): FindFile {
  const files = new Map<string, CellSource>()
  const read = (name: string): CellSource | undefined => {
    const path = join(folder, name)
    const id = fileAddress(path)
    if (!files.has(id) && existsSync(path)) files.set(id, { id, text: readFileSync(path, 'utf8') })
    return files.get(id)
  }
  return (specifier, importer) => {
    if (specifier === 'protocol-notebook') return read('index.ts')
    if (!files.has(importer)) return others(specifier, importer)
    // All other exports of `protocol-notebook` are treated as an opaque package.
    return specifier.startsWith('./') ? read(specifier.slice(2).replace(/\.js$/, '.ts')) : undefined
  }
}
