/**
 * A context often holds the same object twice: `current` is an item of `queue`. Then `===` is also right in a model. So
 * steps are tracked to learn whether equal objects in a machine's contexts have always been aliases.
 */
import type { Canonical } from '../canonical.js'
import { keysIn } from '../orders.js'
import { running } from '../running.js'

/** Sharings that are tried for one machine and one type of event. Five equal objects have 52; each takes 0.1 ms. */
const maxSharings = 150

/** Aliasing facts that hold for all contexts of one machine so far. */
export class Aliases {
  /** False once a step was not watched. Then nothing is known. */
  isComplete = true
  /** Kinds of objects for which some context held two equal but possibly distinct instances. */
  readonly #mixed = new Set<string>()
  /** Kinds of objects that some step has put in a second place. */
  readonly #shared = new Set<string>()
  /** Kinds whose aliasing a step relied on, each with the error to throw if that turns out to be wrong. */
  readonly #relied = new Map<string, Error>()
  /** Number of sharings seen, by the type of the event: see `sharingsOf`. */
  readonly #sharings = new Map<unknown, number>()

  /** Has every sharing of every step on such an event been tried? */
  triesSharings(event: object): boolean {
    return (this.#sharings.get(typeOf(event)) ?? 0) <= maxSharings
  }

  countSharing(event: object): void {
    this.#sharings.set(typeOf(event), (this.#sharings.get(typeOf(event)) ?? 0) + 1)
  }

  get isReliedOn(): boolean {
    return this.#relied.size > 0
  }

  /** Are all occurrences of this object in a context aliases of one instance? */
  isOne(object: object): boolean {
    return this.isComplete && !this.#mixed.has(kindOf(object))
  }

  /** Have the watched steps made equal objects of this kind, and never put one in a second place? */
  areSeparate(object: object): boolean {
    const kind = kindOf(object)
    return this.#mixed.has(kind) && !this.#shared.has(kind)
  }

  share(object: object): void {
    this.#shared.add(kindOf(object))
  }

  /** Records that a step is right only as long as {@link isOne} is true for the objects. */
  relyOn(objects: readonly object[], fault: () => Error): void {
    const kinds = objects.map(kindOf).filter((kind) => !this.#relied.has(kind))
    if (kinds.length === 0) return
    const error = fault()
    for (const kind of kinds) this.#relied.set(kind, error)
  }

  /** Records that a context holds two equal but distinct objects. @throws if a step relied on their being aliases */
  mix(object: object): void {
    const kind = kindOf(object)
    this.#mixed.add(kind)
    if (this.#relied.has(kind)) throw this.#relied.get(kind)
  }
}

const typeOf = (event: { type?: string }): string | undefined => event.type

/** Objects are grouped by their keys, because with symmetry one value stands for many. */
function kindOf(object: object): string {
  if (Array.isArray(object)) return '[]'
  return object instanceof Set ? 'Set' : object instanceof Map ? 'Map' : `{${keysIn(object).sort()}}`
}

/** Counts the equal objects that one step has made. */
export class NewObjects {
  /** Number of steps so far. */
  steps = 0
  /** True if a step has relied on aliases, so that all steps must be watched. */
  isNeeded = false
  /**
   * For each canonical value: the instances that the latest run created, and the highest count in any run of the step.
   */
  readonly #made = new Map<unknown, { run: number; objects: Set<object>; most: number }>()

  note(object: object, { value }: Canonical): void {
    const run = running.run
    const known = this.#made.get(value)
    const objects = (known?.run === run ? known.objects : new Set<object>()).add(object)
    this.#made.set(value, { run, objects, most: Math.max(known?.most ?? 0, objects.size) })
  }

  countOf(representative: object): number {
    return this.#made.get(representative)?.most ?? 0
  }

  /** Begins the next step. */
  clear(): void {
    this.#made.clear()
  }
}

const none: readonly never[] = []

/**
 * Finds the user's constants that end up in states: an object returned by two runs was created by neither. This is
 * complete as long as each step runs twice, and saves small models the cost of V8's inspector (see constants.ts).
 */
export class LastingObjects {
  /** Number of objects that were found. */
  count = 0
  /** The run in which each object was first seen; -1 if it needs no further attention. */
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
