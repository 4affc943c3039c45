import type { Canonical } from '../canonical.js'

let run = 0

/** Notes that the functions of a machine begin to run. */
export function nextRun(): void {
  run++
}

export const currentRun = (): number => run

const none: readonly never[] = []

/**
 * Finds the constants that get into states: an object that comes out of two runs was made by neither. It finds all of them
 * as long as each step runs twice, and spares small models the time that the inspector takes (see constants.ts).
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

  /** Notes that an object has become a part of a state or a message. */
  note(object: object, { value }: Canonical): void {
    if (this.#runs.has(object)) this.noteAgain(object, value)
    else this.#runs.set(object, run)
  }

  /** As {@link note}, but only for an object that is known. So the copies of a second run, which last too, do not count. */
  noteAgain(object: object, representative: unknown): void {
    const first = this.#runs.get(object) ?? -1
    if (first < 0 || first === run) return
    this.#runs.set(object, -1)
    this.#byRepresentative.set(representative, [...this.equalTo(representative), object])
    this.count++
  }

  equalTo(representative: unknown): readonly object[] {
    return this.#byRepresentative.get(representative) ?? none
  }
}
