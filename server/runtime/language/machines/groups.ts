/**
 * Groups of machines that may send messages to each other. A group has the machines of a protocol, and of all protocols
 * that share a machine with it.
 */

import { groupBy } from '../../../common/wire/collections.js'
import type { Machine } from './machine.js'
import type { MachineIndex } from './machineIndex.js'
import type { DeclaredProtocol } from './reading/declaredProtocol.js'

export interface Group {
  readonly key: string
  /** The machines as declared, without those that `.provide(...)` makes. */
  readonly machines: readonly Machine[]
  readonly protocols: readonly DeclaredProtocol[]
}

/** All groups. A machine in no protocol is a group of its own. */
export function groupsOf({ machines, parts, protocols }: MachineIndex): Group[] {
  const origins = new Map([...machines, ...parts].map(({ origin }) => [origin.key, origin]))
  const parents = new Map<string, string>()
  const find = (key: string): string => {
    const parent = parents.get(key)
    return parent === undefined ? key : find(parent)
  }
  const keysOf = (protocol: DeclaredProtocol) => protocol.roles.flatMap(({ machine }) => machine?.origin.key ?? [])
  for (const protocol of protocols) {
    const [first, ...others] = keysOf(protocol).map(find)
    for (const other of others)
      if (first !== undefined && find(other) !== find(first)) parents.set(find(other), find(first))
  }
  // A part of a machine belongs to the group of a machine with the same `setup`.
  for (const { key, setup } of parts) {
    const whole = machines.find((machine) => machine.setup === setup)
    if (whole) parents.set(key, find(whole.origin.key))
  }
  return [...groupBy(origins.values(), ({ key }) => find(key))].map(([key, machines]) => ({
    key,
    machines,
    protocols: protocols.filter((protocol) => keysOf(protocol).map(find)[0] === key),
  }))
}
