/**
 * Adds twins to functions when a cell is compiled. A twin is a copy of a function that reports the value of each
 * sub-expression, so that a report can explain why a property is false. The functions themselves stay as they are. A
 * twin runs only for an explanation.
 *
 * `always(f)` becomes `always(__twin(f, rows, (__v) => copy of f))`. A declared function gets a separate call
 * `__twin(f, ...)`: after `const f = ...`, and before all other statements for `function f() {}`. The kernel provides
 * `__twin`, which remembers the twin and returns `f`.
 */

import ts from 'typescript'
import { propertyKinds, traitsOf } from '../../../common/report/propertyKinds.js'
import { contains, isDirective, isLiteralFunction } from '../../language/syntax.js'
import { isOrdinary, type LiteralFunction, type Source, twinCall } from './reporter.js'

/** Kinds of properties that take predicates, as in `always(p)` or `kinds.always(p)`. */
const kinds = new Set(Object.keys(propertyKinds).filter((kind) => traitsOf(kind).judges))

/** Adds instrumented copies (twins) of functions to a file. @param file syntax tree, possibly changed after parsing */
export function addTwins(file: ts.SourceFile, source: Source): ts.SourceFile {
  const { context } = source
  const { factory } = context
  let isDeclaring = false
  const visit = (node: ts.Node): ts.Node => {
    if (ts.isTypeNode(node)) return node
    const isOutsideDeclaring = isDeclaring
    if (ts.isFunctionLike(node)) isDeclaring = declaresProperties(node)
    const visited = ts.visitEachChild(node, visit, context)
    const isWithin = isDeclaring
    isDeclaring = isOutsideDeclaring
    if (ts.isArrowFunction(node) && ts.isArrowFunction(visited)) return makingPredicates(node, visited)
    if (isWithin && ts.isBlock(node) && ts.isBlock(visited)) {
      return factory.updateBlock(visited, withTwins(node.statements, visited.statements))
    }
    if (!ts.isCallExpression(node) || !ts.isCallExpression(visited)) return visited
    if (!isKind(node.expression) && !(isWithin && ts.isIdentifier(node.expression))) return visited
    const given = visited.arguments.map((argument, index) => {
      const literal = node.arguments[index]
      return literal && isLiteralFunction(literal) && isOrdinary(literal)
        ? twinCall(argument, literal, source)
        : argument
    })
    return factory.updateCallExpression(visited, visited.expression, visited.typeArguments, given)
  }
  /** Adds an instrumented copy of the inner function of `(x) => (state) => ...`. */
  const makingPredicates = (node: ts.ArrowFunction, visited: ts.ArrowFunction): ts.ArrowFunction => {
    const { modifiers, typeParameters, parameters, type, equalsGreaterThanToken, body } = visited
    if (!isLiteralFunction(node.body) || !isOrdinary(node.body) || ts.isBlock(body)) return visited
    const made = twinCall(body, node.body, source)
    return factory.updateArrowFunction(
      ...([visited, modifiers, typeParameters, parameters, type, equalsGreaterThanToken, made] as const),
    )
  }
  const registered = (name: ts.Identifier, literal: LiteralFunction): ts.Statement =>
    factory.createExpressionStatement(twinCall(factory.createIdentifier(name.text), literal, source))

  /** @param visited the statements of `written`, whose nested functions already have their instrumented copies */
  const withTwins = (written: readonly ts.Statement[], visited: readonly ts.Statement[]): ts.Statement[] => {
    const hoisted: ts.Statement[] = []
    const statements = written.flatMap((statement, index): ts.Statement[] => {
      if (ts.isFunctionDeclaration(statement) && statement.name && isOrdinary(statement)) {
        hoisted.push(registered(statement.name, statement))
      }
      return [visited[index], ...declaredFunctions(statement).map((each) => registered(...each))]
    })
    // Function declarations are hoisted, so register their instrumented copies first, after imports and directives.
    const start = statements.findIndex((statement) => !ts.isImportDeclaration(statement) && !isDirective(statement))
    return statements.toSpliced(start < 0 ? statements.length : start, 0, ...hoisted)
  }
  const visited = file.statements.map((statement) => visit(statement) as ts.Statement)
  return factory.updateSourceFile(file, withTwins(file.statements, visited))
}

/**
 * True for the function of `properties`, and for functions that make properties. They run once, so the functions in
 * them can get instrumented copies. In functions that run for every state, that would take too much time.
 */
function declaresProperties(made: ts.SignatureDeclaration): boolean {
  const { name } = (ts.isMethodDeclaration(made) ? made : made.parent) as { name?: ts.Node }
  if (name && ts.isIdentifier(name) && name.text === 'properties') return true
  return contains(made, (node) => ts.isCallExpression(node) && isKind(node.expression))
}

/** Functions that a statement declares as constants: `const f = () => ...`. */
function declaredFunctions(statement: ts.Statement): [name: ts.Identifier, literal: LiteralFunction][] {
  if (!ts.isVariableStatement(statement)) return []
  return statement.declarationList.declarations.flatMap(({ name, initializer }): [ts.Identifier, LiteralFunction][] =>
    initializer && ts.isIdentifier(name) && isLiteralFunction(initializer) && isOrdinary(initializer)
      ? [[name, initializer]]
      : [],
  )
}

const isKind = (callee: ts.Expression): boolean =>
  (ts.isIdentifier(callee) && kinds.has(callee.text)) ||
  (ts.isPropertyAccessExpression(callee) && kinds.has(callee.name.text))
