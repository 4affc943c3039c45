import { isObject, partsOf } from './parts.js'

/**
 * Counts how often each object occurs inside the context and the event of a step. Only what differs from the last step
 * is visited, so a long log costs little.
 */
export class ObjectCounts {
  /** Objects that occur more than once. */
  readonly repeated = new Set<object>()
  /** Number of objects for which `isSpecial` is true. */
  special = 0
  readonly #counts = new Map<object, number>()
  #context: object | undefined
  #event: object | undefined

  constructor(readonly isSpecial: (object: object) => boolean) {}

  take(context: object, event: object): void {
    if (context !== this.#context) this.#moveParts(this.#context, context)
    if (event !== this.#event) this.#moveParts(this.#event, event)
    this.#context = context
    this.#event = event
  }

  countOf(object: object): number {
    return this.#counts.get(object) ?? 0
  }

  /** Can one pair of equal objects be the same object while another is not? A special object has an equal constant. */
  hasMixedSharings(event: object): boolean {
    let pairs = this.special + this.countOf(event)
    for (const object of this.repeated) {
      pairs += this.countOf(object) - 1
      if (pairs > 1) break
    }
    return pairs > 1
  }

  #move(old: unknown, now: unknown): void {
    if (old === now) return
    if (isObject(now)) this.#add(now)
    else if (!isObject(old)) return
    if (isObject(old)) this.#remove(old)
    this.#moveParts(old, now)
  }

  #moveParts(old: unknown, now: unknown): void {
    const olds = partsOf(old)
    const parts = partsOf(now)
    const shared = Math.min(olds.length, parts.length)
    for (let i = 0; i < shared; i++) if (olds[i] !== parts[i]) this.#move(olds[i], parts[i])
    for (let i = shared; i < olds.length; i++) this.#move(olds[i], undefined)
    for (let i = shared; i < parts.length; i++) this.#move(undefined, parts[i])
  }

  #add(object: object): void {
    const count = this.countOf(object)
    this.#counts.set(object, count + 1)
    if (count === 1) this.repeated.add(object)
    if (count === 0 && this.isSpecial(object)) this.special++
  }

  #remove(object: object): void {
    const count = this.countOf(object)
    if (count > 1) this.#counts.set(object, count - 1)
    else this.#counts.delete(object)
    if (count === 2) this.repeated.delete(object)
    if (count === 1 && this.isSpecial(object)) this.special--
  }
}
