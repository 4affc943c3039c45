/** The names by which programs know the nodes of a protocol, and how Maelstrom's nodes differ. */
import { type Entry, nodesOf, type Protocol } from '../../../protocols/model/index.js'
import { isMaelstromNode } from '../../../protocols/model/roles/programOnly.js'
import type { Body } from './processes/lines.js'

export class Names {
  readonly #ids: readonly string[]
  /** Indices of the nodes, by their ids and by their names. */
  readonly #indices: ReadonlyMap<string, number>
  /**
   * By index of the node: its name, which is usually its id. But Maelstrom counts from 0 and a protocol from 1, so
   * the last node of a workload may be `n0`. Its `control1` is one more client, because Maelstrom has no other senders.
   */
  readonly all: readonly string[]
  /** The client from which `init` comes in a workload. */
  readonly initSender: string | undefined
  /** For each program: the role names by which it addressed nodes. Replies carry the same name as their sender. */
  readonly #calledAs: readonly Map<number, string>[]

  constructor(protocol: Protocol, hasN0: boolean) {
    const nodes = nodesOf(protocol)
    this.#ids = nodes.map(({ id }) => id)
    const isMaelstrom = isWorkload(protocol)
    this.initSender = isMaelstrom ? 'c0' : undefined
    const clients = nodes.filter(({ role }) => role === 'c').length
    this.all = nodes.map(({ id, role }, node) => {
      if (isMaelstrom && id === 'control1') return `c${clients + 1}`
      return hasN0 && isMaelstromNode(protocol.nodes[role].machine) && nodes[node + 1]?.role !== role ? `${role}0` : id
    })
    this.#indices = new Map(nodes.flatMap(({ id }, node) => [[id, node] as const, [this.all[node], node] as const]))
    this.#calledAs = nodes.map(() => new Map())
  }

  /** Names of some nodes, in the order of `node_ids`: `n0` comes first. */
  listed(nodes: readonly number[]): readonly string[] {
    const names = nodes.map((node) => this.all[node])
    const isZero = (name: string) => !this.#ids.includes(name)
    return [...names.filter(isZero), ...names.filter((name) => !isZero(name))]
  }

  /** Index of the node that `program` calls `name`. A role's only node can also be called by the role's name. */
  find(program: number, name: string): number | undefined {
    const node = this.#indices.get(name)
    if (node !== undefined) return node
    const only = this.#indices.get(`${name}1`)
    if (only === undefined || this.#indices.has(`${name}2`)) return undefined
    this.#calledAs[program].set(only, name)
    return only
  }

  /** What `program` calls a node. */
  of(program: number, node: number): string {
    return this.#calledAs[program].get(node) ?? this.all[node]
  }

  /** A program's message for a machine, with an id in place of the name in `src_`. */
  withIds(body: Body): Body {
    const node = this.all.indexOf(body.src_ ?? '')
    return node < 0 ? body : { ...body, src_: this.#ids[node] }
  }

  /** A machine's message with names in place of ids. Only Maelstrom's `topology` lists nodes. */
  translated(body: Body): Body {
    if (body.type !== 'topology' || !body.topology) return body
    const named = (id: string) => this.all[this.#indices.get(id) ?? -1] ?? id
    const text = JSON.stringify(body.topology).replace(/"(\w+)"/g, (_, id) => `"${named(id)}"`)
    return { ...body, topology: JSON.parse(text) }
  }
}

const services: readonly string[] = ['lin-kv', 'seq-kv', 'lww-kv', 'lin-tso']

export const isWorkload = ({ nodes }: Protocol): boolean =>
  Object.values(nodes).some(({ machine }) => isMaelstromNode(machine))

/** Thrown when a program addresses `n0` in a workload whose programs were told to count from 1. */
export class NeedsN0 extends Error {}

/**
 * Adds the services that a partition does not name to all its groups, and to the group of the remaining nodes. A
 * partition that chooses nodes during the run stays as it is, because the remaining nodes are not known before.
 */
export function keepingServices(entry: Entry, protocol: Protocol): Entry {
  const { command } = entry
  if (command.kind !== 'partition') return entry
  const nodes = nodesOf(protocol)
  const given: readonly unknown[] = command.groups
  const named = given.flat()
  if (!named.every((who) => nodes.some(({ id, role }) => who === id || who === role))) return entry
  const unnamed = nodes.filter(({ id, role }) => !named.includes(id) && !named.includes(role))
  const shared = unnamed.flatMap(({ id, role }) => (services.includes(role) ? [id] : []))
  const groups = (given.some(Array.isArray) ? given : [given]).map((group) => [group, shared].flat() as string[])
  return { ...entry, command: { ...command, groups: [...groups, unnamed.map(({ id }) => id)] } }
}
