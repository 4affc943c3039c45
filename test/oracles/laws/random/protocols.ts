/** Random protocols with every option of the library, as plain data that shrinks and prints well. */

import {
  anyNode,
  type Budget,
  type Capacity,
  type Definition,
  type Delay,
  type Fairness,
  type Faults,
  type FigureKinds,
  type Growing,
  type Machines,
  type Membership,
  type Network,
  type NodeInput,
  oneOf,
  type PropertyKinds,
  type Protocol,
  protocol,
  type Timing,
} from '../../../../protocols/model/index.js'
import { fairByItself } from '../../reference/random/randomProperties.js'
import { budgetsFor } from '../../reference/random/timerBudgets.js'
import type { AnyView } from '../../reference/view.js'
import { optionsOfRole } from './actors.js'
import { dataOf } from './data.js'
import { asyncRolesOf } from './handlers.js'
import type { ActorSpec } from './machines.js'
import { type MachineSpec, machineOf, type Traits } from './machines.js'
import {
  type Claim,
  type PropertySpec,
  predicateOf,
  propertyOf,
  type ReceiverSpec,
  receiverConditionOf,
} from './properties.js'
import { type WithinSpec, withinOf } from './within.js'
import { silentWrites } from './writes.js'

interface RoleSpec {
  readonly machine: MachineSpec
  readonly count: number
  readonly durable: readonly string[]
}

interface InputSpec {
  readonly role: number
  readonly type: string
  readonly max: number | 'unbounded'
  readonly when: Claim | undefined
  /** A further condition, on the node that gets the input. */
  readonly at?: ReceiverSpec | undefined
  /** Nodes of p in the payload: `anyNode`, one input for each node, or only the first node. */
  readonly names?: 'any' | 'each' | 'first' | undefined
}

export interface ProtocolSpec extends Omit<Traits, 'ids' | 'write'> {
  /** The name of {@link Traits.write}. */
  readonly writes?: string | undefined
  /** They are called p and q. */
  readonly roles: readonly RoleSpec[]
  readonly network: Network
  readonly timing: Timing
  readonly wait: Delay | undefined
  readonly faults: Faults
  readonly membership: Membership | undefined
  readonly capacity: Capacity | undefined
  readonly inputs: readonly InputSpec[]
  /** The nodes of p start with one of two values. `alike`: all with the same one. */
  readonly starts: 'freely' | 'alike' | undefined
  /** Budget of each timer. */
  readonly timers?: Budget | undefined
  readonly prematureTimeouts?: number | undefined
  readonly fairness: Fairness
  readonly within: WithinSpec | undefined
  readonly growing: Growing | undefined
  /** Is it one of `electionSpec`? */
  readonly isElection?: boolean
  readonly properties: readonly PropertySpec[]
  /** Other names for the roles, which are then declared in the opposite order. */
  readonly renamed?: boolean
}

export const idsOf = ({ roles }: ProtocolSpec): string[] =>
  roles.flatMap(({ count }, role) => Array.from({ length: count }, (_, index) => `${'pq'[role]}${index + 1}`))

/** Name of a role or a node in the protocol. */
const nameIn = ({ renamed }: ProtocolSpec, name: string): string =>
  renamed ? name.replace(/^[pq](?=\d?$)/, (role) => (role === 'p' ? 'z' : 'y')) : name

export const traitsOf = (spec: ProtocolSpec): Traits => {
  const { data, fuel, records, hasLists, failing, orders, symmetric, fillsBackwards, alternates } = spec
  const ids = idsOf(spec).map((id) => nameIn(spec, id))
  return {
    data,
    fuel,
    records,
    hasLists,
    failing,
    orders,
    symmetric,
    fillsBackwards,
    alternates,
    ids,
    handler: spec.handler,
    usesStorage: spec.usesStorage === true && data.holds === 'counter',
    usesApplication: spec.usesApplication === true,
    write: spec.writes === undefined ? undefined : silentWrites[spec.writes],
  }
}

/** The protocol with other options for each of its actors. */
export const withActorOptions = (
  spec: ProtocolSpec,
  change: (actor: ActorSpec) => Partial<ActorSpec['options']>,
): ProtocolSpec => ({
  ...spec,
  roles: spec.roles.map(({ machine, ...role }) => {
    const actors = machine.actors?.map((actor) => ({ ...actor, options: { ...actor.options, ...change(actor) } }))
    return { ...role, machine: { ...machine, actors } }
  }),
})

/** Name of a property in the protocol. */
export const propertyName = ({ kind }: PropertySpec, index: number): string => `${index} ${kind}`

export function definitionOf(spec: ProtocolSpec): Definition<Machines, string> {
  const traits = traitsOf(spec)
  const { starts, within, wait } = spec
  const withNames = <T>(part: T): T =>
    part && JSON.parse(JSON.stringify(part), (_, value) => (typeof value === 'string' ? nameIn(spec, value) : value))
  const [p, q] = [nameIn(spec, 'p'), nameIn(spec, 'q')]
  const input = (id: string, peers: readonly string[], nodes: NodeInput['nodes']) =>
    oneOf(...[0, 1].map((start) => ({ id, peers, nodes, start })))
  const asyncRoles = spec.handler && asyncRolesOf(spec.handler, spec.roles[0].count, q)
  const roles = spec.roles.map(({ machine, ...role }, index) => [
    [p, q][index],
    asyncRoles?.[index] ?? {
      ...role,
      ...(machine.actors && optionsOfRole(machine, traits.ids)),
      ...(traits.usesApplication && { system: { app: { context: { fuel: traits.fuel ?? 1 } } } }),
      machine: machineOf(machine, traits),
      ...(starts && index === 0 && { input }),
    },
  ])
  const ofP = traits.ids.filter((id) => id.startsWith(p))
  const named = { any: [anyNode(p)], each: ofP, first: ofP.slice(0, 1) }
  const inputsOf = (role: number) =>
    spec.inputs
      .filter((each) => each.role % roles.length === role)
      .flatMap(({ type, max, when, at, names }) => {
        const limits = {
          max,
          ...(when && { when: at ? receiverConditionOf(when, at, traits) : predicateOf(when, traits) }),
        }
        const events = names ? named[names].map((node) => ({ type, node })) : [{ type }]
        return events.map((event) => ({ event, ...limits, ...fairByItself(spec.fairness) }))
      })
  const data = dataOf(spec.data)
  const startAlike = (view: AnyView) =>
    new Set(view[p]!.map(({ context }) => JSON.stringify(data.sent(context.data)))).size === 1
  return {
    name: 'random',
    nodes: Object.fromEntries(spec.renamed ? roles.toReversed() : roles),
    initially: starts === 'alike' && spec.data.holds !== 'lease' ? startAlike : undefined,
    network: withNames(spec.network),
    timing: spec.timing,
    delays: wait === undefined || asyncRoles ? undefined : { wait },
    faults: withNames(spec.faults),
    membership: withNames(spec.membership),
    capacity: spec.capacity && { [p]: spec.capacity },
    inputs: Object.fromEntries(roles.map(([role], index) => [role, inputsOf(index)])),
    timers: spec.timers && budgetsFor(Object.fromEntries(roles), spec.timers),
    prematureTimeouts: spec.timing.kind === 'asynchronous' ? spec.prematureTimeouts : undefined,
    fairness: spec.fairness,
    within: within && withinOf(within, traits),
    growing: spec.growing,
    picture:
      spec.starts && ((view: AnyView, { boxes }: FigureKinds) => boxes(view[p]!, ({ context }) => [context.fired])),
    properties: (make: PropertyKinds<AnyView>) =>
      Object.fromEntries(
        spec.properties.map((each, index) => [propertyName(each, index), propertyOf(each, make, traits)]),
      ),
  } as never
}

export const protocolOf = (spec: ProtocolSpec): Protocol => protocol(definitionOf(spec))
