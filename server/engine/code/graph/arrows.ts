/** The `this` of arrow functions. Even the inspector does not show it, so it is found by the class that holds their code. */
import { types } from 'node:util'
import { type AnyFunction, isFunction, sourceOf, syntaxOf } from '../functions.js'
import { allObjects } from '../inspector.js'
import { type AnyNode, childrenOf, memoize } from '../syntax.js'
import { constructorsOf, contentsOf } from './contents.js'
import { makerOf } from './makers.js'

function hasThis(node: AnyNode): boolean {
  if (node.type === 'ThisExpression') return true
  if (/^(Function|Class)(Expression|Declaration)$/.test(node.type)) return false
  // For old targets, compilers turn `async () => ...` into `helper(this, ..., function* () { ... })`.
  const body = node.type === 'CallExpression' && node.arguments.at(-1)
  return body && body.type === 'FunctionExpression' && body.generator
    ? hasThis(body.body)
    : childrenOf(node).some(hasThis)
}

/** Is it an arrow function of the user's that uses the `this` of the code around it? */
export const capturesThis = memoize((value: AnyFunction): boolean => {
  const syntax = /\bthis\b/.test(sourceOf(value)) && syntaxOf(value)
  return Boolean(
    syntax && syntax.type === 'ArrowFunctionExpression' && hasThis(syntax) && makerOf(value).kind === 'user',
  )
})

/** The target of the edge to an arrow function's `this`. A query finds the objects when it follows that edge. */
export class ThisOf {
  constructor(readonly arrow: AnyFunction) {}
}

export const isThisOf = (value: unknown): value is ThisOf => !types.isProxy(value) && value instanceof ThisOf

const encloses = (code: unknown, arrow: AnyFunction): boolean =>
  isFunction(code) && sourceOf(code) !== sourceOf(arrow) && sourceOf(code).includes(sourceOf(arrow))

/** Is the arrow written in the object's class or, if it is static, in the class that the object is? */
const mayBeThisOf = (object: object, arrow: AnyFunction): boolean =>
  isFunction(object)
    ? sourceOf(object).startsWith('class') && /\bstatic\b/.test(sourceOf(object)) && encloses(object, arrow)
    : !Object.hasOwn(object, 'constructor') &&
      constructorsOf(Object.getPrototypeOf(object)).some((each) => encloses(each, arrow))

const found = new WeakMap<AnyFunction, readonly object[]>()

/**
 * The objects that may be the `this` of each arrow function. The list is empty if none is found.
 * @param near objects that are tried first, because a search of the heap takes some tenths of a second
 */
export function receiversOf(arrows: readonly AnyFunction[], near: Iterable<object>): (readonly object[])[] {
  const readable = (objects: Iterable<object>) => [...objects].filter((object) => !types.isProxy(object))
  let heap: object[] | undefined
  return arrows.map((arrow) => {
    const hasMethod = (object: object) => contentsOf(object).some((part) => encloses(part, arrow))
    const known = found.get(arrow) ?? readable(near).filter((each) => mayBeThisOf(each, arrow) || hasMethod(each))
    if (known.length > 0 || found.has(arrow)) return known
    heap ??= readable(allObjects())
    const instances = heap.filter((object) => mayBeThisOf(object, arrow))
    const holders = instances.filter((object) => contentsOf(object).includes(arrow))
    found.set(arrow, holders.length > 0 ? holders : instances)
    return found.get(arrow) as object[]
  })
}
