/**
 * Top-level code builds clients and players, which fail without a key or a browser. So that the rest of the file still
 * loads, `createClient(url)` becomes `__attempt('package', () => createClient(url))`.
 */
import ts from 'typescript'
import { specifierOf } from '../../language/imports.js'
import { namesDeclaredBy } from '../../language/scopes.js'

/** Imports whose errors must show. */
const essential = /^(?:\.|node:|@?xstate\b|protocol-notebook)/

/** Runs after all other transforms, which have to see the calls at the top level. */
export function wrapPackageCalls(file: ts.SourceFile, context: ts.TransformationContext): ts.SourceFile {
  const { factory } = context
  const packages = new Map<string | undefined, string>()
  for (const statement of ts.getOriginalNode(file, ts.isSourceFile).statements.filter(ts.isImportDeclaration)) {
    const specifier = specifierOf(statement)?.text
    if (specifier && !essential.test(specifier))
      for (const { text } of namesDeclaredBy(statement)) packages.set(text, specifier)
  }
  const visit = (node: ts.Node): ts.Node => {
    if (ts.isFunctionLike(node) || ts.isClassLike(node) || ts.isTryStatement(node)) return node
    const specifier = packages.get(rootOf(node))
    // A part of an optional chain cannot stand alone.
    if (specifier && ts.isOptionalChain(node)) return node
    if (!specifier || !ts.isCallOrNewExpression(node) || awaits(node)) return ts.visitEachChild(node, visit, context)
    return factory.createCallExpression(factory.createIdentifier('__attempt'), undefined, [
      factory.createStringLiteral(specifier),
      factory.createArrowFunction(undefined, undefined, [], undefined, undefined, node),
    ])
  }
  return packages.size > 0 ? ts.visitEachChild(file, visit, context) : file
}

function rootOf(node: ts.Node): string | undefined {
  if (ts.isCallOrNewExpression(node) || ts.isPropertyAccessExpression(node) || ts.isElementAccessExpression(node))
    return rootOf(node.expression)
  return ts.isIdentifier(node) ? node.text : undefined
}

const awaits = (node: ts.Node): boolean =>
  ts.isAwaitExpression(node) || (!ts.isFunctionLike(node) && Boolean(ts.forEachChild(node, awaits)))
