/**
 * `{ ...object }` makes a copy that no Proxy watches. A rerun still notices when `Object.keys`, `Object.values`,
 * `Object.entries` or `JSON.stringify` list the keys of the copy. This file looks for code that has another way.
 */
import { types } from 'node:util'
import { isProtocol } from '../../../../protocols/model/index.js'
import { exportedName } from '../../../code/effects/builtins.js'
import { isFunction, syntaxOf } from '../../../code/functions.js'
import { privateFieldsOf } from '../../../code/inspector.js'
import { isMachine, xstateMembers } from '../../../code/objects.js'
import { isOfEngine, positionIn } from '../../../code/scripts.js'
import { type AnyNode, memberOf, operandsOf } from '../../../code/syntax.js'
import { capturedBy, type Follow, walk } from '../../../code/walk.js'

export const maxValues = 20_000
export const maxFunctions = 500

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
export const builtins = new Set<unknown>([
  ...[...constructors, 'Object', 'Function'].map((name) => Reflect.get(globalThis, name).prototype),
  ...constructors.map((name) => Reflect.get(globalThis, name)),
  ...Object.getOwnPropertyNames(Math).map((name) => Reflect.get(Math, name)),
  Object.getPrototypeOf(async () => {}),
])

/**
 * Might any function reachable from the protocol iterate over an object's keys in a way that the checker cannot
 * intercept? Only `false` is conclusive.
 */
export function mayListUnnoticed(protocol: object): boolean {
  let functions = 0
  let isFound = false
  const visit = (value: object, follow: Follow): void => {
    if (builtins.has(value) || (isFunction(value) && exportedName(value))) return
    isFound ||= types.isProxy(value) || (isFunction(value) && (functions++ > maxFunctions || mayList(syntaxOf(value))))
    if (!isFound) for (const part of partsOf(value)) follow(part)
  }
  return walkWithWeakMaps(protocol, visit).length === maxValues || isFound
}

/** Also follows what a WeakMap holds for the values that are reached. Code has no other keys to ask it with. */
export function walkWithWeakMaps<Note>(
  root: object,
  visit: (value: object, follow: Follow<Note>, note: Note | undefined) => void,
): object[] {
  const keys: object[] = []
  const maps: [map: object, note: Note | undefined][] = []
  const visitWithEntries: typeof visit = (value, follow, note) => {
    keys.push(value)
    for (const [map, ofMap] of maps) follow(WeakMap.prototype.get.call(map, value), ofMap)
    if (types.isWeakMap(value) && !keys.some((each) => isCacheOf(each, value))) {
      maps.push([value, note])
      for (const key of keys) follow(WeakMap.prototype.get.call(value, key), note)
    }
    visit(value, follow, note)
  }
  return walk([root], visitWithEntries, maxValues)
}

/** Unless the engine is bundled, its functions lead to its caches, and these to all that earlier checks have met. */
const isCacheOf = (user: object, map: object): boolean =>
  isFunction(user) && capturedBy(user).flat().includes(map) && isOfEngine(positionIn(user).url)

export function partsOf(value: object, captured = isFunction(value) ? capturedBy(value) : []): unknown[] {
  // A search calls neither of these two.
  if (isProtocol(value)) return Object.values({ ...value, with: undefined, picture: undefined })
  if (isMachine(value)) return [value.config, value.implementations]
  const isOfXState = typeof value === 'function' && ('check' in value || ('resolve' in value && 'type' in value))
  const prototype = Object.getPrototypeOf(value)
  const members = Reflect.ownKeys(value).flatMap((key) =>
    isOfXState && xstateMembers.has(key) ? [] : Object.values(Object.getOwnPropertyDescriptor(value, key)!),
  )
  return [
    prototype,
    ...members,
    ...(types.isSet(value) || types.isMap(value) ? value : []),
    ...captured.flat(),
    ...(builtins.has(prototype) ? [] : privateFieldsOf(value).flat()),
  ]
}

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
