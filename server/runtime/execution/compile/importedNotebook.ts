/**
 * Cells of an imported notebook that run: those that declare the imported names, and the cells that these need. A
 * specifier ends with the names, as in `./raft.protocol.md#server,client`, or with the number of a cell, as in
 * `./raft.protocol.md#3`.
 */

import { readFileSync } from 'node:fs'
import { basename } from 'node:path'
import ts from 'typescript'
import { readText } from '../../../../notebooks/format/index.js'
import { calledBy } from '../../language/cellFacts.js'
import { analyseCells, type LinkedCell } from '../../language/cells.js'
import { listedBy, originalName, specifierOf } from '../../language/imports.js'
import { codeCellsOf, isNotebook } from '../../language/notebookFile.js'
import { findImport } from '../../language/project/findImport.js'
import { cellsThatChange, withUsedCells } from '../../language/sideEffects/neededCells.js'
import { declaringCells } from '../../language/types/importedNotebooks.js'

/** Text of a module that exports names of a notebook. It imports the cells that declare these names. */
export function textOfNames(path: string, cells: readonly LinkedCell[], names: readonly string[]): string {
  const declaring = declaringCells(cells)
  const unknown = names.find((name) => !declaring.has(name))
  if (unknown !== undefined) {
    throw new CannotImport(
      `${basename(path)} declares no "${unknown}". It declares ${[...declaring.keys()].join(', ') || 'nothing'}.`,
    )
  }
  const values = new Set(
    cells.flatMap(({ declarations, reexports }) =>
      [...declarations, ...reexports].flatMap(({ name, meaning }) => (meaning === 'type' ? [] : name)),
    ),
  )
  const wanted = (names.length > 0 ? names : [...declaring.keys()]).filter((name) => values.has(name))
  const exports = wanted.map((name) => {
    const cell = cells.find(({ id }) => id === declaring.get(name))!
    return reexportOf(cell.tree, name) ?? `export { ${name} } from './${basename(path)}#${cell.id}'`
  })
  const exporting = cells.filter(({ id }) => wanted.some((name) => declaring.get(name) === id))
  // Running such a cell could start its checks, or change a value before a later import runs a cell above it.
  const warnings = cellsThatChange(cells, withUsedCells(cells, exporting)).map(
    ({ text: padded }) =>
      `This import skips the cell at ${basename(path)}:${padded.slice(0, padded.search(/\S/)).split('\n').length}, which changes an object that the imported names may use. ` +
      'Move the change into the cell that declares the object.',
  )
  return [...exports, ...warnings.map((text) => `globalThis.console.warn(${JSON.stringify(text)})`)].join('\n')
}

const reexportsNotebook = (statement: ts.Statement): boolean =>
  ts.isExportDeclaration(statement) && isNotebook(specifierOf(statement)?.text ?? '')

/** The statement that passes on one name of another notebook, without the other names of its cell, which may run checks. */
function reexportOf(cell: ts.SourceFile, name: string): string | undefined {
  for (const statement of cell.statements.filter(reexportsNotebook)) {
    const listed = listedBy(statement)?.find((each) => each.name.text === name)
    if (listed)
      return `export { ${originalName(listed)} as ${name} } from ${JSON.stringify(specifierOf(statement)!.text)}`
  }
  return undefined
}

/** Leaves out the re-exports of other notebooks. Only an importer can use their names, so a cell need not run them. */
export const withoutReexports = (file: ts.SourceFile): ts.SourceFile =>
  ts.factory.updateSourceFile(
    file,
    file.statements.filter((statement) => !reexportsNotebook(statement)),
  )

/** An import error without a source position. */
export class CannotImport extends Error {
  override readonly name = 'ImportError'
}

/** Code cells of a notebook file. */
export const cellsOfFile = (path: string): LinkedCell[] => analyseCells(codeCellsOf(readText(readFileSync(path), path)))

/**
 * @param path notebook that is imported
 * @param importer notebook that runs
 * @throws CannotImport if notebooks import each other in a cycle
 */
export function refuseCircles(path: string, importer: string): void {
  const follow = (at: string, way: readonly string[]): void => {
    const circle = way.indexOf(at)
    if (circle >= 0) {
      const names = [...way.slice(circle), at].map((each) => basename(each))
      throw new CannotImport(
        `Notebooks import each other in a circle: ${names.join(' → ')}. Move what they share into a notebook or a .ts file ` +
          'that imports none of them.',
      )
    }
    for (const imported of importsOf(at)) follow(imported, [...way, at])
  }
  follow(path, [importer])
}

/** Paths of the notebooks that a notebook imports for their values. */
function importsOf(path: string): string[] {
  try {
    const imports = cellsOfFile(path).flatMap((cell) => cell.imports)
    const specifiers = imports.filter(({ specifier, typeOnly }) => isNotebook(specifier) && !typeOnly)
    const found = specifiers.map(({ specifier }) => findImport(specifier, path))
    return [...new Set(found.flatMap((each) => (each.kind === 'file' ? each.path : [])))]
  } catch {
    // The import itself reports a file that cannot be read.
    return []
  }
}

/** Adds the imported names to the specifiers of notebooks, so that only the cells that declare them run. */
export function nameImports(file: ts.SourceFile, { factory }: ts.TransformationContext): ts.SourceFile {
  const statements = file.statements.map((statement) => {
    if (!ts.isImportDeclaration(statement) && !ts.isExportDeclaration(statement)) return statement
    const { modifiers, attributes } = statement
    const from = specifierOf(statement)?.text
    const listed = listedBy(statement)
    if (!from || !isNotebook(from) || !listed) return statement
    const names = listed.filter((each) => !each.isTypeOnly).map(originalName)
    const specifier = factory.createStringLiteral(`${from}#${names.join(',')}`)
    return ts.isImportDeclaration(statement)
      ? factory.updateImportDeclaration(statement, modifiers, statement.importClause, specifier, attributes)
      : factory.updateExportDeclaration(
          ...([statement, modifiers, statement.isTypeOnly, statement.exportClause, specifier, attributes] as const),
        )
  })
  return factory.updateSourceFile(file, statements)
}

/** Leaves out the statements that call one of these functions only to show something, as `await check(...)` does. */
export const withoutShows = (file: ts.SourceFile, names: readonly string[]): ts.SourceFile =>
  ts.factory.updateSourceFile(
    file,
    file.statements.filter((statement) => !names.includes(calledBy(statement) ?? '')),
  )
