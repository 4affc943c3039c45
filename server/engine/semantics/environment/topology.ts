/** Links of a protocol whose nodes are not all connected. */

import { type NodeOfRole, nodesOf, type Protocol } from '../../../../protocols/model/index.js'

export class Topology {
  /** Adjacency matrix, indexed by sender and then receiver. `undefined` if all nodes are connected. */
  readonly #linked: Uint8Array | undefined
  readonly #nodes: number

  constructor(protocol: Protocol) {
    const nodes = nodesOf(protocol)
    const { links } = protocol.network
    this.#nodes = nodes.length
    if (!links) return
    const linked = new Uint8Array(nodes.length ** 2)
    const numbersOf = (end: string | undefined) =>
      nodes.flatMap((node, number) => (mayHit(end === undefined ? undefined : [end], node) ? [number] : []))
    for (const { from, to, both } of links) {
      for (const a of numbersOf(from)) {
        for (const b of numbersOf(to)) {
          linked[a * nodes.length + b] = 1
          if (both) linked[b * nodes.length + a] = 1
        }
      }
    }
    this.#linked = linked
  }

  /** Is there a link from one node to another? A node always reaches itself, because it may retire itself. */
  has(from: number, to: number): boolean {
    return this.#linked === undefined || from === to || this.#linked[from * this.#nodes + to] === 1
  }
}

/** May a fault hit the node? @param targets ids of nodes and names of roles; `undefined` for all nodes */
export const mayHit = (targets: readonly string[] | undefined, { id, role }: NodeOfRole): boolean =>
  !targets || targets.includes(id) || targets.includes(role)
