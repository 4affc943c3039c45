import { pure } from '../../engine/confinement/index.js'

/** Number of items between two yields. Putting up the guard of `pure` costs more than visiting a state. */
const batchSize = 64

/** Visits items under the guard against effects, until `visit` returns `false`. Yields often. */
export function* inBatches<T>(items: Iterable<T>, visit: (item: T) => boolean): Generator<void, void> {
  const iterator = items[Symbol.iterator]()
  const visitBatch = (): boolean => {
    for (let left = batchSize; left > 0; left--) {
      const next = iterator.next()
      if (next.done || !visit(next.value)) return false
    }
    return true
  }
  while (pure(visitBatch)) yield
}
