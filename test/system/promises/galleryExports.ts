/** What can be imported from the files of a gallery. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import ts from 'typescript'
import { cellsOfFile } from '../../../server/runtime/execution/compile/importedNotebook.js'
import { declaringCells } from '../../../server/runtime/language/types/importedNotebooks.js'

function namesExportedBy(statement: ts.Statement): string[] {
  if (ts.isExportDeclaration(statement)) {
    const { exportClause } = statement
    return exportClause && ts.isNamedExports(exportClause) ? exportClause.elements.map(({ name }) => name.text) : []
  }
  const declarations: readonly ts.Node[] = ts.isVariableStatement(statement)
    ? statement.declarationList.declarations
    : [statement]
  return (declarations as readonly ts.Declaration[])
    .filter((declaration) => ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.Export)
    .flatMap((declaration) => ts.getNameOfDeclaration(declaration)?.getText() ?? [])
}

/** Values and types that a notebook or a `.ts` file exports. */
export function exportsOf(path: string): string[] {
  if (!path.endsWith('.ts')) return [...declaringCells(cellsOfFile(path)).keys()]
  const file = ts.createSourceFile(path, readFileSync(path, 'utf8'), ts.ScriptTarget.Latest, true)
  return file.statements.flatMap(namesExportedBy)
}

/** A line for each English notebook (without `.protocol.md`) and each `.ts` file: its name, then its exports. */
export const listOfExports = (gallery: string): string =>
  readdirSync(gallery)
    .filter((file) => /(?<!\.ko)\.protocol\.md$|\.ts$/.test(file))
    .map((file) => `${[file.replace('.protocol.md', ''), ...exportsOf(join(gallery, file))].join(' ')}\n`)
    .join('')
