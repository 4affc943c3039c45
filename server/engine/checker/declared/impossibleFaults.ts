/** Faults that a protocol declares, but that its declaration already rules out. */
import {
  type Budget,
  type Faults,
  type NodeOfRole,
  nodesOf,
  type PartitionShape,
  type Protocol,
} from '../../../../protocols/model/index.js'
import type { ImpossibleFault } from '../../../common/report/assumptions.js'
import { kindOf } from '../../code/nodeKind.js'
import { connectedPairs, mayHit, maySplitSteps, Topology } from '../../semantics/index.js'

/** `losesMessages` is excluded because it occurs only in reports stored by earlier releases. */
type Fault = Exclude<ImpossibleFault['fault'], 'losesMessages'> | keyof Faults

/** For each kind of fault, the reason why it cannot happen; `false` or `undefined` if the fault can happen. */
export type ImpossibilityReasons = { readonly [F in Exclude<Fault, 'partition'>]?: string | false | undefined }

/**
 * Declared faults that can never happen. A budget of 0 declares no fault.
 *
 * @param searched further reasons, which a complete search has found
 */
export function impossibleFaults(protocol: Protocol, searched: ImpossibilityReasons = {}): ImpossibleFault[] {
  const declared = declaredFaults(protocol)
  const reasons = impossibilityReasonsIn(protocol)
  return (Object.keys(declared) as Fault[]).flatMap((fault): ImpossibleFault[] => {
    if (!declared[fault]) return []
    if (fault === 'partition') return impossiblePartitions(protocol)
    const reason = reasons[fault] || searched[fault]
    return reason ? [{ fault, reason }] : []
  })
}

export const allows = (budget: Budget | Faults['crash']): boolean => budget === 'unbounded' || Boolean(budget?.max)

function declaredFaults(protocol: Protocol): Record<Fault, boolean> {
  const { network, faults, membership } = protocol
  return {
    loss: allows(network.loss),
    duplication: allows(network.duplication),
    breaks: allows(network.connections?.breaks),
    crash: allows(faults.crash),
    midStep: faults.crash?.midStep === true,
    partition: allows(faults.partition),
    storage: faults.storage?.sync === 'explicit',
    torn: faults.storage?.torn === true,
    byzantine: faults.byzantine !== undefined && faults.byzantine.max !== 0,
    clockSkew: (faults.clockSkew?.drift ?? 0) > 0,
    join: allows(membership?.join),
    leave: allows(membership?.leave),
    capacity: nodesOf(protocol).some((node) => Number.isFinite(capacityOf(protocol, node))),
  }
}

/** Number of messages that a node can process and queue at once. The node rejects any further messages. */
function capacityOf({ capacity }: Protocol, { id, role }: NodeOfRole): number {
  const { concurrency = 1, queue = Number.POSITIVE_INFINITY } = { ...capacity?.[role], ...capacity?.[id] }
  return concurrency + queue
}

function impossibilityReasonsIn(protocol: Protocol): ImpossibilityReasons {
  const { faults, membership, timing } = protocol
  const { crash, storage, byzantine, clockSkew } = faults
  const all = nodesOf(protocol)
  const byzantineNodes = all.filter((node) => mayHit(byzantine?.nodes ?? [], node))
  const correct = all.filter((node) => !byzantineNodes.includes(node))
  const among = (targets: readonly string[] | undefined, nodes = correct) => nodes.filter((n) => mayHit(targets, n))
  const nobody = (targets: readonly string[] | undefined) =>
    among(targets).length === 0 &&
    (among(targets, all).length > 0
      ? 'all its nodes are byzantine'
      : targets?.length
        ? 'its roles have `count: 0`'
        : '`nodes` is empty')
  const isLinked = linkPredicateOf(protocol)
  // With `membership`, a node can send a message without any link: it retires by sending itself the request.
  const noLink = !membership && !isLinked(all, correct) && 'no link leads from one node to another that listens'
  const crashing = allows(crash) ? among(crash?.nodes) : []
  const durableKeys = among(storage?.nodes, crashing).map(({ role }) => protocol.nodes[role].durable?.length ?? 0)
  const noLostWrite =
    (durableKeys.length === 0 && 'no node with this storage may crash') ||
    (durableKeys.every((count) => count === 0) && 'the nodes with this storage that may crash have no durable keys')
  const onlyServices =
    !crash?.midStep &&
    !(storage?.torn && maySplitSteps(protocol)) &&
    among(storage?.nodes, crashing).every(({ role }) => kindOf(protocol.nodes[role].machine).methods)
  return {
    loss: noLink,
    duplication: noLink,
    breaks: connectedPairs(protocol).length === 0 && 'no two nodes have a connection',
    crash: nobody(crash?.nodes),
    midStep: crashing.length === 0 && 'no node may crash',
    storage: noLostWrite || (onlyServices && 'a service syncs after each call'),
    torn:
      (storage?.sync !== 'explicit' && "it needs `sync: 'explicit'`") ||
      noLostWrite ||
      (durableKeys.every((count) => count < 2) && 'a write is torn between keys, and only one key is durable'),
    byzantine:
      (byzantineNodes.length === 0 && '`nodes` is empty') ||
      (byzantine?.messages.length === 0 && '`messages` is empty') ||
      (!isLinked(byzantineNodes, correct) && 'no link leads from a byzantine node to a correct one'),
    clockSkew:
      timing.kind === 'asynchronous'
        ? 'an asynchronous model has no clocks'
        : nobody(clockSkew?.nodes) ||
          (timing.skew === 0 &&
            !timing.drift &&
            among(clockSkew?.nodes).length < correct.length &&
            '`skew: 0` ties its clocks to exact ones'),
    join: nobody(membership?.join?.nodes),
    leave: nobody(membership?.leave?.nodes),
    capacity:
      noLink || (!correct.some((node) => Number.isFinite(capacityOf(protocol, node))) && 'all its nodes are byzantine'),
  }
}

/** The partition shapes that can never occur, found without enumerating the partitions, which may be too many. */
function impossiblePartitions(protocol: Protocol): ImpossibleFault[] {
  const { nodes, shape: shapes = 'halves' } = protocol.faults.partition ?? {}
  const all = nodesOf(protocol)
  const targets = all.filter((node) => mayHit(nodes, node))
  const isLinked = linkPredicateOf(protocol)
  const reasonOf = (shape: PartitionShape) => {
    const others = shape === 'isolate' && targets.length > 0 ? all : targets
    const least = shape === 'bridge' ? 3 : 2
    if (others.length < least) return `it needs ${least} nodes, and has ${others.length}`
    return !isLinked(targets, others) && !isLinked(others, targets) && 'there is no link to cut'
  }
  if (shapes.length === 0) return [{ fault: 'partition', reason: '`shape` is empty' }]
  return [...new Set([shapes].flat())].flatMap((shape): ImpossibleFault[] => {
    const reason = reasonOf(shape)
    return reason ? [{ fault: 'partition', shape, reason }] : []
  })
}

/** Returns a predicate that is true if a link leads from a node in `from` to a different node in `to`. */
function linkPredicateOf(protocol: Protocol): (from: readonly NodeOfRole[], to: readonly NodeOfRole[]) => boolean {
  const topology = new Topology(protocol)
  const numbers = new Map(nodesOf(protocol).map(({ id }, number) => [id, number]))
  return (from, to) =>
    from.some((a) => to.some((b) => a.id !== b.id && topology.has(numbers.get(a.id)!, numbers.get(b.id)!)))
}
