/**
 * Notebooks that cells import, as TypeScript modules. Each code cell of such a notebook is a module, and one more
 * module exports the names that the cells declare.
 */
import { posix } from 'node:path'
import { analyseCells, type LinkedCell, moduleText } from '../cells.js'
import { codeCellsOf, isNotebook } from '../notebookFile.js'

export interface ImportedModule {
  readonly path: string
  /** Path of the notebook, or of the file that this module is a copy of. */
  readonly notebook: string
  /** Text from the start of the notebook to the end of the cell. Generated text follows in `text`. */
  readonly code: string
  readonly text: string
}

export class ImportedNotebooks {
  /** Modules of each notebook by their paths; `undefined` if there is no such notebook. */
  readonly #notebooks = new Map<string, ReadonlyMap<string, ImportedModule> | undefined>()

  /** @param read returns the text of a file */
  constructor(readonly read: (path: string) => string | undefined) {}

  /**
   * Path of the module that an import means; `undefined` if it does not mean a notebook, or a part of one.
   * @param path the specifier as an absolute path
   */
  resolve(path: string): string | undefined {
    return (this.moduleAt(`${path}.ts`) ?? (isNotebook(path) ? this.moduleAt(`${path}.exports.ts`) : undefined))?.path
  }

  moduleAt(path: string): ImportedModule | undefined {
    const notebook = notebookOf(path)
    if (notebook === undefined) return undefined
    if (!this.#notebooks.has(notebook)) this.#notebooks.set(notebook, this.#modulesOf(notebook))
    return this.#notebooks.get(notebook)?.get(path)
  }

  /** Clears the cache of imported notebooks. Call it when files have changed. */
  forget(): void {
    this.#notebooks.clear()
  }

  #modulesOf(notebook: string): ReadonlyMap<string, ImportedModule> | undefined {
    const file = this.read(notebook)
    if (file === undefined) return undefined
    const cells = analyseCells(codeCellsOf(file))
    const specifierOf = (id: string) => `./${posix.basename(notebook)}.part-${id}`
    const modules = cells.map((cell) => {
      const path = `${notebook}.part-${cell.id}.ts`
      return { path, notebook, code: cell.text, text: moduleText(cell, specifierOf, false) }
    })
    const exports = [...declaringCells(cells)].map(([name, id]) => `export { ${name} } from '${specifierOf(id)}'`)
    const all = { path: `${notebook}.exports.ts`, notebook, code: '', text: exports.join('\n') }
    return new Map([...modules, all].map((module) => [module.path, module]))
  }
}

/** Path of the notebook to which a module belongs; `undefined` if it belongs to none. */
export function notebookOf(module: string): string | undefined {
  const notebook = /^(.*)\.(?:part-\d+|exports)\.ts$/s.exec(module)?.[1]
  return notebook !== undefined && isNotebook(notebook) ? notebook : undefined
}

/**
 * Names that a notebook exports, each with the id of the last cell that declares or re-exports it. Names that are only
 * imported are left out.
 */
export const declaringCells = (cells: readonly LinkedCell[]): ReadonlyMap<string, string> =>
  new Map(
    cells.flatMap(({ id, declarations, reexports }) =>
      [...declarations.filter(({ imported }) => !imported), ...reexports].map(({ name }) => [name, id] as const),
    ),
  )
