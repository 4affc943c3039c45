/** Finds the notebooks near a file that import it, and the import that makes a notebook a lab. */
import { dirname, parse, resolve } from 'node:path'
import ts from 'typescript'
import type { Importer } from '../../common/editor/importedFiles.js'
import { type CellSource, parseCell } from './cells.js'
import { realFileKey } from './fileKey.js'
import { specifierOf } from './imports.js'
import { codeCellsOf } from './notebookFile.js'
import { findImport } from './project/findImport.js'

export interface CellImport {
  readonly literal: ts.StringLiteralLike
  /** True if an arrow follows in its line, as in `import { server } from './raft.js' // ←`. Students write that file. */
  readonly isMarked: boolean
}

export const importsIn = (cell: CellSource): CellImport[] =>
  parseCell(cell)
    .tree.statements.flatMap((statement) => specifierOf(statement) ?? [])
    .map((literal) => ({ literal, isMarked: cell.text.slice(literal.end).split('\n', 1)[0].includes('←') }))

/** Paths of the notebooks in a file's folder, and in the one above. */
export const notebooksNear = (file: string): string[] =>
  [dirname(file), dirname(dirname(file))].flatMap((folder) =>
    ts.sys.readDirectory(folder, ['.md'], undefined, ['*.protocol.md']).map((path) => resolve(path)),
  )

/** The saved notebooks near a file that import it directly. */
export function importersOf(file: string): Importer[] {
  const { name } = parse(file)
  return notebooksNear(file).flatMap((path) => {
    const text = ts.sys.readFile(path) ?? ''
    // The editor asks after each edit of the file, so only notebooks that mention its name are parsed.
    if (!text.includes(`/${name}`)) return []
    const imports = codeCellsOf(text)
      .filter((cell) => cell.text.includes(`/${name}`))
      .flatMap(importsIn)
      .filter(({ literal }) => leadsTo(literal.text, path, file))
    return imports.length > 0 ? { path, isLab: imports.some(({ isMarked }) => isMarked) } : []
  })
}

function leadsTo(specifier: string, importer: string, file: string): boolean {
  const found = findImport(specifier, importer)
  return found.kind === 'file' && realFileKey(found.path) === realFileKey(file)
}
