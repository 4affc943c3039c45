/** Notebooks of the gallery as cells. */
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { parseNotebook } from '../../../../../notebooks/format/index.js'
import type { CellSource } from '../../../../../server/runtime/language/cells.js'
import { libraryFiles } from '../../../../../server/runtime/language/machines/libraryFiles.js'
import { fileOf, gallery as folder, originals } from '../../../../notebooks/gallery/notebooks.js'

/** An import of a file beside the notebook. */
const fileImport = /^import .* from '\.\/(.+)\.js'\n?/gm

/** Code cells of a notebook, with the ids `1`, `2`, ... Files that it imports stand before them, as cells. */
export function cellsOf(notebook: string): CellSource[] {
  const path = fileOf(notebook)
  const cells = cellsIn(readFileSync(path, 'utf8'))
  const files = cells.flatMap(({ text }) => [...text.matchAll(fileImport)].map(([, name]) => `${name}.ts`))
  // An import of a file that is a cell here would hide that cell's declarations.
  const textOf = (id: string) =>
    readFileSync(join(dirname(path), id), 'utf8').replace(fileImport, (line, name) =>
      files.includes(`${name}.ts`) ? '' : line,
    )
  return [
    ...files.map((id) => ({ id, text: textOf(id) })),
    ...cells.map(({ id, text }) => ({ id, text: text.replace(fileImport, '') })),
  ]
}

/** Code cells in the text of a notebook. */
export const cellsIn = (text: string): CellSource[] =>
  parseNotebook(text)
    .cells.filter(({ kind }) => kind === 'code')
    .map(({ text }, index) => ({ id: String(index + 1), text }))

/** Folder with the sources of the library's machines. */
export const parts = join(dirname(dirname(folder)), 'protocols/library/parts')

/** Finds the library's machines, which some notebooks use. */
export const findParts = libraryFiles(parts)

export const gallery = originals
