/**
 * An object whose writes are recorded. Code gets a Proxy in place of a plain object or an array. A Map or a Set does not
 * work behind a Proxy, so it gets methods of its own.
 */
import { absent, isKeyed, keysOf, valueAt } from './slots.js'

/** `at` is the first moment that has the change. */
export type Change = Write | { readonly at: number; readonly part: Watched } | Overwriting

export interface Write {
  readonly at: number
  readonly key: unknown
  readonly old: unknown
  readonly value: unknown
  /** Of a deleted key: its rank in the order of the keys. */
  readonly rank: number | undefined
}

/** A change that only a comparison has found. */
interface Overwriting {
  readonly at: number
  /** A copy of one level, from before the change. */
  readonly contents: object
}

interface Recorder {
  readonly now: number
  wrote(watched: Watched, write: Write): void
}

/** By the object, and by its Proxy. */
const all = new WeakMap<object, Watched>()
let areUsed = false

export const areObjectsWatched = (): boolean => areUsed

export const watchedOf = (value: unknown): Watched | undefined =>
  areUsed && typeof value === 'object' && value !== null ? all.get(value) : undefined

/** The proxy that user code gets in place of a value, or the value itself if it has none. */
export const proxyOf = <T>(value: T): T => (watchedOf(value)?.proxy as T | undefined) ?? value

/** Is it certain that the value holds no actor and no ref of one? It is valid between two steps, and after a mark. */
export const holdsNoActor = (value: unknown): boolean => watchedOf(value)?.mayHoldActor === false

export class Watched {
  proxy: object
  /** The objects that hold this one, each with the number of its keys that do. */
  readonly holders = new Map<Watched, number>()
  /** Oldest first. */
  changes: Change[] = []
  /** The latest moment at which it, or something inside it, has changed. Infinite once it is dropped. */
  changedAt = 0
  mayHoldActor = false
  /** Has it been held twice at some moment? */
  mayBeAlias = false
  /** The order of the keys, from the first deletion on. Nothing else records where a deleted key was. */
  ranks: Map<unknown, number> | undefined
  #nextRank = 0

  constructor(
    readonly object: object,
    readonly recorder: Recorder,
  ) {
    this.proxy = object
    areUsed = true
    all.set(object, this)
  }

  get isHeldTwice(): boolean {
    return this.holders.size > 1 || this.holders.values().next().value! > 1
  }

  /** Is it no longer part of the data? */
  get isDropped(): boolean {
    return this.changedAt === Number.POSITIVE_INFINITY
  }

  /** From now on, writes to {@link proxy} are recorded. */
  guard(): void {
    const { object } = this
    if (!isKeyed(object)) all.set((this.proxy = new Proxy(object, traps)), this)
    else for (const name in methods) if (name in object) Object.defineProperty(object, name, { value: methods[name] })
  }

  /** Performs an operation that may change these keys. */
  write<T>(keys: readonly unknown[], perform: () => T): T {
    const olds = keys.map((key) => valueAt(this.object, key))
    const result = perform()
    for (let at = 0; at < keys.length; at++) this.#record(keys[at], olds[at], valueAt(this.object, keys[at]))
    return result
  }

  /** Like {@link write}, for an operation that may delete keys. */
  remove<T>(keys: readonly unknown[], perform: () => T): T {
    if (!Array.isArray(this.object)) this.ranks ??= new Map(keysOf(this.object).map((key) => [key, this.#nextRank++]))
    return this.write(keys, perform)
  }

  #record(key: unknown, old: unknown, value: unknown): void {
    if (Object.is(proxyOf(old), proxyOf(value))) return
    const rank = value === absent ? this.ranks?.get(key) : undefined
    if (value === absent) this.ranks?.delete(key)
    else if (old === absent) this.ranks?.set(key, this.#nextRank++)
    this.recorder.wrote(this, { at: this.recorder.now, key, old, value, rank })
  }
}

/** An assignment ends in `defineProperty`, too. */
const traps: ProxyHandler<object> = {
  defineProperty(object, key, property) {
    const keys = Array.isArray(object) ? keysOfList(object, key, property.value) : [key]
    return all.get(object)!.write(keys, () => Reflect.defineProperty(object, key, property))
  },
  deleteProperty: (object, key) => all.get(object)!.remove([key], () => Reflect.deleteProperty(object, key)),
}

/** A new item changes the length, and a new length may delete items. */
function keysOfList({ length }: readonly unknown[], key: string | symbol, value: unknown): unknown[] {
  const keys = key === 'length' ? [key] : ['length', key]
  if (key === 'length') for (let at = Math.max(0, Number(value)); at < length; at++) keys.push(String(at))
  return keys
}

type Keyed = Map<unknown, unknown> & Set<unknown>

const ofClass = (collection: Keyed): Keyed => Object.getPrototypeOf(collection)

const methods: Readonly<Record<string, (this: Keyed, key: unknown, value: never) => unknown>> = {
  add(item) {
    return all.get(this)!.write([item], () => ofClass(this).add.call(this, item))
  },
  set(key, value) {
    return all.get(this)!.write([key], () => ofClass(this).set.call(this, key, value))
  },
  delete(key) {
    return all.get(this)!.remove([key], () => ofClass(this).delete.call(this, key))
  },
  clear() {
    return all.get(this)!.remove(keysOf(this), () => ofClass(this).clear.call(this))
  },
  getOrInsert(key, value) {
    return (this.has(key) ? this : this.set(key, value)).get(key)
  },
  getOrInsertComputed(key, compute: (key: unknown) => unknown) {
    return (this.has(key) ? this : this.set(key, compute(key))).get(key)
  },
}
