/** Errors about a value of the wrong shape. The advice comes from the type that is expected in its place. */

import { lowerFirst } from 'es-toolkit'
import ts from 'typescript'
import { type Type, TypeFlags } from 'typescript-native/sync'
import { firstResult } from '../../../../../common/util/collections.js'
import { calledName, hasModifier, isLiteralFunction, nodesIn, plainName, returnsOf } from '../../../syntax.js'
import { inserting, replacing, wrapping } from '../../../textChanges.js'
import type { Types } from '../../../types/types.js'
import { advice, examplesOf, fits, listed, madeBy } from './examples.js'
import { adding, hasGap, offer, rewriting, write } from './fixes.js'
import {
  ancestorsOf,
  calleeOf,
  type Found,
  functionsAround,
  isInMachine,
  keyAround,
  keyOf,
  quoted,
  valueAt,
  type Worded,
} from './found.js'
import {
  choicesOf,
  declarationOf,
  fieldsOf,
  isMachine,
  isOptionalParameter,
  literalsOf,
  namesOf,
  signatureOf,
} from './types.js'

export function wrongValue(found: Found): Worded {
  const { types, node, lines } = found
  if (!lines.some((line) => /not assignable to|no properties in common|is missing|cannot be assigned/.test(line)))
    return undefined
  // `const cache = keyValueStore` is marked where it is used, as in `{ cache }`.
  const variable = ts.isShorthandPropertyAssignment(node.parent) && declarationOf(types, node)
  const alias = variable && ts.isVariableDeclaration(variable) && variable.initializer
  if (alias && ts.isIdentifier(alias) && signatureOf(types.typeAt(alias)) && !signatureOf(types.expectedAt(node)))
    return {
      at: alias.getSourceFile() === node.getSourceFile() ? alias : node,
      message: `\`${alias.text}\` is a function. Call it: \`${node.getText()} = ${alias.text}(...)\`.`,
    }
  return wordValue(found, culpritIn(types, valueAt(node)))
}

/** The innermost part of a value that does not fit its place. */
function culpritIn(types: Types, value: ts.Node): ts.Node {
  // The keys of an object in the place of a list are not the members of that list.
  const choices = choicesOf(types.expectedAt(value))
  const isListWanted = choices.length > 0 && choices.every((each) => types.checker.isArrayLikeType(each))
  if (isListWanted && ts.isObjectLiteralExpression(value)) return value
  const wrong = partsOf(value).find((part) => {
    const expected = types.expectedAt(part)
    return expected && !fits(types, part, expected)
  })
  return wrong ? culpritIn(types, wrong) : value
}

function partsOf(value: ts.Node): readonly ts.Node[] {
  if (ts.isObjectLiteralExpression(value))
    return value.properties.filter(ts.isPropertyAssignment).map((each) => each.initializer)
  if (ts.isArrayLiteralExpression(value)) return value.elements.filter((each) => !ts.isSpreadElement(each))
  if (ts.isParenthesizedExpression(value)) return [value.expression]
  if (ts.isConditionalExpression(value)) return [value.whenTrue, value.whenFalse]
  return isLiteralFunction(value) ? returnsOf(value) : []
}

interface Mismatch extends Found {
  readonly value: ts.Node
  readonly given: Type
  readonly expected: Type
}

/** The advice to put the value into other code. */
const writeAround = (found: Mismatch, before: string, after: string): string =>
  write(found, before + quoted(found.value) + after, wrapping(found.value, before, after))

export function wordValue(found: Found, value: ts.Node): Worded {
  const { types } = found
  // After a failed inference, the guards and actions of `setup` have no expected type, except in the message.
  const named = found.cause.endsWith("to type 'boolean'.")
    ? types.checker.getBooleanType()
    : types.checker.getUnknownType()
  const expected = types.expectedAt(value) ?? named
  const mismatch = { ...found, value, expected, given: types.typeAt(value) }
  const known = literalsOf(expected)
  if (ts.isStringLiteralLike(value) && known.length > 0 && !known.includes(value.text))
    return { at: value, message: `'${value.text}' is not known here.${adviseText(found, value, known)}` }
  const isArgument = ts.isObjectLiteralExpression(value) && ts.isCallExpression(value.parent)
  const at = keyOf(value) ?? (isArgument ? calleeOf(value.parent as ts.CallExpression) : value)
  const wordings = [wrongFunction, wrongLibraryValue, wrongCondition, missingKeys, wrongPartOfMachine, wrongShape]
  const message = firstResult(wordings, (word) => word(mismatch) || undefined)
  return message ? { at, message } : undefined
}

function adviseText(found: Found, value: ts.StringLiteralLike, known: readonly string[]): string {
  const { text, parent } = value
  const [outer, inner] = text.split('.')
  const isPath = inner && known.includes(outer) && ts.isCallExpression(parent)
  const code = `{ ${outer}: '${inner}' }`
  return isPath
    ? ` ${write(found, code, text === `${outer}.${inner}` ? replacing(value, code) : [])}.`
    : advice(text, known)
}

/** A comparison with a string that the other side never is. */
export function wrongComparison(found: Found): Worded {
  const { types, node, cause } = found
  if (!cause.startsWith('This comparison appears') || !ts.isBinaryExpression(node)) return undefined
  const [text, other] = ts.isStringLiteralLike(node.left) ? [node.left, node.right] : [node.right, node.left]
  const type = types.typeAt(other)
  const known = literalsOf(type)
  if (!ts.isStringLiteralLike(text))
    return {
      message: `\`${quoted(other)}\` is ${kindOf(types, type)}. Compare it with ${types.checker.isArrayLikeType(type) ? 'a list, or compare its `length`' : listed(examplesOf(types, type))}.`,
    }
  const owner = ts.isPropertyAccessExpression(other) && other.name.text === 'status' ? other.expression : other
  const isOfNode = types.typeAt(owner).getProperty('matches')
  const test = `${node.operatorToken.getText().startsWith('!') ? '!' : ''}${owner.getText()}.matches(${text.getText()})`
  if (isOfNode) write(found, test, replacing(node, test))
  const fix = isOfNode
    ? ` For a state, write \`${quoted(owner)}.matches('${text.text}')\`.`
    : advice(text.text, known) || ` Compare it with ${kindOf(types, type)}.`
  return { at: text, message: `\`${quoted(other)}\` is never '${text.text}'.${fix}` }
}

/** A collection in the place of its size, as in `messages <= 3`. */
export function wrongOperand(found: Found): Worded {
  const { types, node, cause } = found
  if (!/^Operator '[<>]=?' cannot be applied|side of an arithmetic operation must/.test(cause)) return undefined
  for (const at of ts.isBinaryExpression(node) ? [node.left, node.right] : [node]) {
    const type = types.typeAt(at)
    const size = types.checker.isArrayLikeType(type) ? 'length' : type.getProperty('size')?.name
    if (size)
      return {
        at,
        message: `This is a collection, not a number. ${offer(found, `Add \`.${size}\``, ts.isLeftHandSideExpression(at) ? inserting(at.end, `.${size}`) : [])} to count its items.`,
      }
  }
  return undefined
}

function wrongFunction(found: Mismatch): string | undefined {
  const { types, value, given, expected, lines, cause } = found
  const [around] = functionsAround(value)
  if (around && hasModifier(around, ts.SyntaxKind.AsyncKeyword) && lines.some((line) => line.includes('Promise<'))) {
    const change = { start: around.getStart(), end: around.getChildAt(1).getStart(), text: '' }
    return `This function must return its result at once. ${offer(found, 'Remove `async`', change)}.`
  }
  const signature = signatureOf(given)
  if (!signature) return undefined
  if (!isLiteralFunction(value)) {
    const isUncalled =
      !ts.isCallExpression(value) &&
      !(expected.flags & TypeFlags.Unknown) &&
      types.checker.isTypeAssignableTo(signature.getReturnType(), expected)
    if (!isUncalled) return undefined
    const needed = signature.getParameters().filter((each) => !isOptionalParameter(types, each))
    const written = needed.map((each) => examplesOf(types, types.typeOf(each))[0])
    const call = `(${written.join(', ')})`
    return `\`${quoted(value)}\` is a function. ${offer(found, 'Call it', hasGap(call) ? [] : inserting(value.end, call))}: \`${quoted(value)}(${written.join(', ')})\`.`
  }
  if (!ts.isBlock(value.body) || !/^Type '(?:void|undefined)'/.test(cause)) return undefined
  if (partsOf(value).length > 0) return 'This function does not always return a value. End it with a `return`.'
  if (value.body.statements.some(ts.isLabeledStatement)) {
    if (ts.isArrowFunction(value)) offer(found, 'Put the braces in parentheses', wrapping(value.body, '(', ')'))
    return 'These braces are the body of a function. To return an object, put them in parentheses: `=> ({ ... })`.'
  }
  if (ts.isCallExpression(value.parent) && calledName(value.parent) === 'assign')
    return 'This function returns nothing. Return the keys that change: `assign(({ context }) => ({ key: ... }))`.'
  const last = value.body.statements.at(-1)
  const changes = last && ts.isExpressionStatement(last) ? wrapping(last, 'return ', '') : []
  return `This function returns nothing. ${offer(found, 'Add `return`', changes)}, or remove the braces around its body.`
}

/** Machines, roles, protocols and properties that are mistaken for each other. */
function wrongLibraryValue(found: Mismatch): string | undefined {
  const { types, value, given, expected } = found
  const [is, wanted] = [given, expected].map((type) =>
    // A list of machines is printed as `StateMachine<...>[]`.
    types.checker.isArrayType(type) ? 'Array' : /^(?:Any)?(\w*)/.exec(types.checker.typeToString(type))?.[1],
  )
  const key = keyOf(value)?.getText()
  const lists = [value, value.parent].filter(ts.isArrayLiteralExpression)
  if (lists.some((each) => keyOf(each)?.getText() === 'nodes' && ts.isCallExpression(each.parent.parent.parent)))
    return '`nodes` has a key for each role. Write `nodes: { server: { machine: server, count: 3 } }`.'
  if (key === 'within' && signatureOf(expected) && !isLiteralFunction(value))
    return '`within` is a condition on the state, which bounds the search. Write `({ messages }) => messages.length <= 3`, for example.'
  if (key === 'input' && signatureOf(expected) && ts.isObjectLiteralExpression(value) && !isInMachine(value))
    return `\`input\` is a function. ${writeAround(found, '(id, peers, nodes) => (', ')')}.`
  if (ts.isStringLiteralLike(value) && namesOf(fieldsOf(types, expected)).includes('only'))
    return `The options are an object. To check one property, ${lowerFirst(writeAround(found, '{ only: [', '] }'))}.`
  if (is?.endsWith('Report') && wanted === 'Protocol') return 'This is a report. Pass the protocol itself.'
  if (is === 'Scenario' && wanted === 'Protocol')
    return `This is a scenario. Pass its protocol here, and \`{ scenario: ${quoted(value)} }\` as the options.`
  if (is === 'StateMachine' && wanted === 'Protocol')
    return 'This is a machine, not a protocol. Put it into `protocol({ name, nodes })`.'
  if (is === 'StateMachine' && wanted === 'Role')
    return `A role is an object. ${writeAround(found, '{ machine: ', ' }')}.`
  if (ts.isArrayLiteralExpression(value) && wanted === 'Role') return wordListAsRole(found, value)
  if (is === 'StateMachine' && literalsOf(expected).length > 0) {
    for (const role of literalsOf(expected).sort()) write(found, `'${role}'`, replacing(value, `'${role}'`))
    return `This needs the name of a role, in quotes.${advice(value.getText(), literalsOf(expected))}`
  }
  if (is === 'SetupReturn' && wanted === 'StateMachine')
    return 'This is not a machine yet. Add `.createMachine({ ... })` after `setup(...)`.'
  if (is === 'Actor' && wanted === 'StateMachine')
    return `This is an actor. ${offer(found, 'Pass the machine itself', ts.isCallExpression(value) && calledName(value) === 'createActor' ? replacing(value, value.arguments[0].getText()) : [])}, without \`createActor\`.`
  if (ts.isStringLiteralLike(value) && (wanted === 'StateMachine' || wanted === 'Protocol'))
    return `This needs the ${wanted === 'Protocol' ? 'protocol' : 'machine'} itself, not its name. ${offer(found, 'Write its variable', /^\w+$/.test(value.text) ? replacing(value, value.text) : [])}, without quotes.`
  if (is === 'Property' && (signatureOf(expected) || wanted === 'boolean'))
    return 'Properties cannot be nested. Write `infinitelyOften(p)` for "always eventually", `stabilizes(p)` for "eventually always", `leadsTo(p, q)`, or `forEach(role, (i) => ...)`.'
  return undefined
}

function wordListAsRole(found: Found, list: ts.ArrayLiteralExpression): string {
  const { types } = found
  const { elements } = list
  const [first] = elements
  const machine = first && isMachine(types.typeAt(first)) ? quoted(first) : undefined
  if (machine && elements.some((each) => each.getText() !== first.getText()))
    return `A role has one machine. Write \`{ machine: ${machine} }\`, and give each other machine its own role.`
  const role = `{ machine: ${machine ?? '...'}, count: ${elements.length || 1} }`
  return `A role is an object, not a list. ${write(found, role, rewriting(list, role, first))}.`
}

function wrongCondition(found: Mismatch): string | undefined {
  const { types, value, given, expected } = found
  if (!(expected.flags & TypeFlags.Boolean) || (keyOf(value) && !isLiteralFunction(value))) return undefined
  if (ts.isBinaryExpression(value) && value.operatorToken.kind === ts.SyntaxKind.EqualsToken)
    return `\`=\` assigns. To compare, ${lowerFirst(write(found, '===', replacing(value.operatorToken, '===')))}.`
  if (given.flags & TypeFlags.Void)
    return 'This call returns nothing. Return the condition itself; for a list, use `every` or `some`.'
  if (types.checker.isArrayLikeType(given))
    return 'This is a list, not a condition. Use `every` or `some`, or compare its `length`.'
  const example = given.flags & TypeFlags.NumberLike ? `${quoted(value)} > 0` : `Boolean(${quoted(value)})`
  const test = example.startsWith('Boolean(')
    ? wrapping(value, 'Boolean(', ')')
    : ts.isLeftHandSideExpression(value)
      ? wrapping(value, '', ' > 0')
      : []
  write(found, example, test)
  return `A condition must be \`true\` or \`false\`. Write a test, such as \`${example}\`.`
}

function missingKeys(found: Mismatch): string | undefined {
  const { types, value, expected, cause } = found
  const [, one, several] =
    /^Property '(.+?)' is missing in type|is missing the following properties from type '.*': (.+)$/.exec(cause) ?? []
  if (!ts.isObjectLiteralExpression(value) || madeBy(types, expected)) return undefined
  const fields = fieldsOf(types, expected)
  const missing = (one ?? several ?? '').split(', ').flatMap((name) => fields.find((each) => each.name === name) ?? [])
  if (missing.length === 0) return undefined
  const entries = missing.map((field) => {
    const type = types.typeOf(field)
    // A made-up item in a context would change what the machine does.
    const startsEmpty = isInMachine(value) && types.checker.isArrayType(type)
    return `${field.name}: ${startsEmpty ? '[]' : examplesOf(types, type)[0]}`
  })
  const subject = one ? `Property '${one}' is` : `Properties ${missing.map(({ name }) => `'${name}'`).join(', ')} are`
  return `${subject} missing here. ${offer(found, `Add \`${entries.join(', ')}\``, adding(value, entries.join(', ')))}.`
}

const action = 'an action, such as `assign({ ... })`, `send(...)` or a name from `setup`, or a list of actions'
const transition = "a transition: the name of a state, or `{ guard, target: '...', actions }`"

/** What XState takes, by key. Its types are too general to give an example. */
const partsOfMachines = new Map([
  ['guard', 'one guard: a name from `setup`, `({ context, event }) => ...`, or `and([...])`'],
  ['target', "the name of a state. To choose one, list transitions: `[{ guard, target: 'a' }, { target: 'b' }]`"],
  ['initial', "the name of a state, as in `initial: 'idle'`"],
  ['states', 'an object with a key for each state: `{ idle: {}, busy: {} }`'],
  ['on', "an object with a key for each event: `{ ping: { target: '...' } }`"],
  ['after', "an object with a key for each delay, in milliseconds: `{ 100: { target: '...' } }`"],
  ['src', 'the name of an actor from `setup({ actors: { name: fromPromise(...) } })`'],
  ['invoke', "`{ src: 'name', onDone }`, with an actor from `setup({ actors: { name: fromPromise(...) } })`"],
  ...['actions', 'entry', 'exit'].map((key) => [key, action] as const),
  ...['always', 'onDone', 'onError'].map((key) => [key, transition] as const),
])

/** The same for the values within an object, by the key of that object. */
const entriesOfMachines = new Map([
  ['on', transition],
  ['after', transition],
  ['states', "a state, such as `{}`, `{ on: { ... } }` or `{ type: 'final' }`"],
  ['guards', 'a function: `({ context, event }) => ...`'],
  ['actors', 'an actor, such as `fromPromise(async ({ input }) => ...)` or a machine'],
  ['delays', 'a number of milliseconds, or a function that returns one'],
  ['actions', 'one action. Combine several with `enqueueActions(({ enqueue }) => { ... })`'],
])

function wrongPartOfMachine(found: Mismatch): string | undefined {
  const { value } = found
  const key = keyAround(value)
  const call = ts.findAncestor(value.parent, ts.isCallExpression)
  if (!key || !call || !isInMachine(value) || !/^(?:setup|create)/.test(calledName(call))) return undefined
  if (ancestorsOf(value).some((each) => keyOf(each)?.getText() === 'context')) return undefined
  const object = ts.findAncestor(value.parent, ts.isObjectLiteralExpression)!
  const wanted = entriesOfMachines.get(keyOf(object)?.getText() ?? '') ?? partsOfMachines.get(key)
  if (wanted === transition && (ts.isCallExpression(value) || isLiteralFunction(value)))
    return `\`${key}\` takes a transition, not an action. ${writeAround(found, '{ actions: ', ' }')}.`
  return wanted && `\`${key}\` takes ${wanted}.`
}

function wrongShape(found: Mismatch): string | undefined {
  const { types, value, given, expected, cause } = found
  if (cause.includes("is 'readonly' and cannot be assigned"))
    return `This list is read-only. Declare its place as \`readonly\`, or ${lowerFirst(offer(found, 'Copy it', wrapping(value, '[...', ']')))}: \`[...${quoted(value)}]\`.`
  if (cause.endsWith("to type 'never'.") || types.checker.typeToString(expected) === 'null')
    return isInMachine(value)
      ? 'The type of this key is inferred from its empty first value. Declare it in `types.context`.'
      : undefined
  if (expected.flags & (TypeFlags.Unknown | TypeFlags.Any)) return undefined
  const key = keyOf(value)
  const subject = key ? `\`${plainName(key) ?? key.getText()}\`` : 'This'
  const absent = /^Type '(undefined|null)' is not assignable/.exec(cause)?.[1]
  const [is, wanted] = [kindOf(types, given), kindOf(types, expected)]
  if (is === 'a string' && wanted === 'a number' && !ts.isLiteralExpression(value) && !isInMachine(value))
    return `${subject} must be a number, but is a string. ${writeAround(found, 'Number(', ')')}.`
  if (absent && choicesOf(given).length > 0)
    return `${subject} may be \`${absent}\`. Give it a default with \`??\`, or assert that it is there with \`!\`.`
  const isComputed = !ts.isLiteralExpression(value) && !ts.isObjectLiteralExpression(value) && isInMachine(value)
  if (isComputed && is !== wanted && /^a (?:number|string|boolean)$/.test(wanted))
    return `${subject} must be ${wanted}, but \`${quoted(value)}\` is ${is}. Change the value, or the declared type.`
  if (ts.isCallExpression(value) && calledName(value) === 'push')
    return '`push` changes a list and returns its length. Make a new list: `[...list, item]`.'
  const item = is === 'a list' && !ts.isArrayLiteralExpression(value) && given.getNumberIndexType()
  if (item && types.checker.isTypeAssignableTo(item, expected))
    return `${subject} cannot be a list. ${offer(found, 'Choose one item', ts.isLeftHandSideExpression(value) ? inserting(value.end, '[0]') : [])}, as in \`${quoted(value)}[0]\`.`
  const [part, ...otherParts] = ts.isObjectLiteralExpression(value) ? partsOf(value) : []
  if (part && otherParts.length === 0 && /^a (?:string|number)$/.test(wanted) && fits(types, part, expected))
    return `${subject} cannot be an object. ${offer(found, `Write only \`${quoted(part)}\``, replacing(value, part.getText()))}.`
  const [name, ...literals] = (!ts.isObjectLiteralExpression(value) && widenedField(types, given, [expected])) || []
  const literal = literals.find((each) => value.getText().includes(`'${each}'`)) ?? literals[0]
  if (name && !literal) return `TypeScript has widened \`${name}\` to \`string[]\`. Write \`as const\` after its list.`
  if (name) {
    const written = nodesIn(value).filter((each) => ts.isStringLiteralLike(each) && keyOf(each)?.getText() === name)
    offer(
      found,
      'Add `as const`',
      written.map(({ end }) => inserting(end, ' as const')),
    )
    return `TypeScript has widened \`${name}\` to \`string\`. Keep its literal type, as in \`${name}: '${literal}' as const\`.`
  }
  const problem = is === wanted ? 'has the wrong shape' : `cannot be ${is}`
  const examples = examplesOf(types, expected, value)
  if (/^\{ max: 0?\.\d/.test(examples[0])) {
    const counts = examplesOf(types, expected)
    for (const count of counts) write(found, count, replacing(value, count))
    return `${subject} takes a count, not a probability: a check tries every case. Write ${listed(counts)}.`
  }
  for (const example of examples)
    write(found, example, value.getText() === `'${example}'` ? replacing(value, example) : rewriting(value, example))
  return `${subject} ${problem}. Write ${examples[0] === '1' ? 'a number' : listed(examples)}.${meaningOf(types, value, wanted)}`
}

const isString = (type: Type | undefined): boolean => Boolean(type && type.flags & TypeFlags.String)

/** The name of a field that has a `string` where only some literals are allowed. Unless it is a list, those follow. */
function widenedField(types: Types, given: Type, expected: readonly Type[], depth = 3): string[] | undefined {
  const fieldsIn = (type: Type) => choicesOf(type).flatMap((each) => fieldsOf(types, each.getNumberIndexType() ?? each))
  return firstResult(depth > 0 ? fieldsIn(given) : [], (field) => {
    const type = types.typeOf(field)
    const wanted = expected.flatMap(fieldsIn).flatMap((each) => (each.name === field.name ? types.typeOf(each) : []))
    if (wanted.length === 0 || wanted.some((each) => types.checker.isTypeAssignableTo(type, each))) return undefined
    const items = wanted.flatMap(choicesOf).flatMap((each) => each.getNumberIndexType() ?? [])
    if (isString(type.getNumberIndexType()) && !isString(type) && items.flatMap(literalsOf).length > 0)
      return [field.name]
    const literals = isString(type) ? wanted.flatMap(literalsOf) : []
    return literals.length > 0 ? [field.name, ...literals] : widenedField(types, type, wanted, depth - 1)
  })
}

/** The first sentence of a number's documentation, which gives its unit. */
function meaningOf(types: Types, value: ts.Node, wanted: string): string {
  const key = keyOf(value)?.getText()
  if (!key || wanted !== 'a number') return ''
  const field = fieldsOf(types, types.expectedAt(value.parent.parent)).find(({ name }) => name === key)
  if (key.endsWith('Ms') || field?.valueDeclaration?.resolve()?.getText().includes('Milliseconds'))
    return ' It counts milliseconds, as does `seconds(10)`.'
  const [sentence] = (field?.getDocumentationComment(types.checker) ?? '').split(/(?<=\.)\s/)
  return sentence && ` ${sentence.replace(/\s+/g, ' ')}`
}

function kindOf(types: Types, type: Type): string {
  const [first] = choicesOf(type)
  if (!first) return `\`${types.checker.typeToString(type)}\``
  if (first.flags & TypeFlags.StringLike) return 'a string'
  if (first.flags & TypeFlags.NumberLike) return 'a number'
  if (first.flags & TypeFlags.BooleanLike) return 'a boolean'
  if (!(first.flags & TypeFlags.StructuredType)) return `\`${types.checker.typeToString(first)}\``
  return signatureOf(first) ? 'a function' : types.checker.isArrayLikeType(first) ? 'a list' : 'an object'
}

/** The steps of `replay` have so many forms that the type suggests wrong ones. */
export function wrongStep({ node, lines }: Found): Worded {
  const step = ts.isObjectLiteralElement(node.parent) ? node.parent.parent : node
  const call = ts.isArrayLiteralExpression(step.parent) && step.parent.parent
  if (!call || !ts.isCallExpression(call) || calledName(call) !== 'replay') return undefined
  if (step !== node && !/^Object literal may only(?!.*Did you mean)/.test(lines.at(-1)!)) return undefined
  return {
    message:
      "This is not a step. Write `{ deliver: 'ping', to: 'server1' }`, `{ lose: 'ping', to: 'server1' }`, " +
      "`{ input: 'start', at: 'server1' }`, `{ timer: 'retry', at: 'server1' }`, `{ crash: 'server1' }` or `{ restart: 'server1' }`.",
  }
}
