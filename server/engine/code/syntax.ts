/** Queries on syntax trees. */
import type { AnyNode, Function as FunctionNode } from 'acorn'

export type {
  AnyNode,
  BinaryExpression,
  CallExpression,
  Class,
  ForOfStatement,
  Function as FunctionNode,
  MemberExpression,
  NewExpression,
  Node,
  ObjectExpression,
  ObjectPattern,
  Pattern,
  SwitchStatement,
  TryStatement,
} from 'acorn'

export function memoize<K extends object, V>(compute: (key: K) => V): (key: K) => V {
  const known = new WeakMap<K, V>()
  return (key) => {
    let value = known.get(key)
    if (value === undefined && !known.has(key)) known.set(key, (value = compute(key)))
    return value as V
  }
}

export function childrenOf(node: AnyNode): AnyNode[] {
  const children: AnyNode[] = []
  for (const part of Object.values(node)) {
    if (typeof part?.type === 'string') children.push(part)
    else if (Array.isArray(part)) for (const item of part) if (typeof item?.type === 'string') children.push(item)
  }
  return children
}

/** A node and all nodes inside it, each before its children. */
export function descendantsOf(node: AnyNode, found: AnyNode[] = []): AnyNode[] {
  found.push(node)
  for (const child of childrenOf(node)) descendantsOf(child, found)
  return found
}

/** The children of a node, without names of properties. */
export function operandsOf(node: AnyNode): AnyNode[] {
  if (node.type === 'MemberExpression' && !node.computed) return [node.object]
  return node.type === 'Property' && !node.computed ? [node.value] : childrenOf(node)
}

/** The `b` of `a.b`; otherwise empty. */
export const memberOf = (node: AnyNode): string =>
  node.type === 'MemberExpression' && !node.computed && node.property.type === 'Identifier' ? node.property.name : ''

/** The name of an identifier, or of the member in `a.b`, `a.#b` or `{ b: c }`; otherwise empty. */
export function nameOf(node: AnyNode): string {
  if (node.type === 'MemberExpression') return node.computed ? '' : nameOf(node.property)
  if (node.type === 'Property') return node.computed ? '' : nameOf(node.key)
  if (node.type === 'PrivateIdentifier') return `#${node.name}`
  return node.type === 'Identifier' ? node.name : ''
}

/** The text of a string, or of a template without expressions. */
export function stringOf(node: AnyNode): string | undefined {
  if (node.type === 'TemplateLiteral') return node.quasis.length === 1 ? node.quasis[0].value.raw : undefined
  return node.type === 'Literal' && typeof node.value === 'string' ? node.value : undefined
}

/** The variables and members to which a pattern gives values. */
function leavesOf(node: AnyNode): AnyNode[] {
  if (node.type === 'Identifier' || node.type === 'MemberExpression') return [node]
  if (node.type === 'AssignmentPattern') return leavesOf(node.left)
  if (node.type === 'VariableDeclarator') return leavesOf(node.id)
  return node.type === 'Property' ? leavesOf(node.value) : childrenOf(node).flatMap(leavesOf)
}

/** Names that a pattern declares. */
export const namesOf = (node: AnyNode): string[] => leavesOf(node).map(nameOf)

/** The variables and members that a node assigns or deletes. */
export function assignedBy(node: AnyNode): AnyNode[] {
  if (node.type === 'AssignmentExpression' || node.type === 'ForOfStatement' || node.type === 'ForInStatement')
    return leavesOf(node.left)
  const isUpdate = node.type === 'UpdateExpression' || (node.type === 'UnaryExpression' && node.operator === 'delete')
  return isUpdate ? leavesOf(node.argument) : []
}

/** The `n++` in `exports.n = (n++, n)`, which is how TypeScript compiles a change of a cell's variable. */
export function mirroredBy(node: AnyNode): AnyNode | undefined {
  if (node.type !== 'AssignmentExpression' || Object(node.left).object?.name !== 'exports') return undefined
  const change = node.right.type === 'SequenceExpression' ? node.right.expressions[0] : node.right
  return assignedBy(change).some((target) => nameOf(target) === nameOf(node.left)) ? change : undefined
}

/** Methods that change their collection or date. */
export const mutators = new Set([
  ...'push pop shift unshift splice sort reverse fill copyWithin add set delete clear'.split(' '),
  ...'getOrInsert getOrInsertComputed setFromBase64 setFromHex'.split(' '),
  ...[Date.prototype, DataView.prototype].flatMap(Object.getOwnPropertyNames).filter((name) => name.startsWith('set')),
])

/** What a node changes something through: `cache[key]` in `cache[key] = value`, or `list.push` in a call. */
export const targetsOf = (node: AnyNode): AnyNode[] =>
  node.type === 'CallExpression' && mutators.has(memberOf(node.callee)) ? [node.callee] : assignedBy(node)

/** Names of the parameters of a function, and of what it declares with `var`. */
export const variablesIn = memoize((node: FunctionNode): readonly string[] => {
  const hoisted = (node: AnyNode): string[] => {
    if (node.type === 'VariableDeclaration') return node.kind === 'var' ? namesOf(node) : []
    return /Function|Class|Expression$/.test(node.type) ? [] : childrenOf(node).flatMap(hoisted)
  }
  return [...node.params.flatMap(namesOf), ...hoisted(node.body)]
})

/** The block-scoped names that a block, loop, `switch` or `catch` declares, each with its declaration. */
export const declaredIn = memoize((node: AnyNode): readonly (readonly [string, AnyNode])[] => {
  if (node.type === 'CatchClause') return node.param ? namesOf(node.param).map((name) => [name, node]) : []
  if (!/^(Block|For|ForOf|ForIn|Switch)Statement$/.test(node.type)) return []
  const parts = node.type === 'SwitchStatement' ? node.cases.flatMap(childrenOf) : childrenOf(node)
  return parts.flatMap((part): (readonly [string, AnyNode])[] => {
    if (part.type === 'VariableDeclaration') return part.kind === 'var' ? [] : namesOf(part).map((name) => [name, part])
    return (part.type === 'FunctionDeclaration' || part.type === 'ClassDeclaration') && part.id
      ? [[part.id.name, part]]
      : []
  })
})

/** Short text of an expression, as the user wrote it: without the names that TypeScript gives to modules. */
export function textOf(node: AnyNode): string {
  if (node.type === 'Identifier') return node.name
  if (node.type === 'ThisExpression') return 'this'
  if (node.type === 'CallExpression') return `${textOf(node.callee)}()`
  if (node.type === 'SequenceExpression') return textOf(node.expressions.at(-1)!)
  if (node.type !== 'MemberExpression') return '(...)'
  const object = textOf(node.object)
  if (node.property.type === 'PrivateIdentifier') return `${object}.#${node.property.name}`
  if (node.computed || node.property.type !== 'Identifier') return `${object}[...]`
  if (!/^(exports|\w+_\d+)$/.test(object)) return `${object}.${node.property.name}`
  return node.property.name === 'default' ? object.replace(/_\d+$/, '') : node.property.name
}

/** Source text of a node on one line, without the names that TypeScript gives to modules. */
export const writtenText = (
  { text }: { readonly text: string },
  { start, end }: Pick<AnyNode, 'start' | 'end'>,
): string =>
  text
    .slice(start, end)
    .replace(/\(0, ([\w$.]+)\)(?=\()/g, '$1')
    .replace(/(?<![\w$])(?:exports|\w+_\d+)\./g, '')
    .replace(/\s*\n\s*(?=\.)/g, '')
    .replace(/\s+/g, ' ')

/** Source text of a node, in which `replace` may give other text for any node. */
export function rewritten(source: string, node: AnyNode, replace: (node: AnyNode) => string | undefined): string {
  return replace(node) ?? withChildren(source, node, (child) => rewritten(source, child, replace))
}

/** Source text of a node, with the text that `print` gives for each child. */
export function withChildren(source: string, node: AnyNode, print: (child: AnyNode) => string): string {
  let [result, at] = ['', node.start]
  for (const child of childrenOf(node).sort((a, b) => a.start - b.start || b.end - a.end)) {
    // The key and the value of a shorthand property overlap.
    if (child.start < at) continue
    result += source.slice(at, child.start) + print(child)
    at = child.end
  }
  return result + source.slice(at, node.end)
}
