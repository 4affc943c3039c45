/**
 * Follows the items of a collection through the expression that lists them, to show that their order cannot matter:
 * they are counted, sorted, summed, or put into another collection. Whatever is not recognised may see the order.
 */
import { unlessThrown } from '../../../../common/util/errors.js'
import { codeOf, expressionAt, type Path, pathsIn } from '../../../code/scripts.js'
import {
  type AnyNode,
  type CallExpression,
  type ForOfStatement,
  memberOf,
  namesOf,
  operandsOf,
} from '../../../code/syntax.js'
import { isPure, isPureCallback } from './callbacks.js'

export type Use = (
  | { readonly kind: 'ordered' | 'unordered' }
  /** `some` and `every` stop early, so the order decides only whether an item that throws is reached. */
  | { readonly kind: 'searched' }
  /** The order passes to the collection that the expression `into` constructs, or else to a plain object. */
  | { readonly kind: 'copied'; readonly into?: AnyNode }
) & {
  /** Calls such as `list.filter(test)`. The kind is right only if their callbacks turn out to be pure. */
  readonly calls?: readonly CallExpression[]
  /** True if the kind is right only unless a getter or a method has side effects: see hiddenEffects.ts. */
  readonly runsCode?: boolean
}

export const ordered: Use = { kind: 'ordered' }
const unorderedIf = (condition: boolean | undefined): Use => (condition ? { kind: 'unordered' } : ordered)
const runningCode = (use: Use): Use => ({ ...use, runsCode: true })

/** An array whose order comes from a collection. */
interface List {
  /** The items from the collection, including those that a `filter` has removed; `undefined` if unknown. */
  readonly items: readonly unknown[] | undefined
  /** True if it has other items before or after these. */
  readonly isMixed?: boolean
  /** The frames to which it may be returned. */
  readonly callers: readonly NodeJS.CallSite[]
}

/** The use of the array that a call, such as `Object.keys(x)`, returns to the first frame. */
export function useOfResult([site, ...callers]: List['callers'], items: List['items']): Use {
  const path = expressionAt(site)
  return path && isPlainCall(path.node) ? ofList(path, { items, callers }) : ordered
}

/** The use of an iterator that the first frame asks for. */
export function useOfIterator([site, ...callers]: List['callers'], items: List['items']): Use {
  const path = expressionAt(site)
  if (!path) {
    const call = site?.getFunctionName() === 'from' ? expressionAt(callers[0]) : undefined
    return call ? ofArrayFrom(call, { items, callers: callers.slice(1) }) : ordered
  }
  const { node } = path
  const isOperand = node.type === 'Identifier' || node.type === 'MemberExpression' || hasPlainArguments(node)
  return isOperand ? ofIterable(path, { items, callers }) : ordered
}

/** V8 places the iteration in `f(...set)` at the call, where it would be taken for an iteration of the result. */
const hasPlainArguments = (node: AnyNode): boolean =>
  'arguments' in node && node.arguments.every(({ type }) => type !== 'SpreadElement')

const isPlainCall = (node: AnyNode): node is CallExpression => node.type === 'CallExpression' && hasPlainArguments(node)

function ofIterable({ node, parent }: Path, list: List): Use {
  const around = parent!.node
  if (around.type === 'ForOfStatement')
    return runningCode(unorderedIf(around.right === node && isSumLoop(parent!, list)))
  if (around.type === 'CallExpression' && around.arguments[0] === node) return ofArrayFrom(parent!, list)
  if (around.type === 'NewExpression' && around.arguments[0] === node) {
    const name = codeOf(around.callee)
    // Of two entries with one key, the later one wins.
    const isCopy = name === 'Set' || (name === 'Map' && areDistinct(mapped(list.items, (entry) => Object(entry)[0])))
    return isCopy ? { kind: 'copied', into: around } : ordered
  }
  if (around.type !== 'SpreadElement') return ordered
  const whole = parent!.parent!
  if (whole.node.type === 'ArrayExpression')
    return ofList(whole, { ...list, isMixed: list.isMixed || whole.node.elements.length > 1 })
  const isExtreme = whole.node.type === 'CallExpression' && /^Math\.m(ax|in)$/.test(codeOf(whole.node.callee))
  return runningCode(unorderedIf(isExtreme))
}

function ofArrayFrom(call: Path, list: List): Use {
  const { node } = call
  if (!isPlainCall(node) || codeOf(node.callee) !== 'Array.from') return ordered
  const [, ...args] = node.arguments
  return runningCode(args.length === 0 ? ofList(call, list) : ofMethod('map', args, call, list))
}

function ofList(path: Path, list: List): Use {
  const parent = path.parent!
  switch (parent.node.type) {
    case 'MemberExpression': {
      const name = memberOf(parent.node)
      const call = parent.parent!
      if (name === 'length') return unorderedIf(!isWritten(parent))
      const isCalled = isPlainCall(call.node) && call.node.callee === parent.node
      return isCalled ? ofMethod(name, (call.node as CallExpression).arguments, call, list) : ordered
    }
    case 'ArrowFunctionExpression':
    case 'ReturnStatement':
      return ofReturned(parent, list)
    case 'VariableDeclarator':
      return parent.node.init === path.node ? ofConstant(parent.node.id, parent.parent!, list) : ordered
    default:
      return ofIterable(path, list)
  }
}

/** Setting `length` cuts a list. */
function isWritten({ node, parent }: Path): boolean {
  const around = parent!.node
  if (around.type === 'Property') return parent!.parent!.node.type === 'ObjectPattern'
  if (/^(Assignment|For[IO])/.test(around.type)) return 'left' in around && around.left === node
  return /^(UpdateExpression|ArrayPattern|RestElement)$/.test(around.type)
}

function ofReturned({ node, parent }: Path, list: List): Use {
  if (!('params' in node)) return parent ? ofReturned(parent, list) : ordered
  const [site, ...callers] = list.callers
  const call = node.async || node.generator ? undefined : expressionAt(site)
  // The place of `a.f()` is also that of a getter `f`.
  const isDirect = call && isPlainCall(call.node) && call.node.callee.type !== 'MemberExpression'
  return isDirect ? ofList(call, { ...list, callers }) : ordered
}

const references = new WeakMap<AnyNode, readonly Path[]>()

function ofConstant(id: AnyNode, { node, parent: block }: Path, list: List): Use {
  const isLocal = node.type === 'VariableDeclaration' && node.kind === 'const' && block!.node.type === 'BlockStatement'
  if (!isLocal || id.type !== 'Identifier') return ordered
  const find = (path: Path): Path[] => {
    if (path.node.type === 'Identifier') return path.node !== id && path.node.name === id.name ? [path] : []
    return pathsIn(path).flatMap((inner) =>
      memberOf(path.node) && inner.node.end === path.node.end ? [] : find(inner),
    )
  }
  if (!references.has(id)) references.set(id, find(block!))
  // Objects may change before the list is used.
  const later = { ...list, items: list.items?.every(isPrimitive) ? list.items : undefined, callers: [] }
  const uses = references.get(id)!.map((path) => (path.node.start < node.end ? ordered : ofList(path, later)))
  const kinds = uses.map(({ kind }) => kind)
  if (kinds.includes('ordered') || kinds.includes('copied')) return ordered
  return {
    kind: kinds.includes('searched') ? 'searched' : 'unordered',
    calls: uses.flatMap(({ calls = [] }) => calls),
    runsCode: uses.some(({ runsCode }) => runsCode),
  }
}

function ofMethod(name: string, args: readonly AnyNode[], call: Path, list: List): Use {
  switch (name) {
    case 'includes':
      return unorderedIf(args.length === 1)
    case 'filter':
      return args.map(codeOf).join() === 'Boolean' ? ofList(call, list) : ifPure(args[0], call, ofList(call, list))
    case 'map':
      return ifPure(args[0], call, ofList(call, { ...list, items: mapped(list.items, inline(args[0], 1)?.run) }))
    case 'some':
    case 'every':
      return ifPure(args[0], call, { kind: 'searched' })
    case 'sort':
    case 'toSorted':
      if (args.length > 0) return runningCode(unorderedIf(isSortedBy(args[0], list)))
      return {
        ...unorderedIf(hasOneOrder(list.items, byText)),
        runsCode: list.isMixed || !list.items?.every(isPrimitive),
      }
    case 'reduce':
      return runningCode(unorderedIf(isSumCall(args, list)))
    default:
      return ordered
  }
}

/** A use that needs the callback of a call to be pure. One that is not written in place is known only in a run. */
function ifPure(callback: AnyNode | undefined, { node }: Path, use: Use): Use {
  if (!callback || use.kind === 'ordered') return ordered
  if ('params' in callback) return isPureCallback(callback) ? runningCode(use) : ordered
  const call = node as CallExpression
  // A run watches only the methods of arrays, and not `Array.from(items, callback)`.
  return call.arguments[0] === callback ? runningCode({ ...use, calls: [call, ...(use.calls ?? [])] }) : ordered
}

function inline(node: AnyNode | undefined, count: number): Formula | undefined {
  const callback = callbackOf(node, count)
  return callback && formulaOf(...callback)
}

const mapped = (items: List['items'], run: Formula['run']): List['items'] =>
  // An item that a `filter` removes may make a later callback throw.
  run && unlessThrown(() => items?.map((item) => run(item)))

const isPrimitive = (item: unknown): boolean => Object(item) !== item

const areDistinct = (items: List['items']): boolean => items !== undefined && new Set(items).size === items.length

const byText = (a: unknown, b: unknown): number => Number(`${a}` > `${b}`) - Number(`${a}` < `${b}`)

const isSortedBy = (comparator: AnyNode, { items, isMixed }: List): boolean | undefined =>
  !isMixed && hasOneOrder(items, inline(comparator, 2)?.run)

/** Is `compare` a total order of the items? A sort keeps ties in the order in which they came. */
function hasOneOrder(items: List['items'], compare: Formula['run']): boolean | undefined {
  if (!items || !compare) return false
  const sign = (a: unknown, b: unknown): number => Number(compare(a, b))
  const precedes = (a: unknown, b: unknown): boolean => Object.is(a, b) || (sign(a, b) < 0 && sign(b, a) > 0)
  return unlessThrown(() => items.toSorted(sign).every((a, i, all) => all.every((b, j) => j <= i || precedes(a, b))))
}

/** Recognises `reduce((sum, item) => sum + term, 0)`. */
function isSumCall([callback, start]: readonly AnyNode[], list: List): boolean {
  const [[sum, ...item] = [], body] = callbackOf(callback, 2) ?? []
  if (sum?.type !== 'Identifier' || body?.type !== 'BinaryExpression' || body.operator !== '+') return false
  const [own, term] = codeOf(body.left) === sum.name ? [body.left, body.right] : [body.right, body.left]
  return codeOf(own) === sum.name && isExactSum(start, formulaOf(item, term)?.run, list)
}

/** Recognises `let sum = 0; for (const item of items) if (test) sum += term`, also without `if` or with `sum++`. */
function isSumLoop({ node, parent }: Path, list: List): boolean {
  const { left, body, await: waits } = node as ForOfStatement
  const statements: readonly AnyNode[] = parent!.node.type === 'BlockStatement' ? parent!.node.body : []
  const before = statements[statements.indexOf(node) - 1]
  if (waits || before?.type !== 'VariableDeclaration' || left.type !== 'VariableDeclaration' || left.kind !== 'const')
    return false
  const { id, init } = before.declarations.at(-1)!
  const item = [left.declarations[0].id]
  const sum = codeOf(id)
  // A getter or a method that the test calls may read the sum, if it is defined by then.
  const earlier = statements.filter((each) => each.end < node.end || each.type === 'FunctionDeclaration')
  const isPrivate = () =>
    before.kind === 'let' && earlier.flatMap(variablesOf).filter((name) => name === sum).length === 1
  const ignoresSum = (part: AnyNode): boolean => {
    const free = formulaOf(item, part)?.free
    return free !== undefined && !free.includes(sum) && (free.length === 0 || isPrivate())
  }
  const adds = (part: AnyNode): boolean => {
    if (part.type === 'BlockStatement') return part.body.length === 1 && adds(part.body[0])
    if (part.type === 'IfStatement') return !part.alternate && ignoresSum(part.test) && adds(part.consequent)
    if (part.type === 'ExpressionStatement') return adds(part.expression)
    if (part.type === 'UpdateExpression') return codeOf(part.argument) === sum && ignoresSum(item[0])
    if (part.type !== 'AssignmentExpression' || part.operator !== '+=' || codeOf(part.left) !== sum) return false
    return isExactSum(init, formulaOf(item, part.right)?.run, list)
  }
  return adds(body)
}

/** Only integers add up to the same in every order: fractions are rounded, and strings are joined. */
function isExactSum(start: AnyNode | null | undefined, term: Formula['run'], { items, isMixed }: List): boolean {
  const terms = mapped(items, term)
  if (!terms || isMixed || start?.type !== 'Literal') return false
  const all = [start.value, ...terms] as number[]
  return all.every(Number.isInteger) && Number.isSafeInteger(all.reduce((sum, each) => sum + Math.abs(each), 0))
}

/** An expression without side effects, such as most callbacks of `map` and `filter`. The order of its calls is free. */
interface Formula {
  /** Variables that it reads, apart from its parameters. */
  readonly free: readonly string[]
  /** Evaluates it; `undefined` if it has free variables. */
  readonly run: ((...args: unknown[]) => unknown) | undefined
}

const formulas = new WeakMap<AnyNode, Formula | undefined>()

/** @returns `undefined` if `body` may have a side effect */
function formulaOf(params: readonly AnyNode[], body: AnyNode): Formula | undefined {
  if (!formulas.has(body)) formulas.set(body, [...params, body].every(isPure) ? compile(params, body) : undefined)
  return formulas.get(body)
}

/** The parts of an inline callback. @param count limit on parameters, because the next one would be the index */
function callbackOf(node: AnyNode | undefined, count: number): [AnyNode[], AnyNode] | undefined {
  const isPlain = node?.type === 'ArrowFunctionExpression' && !node.async && node.params.length <= count
  return isPlain ? [node.params, node.body] : undefined
}

function compile(params: readonly AnyNode[], body: AnyNode): Formula {
  const own = params.flatMap(namesOf)
  const free = [...params, body].flatMap(variablesOf).filter((name) => !own.includes(name))
  const run = free.length > 0 ? undefined : new Function(...params.map(codeOf), `return (${codeOf(body)})`)
  return { free, run: run as Formula['run'] }
}

/** The names that occur in a node, apart from those of properties. */
const variablesOf = (node: AnyNode): string[] =>
  node.type === 'Identifier'
    ? [node.name]
    : node.type === 'ThisExpression'
      ? ['this']
      : operandsOf(node).flatMap(variablesOf)
