/** Says what was true of an expression, with the values of its operands: "`event.term` (1) < `context.term` (2)". */
import { listed, shortened } from '../../../common/util/amounts.js'
import { type AnyNode, childrenOf, descendantsOf, nameOf, namesOf } from '../../code/syntax.js'
import { shownValue, toldValue } from '../explain/recording.js'

/** The last evaluation of an expression. */
export interface Seen {
  readonly value: unknown
  /** An object as it was then. The function may go on to change it. */
  readonly text?: string | undefined
  /** For the call of a helper that was followed: what decided its result. */
  readonly opened?: readonly Statement[] | undefined
}

/** One call of a function. */
export interface Evaluation {
  /** The arguments of the guard or action. */
  readonly given: { readonly context?: unknown; readonly event?: unknown }
  /** `undefined` if the expression has not been evaluated, or was skipped in the last round. */
  seen(node: AnyNode): Seen | undefined
  /** The user's text of an expression; `undefined` if a compiler has made it up. */
  quote(node: AnyNode): string | undefined
  /** Does an expression depend on more than the constants around the function? */
  varies(node: AnyNode): boolean
  /** The expression that a constant of the function was declared with. */
  definitionOf(node: AnyNode): AnyNode | undefined
}

export interface Statement {
  readonly text: string
  /** Paths of the values that it reads in the context, and in the event. */
  readonly paths: readonly string[]
  readonly fields: readonly string[]
}

const opposites: Readonly<Record<string, string>> = {
  '<': '>=',
  '<=': '>',
  '>': '<=',
  '>=': '<',
  '===': '!==',
  '!==': '===',
  '==': '!=',
  '!=': '==',
}

const maxCodeChars = 70
const maxInputs = 3

const isComparison = (node: AnyNode): node is AnyNode & { type: 'BinaryExpression' } =>
  node.type === 'BinaryExpression' && node.operator in opposites

const isJunction = (node: AnyNode): node is AnyNode & { type: 'LogicalExpression' } =>
  node.type === 'LogicalExpression' && node.operator !== '??'

const isNegation = (node: AnyNode): node is AnyNode & { type: 'UnaryExpression' } =>
  node.type === 'UnaryExpression' && node.operator === '!'

/** Is an expression a test by its form? */
export const isTest = (node: AnyNode): boolean =>
  isComparison(node) || isNegation(node) || (isJunction(node) && childrenOf(node).some(isTest))

/** A variable, or a member of one. */
const isPlace = (node: AnyNode): boolean =>
  node.type === 'Identifier' ||
  (node.type === 'MemberExpression' && isPlace(node.object)) ||
  (node.type === 'ChainExpression' && isPlace(node.expression))

/** What a test is put together from. */
export const operandsOf = (node: AnyNode): AnyNode[] =>
  isNegation(node) || isJunction(node) || node.type === 'ConditionalExpression'
    ? childrenOf(node).flatMap(operandsOf)
    : [node]

/** The parts of a test that have decided its value. */
export function statementsOf(node: AnyNode, run: Evaluation): Statement[] {
  const within = (...parts: AnyNode[]) => parts.flatMap((part) => statementsOf(part, run))
  if (isNegation(node)) return within(node.argument)
  if (node.type === 'ConditionalExpression') return within(branchOf(node, run))
  if (isJunction(node)) {
    // A true `and` needs both its parts, and so does a false `or`. Otherwise the last evaluated part decides.
    const goesOn = (part: AnyNode) => Boolean(run.seen(part)?.value) === (node.operator === '&&')
    return goesOn(node.left) ? within(...(goesOn(node.right) ? [node.left] : []), node.right) : within(node.left)
  }
  const definition = definitionOfTest(node, run)
  if (definition) return within(definition)
  const own = ownStatementOf(node, run)
  return own ? [own] : [...(run.seen(node)?.opened ?? [])]
}

const definitionOfTest = (node: AnyNode, run: Evaluation): AnyNode | undefined =>
  typeof run.seen(node)?.value === 'boolean' ? run.definitionOf(node) : undefined

/** @returns `undefined` if an operand says nothing, or less than the tests that it stands for */
export function ownStatementOf(node: AnyNode, run: Evaluation): Statement | undefined {
  const definition = definitionOfTest(node, run)
  if ((definition && isTest(definition)) || run.seen(node)?.opened || !run.varies(node)) return undefined
  const code = codeOf(node, run)
  if (!run.seen(node) || !code || onlyNarrows.test(code)) return undefined
  return { text: comparisonText(node, run) ?? truthText(node, code, run), ...readsOf(node, run) }
}

/** A test that is only there for the compiler, as `event.type === 'vote'` is. A guard that `check` runs speaks for itself. */
const onlyNarrows = /^(event\.type ?[!=]==?|['"]\w+['"] in event$|check\()/

/** The expression that has computed a written value: of a constant its definition, and of a long `?:` its branch. */
export function originOf(node: AnyNode, run: Evaluation): AnyNode {
  const definition = run.definitionOf(node)
  const [then, now] = [definition && run.seen(definition), run.seen(node)!]
  if (definition && then && then.text === now.text && run.quote(definition)) return originOf(definition, run)
  const isLong = node.type === 'ConditionalExpression' && (run.quote(node)?.length ?? 0) > maxCodeChars
  return isLong && run.seen(branchOf(node, run)) ? originOf(branchOf(node, run), run) : node
}

function valueText(node: AnyNode, run: Evaluation): string {
  const { text, value } = run.seen(node)!
  return text ?? toldValue(value)
}

const branchOf = (node: AnyNode & { type: 'ConditionalExpression' }, run: Evaluation): AnyNode =>
  run.seen(node.test)?.value ? node.consequent : node.alternate

/** The user's text, or its beginning. That does not end inside a template, whose backtick would end a code span. */
export function codeOf(node: AnyNode, run: Evaluation): string | undefined {
  const text = run.quote(node)
  const short = text && shortened(text, maxCodeChars)
  return short && short.split('`').length % 2 === 0 ? `${short.slice(0, short.lastIndexOf('`'))}…` : short
}

/** `a < b` and `a >= b` are both false if one is `undefined` or `NaN`. */
const areOrdered = (left: unknown, right: unknown): boolean =>
  typeof left === typeof right && /^(number|bigint|string)$/.test(typeof left) && ![left, right].includes(Number.NaN)

/** A false comparison is turned round. @returns `undefined` unless that gives a true one */
function comparisonText(node: AnyNode, run: Evaluation): string | undefined {
  if (!isComparison(node) || !childrenOf(node).every((each) => run.seen(each) && run.quote(each))) return undefined
  const isTrue = run.seen(node)!.value
  const [one, other] = childrenOf(node).map((operand) => run.seen(operand)!.value)
  if (!isTrue && /[<>]/.test(node.operator) && !areOrdered(one, other)) return undefined
  const [left, right] = childrenOf(node).map((operand) => {
    const code = codeOf(operand, run)!
    const isLiteral =
      code === shownValue(run.seen(operand)!.value) || (operand.type === 'Literal' && /^[\d'"]/.test(code))
    return isLiteral ? code : `\`${code}\` (${valueText(operand, run)})`
  })
  return `${left} ${isTrue ? node.operator : opposites[node.operator]} ${right}`
}

function truthText(node: AnyNode, code: string, run: Evaluation): string {
  const inputs = isPlace(node) ? [] : placesIn(node, run).filter((place) => run.varies(place) && run.quote(place))
  const texts = inputs.flatMap((input) => {
    const { value } = run.seen(input)!
    const isWhole = value === run.given.context || value === run.given.event || typeof value === 'function'
    return isWhole ? [] : `\`${codeOf(input, run)}\` (${valueText(input, run)})`
  })
  const given = texts.length > 0 ? ` for ${listed([...new Set(texts)].slice(0, maxInputs))}` : ''
  return `\`${code}\` is ${valueText(node, run)}${given}`
}

/** The outermost variables and members in an expression that were evaluated. */
function placesIn(node: AnyNode, run: Evaluation): AnyNode[] {
  if (isPlace(node) && run.seen(node)) return [node]
  const places = childrenOf(node).flatMap((part) => placesIn(part, run))
  if (!('params' in node)) return places
  // What a callback reads of its parameters differs from call to call.
  const own = descendantsOf(node)
    .flatMap((each) => ('params' in each ? each.params : (Object(each).id ?? [])))
    .flatMap(namesOf)
  return places.filter(
    (place) => !descendantsOf(place).some((each) => each.type === 'Identifier' && own.includes(each.name)),
  )
}

function readsOf(node: AnyNode, run: Evaluation): Pick<Statement, 'paths' | 'fields'> {
  const followed = (part: AnyNode): AnyNode[] =>
    placesIn(part, run).flatMap((place) => {
      const definition = run.definitionOf(place)
      return definition ? followed(definition) : place
    })
  const places = followed(node)
  const pathsIn = (root: unknown) => [...new Set(places.flatMap((place) => pathOf(place, root, run) ?? []))]
  return { paths: pathsIn(run.given.context), fields: pathsIn(run.given.event) }
}

/** The path in the context or the event from which a value was read. A variable counts if a key has its name and value. */
function pathOf(place: AnyNode, root: unknown, run: Evaluation): string | undefined {
  if (place.type === 'ChainExpression') return pathOf(place.expression, root, run)
  const [name, value] = [nameOf(place), run.seen(place)?.value]
  if (place.type !== 'MemberExpression') return name in Object(root) && Object(root)[name] === value ? name : undefined
  const isField = name !== '' && name !== 'size' && name !== 'length'
  const path = isField ? pathTo(root, run.seen(place.object)?.value) : undefined
  if (!path) return pathOf(place.object, root, run)
  return [...path.map(({ key, isIndex }) => (isIndex ? `[${key}]` : `.${key}`)), `.${name}`].join('').replace(/^\./, '')
}

/** The keys that lead to an object inside another one. */
export function pathTo(root: unknown, object: unknown, depth = 4): { key: string; isIndex: boolean }[] | undefined {
  if (typeof root !== 'object' || root === null || depth < 0) return undefined
  if (root === object) return []
  for (const [key, part] of root instanceof Map ? root : Object.entries(root)) {
    const inner = pathTo(part, object, depth - 1)
    if (inner) return [{ key: String(key), isIndex: root instanceof Map || Array.isArray(root) }, ...inner]
  }
  return undefined
}
