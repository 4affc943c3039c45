/** The links between the nodes of a protocol, and the partitions that its faults allow. */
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

/** The links that a partition blocks, as pairs of node indices. */
export class Partition {
  readonly #blocked: Uint8Array

  constructor(
    readonly nodes: number,
    readonly links: readonly (readonly [number, number])[],
  ) {
    this.#blocked = new Uint8Array(nodes * nodes)
    for (const [from, to] of links) this.#blocked[from * nodes + to] = 1
  }

  blocks(from: number, to: number): boolean {
    return this.#blocked[from * this.nodes + to] === 1
  }

  get key(): string {
    return this.#blocked.join('')
  }
}

type Links = readonly (readonly [from: string, to: string])[]

type Cutting = Protocol & { readonly givenPartitions?: readonly Links[] }

/** The protocol with the partitions of a written run, whatever their shapes. */
export function withGivenPartitions(protocol: Protocol, givenPartitions: readonly Links[]): Cutting {
  if (givenPartitions.length === 0) return protocol
  const { partition = { max: 0, shape: [] } } = protocol.faults
  const max = Math.max(partition.max, givenPartitions.length)
  return { ...protocol, faults: { ...protocol.faults, partition: { ...partition, max } }, givenPartitions }
}

/**
 * All partitions of a protocol, without duplicates. They cut only links that exist. The environment numbers partitions
 * from 1, so partition k is element k - 1.
 */
export function partitionsOf(protocol: Cutting, topology = new Topology(protocol)): Partition[] {
  const declared = protocol.faults.partition
  if (!declared || declared.max === 0) return []
  const all = nodesOf(protocol)
  const targets = all.flatMap((node, index) => (mayHit(declared.nodes, node) ? [index] : []))
  const shapes = [declared.shape ?? 'halves'].flat()
  const found = new Map<string, Partition>()
  const add = (pairs: (readonly [number, number])[]) => {
    const links = pairs.filter(([from, to]) => topology.has(from, to))
    const partition = new Partition(all.length, links)
    if (links.length && !found.has(partition.key)) found.set(partition.key, partition)
  }
  const separate = (group: readonly number[], among: readonly number[]) => {
    const others = among.filter((node) => !group.includes(node))
    add(group.flatMap((a) => others.flatMap((b) => [[a, b] as const, [b, a] as const])))
  }
  const halve = (among: readonly number[]) => {
    // `bits` is the set of nodes that stay with the first one. The set of all nodes is left out, because it separates
    // nothing.
    const [first, ...rest] = among
    for (let bits = 0; bits < 2 ** rest.length - 1; bits++) {
      separate([first, ...rest.filter((_, index) => (bits >> index) & 1)], among)
    }
  }
  // If the fault targets only one node, isolate it from all nodes instead of from the other targets.
  const isolatedFrom = targets.length === 1 ? [...all.keys()] : targets
  for (const shape of shapes) {
    if (shape === 'isolate') for (const node of targets) separate([node], isolatedFrom)
    if (shape === 'one-way') {
      for (const from of targets) for (const to of targets) if (from !== to) add([[from, to]])
    }
    if (shape === 'halves') halve(targets)
    if (shape === 'bridge') for (const bridge of targets) halve(targets.filter((node) => node !== bridge))
  }
  const indexOf = (node: string) => all.findIndex(({ id }) => id === node)
  for (const links of protocol.givenPartitions ?? []) add(links.map(([from, to]) => [indexOf(from), indexOf(to)]))
  return [...found.values()]
}
