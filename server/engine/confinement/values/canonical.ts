/** Canonical (interned) values: their identity, hashes and string keys. */

import { instanceOf, isOpaque, opaqueName } from '../../../common/util/instances.js'
import { entriesIn, itemsIn } from '../../code/items.js'
import { imul, mix, textHashes } from '../../interning/hash.js'
import { keysIn } from './orders.js'

/** A value in canonical form. */
export interface Canonical {
  /** Deeply frozen; equal values share one object. */
  readonly value: unknown
  /** Short text that identifies the value in its table. Equal values have equal names, other values do not. */
  readonly name: string
  /** Two hashes of the contents, of 32 bits each: the same in every table, thread and version. */
  readonly a: number
  readonly b: number
  /** Depth of the value; 0 for a primitive value. */
  readonly levels: number
  /** Text of the contents. Equal values have equal texts in every table. Large values have long texts. */
  readonly key: string
  /** Like `key`, but without the order of keys and items. */
  readonly sortedKey: string
}

/** Longest text of a composite value that is cached. */
const longestCachedText = 256

/** A primitive value, or an opaque constant. */
export class Primitive implements Canonical {
  readonly levels = 0
  readonly a: number
  readonly b: number

  /** @param hashed the part of the key that is the same in every table */
  constructor(
    readonly value: unknown,
    readonly key = primitiveText(value),
    hashed = key,
  ) {
    const { a, b } = textHashes(hashed)
    this.a = mix(a)
    this.b = mix(b)
  }

  get name(): string {
    return this.key
  }

  get sortedKey(): string {
    return this.key
  }
}

export const negativeZero = new Primitive(-0)
export const isTrue = new Primitive(true)
export const isFalse = new Primitive(false)
export const isNull = new Primitive(null)
export const isUndefined = new Primitive(undefined)
/** A missing index of an array, which `every` and `filter` skip. */
export const hole = new Primitive(undefined, 'hole')

/** The opaque constants and classes of one table. Those that share a name are numbered to keep them apart. */
export class Opaques {
  readonly #known = new Map<unknown, Canonical>()
  readonly #counts = new Map<string, number>()

  /** @param onNew called once for each new constant */
  constructor(readonly onNew: (constant: unknown) => void) {}

  of(constant: unknown): Canonical {
    const known = this.#known.get(constant)
    if (!known) this.onNew(constant)
    return known ?? this.#add(constant, opaqueName(constant) as string)
  }

  /** @param name name of the class */
  classOf(instance: object, name: string): Canonical {
    const prototype = Object.getPrototypeOf(instance)
    return this.#known.get(prototype) ?? this.#add(prototype, `class ${name}`)
  }

  #add(value: unknown, name: string): Canonical {
    const count = this.#counts.get(name) ?? 0
    const canonical = new Primitive(value, `<${JSON.stringify(name)}${count || ''}>`, name)
    this.#counts.set(name, count + 1)
    this.#known.set(value, canonical)
    return canonical
  }
}

/** An array, object, Map, Set or instance. */
export class Composite implements Canonical {
  #key: string | undefined
  #sortedKey: string | undefined

  constructor(
    readonly value: object,
    readonly levels: number,
    /** True if the order of keys and items is part of the value. */
    readonly isOrdered: boolean,
    readonly number: number,
    readonly a: number,
    readonly b: number,
    /** Next value with the same hash. */
    readonly next: Composite | undefined,
    readonly opaques: Opaques,
  ) {}

  get name(): string {
    return `#${this.number}`
  }

  get key(): string {
    if (this.#key !== undefined) return this.#key
    const key = textOf(this.value, this.isOrdered, this.opaques)
    if (key.length <= longestCachedText) this.#key = key
    return key
  }

  get sortedKey(): string {
    if (this.#sortedKey !== undefined) return this.#sortedKey
    const key = textOf(this.value, false, this.opaques)
    if (key.length <= longestCachedText) this.#sortedKey = key
    return key
  }
}

/** Initial hash of each kind of composite value. */
export const kinds = {
  array: 0x3c6ef372,
  map: 0x510e527f,
  set: 0x1f83d9ab,
  object: 0x5be0cd19,
  instance: 0x6a09e667,
} as const

/** Hash of a composite value, made from the hashes of its parts. */
export class Hash {
  constructor(
    public a: number,
    public b = ~a,
    /** Depth of the deepest part. */
    public levels = 0,
  ) {}

  /** Mixes in a part whose position matters, such as an array item. */
  take(part: Canonical): void {
    if (part.levels > this.levels) this.levels = part.levels
    this.a = imul(((this.a << 13) | (this.a >>> 19)) ^ part.a, 0x85ebca6b)
    this.b = imul(((this.b << 17) | (this.b >>> 15)) ^ part.b, 0xc2b2ae35)
  }

  /** Adds a part with a name. The order of such parts does not matter. */
  join(name: Canonical, part: Canonical): void {
    if (name.levels > this.levels) this.levels = name.levels
    if (part.levels > this.levels) this.levels = part.levels
    this.a = (this.a + mix(imul(name.a, 0x85ebca6b) ^ part.a)) | 0
    this.b = (this.b + mix(imul(name.b, 0xc2b2ae35) ^ part.b)) | 0
  }
}

/** Text of a canonical value. @param isOrdered true if the text depends on the order of keys and items */
function textOf(value: unknown, isOrdered: boolean, opaques: Opaques): string {
  if (typeof value === 'function' || typeof value === 'symbol') return opaques.of(value).key
  if (typeof value !== 'object' || value === null) return primitiveText(value)
  if (isOpaque(value)) return opaques.of(value).key
  const instance = instanceOf(value)
  const ofClass = instance ? opaques.classOf(value, instance.name).key : ''
  return ofClass + textOfObject(instance?.fields ?? value, isOrdered, opaques)
}

function primitiveText(value: unknown): string {
  switch (typeof value) {
    case 'string':
      return JSON.stringify(value)
    case 'boolean':
      return value ? 't' : 'f'
    case 'undefined':
      return 'u'
    case 'bigint':
      return `${value}n`
    case 'number':
      return Object.is(value, -0) ? '-0' : String(value)
  }
  return 'null'
}

function textOfObject(value: object, isOrdered: boolean, opaques: Opaques): string {
  const text = (part: unknown) => textOf(part, isOrdered, opaques)
  const joined = (parts: string[]) => (isOrdered ? parts : parts.sort()).join()
  if (Array.isArray(value)) return `[${Array.from(value, (item, at) => (at in value ? text(item) : hole.key)).join()}]`
  if (value instanceof Map) return `M[${joined(Array.from(entriesIn(value), ([k, v]) => `${text(k)}:${text(v)}`))}]`
  if (value instanceof Set) return `S[${joined(Array.from(itemsIn(value), text))}]`
  const names = isOrdered ? keysIn(value) : keysIn(value).sort()
  return `{${names.map((name) => `${JSON.stringify(name)}:${text(value[name as keyof typeof value])}`).join()}}`
}
