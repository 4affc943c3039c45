/**
 * A file may run its machine as soon as it is imported, with real requests and timers. A check wants only the machine,
 * so the statements that run it are removed.
 */
import ts from 'typescript'
import { importsFrom } from '../../language/imports.js'
import { namesDeclaredBy } from '../../language/scopes.js'
import { calledName } from '../../language/syntax.js'

/**
 * Removes the top-level statements that start or drive an actor, that await anything after an actor was created, or
 * that await a call with a machine as argument, such as `await serve(machine)`. Actors are still created. A file that
 * computes a value from an actor is left unchanged, as is a statement that uses the library. The compiled file warns
 * about what was removed.
 */
export function withoutRuns(file: ts.SourceFile, context: ts.TransformationContext, path: string): ts.SourceFile {
  if (!/create(?:Actor|Machine)/.test(file.text)) return file
  const variables = file.statements.filter(ts.isVariableStatement).flatMap((each) => each.declarationList.declarations)
  const madeBy = (creator: string) =>
    variables.filter(({ initializer }) => initializer && isCallOf(withoutStart(initializer), creator))
  const namesOf = (declarations: readonly ts.VariableDeclaration[]) =>
    declarations.map(({ name }) => name.getText(file))
  const actors = madeBy('createActor')
  const running = new Set(['createActor', ...namesOf(actors)])
  const machines = new Set(namesOf(madeBy('createMachine')))
  const computes = (each: ts.VariableDeclaration) =>
    !actors.includes(each) && each.initializer && reads(each.initializer, running)
  if (variables.some(computes)) return file
  const library = new Set(
    importsFrom(file, 'protocol-notebook')
      .flatMap(namesDeclaredBy)
      .map(({ text }) => text),
  )
  const runs = (statement: ts.Statement): boolean => {
    if (!ts.isExpressionStatement(statement)) return false
    const { expression } = statement
    if (ts.isBinaryExpression(expression) || mentions(expression, library)) return false
    if (mentions(expression, running)) return true
    return (
      ts.isAwaitExpression(expression) &&
      (mentions(expression, machines) || statement.pos > (actors[0]?.pos ?? file.end))
    )
  }
  const unstarted = (node: ts.Node): ts.Node => {
    if (ts.isCallExpression(node)) return isCallOf(withoutStart(node), 'createActor') ? withoutStart(node) : node
    const isAround =
      ts.isVariableStatement(node) ||
      ts.isVariableDeclarationList(node) ||
      ts.isVariableDeclaration(node) ||
      ts.isExportAssignment(node)
    return isAround ? ts.visitEachChild(node, unstarted, context) : node
  }
  const statements = file.statements.filter((statement) => !runs(statement)).map(unstarted) as ts.Statement[]
  const first = file.statements.find((each, at) => each !== statements[at])
  if (!first) return file
  const { factory } = context
  const line = file.getLineAndCharacterOfPosition(first.getStart(file)).line + 1
  const text =
    `Left out the top-level code of ${path} that runs an actor, from line ${line} on. ` +
    'To run it, move it into a function and call that.'
  const warn = factory.createIdentifier('globalThis.console.warn')
  const warning = factory.createCallExpression(warn, undefined, [factory.createStringLiteral(text)])
  return factory.updateSourceFile(file, [...statements, factory.createExpressionStatement(warning)])
}

const isCallOf = (node: ts.Expression, name: string): boolean => ts.isCallExpression(node) && calledName(node) === name

/** Strips a call of `.start()`: `x.start()` becomes `x`. */
function withoutStart(node: ts.Expression): ts.Expression {
  const callee = ts.isCallExpression(node) ? node.expression : undefined
  return callee && ts.isPropertyAccessExpression(callee) && callee.name.text === 'start' ? callee.expression : node
}

/** True if code uses one of the names, also within its functions. */
function mentions(node: ts.Node, names: ReadonlySet<string>): boolean {
  if (ts.isIdentifier(node)) return names.has(node.text)
  if (ts.isPropertyAccessExpression(node)) return mentions(node.expression, names)
  if (ts.isPropertyAssignment(node)) return mentions(node.initializer, names)
  return !ts.isTypeNode(node) && (ts.forEachChild(node, (child) => mentions(child, names)) ?? false)
}

/** True if an expression takes the state or the result of an actor, outside of its functions. */
function reads(node: ts.Node, actors: ReadonlySet<string>): boolean {
  if (ts.isFunctionLike(node)) return false
  const isReading = (call: ts.CallExpression) =>
    ['getSnapshot', 'getPersistedSnapshot', 'toPromise', 'waitFor'].some((name) => isCallOf(call, name))
  if (ts.isCallExpression(node) && isReading(node) && mentions(node, actors)) return true
  return ts.forEachChild(node, (child) => reads(child, actors)) ?? false
}
