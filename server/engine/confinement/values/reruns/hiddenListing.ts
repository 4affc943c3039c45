/**
 * `{ ...object }` makes a copy that no Proxy watches. A rerun still notices when `Object.keys`, `Object.values`,
 * `Object.entries` or `JSON.stringify` list the keys of the copy. This file looks for code that has another way.
 */
import { types } from 'node:util'
import { builtinName, exportedName } from '../../../code/effects/builtins.js'
import { isFunction, syntaxOf } from '../../../code/functions.js'
import { mayReach } from '../../../code/graph/graph.js'
import { type AnyNode, memberOf, operandsOf } from '../../../code/syntax.js'

const errors = ['Error', 'TypeError', 'RangeError']
const constructors = [
  'Array',
  'Set',
  'Map',
  'WeakMap',
  'Date',
  'RegExp',
  'Number',
  'String',
  'Boolean',
  'Promise',
  ...errors,
]
const harmless = new Set([
  ...constructors,
  ...'undefined NaN Infinity Math BigInt Symbol parseInt parseFloat structuredClone console crypto'.split(' '),
  // The name of an option of `invoke` and `respond`.
  'process',
])
const harmlessCalls =
  /^(Object\.(keys|values|entries|fromEntries|assign|hasOwn|is|freeze|defineProperty|getPrototypeOf)|JSON\.(parse|stringify))$/
const builtins = new Set<unknown>([
  ...constructors.map((name) => Reflect.get(globalThis, name)),
  ...Object.getOwnPropertyNames(Math).map((name) => Reflect.get(Math, name)),
])
const harmlessClasses = new Set([...constructors, 'Object', 'Function', 'AsyncFunction'])

/**
 * Might any function reachable from the protocol iterate over an object's keys in a way that the checker cannot
 * intercept? Only `false` is conclusive.
 */
export const mayListUnnoticed = (protocol: object): boolean =>
  mayReach([protocol], ({ value, hostClass, code: { maker } }) => {
    if (builtins.has(value) || exportedName(value)) return false
    if (types.isProxy(value) || maker?.kind === 'host') return true
    // The walk does not enter these.
    if (value === globalThis || builtinName(value) || (hostClass && !harmlessClasses.has(hostClass.name))) return true
    return isFunction(value) && mayList(syntaxOf(value))
  })

function mayList(node: AnyNode | undefined): boolean {
  if (!node) return true
  // `Object.assign` calls setters in the order of the keys.
  if (node.type === 'ForInStatement' || ('kind' in node && node.kind === 'set')) return true
  // `object.constructor` leads to `Object` without naming it.
  if (/^getOwnProperty(Names|Descriptors)$/.test(memberOf(node))) return true
  if (node.type === 'Identifier') return Object.hasOwn(globalThis, node.name) && !harmless.has(node.name)
  if (node.type === 'CallExpression' && node.callee.type === 'MemberExpression') {
    const { object } = node.callee
    if (object.type === 'Identifier' && harmlessCalls.test(`${object.name}.${memberOf(node.callee)}`))
      return node.arguments.some(mayList)
  }
  return operandsOf(node).some(mayList)
}
