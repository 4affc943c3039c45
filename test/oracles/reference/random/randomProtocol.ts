/** Random small protocols: machines, network, faults and inputs, with random properties. */
import * as fc from 'fast-check'
import type { AnyStateMachine } from 'xstate'
import {
  type Capacity,
  type Delay,
  type Fairness,
  type Faults,
  type Membership,
  type Network,
  type NodeId,
  type NodeInput,
  nodesOf,
  oneOf,
  type PropertyKinds,
  type Protocol,
  protocol,
  uniform,
} from '../../../../protocols/model/index.js'
import type { AnyView } from '../view.js'
import { inputTypes } from './randomActions.js'
import { type MachineSpec, machineOf, machineSpec, sometimes } from './randomMachine.js'
import {
  anyClaim,
  type Claim,
  fairByItself,
  fairness,
  holds,
  type PropertySpec,
  propertyOf,
  propertySpec,
} from './randomProperties.js'
import { withAnyLosses } from './withFaults.js'

interface TimingSpec {
  readonly kind: 'synchronous' | 'partially synchronous'
  readonly delta: number
  readonly drift: number
}

/** In milliseconds. All delays of random machines are multiples of it. */
const tick = 10

export interface ProtocolSpec {
  readonly roles: readonly {
    readonly machine: MachineSpec
    readonly count: number
    readonly durable: readonly string[]
  }[]
  readonly network: Network
  readonly timing: TimingSpec | undefined
  /** Replaces the delay `wait` of the machines. */
  readonly wait: Delay | undefined
  readonly faults: Faults
  readonly inputs: readonly {
    readonly role: number
    readonly type: string
    readonly k: number
    readonly max: number | 'unbounded'
  }[]
  readonly fairness: Fairness
  readonly within: Claim | undefined
  readonly properties: readonly PropertySpec[]
  // New parts come last, so that the same seeds give the same protocols apart from them.
  readonly starts: StartSpec | undefined
  readonly links: Network['links']
  /** Condition of the first input. */
  readonly condition: Claim | undefined
  readonly membership: MembershipSpec | undefined
  readonly capacity: Capacity | undefined
}

type MembershipSpec = Membership & {
  /** Do some messages boot and retire nodes? */
  readonly orders: boolean
}

/** Several initial states: the nodes of a role start with one of several values of `n`. */
interface StartSpec {
  readonly role: number
  readonly counts: readonly number[]
  readonly initially: Claim | undefined
}

const budget = fc.constantFrom(undefined, undefined, { max: 1 }, { max: 2 }, 'unbounded' as const)
const targets = sometimes(40, fc.subarray(['p', 'q', 'p1', 'q1'], { minLength: 1 }))

const drawn: fc.Arbitrary<ProtocolSpec> = fc.record({
  roles: fc.array(
    fc.record({
      machine: machineSpec,
      count: fc.constantFrom(1, 1, 2, 3),
      durable: fc.subarray(['n', 'last', 'set', 'map']),
    }),
    { minLength: 1, maxLength: 2 },
  ),
  network: fc.record({
    order: fc.constantFrom('unordered' as const, 'fifo' as const),
    loss: budget,
    // Unbounded duplication makes an unordered network a set, which has rules of its own.
    duplication: fc.constantFrom(undefined, undefined, { max: 1 }, 'unbounded' as const, 'unbounded' as const),
    unhandled: fc.constantFrom('consume' as const, 'keep' as const),
  }),
  faults: fc.record({
    crash: sometimes(
      35,
      fc.record({ max: fc.constantFrom(1, 2), restart: fc.constantFrom(true, true, false), nodes: targets }),
    ),
    partition: sometimes(
      35,
      fc.record({
        max: fc.constantFrom(1, 2),
        shape: fc.constantFrom(
          undefined,
          'isolate',
          'one-way',
          ['halves', 'isolate'],
          ['halves', 'isolate', 'one-way', 'bridge'],
        ),
        nodes: targets,
      }),
    ),
    storage: sometimes(30, fc.record({ sync: fc.constant('explicit'), torn: fc.boolean() })),
    byzantine: sometimes(
      15,
      fc.record({
        nodes: fc.constantFrom(['p1'], ['q1'], ['q'], ['p2']),
        messages: fc.subarray([{ type: 'a', k: 0 }, { type: 'a', k: 1 }, { type: 'b' }, { type: 'i' }], {
          minLength: 1,
          maxLength: 3,
        }),
        max: fc.constantFrom(undefined, 1, 2),
      }),
    ),
    clockSkew: sometimes(15, fc.record({ drift: fc.constantFrom(0, 0.5, 0.25), nodes: targets })),
  }) as fc.Arbitrary<Faults>,
  timing: sometimes(
    45,
    fc.record({
      kind: fc.constantFrom('synchronous' as const, 'synchronous' as const, 'partially synchronous' as const),
      delta: fc.constantFrom(0, 1, 1, 2, 3).map((ticks) => ticks * tick),
      drift: fc.constantFrom(0, 0, 0.5, 0.25),
    }),
  ),
  wait: fc.constantFrom<Delay | undefined>(undefined, 10, uniform(10, 30), uniform(0, 20)),
  inputs: fc.array(
    fc.record({
      role: fc.nat(1),
      type: fc.constantFrom(...inputTypes),
      k: fc.constantFrom(0, 1),
      max: fc.constantFrom<number | 'unbounded'>(1, 1, 2, 'unbounded'),
    }),
    { minLength: 1, maxLength: 3 },
  ),
  fairness,
  within: sometimes(35, anyClaim),
  properties: fc.array(propertySpec, { maxLength: 5 }),
  starts: sometimes(
    20,
    fc.record({
      role: fc.nat(1),
      counts: fc.constantFrom([0, 1], [0, 2], [1, 0, 1], [0, 1, 2]),
      initially: sometimes(50, anyClaim),
    }),
  ),
  links: sometimes(
    20,
    fc.array(
      fc.record(
        {
          from: fc.constantFrom('p', 'q', 'p1', 'q1', 'p2'),
          to: fc.constantFrom('p', 'q', 'p1', 'q1', 'p2'),
          both: fc.boolean(),
        },
        { requiredKeys: ['both'] },
      ),
      { maxLength: 3 },
    ),
  ) as fc.Arbitrary<Network['links']>,
  condition: sometimes(20, anyClaim),
  membership: sometimes(
    20,
    fc.record({
      absent: fc.subarray(['p2', 'q', 'q1', 'p']),
      join: sometimes(70, fc.record({ max: fc.constantFrom(1, 2), nodes: targets })),
      leave: sometimes(70, fc.record({ max: fc.constantFrom(1, 2), nodes: targets })),
      storage: fc.constantFrom('kept' as const, 'new' as const),
      orders: fc.boolean(),
    }),
  ) as fc.Arbitrary<MembershipSpec | undefined>,
  capacity: sometimes(
    15,
    fc.record(
      {
        concurrency: fc.constantFrom(1, 1, 2),
        queue: fc.constantFrom(0, 0, 1, 2),
        shed: fc.constantFrom('newest' as const, 'oldest' as const),
        refuse: fc.constantFrom(undefined, 'b', inputTypes[0]!),
        beside: fc.constantFrom(undefined, undefined, ['a']),
      },
      { requiredKeys: ['queue'] },
    ),
  ) as fc.Arbitrary<Capacity | undefined>,
})

export const protocolSpec: fc.Arbitrary<ProtocolSpec> = drawn.map(withAnyLosses)

/** Protocol of a specification. Its roles are p and q. */
export function protocolOf(spec: ProtocolSpec): Protocol {
  const operates = spec.properties.some(({ kind }) => kind === 'linearizable')
  const { membership } = spec
  const adapted = operates ? operating : spec.faults.storage?.sync === 'explicit' ? syncing : <T>(machine: T) => machine
  const suited = <T>(machine: T) => (membership?.orders ? ordering(adapted(machine)) : adapted(machine))
  const roles = spec.roles.map(({ machine, count, durable }) => ({
    machine: machineOf(suited(machine)),
    count,
    durable,
  }))
  const names = ['p', 'q'].slice(0, roles.length)
  const ids = nodesOf({ nodes: Object.fromEntries(roles.map((role, index) => [names[index]!, role])) })
  const known = (name: string) => names.includes(name) || ids.some(({ id }) => id === name)
  const limited = <T extends { readonly nodes?: readonly string[] }>(fault: T | undefined) =>
    fault && { ...fault, nodes: fault.nodes?.filter(known) }
  const { crash, partition, storage, byzantine, clockSkew } = spec.faults
  const stores = storage !== undefined && roles.some(({ durable }) => durable.length)
  const faults = {
    // Storage makes a difference only if nodes can crash.
    crash: limited(crash) ?? (stores ? { max: 1 } : undefined),
    partition: limited(partition),
    storage: stores ? limited(storage) : undefined,
    byzantine: limited(byzantine),
    clockSkew: limited(clockSkew),
  }
  /** Byzantine nodes, and roles that have some. */
  const byzantineNames = (faults.byzantine?.nodes ?? []).flatMap((name) => [
    name,
    name[0]!,
    `${name[0]}1`,
    `${name[0]}2`,
  ])
  const isFifo = spec.network.order === 'fifo'
  const { within, starts, condition } = spec
  const ofState = (view: AnyView) => holds(condition!, view)
  const ofReceiver = (view: AnyView, { node, event }: { node: AnyView[string][number]; event: { k: number } }) =>
    ofState(view) !== (node.context.n === event.k)
  const initially = starts?.initially
  const choosing = names[(starts?.role ?? 0) % names.length]
  const inputOf = (role: string) =>
    starts &&
    role === choosing && {
      input: (id: NodeId, peers: readonly NodeId[], nodes: NodeInput['nodes']) =>
        oneOf(...starts.counts.map((n) => ({ id, peers, nodes, n }))),
    }
  return protocol<Record<string, AnyStateMachine>, string>({
    name: 'random',
    nodes: Object.fromEntries(
      roles.map((role, index) => [names[index], { ...role, ...inputOf(names[index]!) }]),
    ) as never,
    ...(initially && { initially: likeFirst((view) => holds(initially, view)) }),
    ...(spec.capacity && {
      capacity: { p: isFifo ? { ...spec.capacity, concurrency: 1, beside: undefined } : spec.capacity },
    }),
    network: {
      ...spec.network,
      ...(spec.capacity && { duplication: undefined }),
      ...(spec.links && {
        links: spec.links.filter(({ from = 'p', to = 'p' }) => known(from) && known(to)),
      }),
    },
    faults: faults as Faults,
    ...(membership && {
      membership: {
        absent: membership.absent?.filter((name) => known(name) && !byzantineNames.includes(name)),
        join: limited(membership.join),
        leave: limited(membership.leave),
        storage: membership.storage,
      } as Membership,
    }),
    ...(spec.timing && { timing: { ...spec.timing, tick } }),
    ...(spec.wait !== undefined && { delays: { wait: spec.wait } }),
    inputs: Object.fromEntries(
      names.map((name, index) => [
        name,
        spec.inputs
          .filter(({ role }) => role % names.length === index)
          .map(({ type, k, max }, place) => ({
            event: { type, k },
            max,
            ...(condition && place === 0 && { when: type === spec.inputs.at(-1)!.type ? ofReceiver : ofState }),
            ...(k === 1 && fairByItself(spec.fairness)),
          })),
      ]),
    ),
    fairness: spec.fairness,
    ...(within && { within: (view: AnyView) => holds(within, view) }),
    properties: ((kinds: PropertyKinds<AnyView>) =>
      Object.fromEntries(
        spec.properties.map((property, index) => [`${index} ${property.kind}`, propertyOf(property, kinds)]),
      )) as never,
  }) as unknown as Protocol
}

/** Is the value of a condition that of its first call? So the first state that is asked about is always accepted. */
function likeFirst(condition: (view: AnyView) => boolean): (view: AnyView) => boolean {
  let first: boolean | undefined
  return (view) => {
    const value = condition(view)
    first ??= value
    return value === first
  }
}

/** Replacements for protocols with a history to judge: `count` becomes `invoke`, and `emit` becomes `respond`. */
const operating = replacing((action) =>
  action.do === 'count'
    ? { do: 'invoke', what: action.by === 1 ? 'read' : 'write', k: 1, again: false }
    : action.do === 'emit'
      ? { do: 'respond', k: action.k }
      : undefined,
)

/** Replacement for protocols with explicit `sync`: `emit` becomes `sync`, often between two writes of one step. */
const syncing = replacing((action) => (action.do === 'emit' ? { do: 'sync' } : undefined))

/** Replacement for protocols whose nodes boot and retire each other. */
const ordering = replacing((action) => {
  if (action.do === 'sendItself') return { do: 'sendItself', type: 'node.retire' }
  const order = action.type === 'c' ? 'node.boot' : action.type === 'b' ? 'node.retire' : undefined
  return order && ['send', 'broadcast', 'reply'].includes(action.do ?? '') ? { ...action, type: order } : undefined
})

interface AnyAction {
  readonly do?: string
  readonly by?: number
  readonly k?: unknown
  readonly type?: string
}

/** A specification with some of its actions replaced. */
function replacing(instead: (action: AnyAction) => object | undefined) {
  const replaced = <T>(value: T): T => {
    if (Array.isArray(value)) return value.map(replaced) as T
    if (typeof value !== 'object' || value === null) return value
    const entries = Object.entries(value).map(([key, item]) => [key, replaced(item)])
    return (instead(value as AnyAction) ?? Object.fromEntries(entries)) as T
  }
  return replaced
}
