/** Determines whether the body of an actor can fail. */
import ts from 'typescript'
import { argumentOf, type Value } from '../../../runtime/language/machines/reading/follow.js'
import { childrenOf, containsName, isLiteralFunction } from '../../../runtime/language/syntax.js'
import type { MachineAnalysis } from './analysis.js'

/** Calls that fail for reasons outside of the program, whatever is known of their types. */
const failingCalls = /^(import|\$fetch|ajax|fromFetch|webSocket|throwError)$|\b(fetch|reject|parse|\w+Sync)$/
/** Their promises fail only if their arguments do. */
const waitingCalls = /^Promise\b|\b(then|catch|finally|setTimeout|delay|sleep|wait|nextTick|tick)$/

/** True if the code throws, rejects, or waits for code that is not in view, and does not catch the error. */
export function canFail({ code, checker }: MachineAnalysis, logic: Value): boolean {
  const seen = new Set<ts.Node>()

  function fails(value: Value): boolean {
    const { node } = value
    if (seen.has(node) || ts.isTypeNode(node)) return false
    seen.add(node)
    const some = (nodes: readonly (ts.Node | undefined)[]) =>
      nodes.some((each) => each && fails({ ...value, node: each }))
    if (ts.isThrowStatement(node)) return true
    if (ts.isTryStatement(node) && node.catchClause)
      return some([node.catchClause, node.finallyBlock, ...unawaitedResults(node.tryBlock)])
    if (ts.isNewExpression(node) && usesReject(node)) return true
    if (ts.isCallExpression(node) && code.callee(value) === 'catch') return some(node.arguments)
    if ((ts.isCallExpression(node) || ts.isTaggedTemplateExpression(node)) && callFails(node, value)) return true
    // A promise or a function that was made elsewhere, as in `await ready` or `ids.map(load)`.
    if ((ts.isIdentifier(node) || ts.isPropertyAccessExpression(node)) && isPassedOn(node)) {
      const meant = code.follower.follow(value)
      const isHidden = ts.isIdentifier(meant.node) || ts.isPropertyAccessExpression(meant.node)
      if (isHidden ? isPromise(node) || (isUntyped(node) && ts.isAwaitExpression(node.parent)) : fails(meant))
        return true
    }
    return some(childrenOf(node))
  }

  function callFails(call: ts.CallExpression | ts.TaggedTemplateExpression, value: Value): boolean {
    const followed = code.follower.calledFunction(value)
    if (followed) return fails(followed)
    const declared = checker.getResolvedSignature(call)?.declaration
    if (declared && 'body' in declared && declared.body) return fails({ node: declared })
    const callee = ts.isCallExpression(call) ? call.expression : call.tag
    if (failingCalls.test(callee.getText())) return true
    if (waitingCalls.test(callee.getText())) return false
    return isPromise(call) || (isUntyped(call) && isResult(call))
  }

  const isPromise = (node: ts.Node): boolean =>
    checker.getTypeAtLocation(node).getNonNullableType().getProperty('then') !== undefined

  const isUntyped = (node: ts.Node): boolean => (checker.getTypeAtLocation(node).flags & ts.TypeFlags.Any) !== 0

  /** A `catch` misses the rejection of a promise that is returned without `await`. */
  function unawaitedResults(node: ts.Node): ts.Node[] {
    if (!ts.isReturnStatement(node)) return ts.isFunctionLike(node) ? [] : childrenOf(node).flatMap(unawaitedResults)
    const result = node.expression
    if (!result || ts.isAwaitExpression(result)) return []
    return isPromise(result) || (isUntyped(result) && !result.getText().startsWith('JSON.')) ? [result] : []
  }

  const call = code.follower.follow(logic)
  const given = code.callee(call)?.startsWith('from') ? argumentOf(call, 0) : undefined
  const body = given ? code.follower.follow(given) : call
  return !ts.isFunctionLike(body.node) || fails(body)
}

const isResult = ({ parent }: ts.Node): boolean =>
  ts.isAwaitExpression(parent) ||
  ts.isReturnStatement(parent) ||
  ts.isArrowFunction(parent) ||
  (ts.isPropertyAccessExpression(parent) && parent.name.text === 'then')

const isPassedOn = (node: ts.Expression): boolean =>
  isResult(node) ||
  (ts.isCallExpression(node.parent) &&
    node.parent.arguments.includes(node) &&
    /\.(all|any|race|then|map)$/.test(node.parent.expression.getText()))

function usesReject({ expression, arguments: args }: ts.NewExpression): boolean {
  const executor = args?.[0]
  if (expression.getText() !== 'Promise' || !executor || !isLiteralFunction(executor)) return false
  const name = executor.parameters[1]?.name.getText()
  return name !== undefined && containsName(executor.body, name)
}
