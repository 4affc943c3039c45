import { type Faults, type Protocol, ProtocolError } from '../../../../protocols/model/index.js'
import { number, plural } from '../../../common/wire/text/amounts.js'
import type { Model } from '../../semantics/index.js'
import type { CheckOptions } from '../options.js'

/** Error of a reduction that would not preserve the verdicts. */
export class ReductionRefused extends ProtocolError {
  /** Number of levels that the core had found. `undefined` if the refusal does not come from a search in the core. */
  depth: number | undefined

  /** @param example shows the reason at work. A check that has only tried the reduction reports just the reason. */
  constructor(
    readonly reduction: 'symmetry' | 'partialOrder',
    readonly why: string,
    example?: string,
  ) {
    super(`The reduction \`${reduction}\` is refused: ${why}${example ? ` ${example}` : ''}`)
  }
}

/**
 * Error of a partial-order reduction that postpones actions in too few states to be worth its effort. The check begins
 * again without it.
 */
export class SavesTooLittle extends Error {
  /** @param counts unknown if a checkpoint says that an earlier check has dropped the reduction */
  constructor(counts?: { readonly taken: number; readonly states: number }) {
    const why = counts
      ? `it saves too little (it postponed actions in ${number(counts.taken)} of ${plural(counts.states, 'state')})`
      : 'the checkpoint was written without it'
    super(`The reduction \`partialOrder\` is not used: ${why}.`)
  }
}

/**
 * May a check allow every order of sending? Timed models order the waiting messages by their turns. Checkpoints and
 * hunting threads know only the declared model.
 */
export const mayReorderSends = ({ timing }: Protocol, { checkpoint, order }: CheckOptions): boolean =>
  timing.kind === 'asynchronous' && checkpoint === undefined && order !== 'hunt'

/** Restarts a search with a new store and the same model, because a reduction has had to revise its assumptions. */
export class NextRound extends Error {}

/** Thrown if a machine or property depends on absolute time: it does more than add, subtract and compare times. */
export class DatesMatter extends Error {
  /** @param shortHorizon given if the date does not matter, but an age beyond the horizon does */
  constructor(readonly shortHorizon?: ShortHorizon) {
    super()
  }
}

/** Plain JSON, because a checkpoint holds it. */
export interface ShortHorizon {
  /** Names the step or the property, as the subject of a sentence. */
  readonly subject: string
  /** The age that the code compares, or else that of the time with which it computes. In milliseconds. */
  readonly age: number
  readonly isCompared: boolean
  /** Where the code uses the old time as a number. */
  readonly stacks: readonly string[]
  /** Number of states that the search had found. */
  readonly states: number
}

// What rules out the option `reductions`, whatever the machines do.

/** Largest number of nodes, because sets of nodes are stored as the bits of an integer. */
export const maxNodes = 31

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
