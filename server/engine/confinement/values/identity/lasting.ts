import type { Canonical } from '../canonical.js'
import { running } from '../running.js'

const none: readonly never[] = []

/**
 * Finds the user's constants that end up in states: an object returned by two runs was created by neither. This is
 * complete as long as each step runs twice, and saves small models the cost of V8's inspector (see constants.ts).
 */
export class LastingObjects {
  /** Number of objects that were found. */
  count = 0
  /** The run in which each object was met first; -1 if it needs no further attention. */
  readonly #runs = new WeakMap<object, number>()
  readonly #byRepresentative = new Map<unknown, object[]>()

  /** @param own objects that the engine gives to machines */
  constructor(own: readonly object[]) {
    for (const object of own) this.#runs.set(object, -1)
  }

  /** Records that an object has become a part of a state or a message. */
  note(object: object, { value }: Canonical): void {
    if (this.#runs.has(object)) this.noteAgain(object, value)
    else this.#runs.set(object, running.run)
  }

  /** Like {@link note}, but only for objects seen before, so that our own reused copies are not taken for constants. */
  noteAgain(object: object, representative: unknown): void {
    const first = this.#runs.get(object) ?? -1
    if (first < 0 || first === running.run) return
    this.#runs.set(object, -1)
    this.#byRepresentative.set(representative, [...this.equalTo(representative), object])
    this.count++
  }

  equalTo(representative: unknown): readonly object[] {
    return this.#byRepresentative.get(representative) ?? none
  }
}
