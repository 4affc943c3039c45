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

/** One version of the durable keys. Equal versions are one object. */
export type Survivor = Pick<Canonical, 'name' | 'key' | 'value'>

/** Reads and saves the durable keys of contexts. */
export interface Medium<S extends Survivor> {
  isSame(key: string, one: object, other: object): boolean
  /** @param sources for each durable key, the context from which it comes */
  save(sources: readonly object[]): S
}

/** The storage of a node whose local states are interned. */
export function internedStorage(
  values: CanonicalValues,
  durable: readonly string[],
  torn: boolean,
  inPlace: InPlace | undefined,
): Storage {
  const medium: Medium<Canonical> = {
    isSame: (key, one, other) => values.of(one[key as never]).name === values.of(other[key as never]).name,
    save: (sources) =>
      savedWithAliases(Object.fromEntries(durable.map((key, at) => [key, sources[at][key as never]])), inPlace, values),
  }
  return new Storage(medium, durable, torn)
}

export class Storage<S extends Survivor = Canonical> {
  /** Has a step written several keys that a crash could tear apart? */
  hasTorn = false

  constructor(
    readonly medium: Medium<S>,
    readonly durable: readonly string[],
    /** True if a lost write may be torn: some of its keys have the new value, others the old one. */
    readonly torn: boolean,
  ) {}

  /** The durable keys of a context. */
  of(context: object): S {
    return this.medium.save(this.durable.map(() => context))
  }

  /**
   * Possible contents of the durable keys if the node crashes after a step.
   *
   * @param before possible contents if the node had crashed before the step
   * @param old context before the step
   * @param synced context at the last sync of the step; `undefined` if the step has none
   * @param context context after the step
   */
  after(before: readonly S[], old: object, synced: object | undefined, context: object): readonly S[] {
    const base = synced ?? old
    const all = new Map((synced ? [this.of(synced)] : before).map((survivors) => [survivors.name, survivors]))
    for (const survivors of this.#write(base, context)) all.set(survivors.name, survivors)
    return inOrder([...all.values()])
  }

  /** Possible contents of the durable keys after one write, if a crash may tear it. */
  #write(old: object, context: object): S[] {
    if (!this.torn) return [this.of(context)]
    const changed = this.durable.filter((key) => !this.medium.isSame(key, old, context))
    this.hasTorn ||= changed.length > 1
    return Array.from({ length: 2 ** changed.length }, (_, written) => {
      const isOld = (key: string) => changed.includes(key) && ((written >> changed.indexOf(key)) & 1) === 0
      return this.medium.save(this.durable.map((key) => (isOld(key) ? old : context)))
    })
  }
}

/** Sorts the possible contents of the durable keys after a crash, so that equal sets become equal lists. */
export const inOrder = <S extends Survivor>(survivors: S[]): readonly S[] =>
  survivors.sort((a, b) => (a.key < b.key ? -1 : 1))
