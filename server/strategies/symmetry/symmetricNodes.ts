/** Nodes that can be exchanged with each other: the nodes of each symmetric role. */
import type { Faults, Protocol } from '../../../protocols/model/index.js'
import { groupBy } from '../../common/wire/collections.js'
import { ReductionRefused } from '../../engine/search/reductions/refusal.js'
import type { Model } from '../../engine/semantics/index.js'

/** Renaming of the nodes: for each node, the number of the node to which it is renamed. */
export type Permutation = readonly number[]

/** Largest number of nodes, because sets of nodes are stored as the bits of an integer. */
const mostNodes = 31

export class SymmetricNodes {
  /** Nodes of each symmetric role, in increasing order. */
  readonly classes: readonly (readonly number[])[]
  readonly roles: readonly string[]
  /** Index of each node's class; -1 if its role is not symmetric. */
  readonly classOf: readonly number[]
  /** Exchanges of neighbours in a class. They generate every permutation. */
  readonly generators: readonly Permutation[]
  /**
   * Smallest set that generates every permutation: for each class, the exchange of its first two nodes and the rotation
   * of all its nodes.
   */
  readonly fewest: readonly Permutation[]
  /** Number of permutations. */
  readonly size: number
  readonly #exchanges: (Permutation | undefined)[] = []

  /**
   * @param wanted names of the symmetric roles; `true` for all roles with several nodes
   * @throws ReductionRefused if the protocol's faults name single nodes of a role, if no wanted role has several nodes,
   * or if there are too many nodes
   */
  constructor(
    readonly model: Model,
    wanted: true | readonly string[],
  ) {
    const all = [...new Set(model.nodes.map(({ role }) => role))]
    const members = (role: string) => model.nodes.flatMap((node, number) => (node.role === role ? [number] : []))
    for (const role of wanted === true ? [] : wanted) {
      if (!all.includes(role)) refuse(`there is no role "${role}"; the roles are ${all.join(', ')}.`)
      if (members(role).length < 2) refuse(`the role "${role}" has only one node.`)
    }
    this.roles = (wanted === true ? all : all.filter((role) => wanted.includes(role))).filter(
      (role) => members(role).length > 1,
    )
    if (this.roles.length === 0) refuse('no role has more than one node.')
    if (model.nodes.length > mostNodes) refuse(`it works with at most ${mostNodes} nodes.`)
    this.classes = this.roles.map(members)
    this.size = this.classes.reduce((product, { length }) => product * factorial(length), 1)
    this.classOf = model.nodes.map((_, node) => this.classes.findIndex((nodes) => nodes.includes(node)))
    this.generators = this.classes.flatMap((nodes) =>
      nodes.slice(1).map((node, index) => this.exchange(nodes[index], node)),
    )
    this.fewest = this.classes.flatMap((nodes) => {
      const exchange = this.exchange(nodes[0], nodes[1])
      return nodes.length > 2 ? [exchange, this.#turn(nodes)] : [exchange]
    })
    this.#refuseUnknown()
  }

  /** Permutation that exchanges two nodes. */
  exchange(a: number, b: number): Permutation {
    const { length } = this.model.nodes
    const pair = a < b ? a * length + b : b * length + a
    this.#exchanges[pair] ??= this.model.nodes.map((_, node) => (node === a ? b : node === b ? a : node))
    return this.#exchanges[pair]
  }

  /** Sequence of exchanges of neighbours that gives a permutation. */
  exchangesOf(to: Permutation): readonly Permutation[] {
    const found: Permutation[] = []
    for (const nodes of this.classes) {
      const places = nodes.map((node) => to[node])
      // Sorts `places` by exchanges. In reverse order, these exchanges give the permutation.
      for (let sorted = false; !sorted; ) {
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

  /** Permutation that renames each node of a class to the next one. */
  #turn(nodes: readonly number[]): Permutation {
    const to = this.model.nodes.map((_, node) => node)
    for (const [place, node] of nodes.entries()) to[node] = nodes[(place + 1) % nodes.length]
    return to
  }

  #refuseUnknown(): void {
    const { faults, network, membership } = this.model.protocol
    const ids = this.classes.flat().map((node) => this.model.nodes[node].id)
    const refuseNamed = (option: string, names: readonly unknown[] = []) => {
      const named = names.find((name) => ids.includes(name as never))
      if (named) refuse(`${option} names ${named}, so it differs from the others of its role.`)
    }
    const { crash, partition, storage, clockSkew, byzantine } = faults
    // A fault belongs here only if a renaming covers all that it stores about nodes.
    const renamed = { crash, partition, storage, clockSkew, byzantine } satisfies Record<keyof Faults, unknown>
    const groups = { faults: renamed, membership: { join: membership?.join, leave: membership?.leave } }
    for (const [group, options] of Object.entries(groups)) {
      for (const [name, option] of Object.entries<{ nodes?: readonly string[] } | undefined>(options))
        refuseNamed(`${group}.${name}.nodes`, option?.nodes)
    }
    const linked = network.links?.flatMap(({ from, to }) => [from, to])
    refuseNamed('network.connections.between', network.connections?.between?.flat())
    refuseNamed('network.connections.overlap', [network.connections?.overlap].flat())
    refuseNamed('network.links', linked)
  }
}

/** Nodes that a permutation renames. */
export const moved = (to: Permutation): number[] => to.flatMap((other, node) => (other === node ? [] : [node]))

function refuse(why: string): never {
  throw new ReductionRefused('symmetry', why)
}

export const factorial = (n: number): number => (n < 2 ? 1 : n * factorial(n - 1))

/** Roles with several nodes. */
export const severalOf = ({ nodes }: Protocol): string[] =>
  Object.entries(nodes).flatMap(([role, { count = 1 }]) => (count > 1 ? [role] : []))

// Enumerates permutations of the nodes up to the order inside given sets of nodes. The nodes of one set may be
// exchanged without effect, so that one order of them is enough.

/**
 * Divides the nodes of each class into sets. Two nodes are in the same set if each part has both in the same cell, or
 * both in none.
 *
 * @param parts cells of one or two parts; each cell is a set of nodes as bits, see {@link RenamedParts}
 */
export function setsOf({ classes }: SymmetricNodes, parts: readonly (readonly number[])[]): number[][][] {
  return classes.map((members) => {
    const sets = groupBy(members, (node) => {
      let key = 0
      for (const cells of parts) key = cellsAtMost * key + cells.findIndex((cell) => (cell & (1 << node)) !== 0) + 1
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
