/**
 * Canonical values. Contexts and messages are plain values: JSON, `undefined`, `bigint`, `Map` and `Set`; or instances
 * and opaque constants (see instances/). Equal values share one read-only representative.
 * As in JavaScript, the order in which an object, a `Map` or a `Set` was filled is
 * part of the value, unless the search ignores it: see orders.ts.
 *
 * A representative is recognised by its identity. So a new context costs only what is new in it, because its other
 * parts are representatives already. New parts are found by a hash of the hashes of their own parts. Texts are not used
 * for this, because the texts of long logs are long.
 */

import { withCleanup } from '../../../../protocols/model/cleanups.js'
import { classNameOf, instanceOf, isOpaque } from '../../../common/util/instances.js'
import { workDone } from '../../../common/util/workDone.js'
import { entriesIn, itemsIn } from '../../code/items.js'
import { isPlainObject, noteTrapped, untrapped } from '../../code/objects.js'
import { WatchedConstants } from '../outside/constants.js'
import { Restart } from '../restart.js'
import {
  type Canonical,
  Composite,
  Hash,
  hole,
  isFalse,
  isNull,
  isTrue,
  isUndefined,
  kinds,
  negativeZero,
  Opaques,
  Primitive,
} from './canonical.js'
import type { ForgottenOrders } from './forgottenOrders.js'
import type { LastingObjects, NewObjects } from './identity/aliases.js'
import type { Changes } from './inPlace/changes.js'
import { compared, refuseWrite, trapped } from './inPlace/traps.js'
import { fieldsOf, isAlwaysValue, withFields } from './instances/classes.js'
import { isActor, isConstant, meet, renewName } from './instances/opaque.js'
import { frozenList, itemsOf } from './longLists.js'
import { lossOf } from './losses.js'
import { unchangedMembers } from './memberLists.js'
import { hasSymbolKeys, keysIn, watchCollection, watchedKeys } from './orders.js'

/** A value that is not plain. `path` says where in the value: `.log[2].when`. */
export class NotPlainError extends Error {
  override readonly name = 'NotPlainError'
  constructor(
    readonly path: string,
    readonly fault: string,
  ) {
    super(`${path || 'the value'} ${fault}`)
  }
}

/** Limit on the nesting depth of a value, so that recursive traversals do not overflow the stack. */
const maxLevels = 500
/** Number of path segments that an error shows. */
const maxPlaces = 8

/** An array with more than `longArray` items is compared with the last `recentArrays` such arrays: see `#extended`. */
const longArray = 16
const recentArrays = 32
/** Fixed memory overhead of a composite value, in units of one part (about 16 bytes). */
const overhead = 12

/** Makes values canonical and keeps one representative of each composite value. */
export class CanonicalValues {
  /** Number of parts of all composite values in this table. Each part takes about 16 bytes. */
  size = 0
  /** While set, `lasting` and `newObjects` are notified of every object in a value that is not yet interned. */
  lasting: LastingObjects | undefined
  newObjects: NewObjects | undefined
  /** While set, a copy that a step has not changed is known by its original. */
  changes: Changes | undefined
  /** Detects mutation of this table's opaque constants. */
  readonly hidden = new WatchedConstants()
  /** False once any value has held an instance or an opaque constant. */
  arePlain = true
  /** If true, the lists of memberLists.ts are kept unread, and so differ from equal arrays. Only a simulation may do so. */
  sharesMemberLists = false
  /** True once an array has had a hole. An old checkpoint may then have other states. */
  hasHoles = false
  /** What the representative of some collection lacks: see {@link lossOf}. */
  loss: string | undefined
  /** The composite values, by the first of their hashes. */
  readonly #found = new Map<number, Composite>()
  /** Composite values by their representatives. */
  readonly #known = new Map<object, Composite>()
  readonly #opaques = new Opaques((constant) => {
    renewName(constant as object)
    this.hidden.add(constant)
  })
  readonly #strings = new Map<string, Canonical>()
  readonly #numbers = new Map<number, Canonical>()
  /** Latest long arrays. */
  readonly #recent: Canonical[] = []
  #turn = 0
  /** Number of values and parts that it has looked at, known or not. */
  visits = 0
  /** Path to the current part: the enclosing values, outermost first, and the key within each. */
  readonly #above: object[] = []
  readonly #places: (string | number | Canonical)[] = []

  /**
   * @param forgotten orders that the search ignores; `undefined` if orders are part of the values
   * @param trapsWrites true if freezing is not enough for the code that gets the values: see inPlace/traps.ts
   */
  constructor(
    readonly forgotten?: ForgottenOrders,
    readonly trapsWrites = false,
  ) {}

  /**
   * Canonical form of a value.
   *
   * @param path name of the value in an error
   * @throws NotPlainError if the value contains itself, or a function or a stateful object that is not a constant
   */
  of(value: unknown, path = ''): Canonical {
    try {
      return this.#visit(value)
    } catch (error) {
      if (!(error instanceof NotPlain)) throw error
      const shownPath = this.#places.slice(0, maxPlaces).map((place, depth) => placeIn(this.#above[depth], place))
      const actorAt = this.#above.findIndex((each) => isActor(each) && 'mailbox' in each && !Object(each)._parent)
      if (actorAt >= 0) throw new NotPlainError(path + shownPath.slice(0, actorAt).join(''), rootActor)
      const more = this.#places.length > maxPlaces ? '…' : ''
      throw new NotPlainError(path + shownPath.join('') + more, error.message)
    } finally {
      if (this.#above.length > 0) this.#above.length = 0
      if (this.#places.length > 0) this.#places.length = 0
    }
  }

  /** Like {@link of}, for a plain array or object of our own whose parts are all canonical. */
  ofParts(container: object): Canonical {
    const canonical = Array.isArray(container) ? this.#array(container, 0, true) : this.#object(container as never, 0)
    this.#places.pop()
    return canonical
  }

  /** Runs work on values whose objects say nothing about constants or aliases, because they are some node's own. */
  unnoted<T>(work: () => T): T {
    const { lasting, newObjects } = this
    if (!lasting && !newObjects) return work()
    this.lasting = this.newObjects = undefined
    return withCleanup(work, () => {
      this.lasting = lasting
      this.newObjects = newObjects
    })
  }

  /** Makes a new plain object read-only. */
  locked<T extends object>(object: T): T {
    return this.trapsWrites ? trapped(object) : Object.freeze(object)
  }

  #visit(value: unknown): Canonical {
    this.visits++
    switch (typeof value) {
      case 'string':
        return this.#strings.get(value) ?? this.#primitive(this.#strings, value)
      case 'number':
        // A Map does not distinguish -0 from 0.
        if (value === 0 && Object.is(value, -0)) return negativeZero
        return this.#numbers.get(value) ?? this.#primitive(this.#numbers, value)
      case 'boolean':
        return value ? isTrue : isFalse
      case 'undefined':
        return isUndefined
      case 'bigint':
        return new Primitive(value)
      case 'object':
        if (value === null) return isNull
        return this.#known.get(this.changes?.originalOf(value) ?? value) ?? this.#composite(value)
      default:
        return this.#constant(value as symbol, `is a new ${typeof value}`)
    }
  }

  /** @param fault says what the value is if it is not a constant */
  #constant(value: object | symbol, fault: string): Canonical {
    this.arePlain = false
    if (isConstant(value)) return this.#opaques.of(value)
    meet(value)
    throw new NotPlain(`${fault}, which cannot be compared with another one; store plain data instead, or ${makeOnce}`)
  }

  #primitive<T>(known: Map<T, Canonical>, value: T): Canonical {
    const canonical = new Primitive(value)
    known.set(value, canonical)
    return canonical
  }

  #composite(value: object): Canonical {
    if (isOpaque(value)) return this.#constant(value, '')
    if (this.#above.includes(value)) {
      meet(value)
      throw new NotPlain('contains itself; keep ids instead of references')
    }
    const depth = this.#above.push(value) - 1
    if (depth >= maxLevels) throw new NotPlain(tooDeep)
    const canonical = this.#represented(value, depth)
    if (depth > 0) {
      this.lasting?.note(value, canonical)
      this.newObjects?.note(value, canonical)
    }
    // `pop` is faster in V8 than setting `length`.
    this.#above.pop()
    if (this.#places.length > depth) this.#places.pop()
    return canonical
  }

  #represented(value: object, depth: number): Canonical {
    if (Array.isArray(value)) return this.#array(value, depth)
    if (Object.getPrototypeOf(value) === Object.prototype) return this.#plain(value, depth)
    // Fast path for Sets and Maps. Those of other realms are recognised by their tags below.
    if (value instanceof Set) return this.#set(value, depth)
    if (value instanceof Map) return this.#map(value, depth)
    switch (Object.prototype.toString.call(value)) {
      case '[object Map]':
        return this.#map(value as Map<unknown, unknown>, depth)
      case '[object Set]':
        return this.#set(value as Set<unknown>, depth)
    }
    return isPlainObject(value) ? this.#plain(value, depth) : this.#instance(value, depth)
  }

  #instance(value: object, depth: number): Canonical {
    const name = classNameOf(value)
    const given = fieldsOf(value)
    if (!given) return this.#constant(value, `is a new ${name} with hidden state`)
    this.arePlain = false
    if (!instanceOf(value) && !isAlwaysValue(value)) meet(value)
    const hash = new Hash(kinds.instance)
    hash.take(this.#opaques.classOf(value, name))
    const entries = Object.entries(given).map(([key, field]) => {
      this.#places[depth] = key
      const part = this.#visit(field)
      hash.join(this.#visit(key), part)
      return [key, part.value] as const
    })
    const isSame = (other: object) =>
      Object.getPrototypeOf(other) === Object.getPrototypeOf(value) &&
      areEqual(Object.entries(instanceOf(other)?.fields ?? {}).flat(), entries.flat()) &&
      areEqual(Object.keys(other), Object.keys(value))
    return (
      this.#find(hash, isSame) ??
      this.#keep(hash, 4 * entries.length, withFields(value, Object.fromEntries(entries), this.trapsWrites))
    )
  }

  #plain(value: object, depth: number): Canonical {
    if (hasSymbolKeys(value)) {
      meet(value)
      throw new NotPlain('has a symbol as a key; use strings')
    }
    return this.#object(value as Record<string, unknown>, depth)
  }

  #array(value: readonly unknown[], depth: number, hasOnlyItems = false): Canonical {
    const members = this.sharesMemberLists && unchangedMembers(value)
    if (members) return this.#known.get(members.original) ?? this.#members(members.original, members.summary[0])
    const { length } = value
    const before = length > longArray ? this.#extended(value) : undefined
    const first = before ? itemsOf(before.value as unknown[]) : []
    // Listing the keys of a log would cost more than all the rest.
    if (!before && !hasOnlyItems) this.loss ??= lossOf(value)
    if (before && first.length === length) return before
    const hash = before ? new Hash(before.a, before.b, before.levels - 1) : new Hash(kinds.array)
    const added: unknown[] = []
    for (let i = first.length; i < length; i++) {
      this.#places[depth] = i
      const part = this.#visit(value[i])
      const isHole = part === isUndefined && !(i in value)
      this.hasHoles ||= isHole
      hash.take(isHole ? hole : part)
      if (isHole) added.length++
      else added.push(part.value)
    }
    const parts = before ? first.concat(added) : added
    const isSame = (other: object) =>
      Array.isArray(other) && other.length === length && isBeginning(itemsOf(other), parts)
    const canonical =
      this.#find(hash, isSame) ?? this.#keep(hash, 2 * length, this.trapsWrites ? trapped(parts) : frozenList(parts))
    if (length > longArray) this.#recent[this.#turn++ % recentArrays] = canonical
    return canonical
  }

  #members(list: readonly string[], summary: string): Canonical {
    const hash = new Hash(kinds.array)
    hash.take(new Primitive(summary))
    return this.#keep(hash, 0, list)
  }

  /**
   * The longest recently interned array that is a prefix of the given one. Logs grow at the end, so there often is one.
   */
  #extended(value: readonly unknown[]): Canonical | undefined {
    let longest: Canonical | undefined
    let reach = 0
    // The latest array comes first, because it is the longest one of a growing log.
    for (let back = 1; back <= this.#recent.length; back++) {
      const recent = this.#recent[(this.#turn - back) % recentArrays]
      const items = itemsOf(recent.value as readonly unknown[])
      const last = items.length - 1
      // A look at the last item excludes most arrays.
      if (last < reach || last >= value.length || !Object.is(items[last], value[last])) continue
      if (!isBeginning(items, value)) continue
      longest = recent
      reach = items.length
      if (reach === value.length) break
    }
    return longest
  }

  #object(value: Record<string, unknown>, depth: number): Canonical {
    const given = keysIn(value)
    const names = this.forgotten?.of(given) ?? given
    const hash = new Hash(kinds.object)
    const parts: unknown[] = []
    for (let i = 0; i < names.length; i++) {
      const name = names[i]
      this.#places[depth] = name
      const part = this.#visit(value[name])
      hash.join(this.#visit(name), part)
      parts.push(part.value)
    }
    for (let found = this.#found.get(hash.a); found; found = found.next) {
      if (this.#hasParts(untrapped(found.value), names, parts)) return found
    }
    const result: Record<string, unknown> = {}
    for (let i = 0; i < names.length; i++) {
      const name = names[i]
      if (name === '__proto__') Object.defineProperty(result, name, { value: parts[i], enumerable: true })
      else result[name] = parts[i]
    }
    const locked = this.locked(result)
    const watched = this.forgotten ? watchedKeys(locked, names, this.forgotten) : locked
    return this.#keep(hash, names.length, this.trapsWrites ? noteTrapped(watched, result) : watched)
  }

  /**
   * Does the canonical `object` have exactly these keys and values?
   *
   * @throws Restart if only the order of the keys differs, and the search ignores orders
   */
  #hasParts(object: object, names: readonly string[], parts: readonly unknown[]): boolean {
    if (!isPlainObject(object)) return false
    const others = keysIn(object)
    if (others.length !== names.length) return false
    let isMoved = false
    for (let i = 0; i < names.length; i++) {
      const name = names[i]
      if (name !== others[i]) {
        if (!this.forgotten || !Object.hasOwn(object, name)) return false
        isMoved = true
      }
      if (!Object.is(object[name as never], parts[i])) return false
    }
    if (isMoved) throw new Restart({ kind: 'order', moved: names.filter((name, i) => name !== others[i]) })
    return true
  }

  #map(value: Map<unknown, unknown>, depth: number): Canonical {
    this.loss ??= lossOf(value)
    const entries: [Canonical, Canonical][] = []
    for (const [k, v] of entriesIn(value)) {
      this.#places[depth] = '<key>'
      const name = this.#visit(k)
      this.#places[depth] = name
      entries.push([name, this.#visit(v)])
    }
    if (this.forgotten?.areCollectionsMoving) sort(entries, ([k], [other]) => byKey(k, other))
    const made = new Map(entries.map(([k, v]) => [k.value, v.value]))
    if (made.size < entries.length) this.#refuseEqual('keys')
    const hash = new Hash(kinds.map)
    for (const [k, v] of entries) hash.join(k, v)
    const isSame = (other: object) => {
      if (!(other instanceof Map) || other.size !== entries.length) return false
      if (entries.some(([k, v]) => !other.has(k.value) || !Object.is(other.get(k.value), v.value))) return false
      let i = 0
      for (const [k] of entriesIn(other)) if (!Object.is(k, entries[i++][0].value)) return this.#isSameMoved()
      return true
    }
    return this.#find(hash, isSame) ?? this.#keep(hash, 4 * entries.length, this.#unchangeable(made))
  }

  #set(value: Set<unknown>, depth: number): Canonical {
    this.loss ??= lossOf(value)
    this.#places[depth] = '<item>'
    const parts = Array.from(itemsIn(value), (item) => this.#visit(item))
    if (this.forgotten?.areCollectionsMoving) sort(parts, byKey)
    const made = new Set(parts.map((part) => part.value))
    if (made.size < parts.length) this.#refuseEqual('items')
    const hash = new Hash(kinds.set)
    for (const part of parts) hash.join(part, isTrue)
    const isSame = (other: object) => {
      if (!(other instanceof Set) || other.size !== parts.length) return false
      if (parts.some((part) => !other.has(part.value))) return false
      let i = 0
      for (const item of itemsIn(other)) if (!Object.is(item, parts[i++].value)) return this.#isSameMoved()
      return true
    }
    return this.#find(hash, isSame) ?? this.#keep(hash, 3 * parts.length, this.#unchangeable(made))
  }

  /**
   * Called for two Sets or Maps that differ only in order, which count as different.
   *
   * @throws Restart if the search ignores orders
   */
  #isSameMoved(): boolean {
    if (this.forgotten) throw new Restart({ kind: 'order', moved: 'collections' })
    return false
  }

  /** Refuses equal objects in one Set, or as keys of one Map. Interning would merge them, while JavaScript does not. */
  #refuseEqual(what: string): never {
    // The objects may differ in an order that the search ignores.
    if (this.forgotten) throw new Restart({ kind: 'order' })
    this.#places.pop()
    throw new NotPlain(`has two equal objects as ${what}, which cannot be told apart; give each an id, or keep a list`)
  }

  /** Makes a Map or Set read-only. `Object.freeze` alone does not prevent changes of its items. */
  #unchangeable<T extends Map<unknown, unknown> | Set<unknown>>(collection: T): T {
    for (const name in changingMethods) {
      if (name in collection) Object.defineProperty(collection, name, { value: changingMethods[name] })
    }
    if (this.forgotten?.areCollectionsMoving && collection.size > 1) watchCollection(collection, this.forgotten)
    return Object.freeze(this.trapsWrites ? compared(collection) : collection)
  }

  #find({ a }: Hash, isSame: (other: object) => boolean): Canonical | undefined {
    let canonical = this.#found.get(a)
    while (canonical && !isSame(canonical.value)) canonical = canonical.next
    return canonical
  }

  /** Adds a value to the table. @param value must be read-only */
  #keep({ a, b, levels }: Hash, size: number, value: object): Canonical {
    // If each step wraps the value in another one, no walk ever visits all levels. So the depth is checked here, too.
    if (levels >= maxLevels) {
      this.#places.length = this.#above.length - 1
      throw new NotPlain(tooDeep)
    }
    const canonical = new Composite(
      value,
      levels + 1,
      this.forgotten === undefined,
      this.#known.size,
      a,
      b,
      this.#found.get(a),
      this.#opaques,
    )
    workDone.values++
    this.#found.set(a, canonical)
    this.#known.set(value, canonical)
    this.size += size + overhead
    return canonical
  }
}

/** Internal error without a path. `CanonicalValues.of` adds the path. */
class NotPlain extends Error {}

const makeOnce = 'create it once: outside the machine, in its input, or in its initial context'
const rootActor = 'is an actor of createActor, which a check cannot follow; make it a child with spawn'
const tooDeep = `is nested more than ${maxLevels} levels deep; keep a list of parts instead of one inside another`

/** One segment of a path: `.log`, `[2]`, `.get("x")`. */
function placeIn(around: object, place: string | number | Canonical): string {
  if (typeof place === 'object') return `.get(${place.key})`
  if (typeof place === 'number') return `[${place}]`
  return around instanceof Map || around instanceof Set ? place : `.${place}`
}

const byKey = (a: Canonical, b: Canonical) => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0)

/** Does the list `of` begin with `items`? */
function isBeginning(items: readonly unknown[], of: readonly unknown[]): boolean {
  // `===` is faster than `Object.is`, and differs only for NaN and 0.
  for (let i = 0; i < items.length; i++) {
    const item = items[i]
    if ((item !== of[i] || item === 0) && !Object.is(item, of[i])) return false
    if (item === undefined && i in items !== i in of) return false
  }
  return true
}

const areEqual = (one: readonly unknown[], other: readonly unknown[]): boolean =>
  one.length === other.length && isBeginning(one, other)

/** Sorts in place. Items of a representative are in order already, so this is tested first. */
function sort<T>(items: T[], compare: (a: T, b: T) => number): T[] {
  for (let i = 1; i < items.length; i++) if (compare(items[i - 1], items[i]) > 0) return items.sort(compare)
  return items
}

/** Only a missing key changes the Map. */
function getPresent(this: Map<unknown, unknown>, key: unknown): unknown {
  return this.has(key) ? this.get(key) : refuse.call(this)
}

/** What a frozen Set or Map has in the place of the methods that may change it. */
const changingMethods: Readonly<Record<string, unknown>> = {
  add: refuse,
  set: refuse,
  delete: refuse,
  clear: refuse,
  getOrInsert: getPresent,
  getOrInsertComputed: getPresent,
}

function refuse(this: object): never {
  const copy = this instanceof Map ? 'new Map(old).set(key, value)' : 'new Set(old).add(item)'
  return refuseWrite('a Map or Set', `; use assign with a copy: ${copy}`)
}
