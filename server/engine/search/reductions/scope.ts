/** What rules out the option `reductions`, whatever the machines do. */
import type { Faults, Protocol } from '../../../../protocols/model/index.js'
import type { Model } from '../../semantics/index.js'
import { ReductionRefused } from './refusal.js'

/** Largest number of nodes, because sets of nodes are stored as the bits of an integer. */
const maxNodes = 31

/** Roles with several nodes. */
export const severalOf = ({ nodes }: Protocol): string[] =>
  Object.entries(nodes).flatMap(([role, { count = 1 }]) => (count > 1 ? [role] : []))

function refuseSymmetry(why: string): never {
  throw new ReductionRefused('symmetry', why)
}

/** @param wanted names of the symmetric roles; `true` for all roles with several nodes */
export function symmetricRoles({ nodes, protocol }: Model, wanted: true | readonly string[]): string[] {
  const all = [...new Set(nodes.map(({ role }) => role))]
  const idsOf = (role: string) => nodes.flatMap((node) => (node.role === role ? [node.id] : []))
  for (const role of wanted === true ? [] : wanted) {
    if (!all.includes(role)) refuseSymmetry(`there is no role "${role}"; the roles are ${all.join(', ')}.`)
    if (idsOf(role).length < 2) refuseSymmetry(`the role "${role}" has only one node.`)
  }
  const roles = all.filter((role) => (wanted === true ? idsOf(role).length > 1 : wanted.includes(role)))
  if (roles.length === 0) refuseSymmetry('no role has more than one node.')
  if (nodes.length > maxNodes) refuseSymmetry(`it works with at most ${maxNodes} nodes.`)
  refuseNamedNodes(protocol, roles.flatMap(idsOf))
  return roles
}

function refuseNamedNodes({ faults, network, membership }: Protocol, ids: readonly string[]): void {
  const refuseNamed = (option: string, names: readonly unknown[] = []) => {
    const named = names.find((name) => ids.includes(name as never))
    if (named) refuseSymmetry(`${option} names ${named}, so it differs from the others of its role.`)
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

/** Why a fault rules out the reduction; `false` if persistent sets allow for it. */
const refusedFaults: Record<keyof Faults, string | false> = {
  crash: false,
  partition: false,
  storage: false,
  clockSkew: false,
  byzantine: 'byzantine nodes may send at any time and to anyone, so no node is independent.',
}

export function refusePartialOrder({ protocol, clock, nodes, mailboxes }: Model): void {
  const refuse = (why: string): never => {
    throw new ReductionRefused('partialOrder', why)
  }
  if (clock) refuse('in a protocol with timing, a tick of the clock depends on every node and every message.')
  for (const [fault, why] of Object.entries(refusedFaults))
    if (why && protocol.faults[fault as keyof Faults]) refuse(why)
  if (protocol.faults.crash?.losesMessages && protocol.faults.crash.max !== 0)
    refuse('with `faults.crash.losesMessages`, it matters whether a message is sent before its receiver restarts.')
  if (protocol.membership) refuse('nodes join and leave, and share the limits on that.')
  if (mailboxes.marksArrivals)
    refuse("with `duplication: 'unbounded'`, a deadlock or a fair path depends on the order of sending and delivering.")
  if (nodes.length > maxNodes) refuse(`it works with at most ${maxNodes} nodes.`)
}
