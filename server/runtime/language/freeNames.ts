/** Finds the names that a cell uses and does not declare. */
import ts from 'typescript'
import type { Meaning, ModuleImport, ParsedCell, Reference } from './cell.js'
import { specifierOf } from './imports.js'
import { declaredMeaning, lookUpName } from './scopes.js'
import { hasModifier, isReference, nodesIn, nodesOutside, outermostName } from './syntax.js'

type Found = Pick<ParsedCell, 'references' | 'imports' | 'topLevelAwait' | 'reachesOut'>

/** Free names and imports of a file, and what its code does outside functions. The syntax tree needs parent links. */
export function freeNames(file: ts.SourceFile): Found {
  const nodes = nodesIn(file)
  return {
    references: nodes
      .filter(ts.isIdentifier)
      .map(freeReference)
      .filter((each) => each !== undefined),
    imports: nodes.map(importOf).filter((each) => each !== undefined),
    topLevelAwait: nodesOutside(file, runsLater).some(awaits),
    reachesOut: nodes.some(namesOuterValue),
  }
}

function freeReference(identifier: ts.Identifier): Reference | undefined {
  const { text: name, end } = identifier
  if (name === '' || !isReference(identifier)) return undefined
  const hasArguments = (node: ts.Node) => ts.isFunctionLike(node) && !ts.isArrowFunction(node) && !ts.isTypeNode(node)
  if (name === 'arguments' && ts.findAncestor(identifier, hasArguments)) return undefined
  return declarationMeantBy(identifier) ? undefined : { name, ...useOf(identifier), start: identifier.getStart(), end }
}

export function declarationMeantBy(reference: ts.Identifier): ts.Identifier | undefined {
  const { meaning, typeOnly } = useOf(reference)
  const fits = (name: ts.Identifier) =>
    meaning === 'both' ||
    ['both', meaning].includes(declaredMeaning(name)) ||
    (typeOnly && ts.isTypeOnlyImportDeclaration(name.parent))
  return lookUpName(reference, (declared) => declared.find(fits))
}

function useOf(identifier: ts.Identifier): { meaning: Meaning; typeOnly: boolean } {
  const { parent } = identifier
  if (ts.isExportSpecifier(parent)) {
    return { meaning: 'both', typeOnly: parent.isTypeOnly || parent.parent.parent.isTypeOnly }
  }
  if (identifier.flags & ts.NodeFlags.JSDoc) return { meaning: 'both', typeOnly: true }
  if (ts.isExportAssignment(parent)) return { meaning: 'both', typeOnly: false }
  const outermost = outermostName(identifier)
  if (ts.isTypeQueryNode(outermost.parent)) return { meaning: 'value', typeOnly: true }
  if (ts.isTypeReferenceNode(parent)) return { meaning: 'type', typeOnly: true }
  if (ts.isQualifiedName(parent)) {
    return { meaning: 'both', typeOnly: !ts.isImportEqualsDeclaration(outermost.parent) }
  }
  if (ts.isTypePredicateNode(parent)) return { meaning: 'value', typeOnly: true }
  let expression: ts.Node = identifier
  while (ts.isPropertyAccessExpression(expression.parent)) expression = expression.parent
  const clause = expression.parent.parent
  if (ts.isExpressionWithTypeArguments(expression.parent) && clause && ts.isHeritageClause(clause)) {
    const isType = clause.token === ts.SyntaxKind.ImplementsKeyword || ts.isInterfaceDeclaration(clause.parent)
    if (isType) return { meaning: expression === identifier ? 'type' : 'both', typeOnly: true }
  }
  return { meaning: 'value', typeOnly: false }
}

function importOf(node: ts.Node): ModuleImport | undefined {
  const from = (literal: ts.Node | undefined, typeOnly: boolean) => {
    if (!literal || !ts.isStringLiteralLike(literal)) return undefined
    const dynamic = ts.isCallExpression(node)
    return { specifier: literal.text, typeOnly, dynamic, start: literal.getStart(), end: literal.end }
  }
  if (ts.isImportDeclaration(node))
    return from(specifierOf(node), node.importClause?.phaseModifier === ts.SyntaxKind.TypeKeyword)
  if (ts.isExportDeclaration(node)) return from(specifierOf(node), node.isTypeOnly)
  if (ts.isImportTypeNode(node) && ts.isLiteralTypeNode(node.argument)) return from(node.argument.literal, true)
  const isDynamic = ts.isCallExpression(node) && node.expression.kind === ts.SyntaxKind.ImportKeyword
  return isDynamic ? from(node.arguments[0], false) : undefined
}

/** True if the code within a node does not run together with the cell, or may not use `await`. */
function runsLater(node: ts.Node): boolean {
  return ts.isFunctionLike(node) || ts.isPropertyDeclaration(node) || ts.isClassStaticBlockDeclaration(node)
}

function awaits(node: ts.Node): boolean {
  if (ts.isAwaitExpression(node)) return true
  if (ts.isForOfStatement(node)) return node.awaitModifier !== undefined
  return ts.isVariableDeclarationList(node) && (node.flags & ts.NodeFlags.BlockScoped) === ts.NodeFlags.AwaitUsing
}

/** True for `import fs = require('fs')`, and for `declare` before anything but a type. */
function namesOuterValue(node: ts.Node): boolean {
  if (ts.isImportEqualsDeclaration(node)) return !node.isTypeOnly && ts.isExternalModuleReference(node.moduleReference)
  if (ts.isInterfaceDeclaration(node) || ts.isTypeAliasDeclaration(node) || ts.isPropertyDeclaration(node)) return false
  return hasModifier(node, ts.SyntaxKind.DeclareKeyword)
}
