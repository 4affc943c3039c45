/** The links between the nodes of a protocol, and the partitions that its faults allow. */
import { about } from '../../../../protocols/model/errorSubject.js'
import { type NodeOfRole, nodesOf, type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import { getOrMake } from '../../../common/util/collections.js'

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

/** A link, as the indices of its sender and its receiver. */
type Link = readonly [from: number, to: number]

/** The links that a partition blocks. A model may have thousands of partitions, so each link is stored as one number. */
export class Partition {
  readonly #blocked: ReadonlySet<number>
  #links: readonly Link[] | undefined

  constructor(
    readonly nodes: number,
    links: readonly Link[],
  ) {
    this.#blocked = new Set(links.map(([from, to]) => from * nodes + to))
  }

  get links(): readonly Link[] {
    return (this.#links ??= Array.from(this.#blocked, (link) => [Math.floor(link / this.nodes), link % this.nodes]))
  }

  blocks(from: number, to: number): boolean {
    return this.#blocked.has(from * this.nodes + to)
  }

  get key(): string {
    return Int32Array.from(this.#blocked).sort().join()
  }
}

/** Each further node doubles the ways to split the network. This many allow `halves` of 16 nodes, and `bridge` of 13. */
const maxSplits = 2 ** 15

export class TooManyPartitions extends ProtocolError {
  constructor(shape: string, nodes: number) {
    super(
      `The partitions of shape '${shape}' split ${nodes} nodes in too many ways to try. ` +
        "In `faults.partition`, write `shape: 'isolate'`, or name fewer `nodes`.",
    )
    about(this, { option: 'faults.partition' })
  }
}

/** Does `isolate` cut links to nodes that the fault does not name, of which it names several? Until 0.9.0, it did not. */
export function isolatesBeyondTargets(protocol: Protocol): boolean {
  const { max, nodes, shape } = protocol.faults.partition ?? {}
  const all = nodesOf(protocol)
  const targets = all.filter((node) => mayHit(nodes, node)).length
  return Boolean(max) && [shape].flat().includes('isolate') && targets > 1 && targets < all.length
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
 *
 * @throws TooManyPartitions
 */
export function partitionsOf(protocol: Cutting, topology = new Topology(protocol)): Partition[] {
  const declared = protocol.faults.partition
  if (!declared || declared.max === 0) return []
  const all = nodesOf(protocol)
  const targets = all.flatMap((node, index) => (mayHit(declared.nodes, node) ? [index] : []))
  const shapes = [declared.shape ?? 'halves'].flat()
  const splits = { halves: 2 ** (targets.length - 1), bridge: targets.length * 2 ** (targets.length - 2) }
  for (const [shape, count] of Object.entries(splits))
    if (count > maxSplits && shapes.some((each) => each === shape)) throw new TooManyPartitions(shape, targets.length)
  const found = new Map<string, Partition>()
  const add = (pairs: Link[]) => {
    const links = pairs.filter(([from, to]) => topology.has(from, to))
    const partition = new Partition(all.length, links)
    if (links.length) getOrMake(found, partition.key, () => partition)
  }
  const separate = (group: readonly number[], among: readonly number[]) => {
    const others = among.filter((node) => !group.includes(node))
    const links: Link[] = []
    for (const a of group) for (const b of others) links.push([a, b], [b, a])
    add(links)
  }
  const halve = (among: readonly number[]) => {
    // `bits` is the set of nodes that stay with the first one. The set of all nodes is left out, because it separates
    // nothing.
    const [first, ...rest] = among
    for (let bits = 0; bits < 2 ** rest.length - 1; bits++) {
      separate([first, ...rest.filter((_, index) => (bits >> index) & 1)], among)
    }
  }
  for (const shape of shapes) {
    if (shape === 'isolate') for (const node of targets) separate([node], [...all.keys()])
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
