/** Errors about reading a member that a value does not have. */

import ts from 'typescript'
import { SymbolFlags, type Type } from 'typescript-native/sync'
import { meantBy, synonymOf } from '../../../../../../protocols/model/validation/nearest.js'
import { calledName, propertyOf } from '../../../syntax.js'
import { awaiting, importing, inserting, replacing, type TextChange, withParameters } from '../../../textChanges.js'
import { advice } from './examples.js'
import { adding, offer, respelling, write } from './fixes.js'
import {
  type Found,
  functionsAround,
  isCallOfLibrary,
  isInMachine,
  keyOf,
  quoted,
  valueAt,
  type Worded,
} from './found.js'
import { fromArgument } from './names.js'
import {
  argumentAt,
  choicesOf,
  declarationOf,
  exportsOf,
  fieldsOf,
  isMachine,
  keysOf,
  literalsOf,
  namesOf,
  pathTo,
  signatureOf,
} from './types.js'

const misusedPromise =
  /^(?:Argument of type|Type) 'Promise<.*' (?:is|has|must) |(?:on|index) type 'Promise<|^(?:Operator|This comparison|This condition) .*'Promise<|side of an arithmetic/

/** A promise in the place of its result. */
export function missingAwait(found: Found): Worded {
  const { types, node, lines } = found
  if (!lines.some((line) => misusedPromise.test(line))) return undefined
  const isPromise = (value: ts.Node) => types.typeAt(value).getProperty('then')
  const operands = ts.isBinaryExpression(node) ? [node.left, node.right] : []
  const used = operands.find(isPromise) ?? ownerOf(node) ?? valueAt(node)
  const variable = ts.isObjectBindingPattern(used) ? used.parent : declarationOf(types, used)
  const source = (variable && ts.isVariableDeclaration(variable) && variable.initializer) || used
  if (!isPromise(source)) return undefined
  if (!ts.isCallExpression(source))
    return { at: used, message: `\`${quoted(used)}\` is a promise. Add \`await\` before the call that returns it.` }
  const call = `${quoted(source.expression)}(...)`
  const code = ts.isVariableDeclaration(source.parent) ? `await ${call}` : `(await ${call})`
  const at = source.getSourceFile() === node.getSourceFile() ? source.expression : undefined
  const fix = offer(found, 'Add `await`', at ? awaiting(source) : [])
  return { at, message: `\`${call}\` returns a promise. ${fix}: \`${code}\`.` }
}

/** The value of which `node` reads a member. */
function ownerOf(node: ts.Node): ts.Node | undefined {
  const { parent } = node
  if (ts.isElementAccessExpression(node)) return node.expression
  if (ts.isElementAccessExpression(parent) || ts.isPropertyAccessExpression(parent)) return parent.expression
  return ts.isBindingElement(parent) ? parent.parent : undefined
}

/** `(context, event) => ...` as in XState 4, or `(always) => ...`, where a function gets a single object. */
export function positionalParameters(found: Found): Worded {
  const { types, node } = found
  const used = ownerOf(node) ?? node
  const declaration = declarationOf(types, used) ?? used.parent
  const around = functionsAround(node).find(({ parameters }) => parameters.some((each) => each === declaration))
  if (!around) return undefined
  const type = argumentAt(types, around)
  const keys = namesOf(fieldsOf(types, type))
  const names = around.parameters.map(({ name }) => name.getText())
  const isSecond = around.parameters[1] === declaration
  const isOfXState4 =
    keys.includes('context') &&
    keys.includes('event') &&
    (isSecond
      ? /^(?:e|ev|evt|event|msg)$/.test(names[1])
      : /^\w+$/.test(names[0]) && (names.length > 1 || pathTo(types, type, node.getText(), 2)?.[0] === 'context'))
  const isMember = names.every((name) => keys.includes(name)) && !names.includes('message')
  if (!isOfXState4 && !isMember) return undefined
  const wanted = isMember ? names : ['context', 'event'].slice(0, names.length)
  const bound = wanted.map((key, at) => (key === names[at] ? key : `${key}: ${names[at]}`))
  const changes = bound.length === names.length ? withParameters(around, `{ ${bound.join(', ')} }`) : []
  const fix = write(found, `({ ${wanted.join(', ')} }) => ...`, changes)
  return { at: around.parameters[0], message: `This function gets a single object. ${fix}.` }
}

/** `({ id, peers }) => ...` or `(input) => input.peers`, where a function gets separate arguments. */
export function destructuredParameters(found: Found): Worded {
  const { types, node } = found
  const owner = ownerOf(node)
  const parameter = owner && (ts.isObjectBindingPattern(owner) ? owner.parent : declarationOf(types, owner))
  if (!parameter || !ts.isParameter(parameter) || parameter.parent.parameters.length > 1) return undefined
  const names = namesOf(signatureOf(types.expectedAt(parameter.parent))?.getParameters() ?? [])
  if (names.length < 2 || !names.includes(node.getText()) || isInMachine(node)) return undefined
  if (ts.isCallExpression(parameter.parent.parent) && calledName(parameter.parent.parent) in Array.prototype)
    return undefined
  const isPlain = ts.isObjectBindingPattern(owner) && owner.elements.every((each) => names.includes(each.getText()))
  const fix = write(
    found,
    `(${names.join(', ')}) => ...`,
    isPlain ? withParameters(parameter.parent, names.join(', ')) : [],
  )
  return { at: parameter, message: `This function gets separate arguments. ${fix}.` }
}

/** A role that a predicate has not taken from its argument, so that the name means the machine. */
export function outerName(found: Found): Worded {
  const owner = ownerOf(found.node)
  if (!owner || !ts.isIdentifier(owner)) return undefined
  if (!isMachine(found.types.typeAt(owner))) return undefined
  const fix = fromArgument({ ...found, node: owner }, owner.text)
  return fix ? { at: owner, message: `\`${owner.text}\` is the machine here, not its nodes. ${fix}` } : undefined
}

const isListOfNodes = (type: Type): boolean => !!type.getNumberIndexType()?.getProperty('matches')

/** `server['server1']` or `server[id]`. */
export function nodeAsIndex(found: Found): Worded {
  const { types, node, cause } = found
  const owner = cause.includes("index expression is not of type 'number'") && ownerOf(node)
  if (!owner || !isListOfNodes(types.typeAt(owner))) return undefined
  const list = quoted(owner)
  const byId = `.find((each) => each.id === ${node.getText()})!`
  write(found, list + byId, { start: owner.end, end: node.parent.end, text: byId })
  return {
    message: `\`${list}\` is a list. ${write(found, `${list}[0]`, replacing(node, '0'))} for the first node, or \`${list}.find((each) => each.id === ${quoted(node)})!\`.`,
  }
}

/** A member of `this`, or of a value that may not be there. */
export function absentOwner(found: Found): Worded {
  const { node, cause } = found
  const absent = / is possibly '(undefined|null)'/.exec(cause)?.[1]
  if (!absent || !ts.isPropertyAccessExpression(node.parent)) return undefined
  if (node.kind === ts.SyntaxKind.ThisKeyword)
    return isInMachine(node)
      ? { message: 'A machine has no `this`. Take what you need from the argument: `({ context, event }) => ...`.' }
      : undefined
  const member = node.parent.name.text
  write(found, `?.${member}`, inserting(node.end, '?'))
  return {
    message: `This may be \`${absent}\`. Test for that first, or write \`?.${member}\` and give a default with \`??\`.`,
  }
}

export function unknownMember(found: Found): Worded {
  const { types, node, cause } = found
  const [, name, type] = /^Property '(.+?)' does not exist on type '(.*)'\.(?: Did you mean .+\?)?$/.exec(cause) ?? []
  const owner = ownerOf(node)
  if (!name || !owner) return undefined
  const ownerType = types.typeAt(owner).getNonNullableType()
  const text = ts.isObjectBindingPattern(owner) || quoted(owner) === '...' ? undefined : owner.getText()
  const inNode = /^(?:readonly )?NodeView<.*\[\]$/.test(type) && pathTo(types, ownerType.getNumberIndexType(), name, 2)
  if (inNode && text) {
    const code = `${text}[0].${inNode.join('.')}`
    write(found, code, replacing(node.parent, code))
    return {
      message: `\`${text}\` is a list of nodes, which has no '${name}'. Choose one, as in \`${code}\`, or use \`every\` or \`some\`.`,
    }
  }
  const group = /^View</.test(type) ? 'roles' : /^PropertyKinds</.test(type) ? 'kinds of properties' : undefined
  const missing = group === 'roles' && !meantBy(name, keysOf(ownerType)) && missingRole(found, name)
  if (missing) return missing
  const where = group ? `among the ${group}` : text ? `in \`${text}\`` : 'here'
  return { message: `Property '${name}' does not exist ${where}.${adviseMember(found, ownerType, text, name)}` }
}

/** A predicate asks for a role by the name of a machine, which `nodes` lacks or has under another name. */
function missingRole(found: Found, name: string): Worded {
  const { types, node } = found
  const call = ts.findAncestor(node, isCallOfLibrary)
  if (!call || calledName(call) !== 'protocol') return undefined
  const variable = types.checker.resolveName(name, SymbolFlags.Value, types.native(call), false)
  const nodes = propertyOf(call.arguments[0], 'nodes')
  if (!nodes || !ts.isObjectLiteralExpression(nodes)) return undefined
  if (!variable || !isMachine(types.typeOf(variable))) return undefined
  const role = nodes.properties
    .filter(ts.isPropertyAssignment)
    .find(({ initializer }) => propertyOf(initializer, 'machine')?.getText().split('.')[0] === name)
  if (role) {
    const own = role.name.getText()
    return {
      message: `\`${name}\` is the machine. ${offer(found, `Use the name of its role, \`${own}\``, respelling(node, own, false))}.`,
    }
  }
  const entry = `${name}: { machine: ${name} }`
  return {
    at: keyOf(nodes),
    message: `The protocol reads the role '${name}', which is not in \`nodes\`. ${offer(found, `Add \`${entry}\``, adding(nodes, entry))}.`,
  }
}

/** Turns `model.check(options)` into `check(model, options)`. */
function asFunction(call: ts.Node, name: string): TextChange[] {
  if (!ts.isCallExpression(call) || !ts.isPropertyAccessExpression(call.expression)) return []
  const all = [call.expression.expression, ...call.arguments].map((each) => each.getText())
  const code = `${ts.isAwaitExpression(call.parent) ? '' : 'await '}${name}(${all.join(', ')})`
  return [...importing(call, name), replacing(call, code)]
}

function adviseMember(found: Found, type: Type, owner: string | undefined, name: string): string {
  const { types, node } = found
  const known = keysOf(type)
  const access = (...path: string[]) => `\`${[...(owner ? [owner] : []), ...path].join('.')}\``
  const instead = (code: string, read: ts.Node = node.parent) =>
    ` ${write(found, code, owner ? replacing(read, code) : [])}.`
  if (owner?.endsWith('.context.error') && known.length === 0)
    return ` Anything can be thrown, so its type is unknown.${instead(`Object(${owner}).${name}`)}`
  if (known.includes('receive') && /^(?:ack|delete|changeVisibility)/.test(name))
    return ' Call the message that you have received: `await message.ack()` or `await message.changeVisibility(ms)`.'
  const tag = choicesOf(type)
    .find((each) => each.getProperty(name))
    ?.getProperty('type')
  const [kind] = tag ? literalsOf(types.typeOf(tag)) : []
  if (kind) return ` Only some types have it. Test \`${owner ?? 'event'}.type === '${kind}'\` first.`
  if (types.checker.isArrayLikeType(type) && name in Array.prototype)
    return ` The list is read-only. Make a new one, as in \`[...${owner ?? 'list'}, item]\`${isInMachine(node) ? ', and store it with `assign`' : ''}.`
  const path = pathTo(types, type, name, 2)
  if (path && path.length > 1) return instead([...(owner ? [owner] : []), ...path].join('.'))
  const [, role, number] = /^(.+?)(\d+)$/.exec(name) ?? []
  if (known.includes(role)) {
    const item = `${role}[${Math.max(0, Number(number) - 1)}]`
    instead(`${owner}.${item}`)
    return ` Take the list \`${role}\`, and write \`${item}\`.`
  }
  const firstRole = fieldsOf(types, type).find((field) => isListOfNodes(types.typeOf(field)))?.name
  if (firstRole && !owner && /^(?:nodes?|context|state)$/.test(name))
    return ` Each role is a list of nodes. Take the one that you need, as in \`({ ${firstRole} }) => ${firstRole}[0].context\`.`
  const outer = node.parent.parent
  const next = ts.isCallExpression(outer) ? outer.parent : outer
  if (ts.isPropertyAccessExpression(next) && known.includes(next.name.text) && next.name.text !== 'length')
    return instead([...(owner ? [owner] : []), next.name.text].join('.'), next)
  if (known.includes('matches') && meantBy(name, known) === 'value')
    return ` Write ${access("matches('...')")}, or read ${access('value')}.`
  if (owner === 'enqueue' && exportsOf(found).some((each) => each.name === name))
    return ` ${write(found, `enqueue(${name}(...))`, ts.isCallExpression(outer) ? [replacing(node.parent, `enqueue(${name}`), inserting(outer.end, ')')] : [])}.`
  if (owner && advice(name, known).includes('`!node.up`')) return instead(`!${owner}.up`)
  if (synonymOf(name, known)) return advice(name, known)
  if (type.getSymbol()?.name === 'Protocol' && exportsOf(found).some((each) => each.name === name))
    return ` It is a function of the library. ${write(found, `await ${name}(${owner ?? '...'})`, asFunction(outer, name))}.`
  if (known.includes('properties') && /^(?:verdict|trace|counterexample|holds|violations?)$/.test(name))
    return ` Each property has its own result. Write ${access("properties['...']", meantBy(name, ['trace']) ?? 'verdict')}.`
  if (type.getSymbol()?.name === 'EventObject')
    return ` Only \`type\` is known of it. Test \`'${name}' in ${owner ?? 'message'}\` first.`
  const declaredIn = /\bcontext$/.test(owner ?? '') ? 'context' : owner === 'event' && isInMachine(node) && 'events'
  if (!declaredIn || meantBy(name, known)) return advice(name, known)
  if (declaredIn === 'events' && known.length <= 1 && name !== 'from') return ' Declare it in `types.events`.'
  if (declaredIn === 'events' && name === 'from')
    return ' Only a message has a sender. Declare the event as `Message<...>` in `types.events`.'
  return ` Declare it in \`types.${declaredIn}\`.${advice(name, known).replace(' Use', ' Or use')}`
}
