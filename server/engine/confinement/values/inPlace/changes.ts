/**
 * The one walk over a node's data after a step on copies. It finds the objects that are held twice, the getters, and
 * the copies that the step has not changed. Those need not be interned again.
 */
import { isPlainObject, untrapped } from '../../../code/objects.js'
import { hasItems, partsOf } from '../identity/parts.js'
import { getterIn } from '../losses.js'
import { unchangedMembers } from '../memberLists.js'
import { hasSymbolKeys, keysIn } from '../orders.js'
import { addDeeply, forEachObjectIn, isCopiable, type Slot } from './copies.js'
import type { Draft } from './drafts.js'
import { shallowCopyOf, valueAt } from './places.js'

/**
 * Makes exceptions: an object may be `fixed`, or count as `separate` from all others.
 * @param top the field of the whole value in which the object lies
 * @param isCopy was the object copied for this step?
 */
export type Treatment = (object: object, top: Slot, isCopy: boolean) => 'fixed' | 'separate' | undefined

interface Entry {
  /** `undefined` if the step has made the object. */
  readonly original: object | undefined
  readonly draft: Draft | undefined
  isVisited: boolean
  isUnchanged: boolean
}

export class Changes {
  /** The objects that occur more than once. */
  readonly shared = new Set<object>()
  /** The objects that no step may change, with all that they hold. */
  readonly fixed = new Set<object>()
  readonly sets: Set<unknown>[] = []
  /** The key of a getter, which a copy turns into a constant. */
  getter: string | undefined
  readonly #entries = new Map<object, Entry>()
  #treatmentOf!: Treatment
  #top: Slot = 0

  /** Call this before the step, for each object that it gets. */
  noteCopy(copy: object, original: object, draft?: Draft): void {
    this.#entries.set(copy, { original, draft, isVisited: false, isUnchanged: false })
  }

  has(object: object): boolean {
    return this.#entries.has(object)
  }

  /** The object that a copy was made from, if {@link findIn} has found the two equal. */
  originalOf(copy: object): object | undefined {
    const entry = this.#entries.get(copy)
    entry?.draft?.readWhole()
    return entry?.isUnchanged ? entry.original : undefined
  }

  /** What a draft stands for, with the parts that the step has not used. It is good only for interning. */
  contentsOf<T>(value: T): T {
    const { draft, isUnchanged } = (typeof value === 'object' && this.#entries.get(value as object)) || {}
    if (!draft) return value
    if (isUnchanged || draft.copy) return (isUnchanged ? draft.original : draft.copy) as T
    const contents = shallowCopyOf(draft.original)
    for (const [key, part] of draft.parts!) contents[key] = this.contentsOf(part)
    return contents as T
  }

  /** Call this once, after the step. */
  findIn(data: object, treatmentOf: Treatment): this {
    this.#treatmentOf = treatmentOf
    for (const top in data) {
      this.#top = top
      this.#restored(data[top as never])
    }
    return this
  }

  /** Visits a value. @returns its original if it is an unchanged copy, or else the value itself */
  #restored(value: unknown): unknown {
    if (typeof value !== 'object' || value === null) return value
    let entry = this.#entries.get(value)
    if (entry?.isVisited) this.shared.add(value)
    else if (entry?.draft) {
      entry.isVisited = true
      entry.isUnchanged = this.#visitDraft(entry.draft)
    } else if (entry || isCopiable(value)) {
      const treatment = this.#treatmentOf(value, this.#top, entry !== undefined)
      if (treatment) this.getter ??= getterIn(value)
      if (treatment === 'separate') return value
      entry ??= { original: undefined, draft: undefined, isVisited: true, isUnchanged: false }
      if (!entry.original) this.#entries.set(value, entry)
      entry.isVisited = true
      if (treatment === 'fixed') addDeeply(this.fixed, value)
      else entry.isUnchanged = this.#visitParts(value, entry.original)
    }
    return entry?.isUnchanged ? entry.original : value
  }

  #visitDraft({ original, parts, copy }: Draft): boolean {
    if (copy) return this.#visitParts(copy, original)
    let isSame = true
    for (const [key, part] of parts ?? []) isSame = Object.is(this.#restored(part), valueAt(original, key)) && isSame
    return isSame
  }

  /** @returns whether the object equals its original, in all that interning would keep or refuse */
  #visitParts(object: object, original: object | undefined): boolean {
    if (hasItems(object)) return this.#visitItems(object, original)
    if (isPlainObject(object)) return this.#visitFields(object, original && untrapped(original))
    forEachObjectIn(object, (part) => this.#restored(part))
    return false
  }

  #visitItems(collection: object, original: object | undefined): boolean {
    const [items, before] = [partsOf(collection), original && partsOf(original)]
    if (collection instanceof Set) this.sets.push(collection)
    let isSame = before?.length === items.length
    for (let at = 0; at < items.length; at++) {
      const item = this.#restored(items[at])
      // A hole counts as a change, so that it cannot make up for a property beside the items.
      isSame &&= Object.is(item, before![at]) && (item !== undefined || (at in items && at in before!))
    }
    if (!isSame || Object.getPrototypeOf(collection) !== Object.getPrototypeOf(original)) return false
    const fields = Array.isArray(collection) ? items.length : 0
    return unchangedMembers(collection) !== undefined || Object.values(collection).length === fields
  }

  #visitFields(object: object, original: object | undefined): boolean {
    const [keys, before] = [keysIn(object), original && keysIn(original)]
    let isSame = before?.length === keys.length
    for (let at = 0; at < keys.length; at++) {
      const key = keys[at]
      const { value, get } = Object.getOwnPropertyDescriptor(object, key)!
      if (get) this.getter ??= key
      const field = this.#restored(get ? object[key as never] : value)
      isSame &&= key === before![at] && Object.is(field, original![key as never])
    }
    return isSame && !hasSymbolKeys(object)
  }
}
