/** Nodes of a protocol, with machines that are prepared to run. */
import {
  choicesOf,
  idsByRole,
  type Machines,
  type NodeId,
  type NodeInput,
  nodesOf,
  type Protocol,
  type Role,
} from '../../../../protocols/model/index.js'
import { mayCall } from '../../../../protocols/model/roles/asyncRoles.js'
import { kindOf, type NodeKind } from '../../code/nodeKind.js'
import { EffectRules, modeOf, rulesOf } from '../../confinement/effects/effectRules.js'
import { refuseClientsOfProperties } from '../../confinement/outside/machines.js'
import { Aliases } from '../../confinement/values/identity/aliases.js'
import { type Constants, constantsOf } from '../../confinement/values/identity/constants.js'
import { InPlace } from '../../confinement/values/inPlace/inPlace.js'
import { changesInPlace } from '../../confinement/values/inPlace/writers.js'
import { memberList } from '../../confinement/values/memberLists.js'
import type { CanonicalValues } from '../../confinement/values/values.js'
import { Logics } from '../actors/logics.js'
import type { Coverage } from '../coverage.js'
import { connectedPeers } from '../environment/connections.js'
import { breaksOff, midStepOf } from '../environment/midStep.js'
import { internedStorage, type Storage } from '../environment/storage.js'
import { mayHit } from '../environment/topology.js'
import { callCarriersOf, idModeOf } from '../ids/modes.js'
import { idsKey } from '../ids/nodeIds.js'
import { checkAfter } from '../machine/delays.js'
import { LocalStepper } from '../machine/localStepper.js'
import { prepareMachine } from '../machine/preparedMachine.js'
import { namedDelays } from '../timers/clock.js'

/** One node of the protocol. */
export interface Node {
  readonly id: NodeId
  readonly role: string
  readonly stepper: LocalStepper
  /** Objects outside the machine that its code can refer to, and so compare by identity. */
  readonly constants: Constants
  /** Shared by all nodes of the role. */
  readonly aliases: Aliases
  /** Inputs with which the machine may start. Nearly always there is only one. */
  readonly inputs: readonly unknown[]
  readonly durable: readonly string[]
  /** Computes what a crash may leave of the durable keys; `undefined` unless the storage is synced explicitly. */
  readonly storage: Storage | undefined
  /** True if the node may send any of the declared messages, and its machine does not run: see `faults.byzantine`. */
  readonly byzantine: boolean
  /** True if the node may crash in the middle of a step: see midStep.ts. */
  readonly breaksOff: boolean
  /** True if that happens only between two syncs. */
  readonly onlyAtSyncs: boolean
  /** True if the waiting messages of a step may leave for their receivers in any order. */
  readonly sendsInAnyOrder: boolean
  readonly mayCrash: boolean
  readonly kind: NodeKind
  /** True if no call is answered after a crash of this node, so that the numbers of its calls can start over. */
  readonly forgetsCalls: boolean
  /** True if the protocol lets the node join and leave. */
  readonly isMobile: boolean
  /** True if the node is absent at first. */
  readonly isLate: boolean
  /** True if the node keeps its durable keys when it leaves and rejoins. */
  readonly keepsStorage: boolean
}

/** In a simulation, the nodes of a larger role share their lists of ids. */
const maxPlainMembers = 128

/** Has a step of one of the nodes generated an id? */
export const haveMadeIds = (nodes: readonly Node[]): boolean =>
  nodes.some(({ stepper }) => stepper.names.prefixes.has(idsKey))

/** Rebinds the nodes to another table of canonical values. */
export const movedTo = (values: CanonicalValues, nodes: readonly Node[]): Node[] =>
  // Only nodes with a storage refer to the table. Copying the others would change their hidden class in V8, and slow
  // steps down.
  nodes.map((node) =>
    node.storage
      ? { ...node, storage: internedStorage(values, node.durable, node.storage.torn, node.stepper.inPlace) }
      : node,
  )

/** @throws ProtocolError if a machine cannot be explored */
export function prepareNodes(protocol: Protocol, coverage: Coverage, values: CanonicalValues): Node[] {
  const all = nodesOf(protocol)
  const ids = all.map(({ id }) => id)
  const { storage, byzantine, crash } = protocol.faults
  const { membership } = protocol
  const delays = namedDelays(protocol)
  const roles = Object.entries((protocol as Protocol<Machines>).nodes)
  const mapRoles = <T>(make: (options: Role, role: string) => T): Record<string, T> =>
    Object.fromEntries(roles.map(([role, options]) => [role, make(options, role)]))
  for (const [role, { machine }] of roles) checkAfter(role, machine)
  refuseClientsOfProperties(protocol)
  const byRole = idsByRole(protocol)
  const isLarge = ({ length }: readonly NodeId[]) => length > maxPlainMembers && modeOf(protocol) === 'simulation'
  const listed = mapRoles((_, role) =>
    isLarge(byRole[role]) ? memberList(byRole[role]) : byRole[role],
  ) as typeof byRole
  const firstOf = mapRoles((_, role) => ids.indexOf(byRole[role][0]))
  const machines = mapRoles((options, role) => {
    const watched = coverage.watch(role, options.machine)
    return prepareMachine(watched, delays, new EffectRules(role, options, modeOf(protocol), protocol))
  })
  coverage.machines(machines)
  const aliases = mapRoles(() => new Aliases())
  const inPlace = mapRoles(({ machine, input, actors }, role) => {
    const { isGenerated, isReadyMade, methods } = kindOf(machine)
    // Of the library's machines, only a service lets the user's code change its context.
    const isWriter = isGenerated ? methods !== undefined && !isReadyMade : changesInPlace(machine, input)
    return new InPlace(machine, constantsOf(machine), isWriter, [protocol.inputs[role], actors])
  })
  const isLeftOut = (name: string) =>
    roles.some(([role, { count }]) => count === 0 && name.startsWith(role) && /^\d*$/.test(name.slice(role.length)))
  const logics = mapRoles(({ actors = {}, parent, system }, role) => {
    const prepare: Logics['prepare'] = (machine, name) => prepareMachine(machine, delays, rulesOf(machines[role]), name)
    return new Logics(actors, parent, prepare, system, isLeftOut)
  })
  const { onlyAtSyncs = false, inAnyOrder = false } = midStepOf(protocol)
  const connected = connectedPeers(protocol)
  const kinds = all.map(({ role }) => kindOf(protocol.nodes[role].machine))
  const endsCalls = (callee: number) => kinds[callee].methods?.includes('disconnected')
  return all.map((node, index) => {
    const { id, role } = node
    const peers = isLarge(byRole[role])
      ? (memberList(byRole[role], index - firstOf[role]) as readonly NodeId[])
      : byRole[role].filter((peer) => peer !== id)
    const own: NodeInput = { id, peers, nodes: listed }
    const { input, durable = [], now, random, runs } = protocol.nodes[role]
    const isSynced = storage?.sync === 'explicit' && mayHit(storage.nodes, node)
    const sources = {
      now,
      random,
      runs,
      notesSavePoints: durable.length > 0 && breaksOff(protocol, node),
      onlyAtSyncs,
      keepsAnsweredNumbers: protocol.network.duplication === undefined && !callCarriersOf(protocol),
      syncedKeys: isSynced ? durable : undefined,
      connected: [...connected[index]].map((peer) => ids[peer]),
      survivingKeys: crash?.max && mayHit(crash.nodes, node) ? durable : [],
      isTimed: protocol.timing.kind !== 'asynchronous',
      isGenerated: kinds[index].isGenerated,
      protocol,
      idMode: idModeOf(protocol),
      otherIds: modeOf(protocol) === 'check' ? coverage.otherIds : undefined,
      aliases: aliases[role],
      inPlace: inPlace[role],
    }
    const stepper = new LocalStepper(machines[role], own, ids, logics[role], inPlace[role], sources)
    // A ready-made store sorts its keys and rows for its own purposes.
    if (sources.otherIds && !kinds[index].isReadyMade) stepper.watchIds(sources.otherIds)
    return {
      id,
      role,
      stepper,
      constants: inPlace[role].constants,
      aliases: aliases[role],
      inputs: choicesOf(input ? input(id, peers, listed) : own),
      durable,
      storage: isSynced ? internedStorage(values, durable, storage.torn ?? false, inPlace[role]) : undefined,
      byzantine: mayHit(byzantine?.nodes ?? [], node),
      breaksOff: breaksOff(protocol, node),
      onlyAtSyncs,
      sendsInAnyOrder: inAnyOrder || onlyAtSyncs,
      mayCrash: Boolean(crash?.max) && mayHit(crash?.nodes, node),
      kind: kinds[index],
      forgetsCalls:
        kinds[index].isReplayed === true &&
        all.every(
          (callee, at) => !mayCall(protocol.nodes, node, callee) || (connected[index].has(at) && endsCalls(at)),
        ),
      isMobile: membership !== undefined,
      isLate: mayHit(membership?.absent ?? [], node),
      keepsStorage: membership?.storage !== 'new',
    }
  })
}

/** A simulation's warnings about the actions that it has skipped so far without being told to. */
export function skippedWarnings(nodes: readonly Node[]): string[] {
  const byRole = new Map(nodes.map(({ role, stepper }) => [role, rulesOf(stepper.machine).reasons]))
  return [...byRole].flatMap(([role, reasons]) =>
    [...reasons].map(
      ([name, reason]) =>
        `The action "${name}" of ${role} was not run, because it ${reason}. To run it, write \`runs: ['${name}']\` ` +
        `in nodes.${role}; to skip it without this warning, \`effects: { '${name}': null }\`.`,
    ),
  )
}
