/**
 * Contexts and messages that are unlikely to recur. They are read-only and hashed like canonical values, and the
 * objects inside them are canonical. But neither they nor the numbers in their fields enter the table.
 */

import { type Canonical, Hash, type Hashed, kinds, Primitive } from './canonical.js'
import { isRecord } from './isSame.js'
import type { CanonicalValues } from './values.js'

type Fields = Record<string, unknown>

/** A list of keys. The lists form a tree, in which each one extends its parent by `name`. */
class Layout {
  readonly #children = new Map<string, Layout>()
  #latestChild: Layout | undefined
  #sorted: readonly Layout[] | undefined
  /** The latest value under the last key. Most steps leave most fields as they are. */
  part: Canonical
  readonly label: string

  constructor(
    readonly name: Canonical,
    readonly parent?: Layout,
  ) {
    this.part = name
    this.label = `${name.key}:`
  }

  with(name: string): Layout {
    if (this.#latestChild?.name.value === name) return this.#latestChild
    if (!this.#children.has(name)) this.#children.set(name, new Layout(new Primitive(name), this))
    return (this.#latestChild = this.#children.get(name)!)
  }

  /** This list and its beginnings, in the order of their last keys. */
  get sorted(): readonly Layout[] {
    if (this.#sorted) return this.#sorted
    const all: Layout[] = []
    for (let at: Layout = this; at.parent; at = at.parent) all.push(at)
    return (this.#sorted = all.sort((one, other) => (String(one.name.value) < String(other.name.value) ? -1 : 1)))
  }
}

export class Transients {
  readonly #empty = new Layout(new Primitive(''))

  /** @param values a table in which orders are part of the values */
  constructor(readonly values: CanonicalValues) {}

  /**
   * @param fresh a plain object that the engine has just made, without symbols as keys. It becomes the result's value.
   * @returns `undefined` if it holds something that is not plain, which `CanonicalValues.of` explains
   */
  adopt(fresh: object): Hashed | undefined {
    const hash = new Hash(kinds.object)
    return this.#read(fresh as Fields, hash) && { value: this.values.locked(fresh), a: hash.a, b: hash.b }
  }

  /** Adopts a copy of a message without `from`, and one with it. The fields are read only once. */
  adoptMessage(message: object, from: string): (Hashed & { readonly sent: object }) | undefined {
    // No spreads: V8 gives each result a hidden class of its own when it is frozen or extended.
    const sent = Object.assign({}, message) as Fields
    const hash = new Hash(kinds.object)
    const layout = this.#read(sent, hash)
    if (!layout) return undefined
    const received = Object.assign({}, sent)
    received.from = from
    hash.join(layout.with('from').name, this.values.partOf(received, from)!)
    return { value: this.values.locked(received), a: hash.a, b: hash.b, sent: this.values.locked(sent) }
  }

  /** Makes the parts of an object canonical, and notes them in its layout and in the hash. */
  #read(fields: Fields, hash: Hash): Layout | undefined {
    let layout = this.#empty
    for (const name in fields) {
      if (!hasOwn.call(fields, name)) return undefined
      const value = fields[name]
      layout = layout.with(name)
      if (!Object.is(value, layout.part.value)) {
        const part = typeof value === 'number' ? new Primitive(value) : this.values.partOf(fields, value)
        if (!part) return undefined
        if (!Object.is(part.value, value)) fields[name] = part.value
        layout.part = part
      }
      hash.join(layout.name, layout.part)
    }
    return layout
  }

  /** The `sortedKey` of an object whose parts are canonical. */
  sortedKeyOf(object: object): string {
    const layout = isRecord(object) && this.#read(object as Fields, new Hash(kinds.object))
    if (!layout) return this.values.of(object).sortedKey
    let text = ''
    for (const { label, part } of layout.sorted) text += (text && ',') + label + part.sortedKey
    return `{${text}}`
  }
}

/** Unlike `Object.hasOwn`, this costs nothing in a `for...in` loop. */
const hasOwn = Object.prototype.hasOwnProperty
