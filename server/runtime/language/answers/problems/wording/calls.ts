/** Errors about the form of a call. */

import { lowerFirst } from 'es-toolkit'
import ts from 'typescript'
import { TypeFlags } from 'typescript-native/sync'
import { abridged, hasInnerTypes } from '../../../abridged.js'
import { calledName, isLiteralFunction, nodesIn, returnsOf, unwrapped } from '../../../syntax.js'
import { importing, inserting, replacing, taking, wrapping } from '../../../textChanges.js'
import type { Types } from '../../../types/types.js'
import { isInAsyncCode } from './asyncCode.js'
import { advice, documentedCall, examplesOf, fits, listed } from './examples.js'
import { offer, write } from './fixes.js'
import { ancestorsOf, calleeOf, type Found, keyOf, quoted, valueAt, type Worded } from './found.js'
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

export function wrongArguments(found: Found): Worded {
  const {
    types,
    node,
    lines: [first],
  } = found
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
  if (name === 'send' && node === head && types.checker.isArrayLikeType(types.typeAt(head))) {
    const code = `broadcast(message, { to: ${quoted(head)} })`
    if (call.arguments.length === 2)
      write(
        found,
        code,
        importing(call, 'broadcast'),
        replacing(call, `broadcast(${second.getText()}, { to: ${head.getText()} })`),
      )
    return { message: `\`send\` takes one receiver. For several, write \`${code}\`.` }
  }
  const isNameOfFunction = node === head && ts.isStringLiteralLike(head) && second && isLiteralFunction(second)
  if (isNameOfFunction && !usages.has(name) && name !== 'forEach')
    return { message: `\`${name}\` takes no name. Make it the key: \`${head.getText()}: ${name}(...)\`.` }
  const isSwapped = name === 'send' && head && ts.isObjectLiteralExpression(head)
  const isMistyped = isArgument && usages.has(name) && /^Argument|^No overload|no properties in common/.test(first)
  if (!isOfCount && !isSwapped && !isMistyped) return undefined
  if (isSwapped && second && ts.isStringLiteralLike(second))
    offer(found, 'Put the receiver first', replacing(head, second.getText()), replacing(second, head.getText()))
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

export function needlessNew(found: Found): Worded {
  const { node, cause } = found
  if (!cause.startsWith("'new' expression, whose") || !ts.isNewExpression(node)) return undefined
  const fix = offer(found, 'Remove `new`', { start: node.getStart(), end: node.expression.getStart(), text: '' })
  return { at: node.expression, message: `\`${quoted(node.expression)}\` is not a class. ${fix}.` }
}

export function needlessCall(found: Found): Worded {
  const {
    types,
    node,
    lines: [first],
  } = found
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
  const call = ts.findAncestor(node.parent, ts.isCallExpression)
  const changes =
    call?.expression.end === node.end && call.arguments.length === 0 ? { start: node.end, end: call.end, text: '' } : []
  return {
    message: `\`${quoted(node)}\` is not a function. ${offer(found, 'Remove the parentheses', changes)} after it.`,
  }
}

/** A function for one field of a message, as `assign` takes them. Nothing would call it. */
export function functionInMessage(found: Found): Worded {
  const { types, node, cause } = found
  const field = cause.includes("implicitly has an 'any' type") && ts.findAncestor(node, isLiteralFunction)
  const key = field && keyOf(field)
  if (!field || !key || signatureOf(types.expectedAt(field)) || !argumentAt(types, field.parent.parent))
    return undefined
  const type = nodesIn(field.parent.parent).find(ts.isStringLiteralLike)?.text ?? '...'
  const object = field.parent.parent
  const isOnly = nodesIn(object).filter((each) => isLiteralFunction(each) && each.parent.parent === object).length === 1
  const changes =
    isOnly && !ts.isBlock(field.body)
      ? [
          inserting(object.getStart(), `(${field.parameters.map((each) => each.getText()).join(', ')}) => (`),
          replacing(field, field.body.getText()),
          inserting(object.end, ')'),
        ]
      : []
  return {
    at: key,
    message: `A single field cannot be a function. ${offer(found, 'Compute the whole object', changes)}: \`(${quoted(field.parameters[0])}) => ({ type: '${type}', ${key.getText()}: ${quoted(field.body)} })\`.`,
  }
}

const maxTypeCharacters = 50

/** Advice for an error in a call of the libraries that no other rewording has recognised. */
export function fallback(found: Found): Worded {
  const { lines, cause } = found
  const short = abridged(cause).replace(/(?<=[Tt]ypes? ')[^']+/g, (type) =>
    type.length > maxTypeCharacters ? `${/^\w*/.exec(type)![0]}…` : type,
  )
  const fix = adviseOn(found)
  if (!fix && lines.length === 1 && short === cause && !hasInnerTypes(cause)) return undefined
  return { message: short + (fix ?? '') }
}

function adviseOn(found: Found): string | undefined {
  const { types, node, lines, cause } = found
  const text = quoted(node)
  if (/^Parameter .* implicitly has/.test(cause)) return ` Declare its type, as in \`${text}: string\`.`
  if (cause.endsWith("is of type 'unknown'."))
    return ts.isPropertyAccessExpression(node.parent) && node.parent.expression === node
      ? ` Test its type first, or ${lowerFirst(write(found, `Object(${text}).${node.parent.name.text}`, wrapping(node, 'Object(', ')')))}.`
      : ` Say what it is, as in \`${text} as number\`.`
  if (/ is possibly '/.test(cause)) return ' Test for that first, or give it a default with `??`.'
  if (/^Operator .* cannot be applied|side of an arithmetic operation/.test(cause))
    return ' Both sides must be numbers. Read a field that is one, or convert a string with `Number(...)`.'
  if (cause.includes('is a read-only property')) return ' Make a changed copy instead: `{ ...old, key: value }`.'
  if (cause.startsWith('No index signature') && ts.isElementAccessExpression(node)) {
    const keys = namesOf(fieldsOf(types, types.typeAt(node.expression)))
    return ` Declare \`${quoted(node.expression)}\` as \`Record<string, ...>\`.${advice('', keys).replace(' Use', ' Or use')}`
  }
  if (!lines.some((line) => /not assignable|No overload|is missing/.test(line))) return undefined
  const value = valueAt(node)
  const expected = types.expectedAt(value)
  const examples = expected ? examplesOf(types, expected).filter((each) => each !== '...') : []
  if (examples.length > 0) return ` Write ${listed(examples)}.`
  const call = ts.findAncestor(value.parent, ts.isCallExpression)
  const usage = call && documentedCall(types, call)
  return usage && ` Compare with \`${usage}\`.`
}

const isProperties = (node: ts.Node): node is ts.PropertyAssignment =>
  ts.isPropertyAssignment(node) &&
  node.name.getText() === 'properties' &&
  ts.isCallExpression(node.parent.parent) &&
  /^(?:protocol|with)$/.test(calledName(node.parent.parent))

/** Errors in the form of a protocol's `properties`. TypeScript infers their names, so it expects no type of each. */
export function wrongProperties(found: Found): Worded {
  const { types, node } = found
  const properties = ancestorsOf(node).find(isProperties)
  if (!properties) return undefined
  const value = unwrapped(properties.initializer)
  if (ts.isIdentifier(value) || ts.isCallExpression(value)) return undefined
  const [returned] = isLiteralFunction(value) ? returnsOf(value).map(unwrapped) : []
  if (!returned || ts.isArrayLiteralExpression(returned) || types.typeAt(returned).getProperty('kind'))
    return {
      at: properties.name,
      message:
        "`properties` is a function that returns the properties by name. Write `({ always }) => ({ 'a name': always((state) => ...) })`.",
    }
  for (const { name, initializer } of ts.isObjectLiteralExpression(returned)
    ? returned.properties.filter(ts.isPropertyAssignment)
    : []) {
    const type = types.typeAt(initializer)
    if (type.flags & TypeFlags.Any || (type.getProperty('kind') && !ts.isObjectLiteralExpression(initializer))) continue
    const [signature] = type.getCallSignatures()
    const text = quoted(initializer)
    if (signature?.getReturnType().getProperty('kind') && !isLiteralFunction(initializer))
      return {
        at: initializer,
        message: `\`${text}\` is a function. ${offer(found, 'Call it', signature.parameters.length > 1 ? [] : inserting(initializer.end, '()'))}: \`${text}(${signature.parameters.length > 1 ? '...' : ''})\`.`,
      }
    if (isLiteralFunction(initializer) && isLiteralFunction(value))
      write(found, 'always(...)', taking(value, 'always'), wrapping(initializer, 'always(', ')'))
    return {
      at: name,
      message:
        'A property says when its condition must hold. Write `always((state) => ...)`, or use `eventually`, `quiescent` or `reachable`.',
    }
  }
  return undefined
}
