/** Reads the statements `import ... from` and `export ... from`. */
import ts from 'typescript'
import { bySyntax, nodesIn } from './syntax.js'

type ListedName = ts.ImportSpecifier | ts.ExportSpecifier

/** The string that names the module of an import or a re-export; `undefined` for any other node. */
export function specifierOf(node: ts.Node): ts.StringLiteral | undefined {
  const specifier = ts.isImportDeclaration(node) || ts.isExportDeclaration(node) ? node.moduleSpecifier : undefined
  return specifier && ts.isStringLiteral(specifier) ? specifier : undefined
}

/** All strings that name a module, also in `import()` and in types. */
export const specifiersIn = bySyntax((tree: ts.SourceFile): ts.StringLiteralLike[] =>
  nodesIn(tree)
    .flatMap((node) => moduleNameIn(node) ?? [])
    .filter(ts.isStringLiteralLike)
    .filter(({ text }) => text !== ''),
)

function moduleNameIn(node: ts.Node): ts.Node | undefined {
  if (ts.isImportTypeNode(node) && ts.isLiteralTypeNode(node.argument)) return node.argument.literal
  if (ts.isCallExpression(node) && node.expression.kind === ts.SyntaxKind.ImportKeyword) return node.arguments[0]
  if (ts.isExternalModuleReference(node)) return node.expression
  // In a script, `declare module` declares a new module. Searching the disk for it is slow, and in vain.
  return ts.isModuleDeclaration(node) && ts.isExternalModule(node.getSourceFile()) ? node.name : specifierOf(node)
}

/** The names between the braces of an import or an export; `undefined` if the node has no such list. */
export function listedBy(node: ts.Node): readonly ListedName[] | undefined {
  if (!ts.isImportDeclaration(node) && !ts.isExportDeclaration(node)) return undefined
  const list = ts.isImportDeclaration(node) ? node.importClause?.namedBindings : node.exportClause
  return list && 'elements' in list ? list.elements : undefined
}

/** `a` for `a`, and for `a as b`. */
export const originalName = ({ name, propertyName }: ListedName): string => (propertyName ?? name).text

export const importsFrom = (file: ts.SourceFile, module: string): ts.ImportDeclaration[] =>
  file.statements.filter(ts.isImportDeclaration).filter((each) => specifierOf(each)?.text === module)

export const importedValues = (file: ts.SourceFile, module: string): ListedName[] =>
  importsFrom(file, module).flatMap((each) => (each.importClause?.phaseModifier ? [] : (listedBy(each) ?? [])))

/** The insertion that imports names. It extends the file's import of `module`, if there is one. */
export function importInsertion(file: ts.SourceFile, module: string, names: string): { at: number; text: string } {
  const last = importedValues(file, module).at(-1)
  return last ? { at: last.end, text: `, ${names}` } : { at: 0, text: `import { ${names} } from '${module}'\n` }
}
