/**
 * Orders of collections: the order in which a Set, a Map or an object was filled. A machine can see this order, and
 * then it is part of the state. But most machines do not look at it. For example, the nodes that voted are a mere set.
 * A search that distinguished the orders of votes would find many times as many states.
 *
 * So an exhaustive search ignores orders as long as nothing depends on them. Once equal collections occur in two
 * orders, the values that machines and properties get notice when their order is seen. A function that has seen an
 * order runs again with every other order. If the results differ, or if there are too many orders to try, the search
 * begins again with orders as part of the state. Code that only counts, sorts, sums or copies needs no other orders: see
 * reruns/uses.ts.
 */

import { Serializer } from 'node:v8'
import { defer, unwind, withCleanup } from '../../../../protocols/model/cleanups.js'
import { clockOfNode } from '../../../../protocols/model/index.js'
import type { AnyFunction } from '../../code/functions.js'
import { entriesIn, itemsIn } from '../../code/items.js'
import { areTrapsUsed, untrapped } from '../../code/objects.js'
import { callersOf, expressionAt } from '../../code/scripts.js'
import { addPatches, arePatchesKept, isPatched, type Method, withPatches, wrapping } from '../patches.js'
import { Restart, restartFor } from '../restart.js'
import { asUserCode } from '../timeouts.js'
import type { ForgottenOrders } from './forgottenOrders.js'
import { areObjectsWatched } from './journal/watched.js'
import { arranged, Choices } from './reruns/choices.js'
import { ordered, type Use, useOfIterator, useOfResult } from './reruns/uses.js'
import { during, running } from './running.js'

/**
 * Instruments a collection of a state; see {@link watched}.
 *
 * @throws Restart if the protocol could read its order unnoticed
 */
export function watchCollection(collection: Collection, forgotten: ForgottenOrders): void {
  watchCollections()
  // In a process of our own, the patches are older than all user code.
  if (!arePatchesKept() && forgotten.bypassesPatches(originals)) throw new Restart({ kind: 'order' })
  searchOf.set(watched(collection), forgotten)
}

/** Wraps the object in a Proxy that detects key iteration, if its keys occur in several orders. */
export function watchedKeys(object: object, keys: readonly string[], forgotten: ForgottenOrders): object {
  if (!forgotten.mayMove(keys)) return object
  if (forgotten.bypassesTraps) throw new Restart({ kind: 'order' })
  const ownKeys = (): string[] => readKeys(Reflect.ownKeys(object) as string[], forgotten, ownKeys)
  const noting = new Proxy(object, { ownKeys })
  // `util.inspect` bypasses the traps of one Proxy, so wrap twice: the inner Proxy still sees the access.
  const watching = new Proxy(noting, {})
  bare.set(watching, object)
  searchOf.set(watching, forgotten)
  return watching
}

/** Maps what every run of a function watches to the orders of its search, because several searches may take turns. */
const searchOf = new WeakMap<object, ForgottenOrders>()

/** Maps each watching Proxy to its target. */
const bare = new WeakMap<object, object>()

export const isWatchedForOrder = (object: object): boolean => bare.has(object)

/** Keys of an object in their stored order. This does not count as seeing the order. */
export const keysIn = (object: object): string[] => natives.keys(untrapped(bare.get(object) ?? object))

/** Like {@link keysIn}, this does not count as seeing the order. */
export const hasSymbolKeys = (object: object): boolean =>
  Object.getOwnPropertySymbols(bare.get(object) ?? object).length > 0

/** Watches a changeable copy of a Set or a Map if the original is watched, so copying need not count as a read. */
export function watchedLike(original: object, copy: object): object {
  if (!running.isInAnyOrder || !isWatched(original)) return copy
  const forgotten = searchOf.get(original)
  if (!forgotten) return passedOn(original, copy as Collection)
  searchOf.set(watched(copy as Collection), forgotten)
  return copy
}

/** Like {@link watchedLike}, for a plain object. @param fill makes the copy, with the keys in the given order */
export function copyOfKeys(original: object, fill: (keys: string[]) => object): object {
  const keys = keysIn(original)
  const forgotten = running.isInAnyOrder ? searchOf.get(original) : undefined
  if (!forgotten) return fill(keys)
  return forgotten.areAdjacent(keys) ? watchedKeys(fill(keys), keys, forgotten) : fill(natives.keys(original))
}

/** Runs code of our own whose result is the same in every order, although it iterates. */
export function ignoringOrders<T>(work: () => T): T {
  const { orderChoices, orderReads, isInAnyOrder } = running
  running.orderChoices = undefined
  running.isInAnyOrder = false
  return withCleanup(work, () => Object.assign(running, { orderChoices, orderReads, isInAnyOrder }))
}

/** Inside {@link inAnyOrder}, runs a function in one order only. @returns `undefined` if it has seen that order */
export function unlessOrderIsRead<T>(run: () => T): T | undefined {
  const before = running.orderReads
  const value = run()
  if (running.orderReads === before) return value
  running.orderReads = before
  return undefined
}

/** Number of frames through which a list is followed when it is returned. */
const maxFrames = 3

/**
 * Runs a user function. If the function sees an order, it runs again with every other order.
 *
 * @param isSame are the results of two runs equal?
 * @throws Restart if the results differ
 */
export function inAnyOrder<T>(run: () => T, isSame: (one: T, other: T) => boolean = Object.is): T {
  if (running.orderChoices) return run()
  if (!isPatched()) return withPatches(() => inAnyOrder(run, isSame))
  const before = running.orderReads
  const isInner = running.isInAnyOrder
  running.isInAnyOrder = true
  const level = defer(() => {
    running.isInAnyOrder = isInner
    if (!isInner) running.movingKeys = undefined
    // The result is the same in every order, so the caller does not depend on one.
    running.orderReads = before
  })
  try {
    let value: T
    try {
      value = run()
    } catch (error) {
      // The error may be due to the canonical order, which may never really occur. So it counts only if every order
      // causes it.
      if (running.orderReads !== before) tryOthers(running.orderReads - before, () => messageOf(run) === String(error))
      throw error
    }
    if (running.orderReads !== before) tryOthers(running.orderReads - before, () => isSame(value, run()))
    return value
  } finally {
    unwind(level)
  }
}

/**
 * Runs a function again with every other order.
 *
 * @param firstReads number of times that the first run read an order. If a later run reads less often, the function has
 *   remembered what it saw, and other orders prove nothing.
 * @throws Restart if a result differs
 */
function tryOthers(firstReads: number, isSame: () => boolean): void {
  const hosts = running.movingKeys && { keys: Object.keys, values: Object.values, entries: Object.entries }
  const { stringify } = JSON
  Object.assign(globalThis, copying)
  if (hosts) {
    Object.assign(Object, listings)
    JSON.stringify = stringifying
  }
  const level = defer(() => {
    running.orderChoices = undefined
    Object.assign(globalThis, { Set: natives.Set, Map: natives.Map })
    if (hosts) {
      Object.assign(Object, hosts)
      JSON.stringify = stringify
    }
  })
  try {
    running.rerunOrders = running.movingKeys
    let all: Choices | undefined = new Choices()
    while (all) all = tryAll(all, firstReads, isSame)
  } finally {
    unwind(level)
  }
}

/** @returns the choices to begin again with, if these are not enough */
function tryAll(all: Choices, firstReads: number, isSame: () => boolean): Choices | undefined {
  const agrees = (): boolean => {
    try {
      return isSame()
    } catch (error) {
      if (restartFor(error, 'order')) throw error
      return false
    }
  }
  const before = running.orderReads
  running.orderChoices = all
  do {
    const isAgreed = all.run(agrees)
    const { revised } = all
    if (revised) return revised
    if (running.orderReads - before < firstReads) throw new Restart({ kind: 'order', isRemembered: true })
    if (!isAgreed || all.areTooMany)
      throw new Restart({ kind: 'order', read: { stack: all.culprit(agrees, !isAgreed).stack, areTooMany: isAgreed } })
    running.rerunOrders?.costs.count(all.orders, () => all.culprit(agrees, false))
  } while (all.next())
  return undefined
}

/** Finds a use outside of the rerun. This evaluates callbacks, which prove nothing if they read an order themselves. */
function analysed(find: () => Use): Use {
  const { orderChoices, orderReads, movingKeys } = running
  running.orderChoices = undefined
  const level = defer(() => Object.assign(running, { orderChoices, orderReads, movingKeys }))
  try {
    const use = find()
    return running.orderReads === orderReads ? (running.rerunOrders?.trust?.confirm(use) ?? use) : ordered
  } finally {
    unwind(level)
  }
}

function messageOf(run: () => unknown): string | undefined {
  try {
    run()
    return undefined
  } catch (error) {
    if (restartFor(error, 'order')) throw error
    return String(error)
  }
}

type Collection = Set<unknown> | Map<unknown, unknown>

/** Original functions of the host, without patches. */
const natives = {
  Set,
  Map,
  clone: structuredClone,
  keys: Object.keys,
  stringify: JSON.stringify,
}

const contentsOf = (collection: Collection): Iterable<unknown> =>
  collection instanceof natives.Map ? entriesIn(collection) : itemsIn(collection)

/** Key of the method that `util.inspect` calls to show a value. Here it also marks a collection as watched. */
const mark = Symbol.for('nodejs.util.inspect.custom')

function inspected(this: Collection): Collection {
  return shown(this, inspected)
}

/** Instruments a collection to detect iteration. During reruns it iterates in the chosen order. */
const watched = <T extends Collection>(collection: T): T =>
  Object.defineProperty(collection, mark, { value: inspected })

const isWatched = (value: unknown): value is Collection =>
  (value as { [mark]?: unknown } | null | undefined)?.[mark] === inspected

/**
 * The collection as an iterating caller sees it. During reruns it has the chosen order.
 *
 * @param iterate the host's method that makes the caller's iterator, if it gets one
 */
function shown(collection: Collection, entry: AnyFunction, iterate?: Method): Collection {
  const { size } = collection
  if (size < 2) return collection
  countRead(collection)
  if (!running.orderChoices || settled.has(collection)) return collection
  const isOfCopy = !Object.isFrozen(collection)
  const use = (): Use =>
    iterate
      ? analysed(() => useOfIterator(callersOf(entry, maxFrames), [...(iterate.call(collection) as Iterable<unknown>)]))
      : ordered
  const choice = running.orderChoices.choose({ entry, size, isOfCopy, use })
  const items = arranged([...contentsOf(collection)], choice)
  if (!isOfCopy || choice.use.kind !== 'ordered')
    return collection instanceof natives.Map ? new natives.Map(items as [unknown, unknown][]) : new natives.Set(items)
  // A collection that can be changed must stay the same object, so it is filled again in the chosen order.
  settled.add(collection)
  collection.clear()
  for (const item of items) {
    if (collection instanceof natives.Map) collection.set(...(item as [unknown, unknown]))
    else collection.add(item)
  }
  return collection
}

/** Copies whose order is chosen. Filling one again would restart the loops that run over it. */
const settled = new WeakSet<Collection>()

/** Reads of the user's copies do not count in a rerun, because the first run has not watched them. */
function countRead(collection: Collection): void {
  if (!running.orderChoices || searchOf.has(collection)) running.orderReads++
  if (running.orderChoices) running.rerunOrders ??= searchOf.get(collection)
}

function reading(method: Method): Method {
  const iterate = method.name === 'forEach' ? undefined : method
  return function read(...args) {
    return method.apply(isWatched(this) ? shown(this, read, iterate) : this, args)
  }
}

/** Wraps methods that create a new collection. Calling them does not count as observing the order. */
const joining = (method: Method): Method =>
  function (...args) {
    return passedOn(this, method.apply(this, args) as Collection)
  }

/** Gives a wrapper the name and the length of its method. */
const disguised =
  (wrap: (method: Method) => Method) =>
  (method: Method): Method =>
    Object.defineProperties(wrap(method), Object.getOwnPropertyDescriptors(method))

const readers = ['entries', 'forEach', 'keys', 'values', Symbol.iterator]
const joiners = ['difference', 'intersection', 'symmetricDifference', 'union']

/** The functions that read the order of a collection, without their patches. */
const originals = new Set<unknown>([
  natives.clone,
  ...[Set, Map].flatMap(({ prototype }) => [...readers, ...joiners].map((key) => Reflect.get(prototype, key))),
])

let areCollectionsWatched = false

/**
 * Adds the patches of the methods that read collections. This waits until a protocol needs them, because V8 gives up its
 * fast iteration of Sets and Maps permanently once an iterator method has been replaced.
 */
export function watchCollections(): void {
  if (areCollectionsWatched) return
  areCollectionsWatched = true
  addPatches(
    [Set, Map].flatMap(({ prototype }) => [
      ...wrapping(prototype, readers, disguised(reading)),
      ...wrapping(prototype, joiners, disguised(joining)),
    ]),
  )
}

/** May the running code hold values that are proxies, which V8 cannot clone? */
const meetsProxies = (): boolean =>
  running.isInAnyOrder || running.hasProxies || ((areTrapsUsed() || areObjectsWatched()) && clockOfNode in globalThis)

/** Wraps `structuredClone`. In a protocol its second argument, `transfer`, is ignored, because nothing is transferred. */
export const cloning =
  (clone: typeof structuredClone): typeof structuredClone =>
  (value, options) =>
    meetsProxies() ? (copied(value, false) as typeof value) : clone(value, options)

const serializing = (write: Method): Method =>
  function (value) {
    return write.call(this, meetsProxies() ? copied(value, true) : value)
  }

addPatches(wrapping(Serializer.prototype, ['writeValue'], disguised(serializing)))

/** Like the global constructor, but a copy of a watched collection is watched, too. XState itself calls it often. */
const copyingWith = <C extends typeof Set | typeof Map>(global: C): C => {
  const Global = global as unknown as new (items: unknown) => Collection
  function copying(source?: Collection): unknown {
    // Without `new`, the global constructor throws its own error.
    if (new.target === undefined) return (global as unknown as (source: unknown) => unknown)(source)
    const items = isWatched(source) ? contentsOf(source) : source
    const made = new.target === copying ? new Global(items) : Reflect.construct(Global, [items], new.target)
    if (items !== source) return passedOn(source, made)
    const into = source && running.orderChoices?.copies.size ? expressionAt(callersOf(copying, 1)[0])?.node : undefined
    if (!into || !running.orderChoices?.copies.has(into)) return made
    running.orderChoices.copies.set(into, true)
    return watched(made)
  }
  Object.setPrototypeOf(copying, global)
  return Object.defineProperties(copying, {
    name: { value: global.name },
    length: { value: global.length },
    prototype: { value: global.prototype },
  }) as unknown as C
}

/**
 * Runs a user function whose arguments record their reads, in one order only. The native `structuredClone` would throw
 * on such a proxy, and all reads after that would be missed.
 */
export const runOnProxies = <T>(run: () => T): T => during('hasProxies', true, () => withPatches(() => asUserCode(run)))

/**
 * Deep copy for `structuredClone` and V8's serializer, which would bypass the patched methods of collections.
 *
 * @param showsOrder true if copying counts as observing the order of collections. Order is preserved either way.
 */
function copied(value: unknown, showsOrder: boolean): unknown {
  const known = new natives.Map<unknown, unknown>()
  const copy = (part: unknown): unknown => known.get(part) ?? fill(part)
  const keep = <T>(part: object, made: T): T => {
    known.set(part, made)
    return made
  }
  const fill = (part: unknown): unknown => {
    if (Array.isArray(part)) {
      const made = keep<unknown[]>(part, new Array(part.length))
      for (let at = 0; at < part.length; at++) if (at in part) made[at] = copy(part[at])
      return made
    }
    if (part instanceof natives.Set) {
      const made = keep(part, new natives.Set())
      for (const item of showsOrder ? part : itemsIn(part)) made.add(copy(item))
      return showsOrder ? made : passedOn(part, made)
    }
    if (part instanceof natives.Map) {
      const made = keep(part, new natives.Map())
      for (const [key, item] of showsOrder ? part : entriesIn(part)) made.set(copy(key), copy(item))
      return showsOrder ? made : passedOn(part, made)
    }
    if (Object.prototype.toString.call(part) !== '[object Object]')
      return showsOrder ? untrapped(part) : natives.clone(untrapped(part))
    const made = keep<Record<string, unknown>>(part as object, {})
    for (const [key, item] of Object.entries(part as object)) made[key] = copy(item)
    return made
  }
  return copy(value)
}

/** Passes on the order of a watched collection to one that is made from it. This does not count as seeing the order. */
function passedOn<T extends Collection>(from: unknown, made: T): T {
  if (!isWatched(from)) return made
  countRead(from)
  return running.orderChoices ? watched(made) : made
}

/** Replacements of the global constructors while a function runs again with other orders. */
const copying = { Set: copyingWith(Set), Map: copyingWith(Map) }

/** The keys of a watched object, for any caller but {@link listings}. */
function readKeys(keys: string[], forgotten: ForgottenOrders, entry: AnyFunction): string[] {
  running.orderReads++
  if (!running.orderChoices) {
    if (running.isInAnyOrder) running.movingKeys = forgotten
    return keys
  }
  const use = (): Use => (forgotten === running.movingKeys && forgotten.noticesCopies ? { kind: 'copied' } : ordered)
  return chosenKeys(keys, forgotten, entry, false, use)
}

/** Puts the keys that occur in several orders into the order that is chosen for the current run. */
function chosenKeys(
  keys: string[],
  forgotten: ForgottenOrders,
  entry: AnyFunction,
  isOfCopy: boolean,
  find: () => Use,
): string[] {
  const { moving, areCollectionsMoving } = forgotten
  const open = keys.filter((key) => moving.has(key))
  const use = (): Use => {
    const found = analysed(find)
    // A Set would keep the order in the state, where nothing watches it yet.
    if (found.kind === 'copied' && found.into && !areCollectionsMoving) return ordered
    return forgotten.areAdjacent(keys) || found.kind === 'unordered' ? found : ordered
  }
  const chosen = arranged(open, running.orderChoices!.choose({ entry, size: open.length, isOfCopy, use }))
  let next = 0
  return keys.map((key) => (moving.has(key) ? chosen[next++] : key))
}

const listing = (list: (object: object) => unknown[], itemOf: (object: object, key: string) => unknown) =>
  function listed(object: object): unknown[] {
    if (!running.orderChoices || !running.movingKeys || typeof object !== 'object') return list(object)
    const target = bare.get(object) ?? object
    // This comes first: to a watched object behind another Proxy, it looks like a spread.
    const keys = natives.keys(target)
    const itemsOf = (some: string[]): unknown[] => some.map((key) => itemOf(target, key))
    const isOfCopy = target === object
    if (isOfCopy && !(running.orderChoices.hasCopiedKeys && running.movingKeys.mayMove(keys))) return itemsOf(keys)
    if (!isOfCopy) running.orderReads++
    const use = (): Use => useOfResult(callersOf(listed, maxFrames), itemsOf(keys))
    return itemsOf(chosenKeys(keys, running.movingKeys, listed, isOfCopy, use))
  }

/** Replacements of the functions of `Object` while a function that reads keys runs again. */
const listings = {
  keys: listing(Object.keys, (_, key) => key),
  values: listing(Object.values, Reflect.get),
  entries: listing(Object.entries, (object, key) => [key, Reflect.get(object, key)]),
}

/** Replaces `JSON.stringify` likewise. A Proxy cannot tell it from a spread, so this says that it sees the order. */
function stringifying(...args: unknown[]): string {
  const text: string = Reflect.apply(natives.stringify, JSON, args)
  if (running.orderChoices?.hasCopiedKeys && text?.includes('{')) {
    const isListed = (key: string): boolean => text.includes(`${natives.stringify(key)}:`)
    if (args[1] || [...running.movingKeys!.moving].some(isListed)) running.orderChoices.seeCopy(stringifying)
  }
  return text
}
