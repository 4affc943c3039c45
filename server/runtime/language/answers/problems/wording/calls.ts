/** Errors about the form of a call. */
import ts from 'typescript'
import { TypeFlags } from 'typescript-native/sync'
import { calledName, isLiteralFunction, nodesIn } from '../../../syntax.js'
import type { Types } from '../../../types/types.js'
import { advice } from './advice.js'
import { isInAsyncCode } from './asyncCode.js'
import { documentedCall, examplesOf, fits } from './examples.js'
import { calleeOf, type Found, keyOf, quoted, type Worded } from './found.js'
import { argumentAt, fieldsOf, isOptionalParameter, namesOf, signatureOf } from './types.js'

/** Calls of the functions whose types are too general to give an example. */
const usages = new Map([
  ['send', "send('server1', { type: 'ping' })"],
  ['reply', "reply({ type: 'pong' })"],
  ['broadcast', "broadcast({ type: 'ping' }, { to: 'server' })"],
  ['assign', 'assign({ key: ({ context, event }) => ... })'],
  ['setup', 'setup({ types, guards, actions }).createMachine({ ... })'],
  ['createMachine', 'setup({ guards, actions }).createMachine({ initial, states })'],
  ['protocol', "protocol({ name: '...', nodes: { ... } })"],
])

/** Calls for a wrong number of arguments, where the types do not say what each one means. */
const fullCalls = new Map([
  ['leadsTo', 'leadsTo((state) => trigger, (state) => goal)'],
  ['scenario', "scenario(yourProtocol, { name: '...' })"],
  ['matches', "node.matches('a') || node.matches('b')"],
])

export function wrongArguments({ types, node, lines: [first] }: Found): Worded {
  const isOfCount = /^Expected .* arguments, but|^No overload expects/.test(first) && !first.includes('type arg')
  // For several surplus arguments, the code that is marked is the call itself.
  const isWhole = isOfCount && ts.isCallExpression(node) && node.arguments.length > 2
  const call = ts.findAncestor(isWhole ? node : node.parent, ts.isCallExpression)
  if (!call) return undefined
  // The `send` of a queue is not that of a machine.
  const name = isInAsyncCode(call) ? call.expression.getText() : calledName(call)
  const [head, second] = call.arguments
  const isArgument =
    node.parent === call && node !== call.expression && !isLiteralFunction(node) && !ts.isObjectLiteralExpression(node)
  if (name === 'send' && node === head && types.checker.isArrayLikeType(types.typeAt(head)))
    return {
      message: `\`send\` takes one receiver. For several, write \`broadcast(message, { to: ${quoted(head)} })\`.`,
    }
  const isNameOfFunction = node === head && ts.isStringLiteralLike(head) && second && isLiteralFunction(second)
  if (isNameOfFunction && !usages.has(name) && name !== 'forEach')
    return { message: `\`${name}\` takes no name. Make it the key: \`${head.getText()}: ${name}(...)\`.` }
  const isSwapped = name === 'send' && head && ts.isObjectLiteralExpression(head)
  const isMistyped = isArgument && usages.has(name) && /^Argument|^No overload|no properties in common/.test(first)
  if (!isOfCount && !isSwapped && !isMistyped) return undefined
  const usage = usages.get(name) ?? fullCalls.get(name) ?? documentedCall(types, call) ?? usageOf(types, call)
  // The implementations of XState 4 come a whole machine below the name of the function.
  const isSurplus = name === 'createMachine' && node === second
  return {
    at: isSurplus || (isArgument && !isOfCount) ? node : calleeOf(call),
    message: `These arguments are not valid. Write them as in \`${usage}\`.`,
  }
}

function usageOf(types: Types, call: ts.CallExpression): string {
  const signature = types.checker.getResolvedSignature(types.native(call))
  const written = signature.getParameters().flatMap((parameter, at, { length }) => {
    const [given, type] = [call.arguments[at], types.typeOf(parameter)]
    // The client of a service has the parameters of a method as one tuple.
    if (signature.hasRestParameter && at === length - 1 && type.isTupleType())
      return type.getTarget().labeledElementDeclarations?.map((each) => each?.resolve()?.name.getText()) ?? []
    if (given && !isInAsyncCode(call) && fits(types, given, type)) return quoted(given)
    if (!given && isOptionalParameter(types, parameter)) return []
    return isInAsyncCode(call) || type.flags & (TypeFlags.Number | TypeFlags.String)
      ? parameter.name
      : examplesOf(types, type, given)[0]
  })
  const callee = /^\w+\.\w+$/.exec(call.expression.getText())?.[0] ?? calledName(call)
  return `${callee}(${written.join(', ')})`
}

export function needlessNew({ node, cause }: Found): Worded {
  if (!cause.startsWith("'new' expression, whose") || !ts.isNewExpression(node)) return undefined
  return { at: node.expression, message: `\`${quoted(node.expression)}\` is not a class. Remove \`new\`.` }
}

export function needlessCall({ types, node, lines: [first] }: Found): Worded {
  if (!first.startsWith('This expression is not callable')) return undefined
  if (ts.isCallExpression(node) && calledName(node) === 'setup')
    return {
      at: calleeOf(node),
      message: '`setup` returns no function. Write `setup({ ... }).createMachine({ ... })`.',
    }
  if (node.getText() === 'workload')
    return {
      message: 'Choose a kind: `workload.open({ to, arrivals, event })` or `workload.closed({ to, think, event })`.',
    }
  const members = fieldsOf(types, types.typeAt(node))
  if (members.length > 0 && members.every((each) => signatureOf(types.typeOf(each))))
    return { message: `\`${quoted(node)}\` is not a function. Call one of its methods.${advice('', namesOf(members))}` }
  return { message: `\`${quoted(node)}\` is not a function. Remove the parentheses after it.` }
}

/** A function for one field of a message, as `assign` takes them. Nothing would call it. */
export function functionInMessage({ types, node, cause }: Found): Worded {
  const field = cause.includes("implicitly has an 'any' type") && ts.findAncestor(node, isLiteralFunction)
  const key = field && keyOf(field)
  if (!field || !key || signatureOf(types.expectedAt(field)) || !argumentAt(types, field.parent.parent))
    return undefined
  const type = nodesIn(field.parent.parent).find(ts.isStringLiteralLike)?.text ?? '...'
  return {
    at: key,
    message: `A single field cannot be a function. Compute the whole object: \`(${quoted(field.parameters[0])}) => ({ type: '${type}', ${key.getText()}: ${quoted(field.body)} })\`.`,
  }
}
