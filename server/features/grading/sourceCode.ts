/** Reads a student's code without running it. */
import ts from 'typescript'
import { listedBy } from '../../runtime/language/imports.js'
import { hiddenNames } from '../../runtime/language/project/hiddenNames.js'
import { boundNames, hasModifier } from '../../runtime/language/syntax.js'

const parsed = (text: string): ts.SourceFile =>
  ts.createSourceFile('work.ts', text, {
    languageVersion: ts.ScriptTarget.ESNext,
    jsDocParsingMode: ts.JSDocParsingMode.ParseNone,
  })

/** The tokens of a file, without comments, and without the quotes, commas and semicolons that a formatter chooses. */
export function tokensOf(text: string): string[] {
  const file = parsed(text)
  const tokensIn = (node: ts.Node): string[] => {
    if (ts.isStringLiteral(node)) return [JSON.stringify(node.text)]
    return ts.isToken(node) ? [node.getText(file)] : node.getChildren(file).flatMap(tokensIn)
  }
  return tokensIn(file).filter((token) => !/^[,;]?$/.test(token))
}

export function importedNames(statement: ts.Node): string[] {
  const clause = ts.isImportDeclaration(statement) ? statement.importClause : undefined
  const named = clause?.namedBindings && ts.isNamedImports(clause.namedBindings) ? clause.namedBindings.elements : []
  return named.flatMap(({ name, propertyName = name, isTypeOnly }) => (isTypeOnly ? [] : propertyName.text))
}

/** The names that a notebook can import from a file. There may be more, see {@link hidesExports}. */
export function exportedNames(text: string): string[] {
  const file = parsed(text)
  return [...file.statements.flatMap(exportedBy), ...hiddenNames(file)]
}

function exportedBy(statement: ts.Statement): string[] {
  if (ts.isExportDeclaration(statement)) return (listedBy(statement) ?? []).map(({ name }) => name.text)
  if (!hasModifier(statement, ts.SyntaxKind.ExportKeyword)) return []
  const names = ts.isVariableStatement(statement)
    ? statement.declarationList.declarations.flatMap(({ name }) => boundNames(name))
    : [(statement as ts.DeclarationStatement).name]
  return names.flatMap((name) => name?.text ?? [])
}

/** True for `export *` and for CommonJS, where only running the file shows what it exports. */
export const hidesExports = (text: string): boolean =>
  tokensOf(text).some((token, index, all) => token === 'exports' || (token === 'export' && all[index + 1] === '*'))
