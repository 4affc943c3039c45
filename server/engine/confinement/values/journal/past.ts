/** Reads data as it was at an earlier moment of its journal. Nothing is copied that has not changed. */
import { bisect, getOrMake } from '../../../../common/util/collections.js'
import { copyOf } from '../inPlace/copies.js'
import { absent, isKeyed, keysOf, overwrite, put, valueAt } from './slots.js'
import { type Change, proxyOf, type Watched, type Write, watchedOf } from './watched.js'

/** Index of the first change after a moment. */
export const firstSince = ({ changes }: Watched, moment: number): number =>
  bisect(0, changes.length, (place) => changes[place].at > moment)

const changesSince = (watched: Watched, moment: number): Change[] => watched.changes.slice(firstSince(watched, moment))

export const writesSince = (watched: Watched, moment: number): Write[] =>
  changesSince(watched, moment).filter((change) => 'key' in change)

/** The contents at a moment are those of `base`, without these writes. */
function undoingOf(watched: Watched, moment: number): { readonly base: object; readonly writes: readonly Write[] } {
  // An object has Overwritings only in the step that makes it, so they come before all Writes.
  const first = changesSince(watched, moment).find((change) => 'contents' in change)
  return first ? { base: first.contents, writes: [] } : { base: watched.object, writes: writesSince(watched, moment) }
}

/** A copy of one level of an object, as it was at a moment. */
export function contentsAt(watched: Watched, moment: number): object {
  const { base, writes } = undoingOf(watched, moment)
  const copy = copyOf(base, (part) => part)
  const deleted = new Map<unknown, number>()
  for (const { key, old, rank } of writes.toReversed()) {
    put(copy, key, old)
    if (rank !== undefined) deleted.set(key, rank)
  }
  const rankOf = (key: unknown) => deleted.get(key) ?? watched.ranks!.get(key)!
  if (deleted.size > 0)
    overwrite(
      copy,
      copy,
      keysOf(copy).sort((one, other) => rankOf(one) - rankOf(other)),
    )
  return copy
}

/** Read-only views of data at a moment. They are valid until the next write. */
export class Past {
  readonly #views = new Map<Watched, object>()

  constructor(readonly moment: number) {}

  /** An object in which nothing has changed is its own view. */
  readonly of = <T>(value: T): T => {
    const watched = watchedOf(value)
    if (!watched || watched.changedAt <= this.moment) return proxyOf(value)
    return getOrMake(this.#views, watched, () => this.#viewOf(watched)) as T
  }

  #copyOf(watched: Watched): object {
    return copyOf(contentsAt(watched, this.moment), this.of)
  }

  /** A field or an item costs the same however many there are. Only listing them needs a copy. */
  #viewOf(watched: Watched): object {
    if (isKeyed(watched.object)) return this.#copyOf(watched)
    const { base, writes } = undoingOf(watched, this.moment)
    const olds = new Map(writes.toReversed().map(({ key, old }) => [key, old]))
    const ownValue = (key: string | symbol) => (olds.has(key) ? olds.get(key) : valueAt(base, key))
    const empty: object = Array.isArray(base) ? [] : Object.create(Object.getPrototypeOf(base))
    let copy: object | undefined
    // A Proxy may describe only what its target has.
    const filled = () =>
      (copy ??= Object.defineProperties(empty, Object.getOwnPropertyDescriptors(this.#copyOf(watched))))
    return new Proxy(empty, {
      get: (_, key, view) => (ownValue(key) === absent ? Reflect.get(empty, key, view) : this.of(ownValue(key))),
      has: (_, key) => ownValue(key) !== absent || key in empty,
      ownKeys: () => Reflect.ownKeys(filled()),
      getOwnPropertyDescriptor: (_, key) => Reflect.getOwnPropertyDescriptor(filled(), key),
      defineProperty: () => false,
      deleteProperty: () => false,
    })
  }
}
