/** Errors in handlers, services and stores. */

import ts from 'typescript'
import { SymbolFlags } from 'typescript-native/sync'
import { meantBy } from '../../../../../../protocols/model/validation/nearest.js'
import { calledName, isLiteralFunction, namesakesOf, nodesIn, plainName } from '../../../syntax.js'
import { inserting, replacing, withParameters } from '../../../textChanges.js'
import { advice, fits } from './examples.js'
import { adding, offer, rewriting, write } from './fixes.js'
import { ancestorsOf, type Found, keyOf, quoted, valueAt, type Worded } from './found.js'
import { fromArgument, unknownNameIn } from './names.js'
import { fieldsOf, keysOf, namesOf } from './types.js'
import { wordValue } from './values.js'

const asyncCalls = /^(?:fromAsync|service|rowStore|keyValueStore|messageQueue)$/

export const isAsyncMaker = (node: ts.Node): boolean => ts.isCallExpression(node) && asyncCalls.test(calledName(node))

export const isInAsyncCode = (node: ts.Node): boolean => !!ts.findAncestor(node, isAsyncMaker)

const functionOf = (node: ts.Node) => ts.findAncestor(node, ts.isFunctionLike)

const isArgument = (node: ts.Node, callee: string, index: number): boolean => {
  const { parent } = node
  return !!parent && ts.isCallExpression(parent) && calledName(parent) === callee && parent.arguments[index] === node
}

function isMethodOfService(node: ts.Node): boolean {
  const member = keyOf(node) ? node.parent : node
  return ts.isFunctionLike(node) && ts.isObjectLiteralElement(member) && isArgument(member.parent, 'service', 1)
}

/** TypeScript marks each `await`, and the function for returning no promise. All get the same message. */
export function missingAsync(found: Found): Worded {
  const { node, cause } = found
  const around = (isLiteralFunction(node) || cause.startsWith("'await' expressions are only")) && functionOf(node)
  if (!around || ts.getCombinedModifierFlags(around) & ts.ModifierFlags.Async) return undefined
  if (!nodesIn(around).some((each) => ts.isAwaitExpression(each) && functionOf(each) === around)) return undefined
  if (isMethodOfService(around))
    return { message: 'A method is one atomic step, so it cannot `await`. Move this into a handler.' }
  const start =
    around
      .getChildren()
      .find(({ kind }) => kind === ts.SyntaxKind.FunctionKeyword)
      ?.getStart() ?? around.getStart()
  return {
    at: around.name ?? around.parameters[0] ?? around.getFirstToken(),
    message: `This function uses \`await\`. ${write(found, 'async', inserting(start, 'async '))} before it.`,
  }
}

/**
 * TypeScript infers the type of the event last. If an option is wrong, it never gets there, and blames the handler for
 * its second parameter.
 */
export function rejectedHandler(found: Found): Worded {
  const { types, node } = found
  const event = isLiteralFunction(node) && isArgument(node, 'fromAsync', 1) && node.parameters[1]
  if (!event) return undefined
  if (!types.typeAt(event).getProperty('type'))
    return {
      at: event,
      message: 'This parameter is the event, an object with a `type`. Declare it as `{ type: string; ... }`.',
    }
  const options = (node.parent as ts.CallExpression).arguments[2]
  return options && wrongOption(found, options)
}

function wrongOption(found: Found, value: ts.Expression): Worded {
  const { types } = found
  const expected = types.expectedAt(value)
  const known = namesOf(fieldsOf(types, expected))
  const options = ts.isObjectLiteralExpression(value) && known.length > 0 ? [...value.properties] : []
  for (const { name, initializer } of options.filter(ts.isPropertyAssignment)) {
    const key = plainName(name)
    if (key && !known.includes(key)) return { at: name, message: `There is no option '${key}'.${advice(key, known)}` }
    const inner = wrongOption(found, initializer)
    if (inner) return inner
  }
  const worded = expected && !fits(types, value, expected) && wordValue(found, value)
  return worded ? { ...worded, at: worded.at ?? value } : undefined
}

/** A client that a handler takes from its argument, although `fromAsync` has not got the service. */
export function unlistedService(found: Found): Worded {
  const { types, node, cause } = found
  const handler = cause.includes('does not exist on') && ts.isBindingElement(node.parent) && functionOf(node)
  const clients = node.parent.parent
  if (!handler || !isArgument(handler, 'fromAsync', 1) || handler.parameters[0]?.name !== clients) return undefined
  const name = node.getText()
  const listed = keysOf(types.typeAt(clients))
  const isDeclared = types.checker.resolveName(name, SymbolFlags.Variable, types.native(handler.parent), true)
  if (!isDeclared || meantBy(name, listed)) return undefined
  return {
    message: `This handler has no service '${name}'. ${offer(found, 'Add it', adding((handler.parent as ts.CallExpression).arguments[0], name))}: \`fromAsync({ ${[...listed, name].join(', ')} }, ...)\`.`,
  }
}

/** A client that a handler has not taken from its argument, so that the name means the machine. */
export function serviceAsClient(found: Found): Worded {
  const { types, node, cause } = found
  const owner =
    cause.includes('does not exist on') && ts.isPropertyAccessExpression(node.parent) && node.parent.expression
  if (!owner || !ts.isIdentifier(owner)) return undefined
  const type = types.typeAt(owner)
  if (!type.getProperty('client') || !type.getProperty('provide')) return undefined
  const name = owner.text
  const fix =
    fromArgument({ ...found, node: owner }, name) ??
    `Only a handler that lists it can call it: \`fromAsync({ ${name} }, async ({ ${name} }) => ...)\`.`
  return { at: owner, message: `\`${name}\` is the service's machine here, not its client. ${fix}` }
}

/** A field of a handler's event, which has only a `type` unless the parameter declares more. */
export function untypedEvent({ node, cause }: Found): Worded {
  if (!cause.endsWith("does not exist on type 'EventObject'.")) return undefined
  return {
    message: `Declare the event's type at the handler's parameter: \`event: { type: string; ${node.getText()}: ... }\`.`,
  }
}

/** `this.stock` in a method, as in a class. */
export function thisAsState(found: Found): Worded {
  const { types, node, cause } = found
  const method = cause.includes("does not exist on type 'ServiceCall'") && ts.findAncestor(node, isMethodOfService)
  if (!method) return undefined
  const [state] = ts.findAncestor(method, ts.isCallExpression)!.arguments
  const key = node.getText()
  if (!types.typeAt(state).getProperty(key)) return undefined
  const own = functionOf(method)!
  const first = own.parameters[0]?.name
  const lead = "The state is a method's first parameter, not `this`."
  if (first && ts.isObjectBindingPattern(first))
    return { message: `${lead} Name it \`state\`, and write \`state.${key}\`.` }
  const isState = first && types.typeAt(first).getProperty(key) && isOnlyOwner(first, own)
  const owner = (node.parent as ts.PropertyAccessExpression).expression
  if (isState)
    return { message: `${lead} ${write(found, `${first.getText()}.${key}`, replacing(owner, first.getText()))}.` }
  return {
    message: `${lead} ${offer(found, 'Add it', withParameters(own, withState(own)), replacing(owner, 'state'))}: \`(${withState(own)})\`, and write \`state.${key}\`.`,
  }
}

/** Does a function only take members of this parameter? Without a type, an argument gets that of the state. */
const isOnlyOwner = (name: ts.Node, own: ts.SignatureDeclaration): boolean =>
  name.getText() === 'state' || namesakesOf(name, own).every(({ parent }) => ts.isPropertyAccessExpression(parent))

const withState = ({ parameters }: ts.SignatureDeclaration): string =>
  ['state', ...parameters.map((each) => each.getText())].join(', ')

/** Keys that the queries of Prisma have, and those of a `rowStore` do not. */
export function keyOfPrisma(found: Found): Worded {
  const { types, node, cause } = found
  const value = valueAt(node)
  if (!cause.startsWith('Object literal may only') || value === node) return undefined
  const name = node.getText()
  const known = namesOf(fieldsOf(types, types.expectedAt(node.parent.parent)))
  if (name === 'decrement' && known.includes('increment')) {
    const amount = ts.isNumericLiteral(value) || ts.isIdentifier(value) ? value.text : `(${quoted(value)})`
    return {
      message: `There is no \`decrement\`. ${write(found, `increment: -${amount}`, rewriting(node.parent, `increment: -${amount}`, value))}.`,
    }
  }
  const isWrapper =
    /^(?:where|data)$/.test(name) &&
    ts.isObjectLiteralExpression(value) &&
    value.properties.every((each) => known.includes(each.name?.getText() ?? ''))
  const object = node.parent.parent as ts.ObjectLiteralExpression
  const changes = object.properties.length === 1 ? replacing(object, value.getText()) : []
  return isWrapper
    ? { message: `${offer(found, `Leave out \`${name}\``, changes)}, and pass \`${quoted(value)}\` itself.` }
    : undefined
}

/** A method that begins with the arguments of its call. */
export function missingState(found: Found): Worded {
  const { node, lines, cause } = found
  const isOfState =
    unknownNameIn(cause) === 'state' ||
    lines.some((line) => /^Types of parameters '(?!state')\w+' and 'state'/.test(line))
  const member = isOfState && ts.findAncestor(valueAt(node), isMethodOfService)
  const method = member && functionOf(member)
  if (!method) return undefined
  return {
    at: method.name ?? keyOf(method),
    message: `A method gets the state first, and then the arguments of the call. ${write(found, `(${withState(method)})`, withParameters(method, withState(method)))}.`,
  }
}

export function missingSleep({ node, cause }: Found): Worded {
  if (!/^(?:sleep|delay|wait)$/.test(unknownNameIn(cause) ?? '') || !ts.isAwaitExpression(node.parent.parent))
    return undefined
  return {
    message: `Cannot find name '${node.getText()}'. Write \`await new Promise((done) => setTimeout(done, ms))\`.`,
  }
}

export function wrongServices(found: Found): Worded {
  const { node, cause } = found
  if (!isArgument(node, 'fromAsync', 0) || ts.isObjectLiteralExpression(node) || unknownNameIn(cause)) return undefined
  const clients = (node.parent as ts.CallExpression).arguments.find(isLiteralFunction)?.parameters[0]?.name
  const services = clients && ts.isObjectBindingPattern(clients) ? quoted(clients) : '{ db }'
  const changes =
    services === `{ ${node.getText().replace(/^\[(.*)\]$/, '$1')} }`
      ? replacing(node, services)
      : node === clients?.parent.parent && ts.isObjectBindingPattern(clients)
        ? inserting(node.getStart(), `${clients.getText()}, `)
        : []
  return {
    at: (node.parent as ts.CallExpression).expression,
    message: `The first argument is an object with the services. ${write(found, `fromAsync(${services}, async (${services}) => ...)`, changes)}.`,
  }
}

export function wrongTable({ node, lines }: Found): Worded {
  if (!lines.some((line) => line.includes('{ readonly id: string | number; }'))) return undefined
  if (!ancestorsOf(node).some((each) => isArgument(each, 'rowStore', 0))) return undefined
  return {
    message: 'A table is a list of rows, and each row needs an `id`. Write `rowStore({ table: [{ id: 1, ... }] })`.',
  }
}

/** A table that starts empty, so that nothing says which columns it has. */
export function untypedTable({ types, node, cause }: Found): Worded {
  const call = /\bnever\b/.test(cause) && ts.findAncestor(node.parent, ts.isCallExpression)
  const table = call && ts.isPropertyAccessExpression(call.expression) && call.expression.expression
  const name = table && ts.isPropertyAccessExpression(table) && table.name.text
  if (!name || !types.checker.typeToString(types.typeAt(table)).endsWith('<never>')) return undefined
  const declared = nodesIn(node.getSourceFile())
    .filter(ts.isPropertyAssignment)
    .find((each) => plainName(each.name) === name && isArgument(each.parent, 'rowStore', 0))
  return {
    at: declared?.name,
    message: `The table starts empty, so its columns are unknown. In \`rowStore\`, write \`${name}: [] as { id: string; ... }[]\`.`,
  }
}
