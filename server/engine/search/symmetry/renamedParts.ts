/**
 * Renames the parts of a state, and caches the results. There is one instance for each kind of part: local states,
 * contexts, envelopes, mailboxes.
 * The nodes that occur in a part are divided into *cells*: maximal sets of nodes that can be swapped without changing
 * the part. A renamed part depends only on the images of the cells, which are its own cells. The first part seen among
 * all its renamings is their *root*. So a renamed part can be looked up by root and cells, without renaming any value.
 * For example, a machine that collects votes in a Set has one root per vote count.
 */
import { NumberedPairs } from '../reductions/numbered.js'
import type { Permutation, SymmetricNodes } from './symmetricNodes.js'

/** Operations on one kind of part of a state, such as local states or mailboxes. Parts are passed by id. */
export interface PartKind {
  /** The node that owns a local state or mailbox; -1 if none. The owner is never interchangeable with another node. */
  own(part: number): number
  /** The symmetric nodes that occur in a local state, mailbox or other state part, except for the part's owner. */
  others(part: number): readonly number[]
  /**
   * Label of a node in the part. Nodes that can be exchanged have the same label, so only nodes with the same label are
   * compared.
   */
  label(part: number, node: number): string | number
  /** Renames the nodes in a state part, without using the cache. @returns the id of the result */
  renamed(part: number, to: Permutation): number
  /** The part's sets of interchangeable nodes, if they are known from a part of another kind; otherwise `undefined`. */
  cells?(part: number): readonly number[] | undefined
}

export class RenamedParts {
  /** For each part (a local state, a mailbox, ...), the first of its renamings that the search saw. */
  readonly #rootIds: number[] = []
  /** For each state part, its sets of interchangeable nodes, in the same order as those of its {@link root}. */
  readonly #cellsByPart: (readonly number[] | undefined)[] = []
  readonly #cacheKeyIds = new NumberedPairs()
  /** Cache of renamed state parts, indexed by the id that `#cacheKeyIds` gives to a {@link root} and {@link cells}. */
  readonly #renamedPartCache: (number | undefined)[] = []
  readonly #renamedCells: number[] = []

  constructor(
    readonly kind: PartKind,
    readonly nodes: SymmetricNodes,
  ) {}

  get bytes(): number {
    return this.#cacheKeyIds.bytes + 8 * this.#renamedPartCache.length
  }

  /** Renames the nodes in a state part, such as a local state or a mailbox. @returns the id of the result */
  of(part: number, to: Permutation): number {
    const cells = this.cells(part)
    const moved = this.#renamedCells
    let stays = true
    for (let i = 0; i < cells.length; i++) {
      moved[i] = renamedBits(cells[i], to)
      if (moved[i] !== cells[i]) stays = false
    }
    if (stays) return part
    const root = this.#rootIds[part]
    // The owner's bit mask is 0 either in all renamings of a part or in none, so the cache key can omit a 0.
    const first = cells[0] === 0 ? 1 : 0
    let chain = this.#cacheKeyIds.of(root, -1 - moved[first])
    for (let i = first + 1; i < cells.length; i++) chain = this.#cacheKeyIds.of(-1 - chain, moved[i])
    const known = this.#renamedPartCache[chain]
    if (known !== undefined) return known
    const there = moved.slice(0, cells.length)
    const image = this.kind.renamed(part, to)
    this.#renamedPartCache[chain] = image
    if (this.#cellsByPart[image] === undefined) {
      this.#cellsByPart[image] = there
      this.#rootIds[image] = root
    }
    return image
  }

  /**
   * The sets of nodes that can be swapped without changing the part, as bit masks. The first holds only the node to
   * which the part belongs; it is 0 if that node is not symmetric.
   */
  cells(part: number): readonly number[] {
    return this.#cellsByPart[part] ?? this.#findCells(part)
  }

  /** The id of the first renaming of a state part that the search saw. That renaming represents all the others. */
  root(part: number): number {
    this.cells(part)
    return this.#rootIds[part]
  }

  /** Node of the part's {@link root} that corresponds to `node`; -1 if `node` does not occur in the part. */
  correspondingRootNode(part: number, node: number): number {
    const cells = this.cells(part)
    for (let i = 1; i < cells.length; i++) {
      if ((cells[i] & (1 << node)) !== 0) return 31 - Math.clz32(this.cells(this.#rootIds[part])[i])
    }
    return -1
  }

  #findCells(part: number): readonly number[] {
    const { kind, nodes } = this
    const given = kind.cells?.(part)
    if (given) return this.#registerRoot(part, given)
    const own = kind.own(part)
    const others = kind.others(part)
    const cells = [own < 0 || nodes.classOf[own] < 0 ? 0 : 1 << own]
    /** The label of each set of interchangeable nodes, except the first set, which is the owner's. */
    const labels: (string | undefined)[] = [undefined]
    for (const node of others) {
      const label = others.length > 1 ? `${nodes.classOf[node]} ${kind.label(part, node)}` : ''
      const like = cells.findIndex(
        (cell, at) => labels[at] === label && kind.renamed(part, nodes.exchange(31 - Math.clz32(cell), node)) === part,
      )
      if (like >= 0) cells[like] |= 1 << node
      else labels[cells.push(1 << node) - 1] = label
    }
    return this.#registerRoot(part, cells)
  }

  #registerRoot(part: number, cells: readonly number[]): readonly number[] {
    this.#rootIds[part] = part
    this.#cellsByPart[part] = cells
    return cells
  }
}

/** Renames a bit set of nodes. */
export function renamedBits(bits: number, to: Permutation): number {
  let renamed = 0
  for (let rest = bits; rest !== 0; rest &= rest - 1) renamed |= 1 << to[31 - Math.clz32(rest & -rest)]
  return renamed
}

/** The nodes in a bit set, in increasing order. */
export function nodesOf(bits: number): number[] {
  const found: number[] = []
  for (let rest = bits; rest !== 0; rest &= rest - 1) found.push(31 - Math.clz32(rest & -rest))
  return found
}
