/**
 * Sorts entries so that each one comes after its causes. Entries without such a relation keep the order of the file.
 */

/**
 * @param count number of entries, in the order of the file
 * @param causesOf entries that must come before an entry
 * @returns the entries in their new order; `undefined` if the causes form a cycle
 */
export function causalOrder(count: number, causesOf: (entry: number) => readonly number[]): number[] | undefined {
  const order: number[] = []
  /** Depth-first marks: 0 unvisited, 1 waiting for its causes, 2 added to `order`. */
  const state = new Uint8Array(count)
  for (let entry = 0; entry < count; entry++) {
    const waiting = [entry]
    for (let at = waiting.at(-1); at !== undefined; at = waiting.at(-1)) {
      if (state[at] === 2) {
        waiting.pop()
        continue
      }
      const missing = causesOf(at).filter((cause) => state[cause] !== 2)
      if (missing.length === 0) {
        state[at] = 2
        order.push(at)
        waiting.pop()
      } else if (state[at] === 1) return undefined
      else {
        state[at] = 1
        waiting.push(...missing)
      }
    }
  }
  return order
}

/**
 * The maximal entries: those that precede none of the others.
 *
 * @param isBefore whether the first entry comes before the second
 * @param placeOf position of each entry in an order that agrees with `isBefore`
 */
export function latest(
  entries: readonly number[],
  isBefore: (one: number, other: number) => boolean,
  placeOf: ReadonlyMap<number, number>,
): number[] {
  const found: number[] = []
  // Go from last to first. By transitivity, it is enough to compare each entry with the maximal ones found so far.
  for (const entry of entries.toSorted((a, b) => placeOf.get(b)! - placeOf.get(a)!))
    if (!found.some((other) => isBefore(entry, other))) found.push(entry)
  return found
}
