/** Explicitly synced storage: what a crash may leave of the durable keys. The rules are at `sync` in the library. */
import type { Canonical } from '../../confinement/values/canonical.js'
import type { InPlace } from '../../confinement/values/inPlace/inPlace.js'
import type { CanonicalValues } from '../../confinement/values/values.js'
import { savedWithAliases } from './durableAliases.js'

/** A moment in a step: a `sync()`, or the end of a macrostep. */
export interface SavePoint {
  readonly context: object
  readonly isSync: boolean
  /** Numbers of the step's messages and observations so far. */
  readonly sent: number
  readonly observed: number
}

export class Storage {
  /** Has a step written several keys that a crash could tear apart? */
  hasTorn = false

  constructor(
    readonly values: CanonicalValues,
    readonly durable: readonly string[],
    /** True if a lost write may be torn: some of its keys have the new value, others the old one. */
    readonly torn: boolean,
    readonly inPlace: InPlace | undefined,
  ) {}

  /** The durable keys of a context. */
  of(context: object): Canonical {
    return this.#pick(context, context, () => false)
  }

  /**
   * Possible contents of the durable keys if the node crashes after a step.
   *
   * @param before possible contents if the node had crashed before the step
   * @param old context before the step
   * @param synced context at the last sync of the step; `undefined` if the step has none
   * @param context context after the step
   */
  after(before: readonly Canonical[], old: object, synced: object | undefined, context: object): readonly Canonical[] {
    const base = synced ?? old
    const all = new Map((synced ? [this.of(synced)] : before).map((survivors) => [survivors.name, survivors]))
    for (const survivors of this.#write(base, context)) all.set(survivors.name, survivors)
    return inOrder([...all.values()])
  }

  /** Possible contents of the durable keys after one write, if a crash may tear it. */
  #write(old: object, context: object): Canonical[] {
    if (!this.torn) return [this.of(context)]
    const part = (of: object, key: string) => this.values.of((of as Record<string, unknown>)[key]).name
    const changed = this.durable.filter((key) => part(old, key) !== part(context, key))
    this.hasTorn ||= changed.length > 1
    return Array.from({ length: 2 ** changed.length }, (_, written) =>
      this.#pick(context, old, (key) => changed.includes(key) && ((written >> changed.indexOf(key)) & 1) === 0),
    )
  }

  /** @param isOld true for the keys that keep their old value */
  #pick(context: object, old: object, isOld: (key: string) => boolean): Canonical {
    const value = (key: string) => ((isOld(key) ? old : context) as Record<string, unknown>)[key]
    return savedWithAliases(Object.fromEntries(this.durable.map((key) => [key, value(key)])), this.inPlace, this.values)
  }
}

/** Sorts the possible contents of the durable keys after a crash, so that equal sets become equal lists. */
export const inOrder = (survivors: Canonical[]): readonly Canonical[] =>
  survivors.sort((a, b) => (a.key < b.key ? -1 : 1))
