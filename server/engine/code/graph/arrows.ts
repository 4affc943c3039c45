/** The `this` of arrow functions. Even the inspector does not show it, so it is found by the class that holds their code. */
import { types } from 'node:util'
import { getOrMake } from '../../../common/util/collections.js'
import { type AnyFunction, isFunction, sourceOf, syntaxOf } from '../functions.js'
import { allObjects } from '../inspector.js'
import { perCheck } from '../perCheck.js'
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

/** Is the value an arrow function of the user's that uses the `this` of the code around it? */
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

/** The classes whose code may have the object as its `this`: those of an instance, or a class with static members. */
function classesOf(object: object): readonly AnyFunction[] {
  if (isFunction(object))
    return sourceOf(object).startsWith('class') && /\bstatic\b/.test(sourceOf(object)) ? [object] : []
  return Object.hasOwn(object, 'constructor') ? [] : constructorsOf(Object.getPrototypeOf(object))
}

const mayBeThisOf = (object: object, arrow: AnyFunction): boolean =>
  classesOf(object).some((each) => encloses(each, arrow))

const readable = (objects: Iterable<object>): object[] => [...objects].filter((object) => !types.isProxy(object))

const found = new WeakMap<AnyFunction, readonly object[]>()

/**
 * The objects that may be the `this` of each arrow function. The list is empty if none is found.
 * @param near objects that are tried first, because a search of the heap takes some tenths of a second
 */
export function receiversOf(arrows: readonly AnyFunction[], near: Iterable<object>): (readonly object[])[] {
  let heap: object[] | undefined
  return arrows.map((arrow) => {
    const hasMethod = (object: object) => contentsOf(object).some((part) => encloses(part, arrow))
    const known = found.get(arrow) ?? readable(near).filter((each) => mayBeThisOf(each, arrow) || hasMethod(each))
    if (known.length > 0 || found.has(arrow)) return known
    heap ??= readable(allObjects())
    const instances = heap.filter((object) => mayBeThisOf(object, arrow))
    found.set(arrow, holdersOrAll(instances, arrow))
    return found.get(arrow) as object[]
  })
}

/** The objects whose classes have arrow functions. One search of the heap serves a whole check. */
const withArrows = perCheck(() =>
  readable(allObjects())
    .filter((object) => classesOf(object).some((each) => sourceOf(each).includes('=>')))
    .map((object) => new WeakRef(object)),
)
const instancesBySource = perCheck(() => new Map<string, readonly object[]>())

/**
 * Like {@link receiversOf}, for one function. One that is called without an object is an action or a guard, or is made
 * by one in each step, so its receiver was there before the check.
 *
 * @param near the objects on which it is called
 */
export function receiversOfCall(arrow: AnyFunction, near: readonly object[]): readonly object[] {
  if (near.length > 0) return receiversOf([arrow], near)[0]
  const instances = getOrMake(instancesBySource(), sourceOf(arrow), () =>
    withArrows()
      .flatMap((each) => each.deref() ?? [])
      .filter((object) => mayBeThisOf(object, arrow)),
  )
  return holdersOrAll(instances, arrow)
}

/** An arrow function that is a field belongs to the object that holds it. */
function holdersOrAll(instances: readonly object[], arrow: AnyFunction): readonly object[] {
  const holders = instances.filter((object) => contentsOf(object).includes(arrow))
  return holders.length > 0 ? holders : instances
}
