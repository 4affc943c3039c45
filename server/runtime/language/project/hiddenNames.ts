/**
 * Many files export only a hook, not the machine behind it. To use such a file unchanged, a notebook may import any of
 * its top-level declarations.
 */
import ts from 'typescript'
import { listedBy } from '../imports.js'
import { hasModifier } from '../syntax.js'

/** Values that a file with a machine declares at its top level, and does not export under their names. */
export function hiddenNames(file: ts.SourceFile): string[] {
  if (!file.text.includes('createMachine') || file.isDeclarationFile) return []
  const names = new Set<string>()
  for (const statement of file.statements) {
    const isExported = hasModifier(statement, ts.SyntaxKind.ExportKeyword)
    if (isExported || hasModifier(statement, ts.SyntaxKind.DeclareKeyword)) continue
    for (const { name } of declarationsIn(statement)) if (name && ts.isIdentifier(name)) names.add(name.text)
  }
  for (const statement of file.statements.filter(ts.isExportDeclaration)) {
    for (const { name } of listedBy(statement) ?? []) names.delete(name.text)
  }
  return [...names]
}

function declarationsIn(statement: ts.Statement): readonly { readonly name?: ts.Node | undefined }[] {
  if (ts.isVariableStatement(statement)) return statement.declarationList.declarations
  const isValue =
    ts.isFunctionDeclaration(statement) || ts.isClassDeclaration(statement) || ts.isEnumDeclaration(statement)
  return isValue ? [statement] : []
}
