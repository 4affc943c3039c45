/** Operations on maps and lists that Node.js 22 lacks. */

/** The value of a key in a `Map` or a `WeakMap`. If there is none, it is made and stored. */
export function getOrMake<K, V>(
  map: { get(key: K): V | undefined; set(key: K, value: V): unknown },
  key: NoInfer<K>,
  make: () => NoInfer<V>,
): NoInfer<V> {
  let value = map.get(key)
  if (value === undefined) map.set(key, (value = make()))
  return value
}

/** Appends an item, but replaces an empty list. V8 would make room for 17 items, and most lists keep one. */
export function withLast<T>(list: T[], item: T): T[] {
  if (list.length === 0) return [item]
  list.push(item)
  return list
}

/** The number of a key. A new key gets the next one, from 0. */
export function numberIn<K>(numbers: Map<K, number>, key: K): number {
  let number = numbers.get(key)
  if (number === undefined) numbers.set(key, (number = numbers.size))
  return number
}

/** Adds an item to the list of a key, in place. */
export function appendTo<K, T>(lists: Map<K, T[]>, key: K, item: NoInfer<T>): void {
  const list = lists.get(key)
  if (list) list.push(item)
  else lists.set(key, [item])
}

/** The last item with each key, in the order in which the keys first occur. By default, the key is the item's JSON. */
export function distinctBy<T>(items: readonly T[], keyOf: (item: T) => unknown = JSON.stringify): T[] {
  return [...new Map(items.map((item) => [keyOf(item), item])).values()]
}

/** Counts a key once more. @returns its count */
export function countIn<K>(counts: Map<K, number>, key: K): number {
  const count = (counts.get(key) ?? 0) + 1
  counts.set(key, count)
  return count
}

/** The first result that is not `undefined`. Later items are not tried. */
export function firstResult<T, R>(items: Iterable<T>, resultOf: (item: T) => R | undefined): R | undefined {
  for (const item of items) {
    const result = resultOf(item)
    if (result !== undefined) return result
  }
  return undefined
}

/** The links of a chain, from the first to the given one. */
export function chainTo<T extends { readonly before?: T | undefined }>(last: T): T[] {
  const links: T[] = []
  for (let at: T | undefined = last; at; at = at.before) links.push(at)
  return links.reverse()
}

/** Runs a generator to its end, without pauses. */
export function runToEnd<T>(work: Iterator<unknown, T>): T {
  for (;;) {
    const { done, value } = work.next()
    if (done) return value
  }
}

export function sumOf<T>(items: Iterable<T>, amountOf: (item: T) => number): number {
  let sum = 0
  for (const item of items) sum += amountOf(item)
  return sum
}

/**
 * Binary search for the first integer in [low, high) that passes a test; `high` if none does.
 * All integers after one that passes must pass, too.
 */
export function bisect(low: number, high: number, passes: (index: number) => boolean): number {
  while (low < high) {
    const middle = (low + high) >> 1
    if (passes(middle)) high = middle
    else low = middle + 1
  }
  return low
}

/** For sorted lists, this is the inclusion of multisets. */
export function isSubsequence<T extends string | number>(part: readonly T[], whole: readonly T[]): boolean {
  let found = 0
  for (const item of whole) if (found < part.length && part[found] === item) found++
  return found === part.length
}

/** Aligns two lists by a longest common subsequence. Yields, for each row, which list has an item in it. */
export function* aligned(left: readonly string[], right: readonly string[]): Generator<'left' | 'right' | 'both'> {
  const width = right.length + 1
  const lengths = new Uint16Array((left.length + 1) * width)
  const longestFrom = (i: number, j: number) => lengths[i * width + j]
  for (let i = left.length - 1; i >= 0; i--) {
    for (let j = right.length - 1; j >= 0; j--) {
      lengths[i * width + j] =
        left[i] === right[j] ? 1 + longestFrom(i + 1, j + 1) : Math.max(longestFrom(i + 1, j), longestFrom(i, j + 1))
    }
  }
  for (let i = 0, j = 0; i < left.length || j < right.length;) {
    const skipsLeft = j === right.length || (i < left.length && longestFrom(i + 1, j) >= longestFrom(i, j + 1))
    const side = left[i] === right[j] ? 'both' : skipsLeft ? 'left' : 'right'
    if (side !== 'right') i++
    if (side !== 'left') j++
    yield side
  }
}
