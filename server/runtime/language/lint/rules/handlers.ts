/** Slips in the use of `fromAsync` that the types allow. */

import ts from 'typescript'
import type { MachineIndex } from '../../machines/machineIndex.js'
import type { Reader } from '../../machines/reading/reader.js'
import { bindingOf } from '../../machines/reading/scopes.js'
import {
  calledName,
  hasModifier,
  isReference,
  isWrapper,
  methodCallsIn,
  nodesIn,
  operatorOf,
  plainName,
  valueNode,
} from '../../syntax.js'
import { awaiting } from '../../textChanges.js'
import { type Finding, fixIn, type Rule } from '../rule.js'

/** A call of a service whose promise is dropped, or taken for its result. */
export const unawaitedCall: Rule = {
  code: 'PN141',
  name: 'unawaited-call',
  severity: 'warning',
  *find({ index: { files, reader } }) {
    const calls = [...files.values()].filter(({ text }) => text.includes('fromAsync')).flatMap(methodCallsIn)
    for (const call of calls) {
      const client = clientOf(reader, call)
      if (!client) continue
      const place = reader.place(call.expression)
      const owner = ts.findAncestor(call, ts.isFunctionLike)
      const fix = owner && hasModifier(owner, ts.SyntaxKind.AsyncKeyword) && fixIn(place, 'Add `await`', awaiting(call))
      const called = `\`${call.expression.getText()}(...)\``
      if (usesOf(call).some(isTakenAsResult))
        yield {
          ...place,
          ...fix,
          message: `${called} returns a promise, which is used as if it were the result. Add \`await\` before the call.`,
          harm: 'possible',
          isEvident: true,
        }
      else if (ts.isExpressionStatement(call.parent))
        yield {
          ...place,
          ...fix,
          message: `Nothing waits for ${called}. Add \`await\` before it, or \`void\` if it should run in the background.`,
          harm: 'possible',
          // The transaction may end before its statement arrives.
          isEvident: client === 'transaction',
        }
    }
  },
}

/** What a method is called on, if all its methods return promises. */
function clientOf(reader: Reader, call: ts.CallExpression): 'service' | 'transaction' | undefined {
  const { follower } = reader
  let root: ts.Expression = call.expression
  while (ts.isPropertyAccessExpression(root)) root = root.expression
  const binding = ts.isIdentifier(root) ? bindingOf(root) : undefined
  if (binding?.kind !== 'parameter' || binding.index !== 0 || calledName(call) in Function.prototype) return undefined
  const node = binding.of.parent
  if (!ts.isCallExpression(node)) return undefined
  if (calledName(node) === 'transaction') return clientOf(reader, node) && 'transaction'
  if (follower.packageFunction({ node })?.name !== 'fromAsync' || binding.path.length === 0) return undefined
  const listed = follower.part({ node: node.arguments[0] }, binding.path[0])
  const service = listed && follower.follow(listed)
  // The options of a service may give it a client with synchronous methods.
  if (!service || !ts.isCallExpression(service.node) || service.node.arguments.length > 2) return undefined
  const maker = follower.packageFunction(service)?.name ?? ''
  return /^(?:service|rowStore|keyValueStore|messageQueue)$/.test(maker) ? 'service' : undefined
}

/** The call itself, or the uses of the constant that holds its value. */
function usesOf(call: ts.CallExpression): ts.Node[] {
  const { parent } = call
  if (!ts.isVariableDeclaration(parent) || !(parent.parent.flags & ts.NodeFlags.Const)) return [call]
  return nodesIn(parent.parent.parent.parent).filter((node) => {
    const binding = ts.isIdentifier(node) && isReference(node) ? bindingOf(node) : undefined
    return binding?.kind === 'variable' && binding.from === call
  })
}

function isTakenAsResult(value: ts.Node): boolean {
  const { parent } = value
  if (isWrapper(parent)) return isTakenAsResult(parent)
  if (ts.isCallExpression(parent))
    return /^(?:Number|String|Boolean|JSON\.stringify)$/.test(parent.expression.getText())
  if (ts.isConditionalExpression(parent)) return parent.condition === value
  if (ts.isBinaryExpression(parent)) {
    const operator = operatorOf(parent)
    if (['&&', '||', '??'].includes(operator)) return parent.left === value || isTakenAsResult(parent)
    return operator === '+' || (/^[!=]==?$/.test(operator) && /^(?:null|undefined)$/.test(parent.right.getText()))
  }
  return [ts.isPrefixUnaryExpression, ts.isIfStatement, ts.isWhileStatement, ts.isTemplateSpan].some((is) => is(parent))
}

/** Handlers that wait for an event, although nothing in the notebook could send them one. */
export function* unstartedHandlers(index: MachineIndex): Iterable<Finding> {
  const { protocols } = index
  for (const { roles } of protocols) {
    for (const { name, passiveHandler } of roles) {
      if (!passiveHandler || mayGetInput(index, name.name)) continue
      const users = protocols.filter((each) => each.roles.some((role) => role.name.name === name.name))
      // Handlers and services send each other only calls and replies. Any other machine may send an event.
      if (!users.every((each) => each.complete && each.roles.every(({ methods }) => methods))) continue
      yield {
        ...passiveHandler,
        message: `Nothing starts the handler of "${name.name}". Give \`fromAsync\` the option \`{ atStart: true }\`, or declare \`inputs\` for "${name.name}" in the protocol.`,
        harm: 'possible',
        // A protocol that is not checked here may get its inputs in another notebook.
        isEvident: index.checks.some(({ protocol }) => protocol && users.includes(protocol)),
      }
    }
  }
}

/** Reads the text, because the index lacks simulations, and variants of protocols that it cannot follow. */
const mayGetInput = ({ files }: MachineIndex, role: string): boolean =>
  [...files.values()]
    .flatMap(nodesIn)
    .filter(ts.isObjectLiteralElementLike)
    .some((property) => {
      const key = (property.name && plainName(property.name)) ?? ''
      if (key !== 'inputs') return /^(?:workload|timeline|byzantine)$/.test(key)
      const inputs = valueNode(property)
      return (
        !ts.isObjectLiteralExpression(inputs) ||
        inputs.properties.some(({ name }) => [role, undefined].includes(name && plainName(name)))
      )
    })
