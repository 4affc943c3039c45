import { types } from 'node:util'
import { traitsOf } from '../../common/util/globals.js'
import { type AnyFunction, isFunction, nodesIn, referencesOf, syntaxOf } from './functions.js'
import { itemsOf } from './objects.js'
import { type AnyNode, nameOf, operandsOf, stringOf } from './syntax.js'
import { capturedBy, type Follow, walk } from './walk.js'

const dataPrototypes = new Set<unknown>([Object.prototype, Array.prototype, Set.prototype, Map.prototype])
const opaqueSyntax = new Set(['ThisExpression', 'Super', 'MetaProperty', 'ImportExpression', 'WithStatement'])

/**
 * Does the source of a predicate, and of all that it can call, show that it uses no reflection, and does nothing with
 * a context but read its keys? Then it cannot tell whether two contexts are one object.
 */
export function readsOnlyByName(predicate: AnyFunction): boolean {
  let accepted = 0
  const reached = walk([predicate], (value, follow) => {
    if (types.isProxy(value)) return
    if (isFunction(value) ? acceptFunction(value, follow) : acceptData(value, follow)) accepted++
  })
  return accepted === reached.length
}

function acceptData(value: object, follow: Follow): boolean {
  const members = Reflect.ownKeys(value).map((key) => Object.getOwnPropertyDescriptor(value, key)!)
  if (!dataPrototypes.has(Object.getPrototypeOf(value)) || members.some(({ get, set }) => get || set)) return false
  for (const part of [...members.map(({ value }) => value), ...itemsOf(value)]) follow(part)
  return true
}

function acceptFunction(value: AnyFunction, follow: Follow): boolean {
  const root = syntaxOf(value)
  if (!root || !('params' in root) || Object.keys(value).length > 0) return false
  const nodes = nodesIn(value)
  if (nodes.some(isOpaque) || letsContextEscape(nodes)) return false
  const captured = new Map(capturedBy(value))
  for (const part of captured.values()) follow(part)
  follow(value.prototype)
  return referencesOf(value).every(
    ({ name, member }) => captured.has(name) || captured.has(`${name}.${member}`) || traitsOf(name).proving,
  )
}

/** Could it reach a member without naming it? `valueOf` and `constructor` can. */
function isOpaque(node: AnyNode): boolean {
  if (opaqueSyntax.has(node.type) || (stringOf(node) ?? nameOf(node)) in Object.prototype) return true
  if (node.type === 'Property') return node.computed || node.key.type !== 'Identifier'
  if (node.type !== 'MemberExpression' || !node.computed) return false
  return node.property.type !== 'Literal' || typeof node.property.value !== 'number'
}

/** A context may only be taken apart, or bound to a variable that is also called `context`. */
function letsContextEscape(nodes: readonly AnyNode[]): boolean {
  const bindings = new Set<AnyNode>(nodes.flatMap((node) => (node.type === 'ObjectPattern' ? node.properties : [])))
  const isContext = (node: AnyNode) => node.type !== 'Property' && nameOf(node) === 'context'
  return nodes.some((node) => {
    if (node.type === 'Property' && bindings.has(node)) {
      const isKept = node.value.type === 'Identifier' && isContext(node.value)
      return nameOf(node) === 'context' && !isKept && node.value.type !== 'ObjectPattern'
    }
    const takesApart =
      node.type === 'MemberExpression' || (node.type === 'VariableDeclarator' && node.id.type === 'ObjectPattern')
    return !takesApart && operandsOf(node).some(isContext)
  })
}
