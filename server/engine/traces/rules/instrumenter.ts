/**
 * Makes copies of the user's functions that report the value of each expression. A copy is made from the function's
 * own text and closure when it is needed, so that the machines and properties of a check run nothing extra.
 */
import { type AnyFunction, isFunction, referencesOf, syntaxOf } from '../../code/functions.js'
import { makerOf } from '../../code/graph/makers.js'
import { closureOf } from '../../code/inspector.js'
import { parsedTextOf, recompile } from '../../code/recompile.js'
import {
  type AnyNode,
  type CallExpression,
  childrenOf,
  declaredIn,
  type FunctionNode,
  memberOf,
  memoize,
  nameOf,
  variablesIn,
  withChildren,
} from '../../code/syntax.js'

export type Callable = (...args: unknown[]) => unknown

export type FunctionSyntax = AnyNode & FunctionNode

export interface Listener {
  /** Is a function that is written inside `root` instrumented, too? By default, each is. */
  opens?(literal: FunctionSyntax, root: FunctionSyntax): boolean
  /** An expression begins that may skip some of its parts, so the values of an earlier round no longer count. */
  begin?(node: AnyNode): void
  value(node: AnyNode, value: unknown): void
  /** A function that is written inside a copy has been created. @returns what the copy uses in its place */
  literal?(node: FunctionSyntax, created: Callable): Callable
  /**
   * A call names a function, as its callee or as the callback of a method such as `every`.
   * @returns what the copy calls in its place; `undefined` for the function itself
   */
  helper(call: CallExpression, helper: AnyFunction, isCallback: boolean): Callable | undefined
}

/** The methods of lists that call their first argument for the items. */
export const iterators = /^(some|every|filter|find(Last)?(Index)?|map|flatMap|forEach|reduce(Right)?|toSorted|sort)$/

/** Does a function run to its end in one call? */
export const isOrdinary = (node: AnyNode | undefined): node is FunctionSyntax =>
  node !== undefined && 'params' in node && !node.async && !node.generator

/** A function without a script may have been declared inside a copy, whose text is not the user's. */
export function isUsers(helper: AnyFunction): boolean {
  const maker = makerOf(helper)
  return maker.kind === 'user' && maker.name !== ''
}

/** Is this the part of an optional chain after its first `?.`, which must stay in one piece? */
export const isLink = (node: AnyNode): boolean =>
  (node.type === 'MemberExpression' && (node.optional || isLink(node.object))) ||
  (node.type === 'CallExpression' && (node.optional || isLink(node.callee)))

/** The expression that a constant was declared with, if that is inside `scope`. */
export function definitionIn(scope: AnyNode, use: AnyNode): AnyNode | undefined {
  const name = use.type === 'Identifier' && use.name
  let declaration: AnyNode | undefined
  for (let at: AnyNode | undefined = scope; at && name; at = childrenOf(at).find((each) => contains(each, use))) {
    if ('params' in at && variablesIn(at).includes(name)) declaration = undefined
    declaration = declaredIn(at).find(([declared]) => declared === name)?.[1] ?? declaration
  }
  if (declaration?.type !== 'VariableDeclaration' || declaration.kind !== 'const') return undefined
  // A function may use its own name.
  return declaration.declarations.find(({ id, end }) => nameOf(id) === name && end <= use.start)?.init ?? undefined
}

const contains = (outer: AnyNode, inner: AnyNode): boolean => outer.start <= inner.start && inner.end <= outer.end

const holdsValues =
  /^(test|consequent|alternate|body|block|handler|finalizer|expressions?|arguments?|right|init|update|declarations|elements|properties|object|discriminant|cases)$/
const isReported =
  /^(Identifier|Literal|TemplateLiteral|(Member|Chain|Call|New|Binary|Logical|Unary|Conditional|Array|Object|Update|Assignment)Expression)$/
const maySkip = /^(Logical|Conditional|Call|Chain)Expression$/

/** The children that can be wrapped in a call without changing what a node means. */
function wrappableIn(node: AnyNode): AnyNode[] {
  if (/^(Update|Class)/.test(node.type)) return []
  if (node.type === 'UnaryExpression' && /^(typeof|delete)$/.test(node.operator)) return []
  if (node.type === 'Property') return node.method || node.kind !== 'init' ? [] : [node.value]
  const own = Object.entries(node).flatMap(([key, part]) => (holdsValues.test(key) && part ? part : []))
  const left = /^(Binary|Logical)/.test(node.type) && Object(node).left
  return [...own, left, Object(node).computed && Object(node).property].filter((part) => typeof part?.type === 'string')
}

/** @returns a function that gives each function's one copy; `undefined` if it has no source, is asynchronous, or uses `this` */
export const instrumenter = (listener: Listener): ((original: AnyFunction) => Callable | undefined) =>
  memoize((original) => {
    const root = syntaxOf(original)
    return isOrdinary(root) ? instrumented(original, root, listener) : undefined
  })

function instrumented(original: AnyFunction, root: FunctionSyntax, listener: Listener): Callable | undefined {
  const source = parsedTextOf(original)
  const outer = new Set(referencesOf(original).map(({ node }) => node))
  const isOuter = (node: AnyNode): boolean =>
    node.type === 'MemberExpression' ? isOuter(node.object) : outer.has(node)
  const nodes: AnyNode[] = []
  const numberOf = (node: AnyNode) => nodes.push(node) - 1
  const plain = ({ start, end }: AnyNode) => source.slice(start, end)

  const printFunction = (node: FunctionSyntax): string =>
    withChildren(source, node, (child) => (child === node.body ? print(child) : plain(child)))

  function print(node: AnyNode): string {
    if ('params' in node) {
      const isOpened = node.type !== 'FunctionDeclaration' && isOrdinary(node) && listener.opens?.(node, root) !== false
      return isOpened ? ` __literal(${numberOf(node)}, ${printFunction(node)})` : plain(node)
    }
    if (node.type === 'Property' && node.shorthand) return `${plain(node)}:${print(node.value)}`
    const text = printParts(node)
    if (!isReported.test(node.type) || isLink(node)) return text
    return ` __report(${maySkip.test(node.type) ? `__begin(${numberOf(node)})` : numberOf(node)}, (${text}))`
  }

  function printParts(node: AnyNode): string {
    const wrappable = wrappableIn(node)
    return withChildren(source, node, (child) => {
      if (node.type === 'CallExpression') return child === node.callee ? printCallee(node) : printArgument(node, child)
      if (wrappable.includes(child)) return print(child)
      return child.type === 'MemberExpression' && node.type !== 'NewExpression' ? printParts(child) : plain(child)
    })
  }

  function printCallee(call: CallExpression): string {
    const { callee } = call
    if (callee.type === 'ChainExpression') return plain(callee)
    if (callee.type !== 'MemberExpression')
      return isLink(call) ? print(callee) : ` __helper(${numberOf(call)}, (${print(callee)}))`
    return isLink(call) || !memberOf(callee) || !isOuter(callee)
      ? printParts(callee)
      : ` __method(${numberOf(call)}, (${print(callee.object)}), '${memberOf(callee)}')`
  }

  function printArgument(call: CallExpression, argument: AnyNode): string {
    const isCallback = argument === call.arguments[0] && nameOf(argument) && iterators.test(memberOf(call.callee))
    return isCallback ? ` __helper(${numberOf(call)}, (${print(argument)}), true)` : print(argument)
  }

  const helperFor = (index: number, helper: unknown, isCallback: boolean) =>
    isFunction(helper) ? listener.helper(nodes[index] as CallExpression, helper, isCallback) : undefined
  return recompile(original, closureOf(original), () => printFunction(root), {
    __begin(index: number) {
      listener.begin?.(nodes[index])
      return index
    },
    __report(index: number, value: unknown) {
      listener.value(nodes[index], value)
      return value
    },
    __literal: (index: number, created: Callable) =>
      listener.literal?.(nodes[index] as FunctionSyntax, created) ?? created,
    __helper: (index: number, helper: unknown, isCallback = false) => helperFor(index, helper, isCallback) ?? helper,
    __method(index: number, self: Record<string, Callable>, name: string) {
      const method = self[name]
      return helperFor(index, method, false) ?? ((...args: unknown[]) => Reflect.apply(method, self, args))
    },
  }) as Callable | undefined
}
