/** Errors about a key that an object must not have. */

import ts from 'typescript'
import type { Symbol as TypeSymbol } from 'typescript-native/sync'
import { meantBy, synonymOf } from '../../../../../../protocols/model/validation/nearest.js'
import { calledName, nodesIn, plainName } from '../../../syntax.js'
import { removing, replacing } from '../../../textChanges.js'
import { advice, either, examplesOf, fits, listed, madeBy } from './examples.js'
import { adding, offer, respelling, rewriting, write } from './fixes.js'
import {
  ancestorsOf,
  type Found,
  isCallOfLibrary,
  isInMachine,
  keyAround,
  keyOf,
  quoted,
  valueAt,
  type Worded,
} from './found.js'
import { declaredAround } from './machines.js'
import { choicesOf, fieldsOf, isRecord, isRequired, libraryType, literalsOf, namesOf, pathTo } from './types.js'
import { wordValue } from './values.js'

export function unknownKey(found: Found): Worded {
  const { types, node, cause } = found
  const object = node.parent?.parent
  if (!cause.startsWith('Object literal may only') || !object || !ts.isObjectLiteralExpression(object)) return undefined
  const name = plainName(node as ts.PropertyName) ?? node.getText()
  const type = types.expectedAt(object)
  const fields = fieldsOf(types, type)
  const isAction = /^(?:actions|entry|exit)$/.test(keyAround(object) ?? '')
  if (type && (fields.length === 0 || isAction || madeBy(types, type))) {
    const worded = wordValue(found, object)
    if (worded) return worded
  }
  const owner = ts.isCallExpression(object.parent) ? calledName(object.parent) : keyAround(object)
  if (name === 'from' && owner === 'event')
    return { message: '`from` is reserved for the sender of a message, and an input has none. Rename or remove it.' }
  if (owner === 'emit' && !meantBy(name, namesOf(unwritten(fields, object))))
    return undeclaredInEmit(found, object, name, fields)
  const isContext = owner === 'assign' || owner === 'context'
  const where = isContext ? 'in the context' : owner ? `in \`${owner}\`` : 'here'
  const fix =
    isContext && !meantBy(name, namesOf(fields))
      ? ` Add it to \`types.context\` and to \`context\`.${advice(name, namesOf(fields)).replace(' Use', ' Or use')}`
      : adviseKey(found, object, name, fields)
  return { message: `Property '${name}' does not exist ${where}.${fix}` }
}

const unwritten = (fields: TypeSymbol[], object: ts.ObjectLiteralExpression): TypeSymbol[] =>
  fields.filter((field) => !object.properties.some((each) => each.name?.getText() === field.name))

/** Without `types.emitted`, XState lets `enqueue.emit` take nothing but a `type`. */
function undeclaredInEmit(found: Found, event: ts.ObjectLiteralExpression, name: string, fields: TypeSymbol[]): Worded {
  const { types } = found
  const lead = `Property '${name}' is not declared for \`emit\`.`
  const isDeclared = fields.some((field) => field.name === 'type' && literalsOf(types.typeOf(field)).length > 0)
  if (isDeclared) return { message: `${lead} Add it to this event in \`types.emitted\`.` }
  const members = types
    .typeAt(event)
    .getProperties()
    .map((field) => {
      const written = types.syntaxOf(field.valueDeclaration)
      const isTag = field.name === 'type' && written && ts.isPropertyAssignment(written)
      if (isTag && ts.isStringLiteral(written.initializer)) return written.getText()
      return `${field.name}: ${types.checker.typeToString(types.checker.getBaseTypeOfLiteralType(types.typeOf(field)))}`
    })
  const entry = `emitted: {} as { ${members.join('; ')} }`
  return {
    message: `${lead} ${offer(found, `Add \`${entry}\``, adding(declaredAround(event, 'types'), entry))} to \`types\` in \`setup\`.`,
  }
}

const maxOptionalKeys = 5

function adviseKey(found: Found, object: ts.ObjectLiteralExpression, name: string, fields: TypeSymbol[]): string {
  const { types, node } = found
  const value = valueAt(node)
  const typeOf = (field: TypeSymbol) => types.typeOf(field)
  const free = unwritten(fields, object)
  const asEntry = (code: string) => ` ${write(found, code, rewriting(node.parent, code, value))}.`
  const instead = (meant: string | undefined): string | undefined => {
    const field = fields.find((each) => each.name === meant)
    if (!field) return undefined
    const isReady = ts.isFunctionLike(value) || isInMachine(node) || fits(types, value, typeOf(field))
    return ` Did you mean '${meant}'?${isReady ? '' : asEntry(`${meant}: ${examplesOf(types, typeOf(field), value)[0]}`)}`
  }
  const asValue = fields.find((field) => literalsOf(typeOf(field)).includes(name))
  const missing = free.filter(isRequired)
  const expected = types.expectedAt(object)
  const others = namesOf(free.filter((field) => !isRequired(field)))
    .slice(0, maxOptionalKeys)
    .map((each) => `'${each}'`)
  const optional = others.length > 0 ? ` You may add ${either(others)}.` : ''
  const inMissing = (): string | undefined => {
    const holder = missing.find((field) => fits(types, object, typeOf(field)))
    const wrapper =
      ts.isCallExpression(object.parent) &&
      ts.isObjectLiteralExpression(value) &&
      missing.find((field) => field.name === 'nodes')
    if (wrapper) return ' Move the roles into `nodes: { ... }`.'
    const [whole] = holder ? examplesOf(types, expected!, object) : []
    if (whole) return ` ${write(found, whole, rewriting(object, whole))}.`
    const only =
      missing.length === 1 &&
      !ts.isCallExpression(object.parent) &&
      !ts.isLiteralExpression(value) &&
      fits(types, value, typeOf(missing[0]))
    return only
      ? ` ${write(found, `${missing[0].name}: ${quoted(value)}`, respelling(node, missing[0].name, false))}.`
      : undefined
  }
  return (
    instead(synonymOf(name, namesOf(free))) ??
    (asValue &&
      ` ${write(found, `${asValue.name}: '${name}'`, value.getText() === 'true' ? replacing(node.parent, `${asValue.name}: '${name}'`) : [])}.`) ??
    inMissing() ??
    (missing.length > 0 && !ts.isCallExpression(object.parent) ? undefined : elsewhere(found, name)) ??
    instead(meantBy(name, namesOf(free))) ??
    (missing.length > 0 ? undefined : elsewhere(found, (names) => meantBy(name, names))) ??
    (missing.length > 0 && choicesOf(expected).filter((each) => isRecord(types, each)).length === 1
      ? ` Write ${listed(examplesOf(types, expected!, object))}.${optional}`
      : undefined) ??
    // Advising a key that is already there would only lead to the next error.
    ((free.length > 0 && advice(name, namesOf(fields))) || ` ${offer(found, 'Remove it', removing(node.parent))}.`)
  )
}

/** Functions whose options are mistaken for each other's, with the types of these options. */
const relatives = [
  ['protocol', 'Definition'],
  ['check', 'CheckOptions'],
  ['simulate', 'SimulationOptions'],
]

/** Says where a misplaced key belongs: in another part of the same argument, or in that of another function. */
function elsewhere(found: Found, pick: Parameters<typeof pathTo>[2]): string | undefined {
  const { types, node } = found
  const argument = ts.findAncestor(node, ({ parent }) => !!parent && ts.isCallExpression(parent))
  if (!argument || !isCallOfLibrary(argument.parent)) return undefined
  const called = calledName(argument.parent)
  const object = node.parent.parent
  const key = node.getText()
  if (called === 'setup' && object === argument) {
    const isType = ts.isAsExpression(valueAt(node))
    const isOfMachine = /^(?:states|initial|on|id)$/.test(key) || (key === 'context' && !isType)
    if (isOfMachine) return ' Move it into `.createMachine({ ... })`.'
    if (!isType && !/^(?:events|input)$/.test(key)) return ' Move it into `guards`, `actions`, `actors` or `delays`.'
  }
  if (key === 'count' && keyAround(object.parent.parent) === 'nodes' && /^(?:simulate|scenario|sweep)$/.test(called))
    return ` It belongs in the protocol: \`.with({ nodes: { ${keyAround(object)}: { ${quoted(node.parent)} } } })\`.`
  const nested = (path: readonly string[]) => path.reduceRight((inner, key) => `{ ${key}: ${inner} }`, '...')
  const below = keyOf(object) && pathTo(types, types.expectedAt(object), pick, 2)
  if (below) return ` Move it into \`${below[0]}\`: \`${nested(below)}\`.`
  const others = isInMachine(node) || typeof pick !== 'string' ? [] : relatives
  const places = [
    [called, types.expectedAt(argument)] as const,
    ...others.map(([name, type]) => [name, libraryType(found, type)] as const),
  ]
  for (const [name, type] of places) {
    const path = pathTo(types, type, pick, name === called ? 3 : 2)
    if (path && (isInMachine(node) || keepsMeaning(object, argument, path, name === called)))
      return ` It belongs in \`${name}(${/^(?:protocol|with|setup)$/.test(name) ? '' : '..., '}${nested(path)})\`.`
  }
  return undefined
}

/**
 * Would a key of `object` mean the same at `path`? Sections and their options, such as `network.loss`, mean one thing
 * anywhere. But the parameters of an option have common names, such as `nodes` or `messages`, which recur by chance.
 */
function keepsMeaning(object: ts.Node, argument: ts.Node, path: readonly string[], isSameCall: boolean): boolean {
  const pathOf = (value: ts.Node): string[] => {
    const around = ancestorsOf(value)
    return around
      .slice(0, around.indexOf(argument))
      .flatMap((each) => keyOf(each)?.getText() ?? [])
      .reverse()
  }
  const own = pathOf(object)
  const isRole = own.length === 2 && own[0] === 'nodes'
  // A parameter may only be an option of its own section, written one level too deep.
  if (own.length >= 2 && !isRole) return isSameCall && path.length === 2 && path[0] === own[0]
  // A key can only be meant as a parameter of an option that is in use.
  return path.length <= 2 || nodesIn(argument).some((each) => pathOf(each).join() === path.slice(0, -1).join())
}

export function repeatedKey({ node, cause }: Found): Worded {
  if (!cause.startsWith('An object literal cannot have multiple properties')) return undefined
  const isTransition = /^(?:on|after)$/.test(keyOf(node.parent.parent)?.getText() ?? '')
  const fix = isTransition
    ? 'List the alternatives: `[{ guard, target }, { target }]`.'
    : 'Merge the two, or rename one.'
  return { message: `\`${node.getText()}\` is here twice, and only the last counts. ${fix}` }
}
