/**
 * Enumerates permutations of the nodes up to the order inside given sets of nodes. The nodes of one set may be
 * exchanged without effect, so that one order of them is enough.
 */

import { appendTo } from '../../../wire/collections.js'
import { factorial, type Permutation, type SymmetricNodes } from './symmetricNodes.js'

/**
 * Divides the nodes of each class into sets. Two nodes are in the same set if each part has both in the same cell, or
 * both in none.
 *
 * @param parts cells of one or two parts; each cell is a set of nodes as bits, see {@link RenamedParts}
 */
export function setsOf({ classes }: SymmetricNodes, parts: readonly (readonly number[])[]): number[][][] {
  return classes.map((members) => {
    const sets = new Map<number, number[]>()
    for (const node of members) {
      let key = 0
      for (const cells of parts) key = cellsAtMost * key + cells.findIndex((cell) => (cell & (1 << node)) !== 0) + 1
      appendTo(sets, key, node)
    }
    return [...sets.values()]
  })
}

/**
 * Visits one permutation for each way to distribute the sets of each class over the nodes of the class.
 *
 * @param visit receives the same array each time
 */
export function arrange(
  { classes, model }: SymmetricNodes,
  sets: readonly (readonly (readonly number[])[])[],
  visit: (to: Permutation) => void,
): void {
  const to = model.nodes.map((_, node) => node)
  const used = sets.map((ofClass) => ofClass.map(() => 0))
  const place = (index: number, at: number): void => {
    if (index === classes.length) {
      visit(to)
      return
    }
    if (at === classes[index].length) {
      place(index + 1, 0)
      return
    }
    for (let set = 0; set < sets[index].length; set++) {
      const nodes = sets[index][set]
      const next = used[index][set]
      if (next === nodes.length) continue
      to[nodes[next]] = classes[index][at]
      used[index][set]++
      place(index, at + 1)
      used[index][set]--
    }
  }
  place(0, 0)
}

/** Number of permutations that {@link arrange} visits. */
export function countArrangements(sets: readonly (readonly (readonly number[])[])[]): number {
  const ofClass = (all: readonly (readonly number[])[]) =>
    all.reduce((count, { length }) => count / factorial(length), factorial(all.flat().length))
  return Math.round(sets.reduce((count, all) => count * ofClass(all), 1))
}

/** Exceeds the number of cells (sets of interchangeable nodes) in any value, because there are at most 31 nodes. */
const cellsAtMost = 64
