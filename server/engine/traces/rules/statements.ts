/** Says what was true of an expression, with the values of its operands: "`event.term` (1) < `context.term` (2)". */
import { listed, shortened } from '../../../common/util/amounts.js'
import { type AnyNode, childrenOf, descendantsOf, nameOf, namesOf, rewritten, writtenText } from '../../code/syntax.js'
import { shownValue, toldValue } from '../explain/recording.js'

/** One call of a function, with the last value of each of its expressions. */
export interface Evaluation {
  /** The text to which the offsets of the expressions refer. */
  readonly source: string
  readonly values: ReadonlyMap<AnyNode, unknown>
  /** Those that are objects, as they were then. The function may go on to change them. */
  readonly texts: ReadonlyMap<AnyNode, string>
  /** For the calls of helpers that were followed: what decided their results. */
  readonly opened: ReadonlyMap<AnyNode, readonly Statement[]>
  /** The arguments of the guard or action. */
  readonly given: { readonly context?: unknown; readonly event?: unknown }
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
    const goesOn = (part: AnyNode) => Boolean(run.values.get(part)) === (node.operator === '&&')
    return goesOn(node.left) ? within(...(goesOn(node.right) ? [node.left] : []), node.right) : within(node.left)
  }
  const definition = definitionOfTest(node, run)
  if (definition) return within(definition)
  const own = ownStatementOf(node, run)
  return own ? [own] : [...(run.opened.get(node) ?? [])]
}

const definitionOfTest = (node: AnyNode, run: Evaluation): AnyNode | undefined =>
  typeof run.values.get(node) === 'boolean' ? run.definitionOf(node) : undefined

/** @returns `undefined` if an operand says nothing, or less than the tests that it stands for */
export function ownStatementOf(node: AnyNode, run: Evaluation): Statement | undefined {
  const definition = definitionOfTest(node, run)
  if ((definition && isTest(definition)) || run.opened.has(node) || !run.varies(node) || onlyNarrows(node, run))
    return undefined
  return { text: comparisonText(node, run) ?? truthText(node, run), ...readsOf(node, run) }
}

/** An expression whose value is written somewhere; `undefined` if it says no more than its value. */
export function expressionOf(node: AnyNode, run: Evaluation): string | undefined {
  const text = codeOf(node, run)
  return !run.varies(node) || text.length > maxCodeChars ? undefined : text
}

const valueText = (node: AnyNode, { texts, values }: Evaluation): string =>
  texts.get(node) ?? toldValue(values.get(node))

const branchOf = (node: AnyNode & { type: 'ConditionalExpression' }, { values }: Evaluation): AnyNode =>
  values.get(node.test) ? node.consequent : node.alternate

/**
 * Is a test only there for the compiler, as `event.type === 'vote'` is? A guard that `check` runs speaks for itself.
 */
function onlyNarrows(node: AnyNode, run: Evaluation): boolean {
  const text = codeOf(node, run)
  return /^(event\.type [!=]==? |['"]\w+['"] in event$|check\()/.test(text)
}

/** With the branch that was taken in the place of each `?:`. */
function codeOf(node: AnyNode, run: Evaluation): string {
  const print = (whole: AnyNode): string =>
    rewritten(run.source, whole, (part) =>
      part.type === 'ConditionalExpression' && run.values.has(part.test) ? print(branchOf(part, run)) : undefined,
    )
  const text = print(node)
  return writtenText({ text }, { start: 0, end: text.length })
    .replaceAll('`', "'")
    .replace(/(?<![\w$)\]])\(([\w$.]+(?:\(\))?)\)(?! =>)/g, '$1')
}

/** `a < b` and `a >= b` are both false if one is `undefined` or `NaN`. */
const areOrdered = (left: unknown, right: unknown): boolean =>
  typeof left === typeof right && /^(number|bigint|string)$/.test(typeof left) && ![left, right].includes(Number.NaN)

/** A false comparison is turned round. @returns `undefined` unless that gives a true one */
function comparisonText(node: AnyNode, run: Evaluation): string | undefined {
  if (!isComparison(node) || !childrenOf(node).every((operand) => run.values.has(operand))) return undefined
  const isTrue = run.values.get(node)
  if (!isTrue && /[<>]/.test(node.operator) && !areOrdered(run.values.get(node.left), run.values.get(node.right)))
    return undefined
  const [left, right] = childrenOf(node).map((operand) => {
    const text = shortened(codeOf(operand, run), maxCodeChars)
    const isLiteral = operand.type === 'Literal' || text === shownValue(run.values.get(operand))
    return isLiteral ? text : `\`${text}\` (${valueText(operand, run)})`
  })
  return `${left} ${isTrue ? node.operator : opposites[node.operator]} ${right}`
}

function truthText(node: AnyNode, run: Evaluation): string {
  const inputs = isPlace(node) ? [] : placesIn(node, run).filter(run.varies)
  const texts = inputs.flatMap((input) => {
    const value = run.values.get(input)
    const isWhole = value === run.given.context || value === run.given.event || typeof value === 'function'
    return isWhole ? [] : `\`${codeOf(input, run)}\` (${valueText(input, run)})`
  })
  const given = texts.length > 0 ? ` for ${listed([...new Set(texts)].slice(0, maxInputs))}` : ''
  return `\`${shortened(codeOf(node, run), maxCodeChars)}\` is ${valueText(node, run)}${given}`
}

/** The outermost variables and members in an expression that were evaluated. */
function placesIn(node: AnyNode, run: Evaluation): AnyNode[] {
  if (isPlace(node) && run.values.has(node)) return [node]
  // What a callback reads of its parameters differs from call to call.
  if ('params' in node) {
    const own = descendantsOf(node)
      .flatMap((each) => ('params' in each ? each.params : (Object(each).id ?? [])))
      .flatMap(namesOf)
    return placesIn(node.body, run).filter(
      (place) => !descendantsOf(place).some((each) => each.type === 'Identifier' && own.includes(each.name)),
    )
  }
  const isChoice = node.type === 'ConditionalExpression' && run.values.has(node.test)
  return (isChoice ? [branchOf(node, run)] : childrenOf(node)).flatMap((part) => placesIn(part, run))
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
  const [name, value] = [nameOf(place), run.values.get(place)]
  if (place.type !== 'MemberExpression') return name in Object(root) && Object(root)[name] === value ? name : undefined
  const object = run.values.get(place.object)
  const isField = name !== '' && name !== 'size' && name !== 'length'
  return (isField && pathTo(root, object, name)) || pathOf(place.object, root, run)
}

/** The path of a member of an object inside another one, such as `owners[0].epoch`. */
function pathTo(root: unknown, object: unknown, key: string, depth = 4): string | undefined {
  if (typeof root !== 'object' || root === null || depth < 0) return undefined
  if (root === object) return key
  for (const [name, part] of root instanceof Map ? root : Object.entries(root)) {
    const inner = pathTo(part, object, key, depth - 1)
    const outer = root instanceof Map || Array.isArray(root) ? `[${name}]` : name
    if (inner) return inner.startsWith('[') ? outer + inner : `${outer}.${inner}`
  }
  return undefined
}
