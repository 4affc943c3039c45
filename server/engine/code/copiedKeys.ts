/** Follows a field through code by its name, to show that the code only passes its value on. */
import { isOurs, objectsIn } from './digest.js'
import { type AnyFunction, isFunction, isNative, syntaxOf } from './functions.js'
import { type AnyNode, nameOf, operandsOf, stringOf } from './syntax.js'

/**
 * The names of all keys and variables to which code copies some fields of events. Equal names count as one.
 *
 * @param values hold the code
 * @returns `undefined` if the code does more with a value than copy it and test its presence, or makes one up
 */
export function copiedKeys(values: readonly unknown[], fields: readonly string[]): Set<string> | undefined {
  const functions = objectsIn(values).filter(isFunction)
  const assigners = functions.flatMap((each) => Object.entries(Reflect.get(each, 'assignment') ?? {}))
  const authored = functions.filter((each) => !isOurs(each))
  const names = new Set(fields)
  const add = (name: string): boolean => name !== '' && Boolean(names.add(name))

  /** Is the value of an expression only stored under a name, or tested for its presence? */
  function isCopied(owner: AnyFunction, node: AnyNode, [parent, ...above]: readonly AnyNode[]): boolean {
    if (!parent) {
      const keys = assigners.flatMap(([key, assigner]) => (assigner === owner ? [key] : []))
      return keys.length > 0 && [...keys, owner.name].every(add)
    }
    switch (parent.type) {
      case 'Property':
        return parent.value === node && add(nameOf(parent))
      case 'VariableDeclarator':
        return add(nameOf(parent.id))
      case 'BinaryExpression':
        return /^[!=]=/.test(parent.operator) && [parent.left, parent.right].some(isNothing)
      case 'ArrowFunctionExpression':
      case 'ChainExpression':
      case 'ConditionalExpression':
      case 'LogicalExpression':
        return isCopied(owner, parent, above)
      default:
        return false
    }
  }

  const written: string[] = []
  function isHarmless(owner: AnyFunction, node: AnyNode, ancestors: readonly AnyNode[]): boolean {
    const [parent] = ancestors
    const text = stringOf(node) ?? ''
    if (fields.includes(text)) return parent.type === 'BinaryExpression' && parent.operator === 'in'
    if ((names.has(text) && parent.type === 'MemberExpression') || readsWholeEvent(node)) return false
    if (!names.has(nameOf(node))) return true
    if (node.type !== 'Property') return isCopied(owner, node, ancestors)
    if (parent.type === 'ObjectPattern') return add(nameOf(node.value))
    if (fields.includes(nameOf(node))) written.push(nameOf(node.value))
    return true
  }

  const visit = (owner: AnyFunction, node: AnyNode, ancestors: readonly AnyNode[]): boolean =>
    isHarmless(owner, node, ancestors) && operandsOf(node).every((each) => visit(owner, each, [node, ...ancestors]))

  for (let known = 0; known < names.size;) {
    known = names.size
    for (const each of authored) {
      const root = syntaxOf(each)
      if (!(root ? visit(each, root, []) : isNative(each))) return undefined
    }
  }
  return written.every((name) => names.has(name)) ? names : undefined
}

const isNothing = (node: AnyNode): boolean =>
  (node.type === 'Identifier' && node.name === 'undefined') ||
  (node.type === 'Literal' && node.value === null) ||
  (node.type === 'UnaryExpression' && node.operator === 'void')

const readsWholeEvent = (node: AnyNode): boolean =>
  node.type === 'CallExpression' &&
  ['stringify', 'values', 'entries'].includes(nameOf(node.callee)) &&
  node.arguments.some((each) => nameOf(each) === 'event')
