/** Parses a live function from its source text, and finds the names that it takes from outside. */
import { type Options, parseExpressionAt } from 'acorn'
import { workDone } from '../../common/util/workDone.js'
import {
  type AnyNode,
  type Class,
  declaredIn,
  descendantsOf,
  type FunctionNode,
  memberOf,
  memoize,
  namesOf,
  operandsOf,
  stringOf,
  variablesIn,
} from './syntax.js'

export type AnyFunction = (...args: never) => unknown

export const isFunction = (value: unknown): value is AnyFunction => typeof value === 'function'

/** Source text of a function. `String` would run a `toString` of its own, or ask a proxy for one. */
export const sourceOf = (value: AnyFunction): string => Function.prototype.toString.call(value)

/** Is the function built in, bound, or a proxy? Then it has no source. */
export const isNative = (value: AnyFunction): boolean => sourceOf(value).endsWith('{ [native code] }')

/** Lenient parser options, because a function is parsed without its enclosing class or module. */
const options: Options = {
  ecmaVersion: 'latest',
  checkPrivateFields: false,
  allowSuperOutsideMethod: true,
  allowImportExportEverywhere: true,
}

/**
 * The syntax tree of a function; `undefined` if it is native or does not parse. Two closures with one source get two
 * trees, because mutants and the detection of recursion tell functions apart by their nodes.
 */
export const syntaxOf = memoize((value: AnyFunction): (AnyNode & (FunctionNode | Class)) | undefined => {
  if (isNative(value)) return undefined
  workDone.parsedFunctions++
  const source = sourceOf(value)
  // A method does not parse as an expression, and a private method does not parse inside an object literal.
  for (const text of [`(${source})`, `({${source.replace(/^(async\s+)?#/, '$1')}})`]) {
    try {
      const node = parseExpressionAt(text, 0, options)
      if (node.type === 'ObjectExpression') return (node.properties[0] as { value: AnyNode & FunctionNode }).value
      return 'params' in node || node.type === 'ClassExpression' ? node : undefined
    } catch {}
  }
  return undefined
})

/** All nodes of a function's syntax tree. */
export const nodesIn = memoize((value: AnyFunction): readonly AnyNode[] => {
  const root = syntaxOf(value)
  return root ? descendantsOf(root) : []
})

/** Does a node of the function pass the test? Source that does not parse may contain anything. */
export const mayContain = (value: AnyFunction, test: (node: AnyNode) => boolean): boolean =>
  syntaxOf(value) ? nodesIn(value).some(test) : !isNative(value)

/**
 * The words in a function's names and strings. A string may be a path, as in `get(context, 'user.name')`.
 * @param nodes the part of its syntax that counts
 */
export function wordsIn(value: AnyFunction, nodes = nodesIn(value)): string[] {
  const texts = nodes.map((node) =>
    node.type === 'TemplateElement' ? node.value.raw : (stringOf(node) ?? Object(node).name),
  )
  return (syntaxOf(value) ? texts.join() : sourceOf(value)).match(/[\p{ID_Continue}$]+/gu) ?? []
}

/** A use of a variable. `member` is the `b` of `a.b`, or empty. */
export interface Reference {
  readonly name: string
  readonly member: string
  readonly node?: AnyNode
}

/** The uses of variables that a function does not declare. If its syntax cannot tell, every word counts. */
export const referencesOf = memoize((value: AnyFunction): readonly Reference[] => {
  const root = syntaxOf(value)
  if (!root) return isNative(value) ? [] : scanReferences(value)
  const found: Reference[] = []
  const visit = (node: AnyNode, declared: readonly string[], member = ''): void => {
    // `new.target` and `import.meta` are parsed as two names.
    if (node.type === 'MetaProperty') return
    if (node.type === 'Identifier' && !declared.includes(node.name)) found.push({ name: node.name, member, node })
    if ('params' in node) {
      // The root may be a declaration, whose name is a variable outside of it.
      const outer = node.id && node !== root ? [...declared, node.id.name] : declared
      // Default values do not see the variables of the body.
      for (const param of node.params) visit(param, [...outer, ...node.params.flatMap(namesOf)])
      visit(node.body, [...outer, ...variablesIn(node)])
      return
    }
    const inner = declared.concat(declaredIn(node).map(([name]) => name))
    const outside = node.type === 'SwitchStatement' && node.discriminant
    for (const operand of operandsOf(node))
      if (!isNameIn(node, operand)) visit(operand, operand === outside ? declared : inner, memberOf(node))
  }
  visit(root, ['undefined'])
  return found.some(({ name }) => name === 'eval') ? scanReferences(value) : found
})

/** Is a child the name of its class, or of its member of a class? */
const isNameIn = (node: AnyNode, child: AnyNode): boolean =>
  node.type === 'MethodDefinition' || node.type === 'PropertyDefinition'
    ? child === node.key && !node.computed
    : node.type === 'ClassExpression' && child === node.id

/** Matches a name, and a member that follows it. A name after a dot is no variable, unless the dot is of a spread. */
const reference =
  /(?:(?<![\w$.])|(?<=\.\.\.))([\p{ID_Start}$_][\p{ID_Continue}$]*)(?:\)?\??\.([\p{ID_Start}$_][\p{ID_Continue}$]*))?/gu

/** Whatever looks like a variable in the source text, also in strings and comments. Stored digests depend on this. */
export const scanReferences = (value: AnyFunction): Reference[] =>
  Array.from(sourceOf(value).matchAll(reference), ([, name, member = '']) => ({ name, member }))
