import { type Faults, type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import { Restart } from '../../confinement/index.js'
import type { Model } from '../../semantics/index.js'
import type { CheckOptions } from '../options.js'

/** Thrown when a reduction would not preserve the verdicts. */
export class ReductionRefused extends ProtocolError {
  /** The BFS depth at the time of the refusal; `undefined` unless the search ran in the WebAssembly core. */
  depth: number | undefined

  /** @param example illustrates the reason. It is reported only if the user asked for the reduction. */
  constructor(
    readonly reduction: 'symmetry' | 'partialOrder',
    readonly why: string,
    example?: string,
  ) {
    super(`The reduction \`${reduction}\` is refused: ${why}${example ? ` ${example}` : ''}`)
  }
}

export const savesTooLittle = (why: string): Restart =>
  new Restart({ kind: 'savesTooLittle' }, `The reduction \`partialOrder\` is not used: ${why}.`)

/**
 * True if the check may allow any order of a step's sends. Timed models fix the order of waiting messages, and
 * checkpoints and the threads of a random search know only the declared model.
 */
export const mayReorderSends = ({ timing }: Protocol, { checkpoint, order }: CheckOptions): boolean =>
  timing.kind === 'asynchronous' && checkpoint === undefined && order !== 'hunt'

// Conditions on the declaration that rule out the `reductions` option, whatever the machines do.

/** Most nodes that a reduction supports, because sets of nodes are stored as the bits of an integer. */
export const maxNodes = 31

export const multiNodeRoles = ({ nodes }: Protocol): string[] =>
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
  refuseIfOptionsNameNodes(protocol, roles.flatMap(idsOf))
  return roles
}

function refuseIfOptionsNameNodes({ faults, network, membership }: Protocol, ids: readonly string[]): void {
  const refuseNamed = (option: string, names: readonly unknown[] = []) => {
    const named = names.find((name) => ids.includes(name as never))
    if (named) refuseSymmetry(`${option} names ${named}, so it differs from the others of its role.`)
  }
  const { crash, partition, storage, clockSkew, byzantine } = faults
  // Add a fault here only if symmetry reduction renames every node id that the fault's state contains.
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
