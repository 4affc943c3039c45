/**
 * A draft is a Proxy that acts as a copy of an array or a plain object in a context. It copies only what a step uses,
 * and records each read, so that the step can be reused for all contexts that have the same values there. A write
 * counts as a read of the old value.
 */
import { inspect } from 'node:util'
import { copyOf, isCopiable } from './copies.js'
import { absent, isContainer, type Place, type Read, valueAt } from './places.js'
import { lend } from './traps.js'

/** What all runs of one step have read of its context, in order. `Other` is what else the step depends on. */
export class Reads<Other = unknown> extends Set<Read | Other> {
  /** True if a draft cannot stand for a copy in this step, which then has to be taken again. */
  needsCopies = false

  /** @param root the place of the context */
  constructor(
    readonly context: object,
    readonly root: Place,
  ) {
    super()
  }
}

/** Is told of all objects that a step gets. */
interface Registry {
  noteCopy(copy: object, original: object, draft?: Draft): void
}

/** `util.inspect` bypasses all traps, but calls this member of the target on the Proxy. */
function members(this: object): object {
  return Array.isArray(this) ? this.slice() : { ...this }
}

const [arrayTarget, objectTarget] = [[], {}].map((blank) => Object.assign(blank, { [inspect.custom]: members }))

export class Draft implements ProxyHandler<object> {
  readonly proxy: object
  /** The keys that the step has written, or whose objects it has got. */
  parts: Map<string, unknown> | undefined
  /** Takes the place of `parts` once the step has listed, added or deleted keys. */
  copy: object | undefined
  readonly #prototype: object

  constructor(
    readonly original: object,
    readonly place: Place,
    readonly reads: Reads,
    readonly registry: Registry,
  ) {
    const isArray = Array.isArray(original)
    this.#prototype = isArray ? Array.prototype : Object.prototype
    this.proxy = new Proxy(isArray ? arrayTarget : objectTarget, this)
    reads.add(place)
    registry.noteCopy(this.proxy, original, this)
  }

  readWhole(): void {
    this.reads.add(this.place.whole)
  }

  get(_: object, key: string | symbol, receiver: unknown): unknown {
    if (this.copy) return Reflect.get(this.copy, key, receiver)
    const value = this.#read(key)
    return value === absent ? Reflect.get(this.#prototype, key, receiver) : value
  }

  has(_: object, key: string | symbol): boolean {
    return this.copy ? key in this.copy : this.#read(key) !== absent || key in this.#prototype
  }

  set(_: object, key: string | symbol, value: unknown, receiver: unknown): boolean {
    if (receiver !== this.proxy || typeof key === 'symbol' || key === '__proto__') this.#giveUp()
    if (this.copy) return Reflect.set(this.copy, key, value)
    const [place, old] = [this.place.at(key), valueAt(this.original, key)]
    if (old === absent || key === 'length') return Reflect.set(this.#opened(), key, value)
    this.reads.add(place)
    if (isContainer(old)) this.reads.add(place.whole)
    this.#hold(key, value)
    return true
  }

  deleteProperty(_: object, key: string | symbol): boolean {
    return Reflect.deleteProperty(this.#opened(), key)
  }

  ownKeys(): (string | symbol)[] {
    return Reflect.ownKeys(this.#opened())
  }

  getOwnPropertyDescriptor(_: object, key: string | symbol): PropertyDescriptor | undefined {
    return Reflect.getOwnPropertyDescriptor(this.#opened(), key)
  }

  defineProperty(): never {
    this.#giveUp()
  }

  preventExtensions(): never {
    this.#giveUp()
  }

  setPrototypeOf(): never {
    this.#giveUp()
  }

  /** A Proxy may report such a change only if its target has it too, and all drafts share their targets. */
  #giveUp(): never {
    this.reads.needsCopies = true
    throw new TypeError('The step needs a real copy of its context.')
  }

  #read(key: string | symbol): unknown {
    // No value of a state has a symbol as a key, and an array has no methods of its own that a copy would keep.
    if (typeof key === 'symbol' || (this.#prototype === Array.prototype && isMethod(key))) return absent
    if (this.parts?.has(key)) return this.parts.get(key)
    const [place, value] = [this.place.at(key), lend(valueAt(this.original, key))]
    this.reads.add(place)
    if (typeof value !== 'object') return value
    if (isContainer(value)) return this.#hold(key, new Draft(value, place, this.reads, this.registry).proxy)
    return isCopiable(value) ? this.#hold(key, this.#deepCopyOf(value)) : value
  }

  #hold(key: string, value: unknown): unknown {
    this.parts ??= new Map()
    this.parts.set(key, value)
    return value
  }

  #opened(): object {
    if (this.copy) return this.copy
    this.readWhole()
    const { parts } = this
    const copy = copyOf(this.original, (part, slot) => (parts?.has(String(slot)) ? part : this.#deepCopyOf(part)))
    parts?.forEach((part, key) => void Reflect.set(copy, key, part))
    return (this.copy = copy)
  }

  #deepCopyOf(object: object): object {
    const copy = copyOf(object, (part) => this.#deepCopyOf(part))
    this.registry.noteCopy(copy, object)
    return copy
  }
}

const isMethod = (key: string): boolean => key !== 'length' && key in Array.prototype
