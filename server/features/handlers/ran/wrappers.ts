/** A wrapper of a client spells one command in several ways, by its options. No caller needs them all. */
import { nodesIn } from '../../../engine/code/functions.js'
import { type AnyNode, type CallExpression, operandsOf, textOf } from '../../../engine/code/syntax.js'
import { catchesIn, isInside } from './errorHandling.js'
import type { Statement } from './statements.js'

const variablesOf = (node: AnyNode): string[] =>
  node.type === 'Identifier' ? [node.name] : operandsOf(node).flatMap(variablesOf)

function returnedCall(node: AnyNode): CallExpression | undefined {
  const value = node.type === 'ReturnStatement' ? node.argument : undefined
  const call = value?.type === 'AwaitExpression' ? value.argument : value
  return call?.type === 'CallExpression' ? call : undefined
}

/**
 * Has its function returned the same command for the same parameter, such as `client.set(key, ...)`, on another branch?
 * Only the parameters may decide between the branches, and no result of a call or error.
 */
export function isVariantOfRunCall({ owner, node }: Statement, all: readonly Statement[]): boolean {
  if (!returnedCall(node) || catchesIn(owner).some(({ handler }) => isInside(node, handler))) return false
  const around = nodesIn(owner).findLast((each) => 'params' in each && isInside(node, each))
  const patterns = around && 'params' in around ? around.params : []
  const parameters = patterns.map((each) => textOf(each.type === 'AssignmentPattern' ? each.left : each))
  const commandOf = (statement: AnyNode) => {
    const call = around && isInside(statement, around) ? returnedCall(statement) : undefined
    const key = call?.arguments[0]
    return call && key?.type === 'Identifier' && parameters.includes(key.name) && `${textOf(call.callee)} ${key.name}`
  }
  const command = commandOf(node)
  if (!command || !around) return false
  const conditions = nodesIn(owner).flatMap((each): AnyNode[] => {
    if (!isInside(each, around)) return []
    return each.type === 'SwitchStatement' ? [each.discriminant] : 'test' in each && each.test ? [each.test] : []
  })
  return (
    conditions.flatMap(variablesOf).every((name) => name === 'undefined' || parameters.includes(name)) &&
    all.some((each) => each.owner === owner && each.hasRun && commandOf(each.node) === command)
  )
}
