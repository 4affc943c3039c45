/**
 * Finds the members that a function reads in vain. Proxies are too slow for every state, so it runs on states that are put
 * together from the model's tables. Every kind of search has these.
 */
import { getOrMake } from '../../common/util/collections.js'
import { unlessThrown } from '../../common/util/errors.js'
import { writesOutside } from '../../engine/code/effects/reader.js'
import type { AnyFunction } from '../../engine/code/functions.js'
import { isObject } from '../../engine/code/objects.js'
import { mirror } from '../../engine/code/traps.js'
import { pure, tryBriefly } from '../../engine/confinement/index.js'
import { type Model, Views, withMessages } from '../../engine/semantics/index.js'

export interface FailedRead {
  /** The keys that lead to the object, without indices. */
  readonly path: readonly string[]
  readonly key: string
  /** Is the object the user's? It may have the key in another state. Our views always have the same. */
  readonly isData: boolean
  /** The keys that such objects do have. */
  readonly others: Set<string>
}

/** The most local states of a node, and messages, that are tried. */
const sampleSize = 48

/** The members of views that lead to the user's values. */
const dataKeys = ['context', 'message', 'value', 'children', 'output', 'error']

export function watchReads(model: Model, read: AnyFunction): FailedRead[] {
  const watcher = new Watcher()
  const tryAll = () => {
    const states = sampleStates(model).map((state) => watcher.watch(state, []))
    // A property of steps gets two states and an action.
    for (const [index, state] of states.entries())
      unlessThrown(() => Reflect.apply(read, undefined, [state, states[index + 1] ?? state, { type: 'timer' }]))
  }
  // A function that writes would remember states that no run has.
  if (!writesOutside(read)) pure(() => tryBriefly(tryAll))
  return watcher.failed
}

/** The nodes advance together in the first half, and apart in the second. All messages are in flight. */
export function sampleStates(model: Model): object[] {
  const { nodes, localStates, envelopes, environment, width } = model
  const views = new Views(model)
  const byNode = nodes.map((): number[] => [])
  for (const [local, { node }] of localStates.all.entries()) byNode[node].push(local)
  const count = Math.min(sampleSize, Math.max(...byNode.map(({ length }) => length)))
  const messages = envelopes.all
    .filter((_, index, { length }) => index % Math.ceil(length / sampleSize) === 0)
    .map(({ from, to, sent }) => ({ from: nodes[from].id, to: nodes[to].id, message: sent }))
  return Array.from({ length: 2 * count }, (_, index) => {
    const configuration = new Int32Array(width).fill(environment.initial)
    for (const [node, locals] of byNode.entries()) {
      const place = (index < count ? index : index * (node + 1) + node) % count
      configuration[node] = locals[Math.floor((place * locals.length) / count)]
    }
    return withMessages(views.of(configuration, new Int32Array(nodes.length)), () => messages)
  })
}

class Watcher {
  /** Each object has one proxy, so that `===` and `has` work. */
  readonly #proxies = new Map<object, object>()
  readonly #failed = new Map<string, FailedRead>()
  /** Roles share helpers, so a read counts by its last two keys. */
  readonly #succeeded = new Set<string>()

  get failed(): FailedRead[] {
    return [...this.#failed].flatMap(([id, read]) => (this.#succeeded.has(id) ? [] : read))
  }

  watch<T>(value: T, path: readonly string[]): T {
    if (!isObject(value) || typeof value === 'function') return value
    return getOrMake(this.#proxies, value, () => this.#proxy(value, path)) as T
  }

  #proxy(object: object, path: readonly string[]): object {
    const inside = (item: unknown) => this.watch(item, path)
    // The methods of a collection bypass its proxy, so it is copied with watched items.
    const copy =
      object instanceof Map
        ? new Map([...object].map(([key, item]) => [inside(key), inside(item)]))
        : object instanceof Set && new Set([...object].map(inside))
    const get = (key: string | symbol): unknown => {
      const value = Reflect.get(copy || object, key)
      const isIndex = typeof key === 'symbol' || /^-?\d/.test(key)
      if (typeof key === 'string' && !(isIndex && Array.isArray(object))) this.#note(object, path, key)
      if (isIndex) return copy ? value?.bind?.(copy) : inside(value)
      return copy && typeof value === 'function' ? value.bind(copy) : this.watch(value, [...path, key])
    }
    return mirror(() => object, get)
  }

  #note(object: object, path: readonly string[], key: string): void {
    const id = `${path.at(-1)} ${key}`
    if (key in object) return void this.#succeeded.add(id)
    const isData = path.some((each) => dataKeys.includes(each))
    const { others } = getOrMake(this.#failed, id, () => ({ path, key, isData, others: new Set<string>() }))
    for (const other of Object.keys(object)) others.add(other)
  }
}
