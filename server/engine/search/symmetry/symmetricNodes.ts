/** The symmetry group of a model: all permutations of the nodes within each symmetric role. */
import type { Model } from '../../semantics/index.js'
import { symmetricRoles } from '../reductions/refusal.js'
import { factorial } from './candidates.js'

/** A renaming of the nodes: maps each node's index to its new index. */
export type Permutation = readonly number[]

export class SymmetricNodes {
  /** Nodes of each symmetric role, in increasing order. */
  readonly classes: readonly (readonly number[])[]
  readonly roles: readonly string[]
  /** For each node, the index of its role in {@link classes}; -1 if the role is not symmetric. */
  readonly classOf: readonly number[]
  /** Swaps of adjacent nodes of a role. These swaps generate the whole symmetry group. */
  readonly generators: readonly Permutation[]
  /** A smaller set of generators: for each role, the swap of its first two nodes and the rotation of all its nodes. */
  readonly minimalGenerators: readonly Permutation[]
  /** Number of permutations in the symmetry group. */
  readonly size: number
  readonly #swapCache: (Permutation | undefined)[] = []

  /** @param wanted see {@link symmetricRoles} */
  constructor(
    readonly model: Model,
    wanted: true | readonly string[],
  ) {
    this.roles = symmetricRoles(model, wanted)
    this.classes = this.roles.map((role) => model.nodes.flatMap((node, number) => (node.role === role ? [number] : [])))
    this.size = this.classes.reduce((product, { length }) => product * factorial(length), 1)
    this.classOf = model.nodes.map((_, node) => this.classes.findIndex((nodes) => nodes.includes(node)))
    this.generators = this.classes.flatMap((nodes) =>
      nodes.slice(1).map((node, index) => this.exchange(nodes[index], node)),
    )
    this.minimalGenerators = this.classes.flatMap((nodes) => {
      const exchange = this.exchange(nodes[0], nodes[1])
      return nodes.length > 2 ? [exchange, this.#rotation(nodes)] : [exchange]
    })
  }

  exchange(a: number, b: number): Permutation {
    const { length } = this.model.nodes
    const pair = a < b ? a * length + b : b * length + a
    this.#swapCache[pair] ??= this.model.nodes.map((_, node) => (node === a ? b : node === b ? a : node))
    return this.#swapCache[pair]
  }

  /** Decomposes a permutation into swaps of adjacent nodes. */
  decomposeIntoSwaps(to: Permutation): readonly Permutation[] {
    const found: Permutation[] = []
    for (const nodes of this.classes) {
      const places = nodes.map((node) => to[node])
      // Bubble-sort `places`. Applied in reverse order, the swaps give the permutation.
      for (let sorted = false; !sorted;) {
        sorted = true
        for (let i = 1; i < nodes.length; i++) {
          const [a, b] = [places.indexOf(nodes[i - 1]), places.indexOf(nodes[i])]
          if (a < b) continue
          ;[places[a], places[b]] = [places[b], places[a]]
          found.unshift(this.exchange(nodes[i - 1], nodes[i]))
          sorted = false
        }
      }
    }
    return found
  }

  /** Permutation that rotates the nodes of a role by one place. */
  #rotation(nodes: readonly number[]): Permutation {
    const to = this.model.nodes.map((_, node) => node)
    for (const [place, node] of nodes.entries()) to[node] = nodes[(place + 1) % nodes.length]
    return to
  }
}

/** Nodes that a permutation renames. */
export const movedNodes = (to: Permutation): number[] => to.flatMap((other, node) => (other === node ? [] : [node]))

// Enumerates permutations modulo given sets of interchangeable nodes, whose internal order does not matter.

/**
 * Divides the nodes of each class into sets. Two nodes are in the same set if each part has both in the same cell, or
 * both in none.
 *
 * @param parts cells of one or two parts; each cell is a set of nodes as bits, see {@link RenamedParts}
 */
export function interchangeableSets({ classes }: SymmetricNodes, parts: readonly (readonly number[])[]): number[][][] {
  return classes.map((members) => {
    const sets = Map.groupBy(members, (node) => {
      let key = 0
      for (const cells of parts) key = cellCountBound * key + cells.findIndex((cell) => (cell & (1 << node)) !== 0) + 1
      return key
    })
    return [...sets.values()]
  })
}

/**
 * Visits one permutation for each way to distribute the sets of each class over the nodes of the class.
 *
 * @param visit receives the same array each time
 */
export function forEachArrangement(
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

/** Number of permutations that {@link forEachArrangement} visits: a product of multinomial coefficients. */
export function countArrangements(sets: readonly (readonly (readonly number[])[])[]): number {
  const ofClass = (all: readonly (readonly number[])[]) =>
    all.reduce((count, { length }) => count / factorial(length), factorial(all.flat().length))
  return Math.round(sets.reduce((count, all) => count * ofClass(all), 1))
}

/** Exceeds the number of cells (sets of interchangeable nodes) in any value, because there are at most 31 nodes. */
const cellCountBound = 64
