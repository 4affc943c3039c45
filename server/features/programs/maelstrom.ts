/** How Maelstrom's network differs from that of a simulation. */
import { type Entry, nodesOf, type Protocol } from '../../../protocols/model/index.js'
import { isMaelstromNode } from '../../../protocols/model/roles/programOnly.js'

const services: readonly string[] = ['lin-kv', 'seq-kv', 'lww-kv', 'lin-tso']

export const isWorkload = ({ nodes }: Protocol): boolean =>
  Object.values(nodes).some(({ machine }) => isMaelstromNode(machine))

/** Thrown when a program addresses `n0` in a workload whose programs were told to count from 1. */
export class NeedsN0 extends Error {}

/**
 * Adds the services that a partition does not name to all its groups, and to the group of the remaining nodes. A
 * partition that chooses nodes during the run stays as it is, because the remaining nodes are not known before.
 */
export function sparingServices(entry: Entry, protocol: Protocol): Entry {
  const { command } = entry
  if (command.kind !== 'partition') return entry
  const nodes = nodesOf(protocol)
  const given: readonly unknown[] = command.groups
  const named = given.flat()
  if (!named.every((who) => nodes.some(({ id, role }) => who === id || who === role))) return entry
  const unnamed = nodes.filter(({ id, role }) => !named.includes(id) && !named.includes(role))
  const spared = unnamed.flatMap(({ id, role }) => (services.includes(role) ? [id] : []))
  const groups = (given.some(Array.isArray) ? given : [given]).map((group) => [group, spared].flat() as string[])
  return { ...entry, command: { ...command, groups: [...groups, unnamed.map(({ id }) => id)] } }
}
