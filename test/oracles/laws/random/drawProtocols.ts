/**
 * Draws protocols with every option of the library. Drawing is kept apart from building, because the digest of a
 * checkpoint reads the variables of each module that a machine's functions come from.
 */
import * as fc from 'fast-check'
import { type Faults, type Membership, type Timing, uniform } from '../../../../protocols/model/index.js'
import { sometimes } from '../../reference/random/randomMachine.js'
import { fairness } from '../../reference/random/randomProperties.js'
import { connected, withAnyLosses, withEndlessCrashes } from '../../reference/random/withFaults.js'
import type { DataSpec } from './data.js'
import { dataSpec, fed, machineSpec } from './drawMachines.js'
import { claim, propertySpec } from './drawProperties.js'
import { bodies, type HandlerSpec } from './handlers.js'
import { type ActionSpec, inputTypes, messageTypes, places } from './machines.js'
import { kinds, recordsOf } from './properties.js'
import { idsOf, type ProtocolSpec } from './protocols.js'
import { storeUses } from './stores.js'
import type { WithinSpec } from './within.js'

const word = <const T extends readonly unknown[]>(...words: T) => fc.constantFrom<T[number]>(...words)
const targets = sometimes(35, fc.subarray(['p', 'q', 'p1', 'p2'], { minLength: 1, maxLength: 2 }))
const budget = word({ max: 1 }, { max: 1 }, { max: 2 }, 'unbounded', 'unbounded')
const ends = sometimes(80, word('p', 'q', 'p1', 'p2'))
const shape = word('halves', 'isolate', 'one-way', 'bridge')
const moves = sometimes(70, fc.record({ max: word(1, 1, 2), nodes: targets }))

const network = fc.record({
  order: word('unordered', 'unordered', 'fifo'),
  loss: sometimes(20, budget),
  duplication: sometimes(20, budget),
  unhandled: word('consume', 'consume', 'consume', 'keep'),
  links: sometimes(6, fc.array(fc.record({ from: ends, to: ends, both: fc.boolean() }), { maxLength: 2 })),
})

const faults = fc.record({
  crash: sometimes(
    25,
    fc.record({
      max: word(1, 1, 2),
      restart: word(true, true, false),
      nodes: targets,
      midStep: word(undefined, true, false, true),
    }),
  ),
  partition: sometimes(
    15,
    fc.record({ max: word(1, 1, 2), nodes: targets, shape: fc.oneof(shape, fc.uniqueArray(shape, { minLength: 1 })) }),
  ),
  storage: sometimes(
    10,
    fc.record({ sync: word('explicit', 'explicit', 'automatic'), torn: fc.boolean(), nodes: targets }),
  ),
  byzantine: sometimes(
    7,
    fc.record({
      nodes: word(['p2'], ['q']),
      messages: word([{ type: 'a' }], [{ type: 'b' }], [{ type: 'a' }, { type: 'b' }]),
      max: word(undefined, 1, 2),
    }),
  ),
  clockSkew: sometimes(7, fc.record({ drift: word(0.25, 0.5), nodes: targets })),
})

const bounds = {
  delta: word(10, 10, 10, 20),
  drift: sometimes(20, word(0.25, 0.5)),
  tick: sometimes(15, word(10, 5)),
  skew: word(0, 0, 10),
  horizon: word(20, 30),
}

const timing = fc.oneof(
  { weight: 12, arbitrary: fc.constant({ kind: 'asynchronous' }) },
  { weight: 5, arbitrary: fc.record({ kind: word('synchronous'), ...bounds }) },
  { weight: 2, arbitrary: fc.record({ kind: word('partially synchronous'), ...bounds, gst: word(undefined, 0, 30) }) },
)

/** Conditions on nodes are of a form that most initial states satisfy. */
export const withinSpec: fc.Arbitrary<WithinSpec> = fc
  .record({
    nodes: sometimes(
      35,
      fc.record({ not: word(true), of: word('some', 'two'), is: word('s1', 's2', 'marked', 'voted', 'fired t') }),
    ),
    whenQuiet: sometimes(20, word(true)),
    length: sometimes(50, word(1, 2, 2, 3, 4)),
    contents: sometimes(25, fc.record({ type: word(...messageTypes), max: word(0, 1, 1, 2) })),
    pairs: sometimes(20, word('type', 'from')),
  })
  .map((within) => ({ ...within, whenQuiet: within.nodes && within.whenQuiet }))
  .filter((within) => Object.values(within).some(Boolean))

const role = fc.record({ machine: machineSpec, durable: fc.subarray(['data', 'votes', 'value', 'fuel']) })

/** What the condition of an input asks of its receiver, by the input's `max`. */
const receivers = { 1: 's0', 2: 'voted', unbounded: 'first' } as const

const drawn = fc.record({
  counts: word([1], [1, 1], [1, 1], [1, 1], [1, 1], [2], [2], [2], [2, 1], [3]),
  roles: fc.tuple(role, role),
  data: dataSpec,
  fuel: word(1, 1, 1, 1, 1, 2, 2, undefined),
  hasLists: fc.boolean(),
  failing: word(undefined, undefined, 'read', 'write', 'write'),
  orders: fc.boolean(),
  symmetric: word(false, false, true),
  network,
  timing,
  wait: word(undefined, 10, uniform(10, 30), uniform(0, 20)),
  faults,
  membership: sometimes(
    10,
    fc.record({ absent: fc.subarray(['p2', 'q']), join: moves, leave: moves, storage: word('kept', 'new') }),
  ),
  capacity: sometimes(
    8,
    fc.record({
      concurrency: word(1, 1, 2),
      queue: word(0, 0, 1),
      shed: word('newest', 'oldest'),
      refuse: word(undefined, 'b'),
      beside: word(undefined, undefined, ['a']),
    }),
  ),
  inputs: fc.array(
    fc
      .record({
        role: fc.nat(1),
        type: word(...inputTypes),
        max: word(1, 1, 2, 'unbounded'),
        when: sometimes(15, claim),
        names: sometimes(25, word('any', 'any', 'each', 'each', 'first')),
      })
      .map((input) => {
        const at = input.names ? 'named' : input.type === 'i' ? receivers[input.max] : undefined
        return input.when && at ? { ...input, at } : input
      }),
    { maxLength: 2 },
  ),
  starts: sometimes(8, word('freely', 'alike')),
  fairness: fc.oneof(fc.constant({}), fairness),
  within: sometimes(25, withinSpec),
  growing: sometimes(
    70,
    fc.record({ keys: word(['data']), apart: word(undefined, 1, 2), period: word(undefined, undefined, 2) }),
  ),
  properties: fc.array(propertySpec, { minLength: 1, maxLength: 3, size: 'max' }),
  timers: sometimes(20, word({ max: 0 }, { max: 1 }, { max: 1 }, { max: 2 }, 'unbounded')),
  rejections: word(undefined, 'finite', 'finite', 'unbounded'),
})

export const protocolSpec: fc.Arbitrary<ProtocolSpec> = drawn.map(({ counts, roles, rejections, ...rest }) =>
  accepted({
    ...rest,
    fairness: { ...rest.fairness, ...(rest.capacity && { rejections }) },
    roles: counts.map((count, index) => ({ ...roles[index], count })),
    records: undefined,
  } as ProtocolSpec),
)

/** Gives a protocol connections, and drops what they exclude. Its machines treat a break like the message `b`. */
function withConnections(spec: ProtocolSpec, choice: number): ProtocolSpec {
  if (spec.data.holds === 'lease') return spec
  const roles = spec.roles.map(({ machine, ...role }) => {
    const onBreak = machine.rules.filter(({ on }) => on === 'b').map((rule) => ({ ...rule, on: 'disconnected' }))
    return { ...role, machine: { ...machine, rules: [...machine.rules, ...onBreak] } }
  })
  return {
    ...connected(spec, choice),
    roles,
    timing: { kind: 'asynchronous' },
    orders: false,
    properties: spec.properties.filter(({ kind }) => kind !== 'causally'),
  }
}

/** Makes each step change durable keys, and sync after each of its actions. A crash may come between these syncs. */
export function withSyncs(spec: ProtocolSpec): ProtocolSpec {
  const [vote, advance, sync] = (['vote', 'advance', 'sync'] as const).map(
    (what): ActionSpec => ({ do: what, variant: 0 }),
  )
  const synced = (actions: readonly ActionSpec[]) => [vote, ...actions, advance].flatMap((action) => [action, sync])
  const isDefault = spec.network.connections || JSON.stringify(spec.roles).length % 3 > 0
  return {
    ...spec,
    faults: {
      ...spec.faults,
      crash: { max: 1, restart: false, ...spec.faults.crash, midStep: isDefault ? undefined : true },
      storage: { sync: 'explicit', torn: spec.hasLists },
    },
    roles: spec.roles.map(({ machine, ...role }) => {
      const rules = machine.rules.map((rule) => ({ ...rule, actions: synced(rule.actions) }))
      return { ...role, durable: ['data', 'votes'], machine: { ...machine, rules } }
    }),
  }
}

/** The seed decides which of the features that take no draw its protocols have. */
export function variedBy(seed: number, spec: ProtocolSpec, mayConnect = true): ProtocolSpec {
  const choice = JSON.stringify(spec.roles).length
  const crashing = withAnyLosses(seed % 3 === 2 ? withEndlessCrashes(spec, choice) : spec)
  // A database refuses most faults unless all its clients are connected.
  if (![undefined, 'lease', 'queue'].includes(spec.handler?.use)) return withConnections(crashing, choice)
  return seed % 4 === 2 && mayConnect ? withConnections(crashing, choice) : crashing
}

/** Drops what the library refuses: names of nodes that do not exist, and options that exclude each other. */
function accepted(spec: ProtocolSpec): ProtocolSpec {
  const { network, faults, membership, capacity, data } = spec
  const exists = (name = 'p') => idsOf(spec).some((id) => id.startsWith(name))
  const aimed = <T extends { readonly nodes?: readonly string[] }>(part: T | undefined) =>
    part && { ...part, nodes: part.nodes?.some(exists) ? part.nodes.filter(exists) : undefined }
  const byzantine = faults.byzantine?.nodes.every(exists) ? faults.byzantine : undefined
  const stores = faults.storage && spec.roles.some(({ durable }) => durable.length > 0)
  const timing = timingFor(data, spec.timing)
  const isLossless = !capacity && (network.order !== 'fifo' || !(network.loss || network.duplication))
  const tracksCauses = timing.kind === 'asynchronous' && !byzantine && isLossless
  const records = spec.properties.map(recordsOf).find(Boolean)
  return {
    ...spec,
    // A term that a crash forgets does not only grow.
    roles: spec.roles.map((role) =>
      data.holds === 'term' ? { ...role, durable: [...new Set([...role.durable, 'data'])] } : role,
    ),
    records,
    timing,
    orders: spec.orders && membership !== undefined,
    growing: data.holds === 'term' ? spec.growing : undefined,
    network: {
      ...network,
      duplication: capacity ? undefined : network.duplication,
      links: network.links?.filter(({ from, to }) => exists(from) && exists(to)),
    },
    faults: {
      crash: aimed(faults.crash) ?? (stores ? { max: 1 } : undefined),
      partition: aimed(faults.partition),
      storage: stores ? aimed(faults.storage) : undefined,
      clockSkew: aimed(faults.clockSkew),
      byzantine,
    } as Faults,
    membership: (membership && {
      ...membership,
      absent: byzantine ? [] : membership.absent?.filter(exists),
      join: aimed(membership.join),
      leave: aimed(membership.leave),
    }) as Membership | undefined,
    capacity: capacity && network.order === 'fifo' ? { ...capacity, concurrency: 1, beside: undefined } : capacity,
    properties: spec.properties.filter(
      (each) => (recordsOf(each) ?? records) === records && (tracksCauses || each.kind !== 'causally'),
    ),
  }
}

/** Only leases read clocks, and they need a timed model. The default tick does not know the delays of `raise`. */
function timingFor({ holds }: DataSpec, timing: Timing): Timing {
  if (timing.kind === 'asynchronous')
    return holds === 'lease' ? { kind: 'synchronous', delta: 10, skew: 0, horizon: 20 } : timing
  const tick = timing.tick ?? (timing.delta > 10 ? 10 : undefined)
  return holds === 'lease' ? { ...timing, tick } : { ...timing, tick, skew: undefined, horizon: undefined }
}

/** Protocols whose properties ask what must happen. Their timers and messages often repeat forever. */
export const livenessSpec: fc.Arbitrary<ProtocolSpec> = fc
  .tuple(protocolSpec, sometimes(40, fed))
  .map(([spec, rule]) => ({
    ...spec,
    roles: spec.roles.map((role, index) =>
      rule && index === 0 ? { ...role, machine: { ...role.machine, rules: [rule, ...role.machine.rules] } } : role,
    ),
    properties: spec.properties.filter(({ kind }) => kinds[kind].about !== 'states'),
  }))
  .filter(({ properties }) => properties.length > 0)

/** Five or six interchangeable nodes that do little, because symmetry has more renamings of them than it can try in turn. */
export const crowdSpec: fc.Arbitrary<ProtocolSpec> = fc
  .record({
    count: word(5, 6),
    targets: fc.tuple(word(...places), word(...places)),
    max: word(1, 2, 3),
    properties: fc.array(fc.record({ kind: word('always', 'reachable', 'step', 'quiescent'), claim, other: claim }), {
      minLength: 1,
      maxLength: 3,
    }),
  })
  .map(({ count, targets, max, properties }) => {
    const rules = targets.map((target, index) => ({
      in: places[index],
      on: 'i',
      guard: undefined,
      target,
      actions: [],
    }))
    return {
      roles: [{ count, durable: [], machine: { entry: [], rules, after: 10 } }],
      inputs: [{ role: 0, type: 'i', max, when: undefined }],
      ...{ data: { holds: 'counter' }, fuel: 1, records: undefined, orders: false, symmetric: true, properties },
      ...{ network: {}, timing: { kind: 'asynchronous' }, faults: {}, fairness: {}, wait: undefined },
      ...{ membership: undefined, capacity: undefined, starts: undefined, within: undefined, growing: undefined },
    }
  })

/** Nodes that only inputs keep going. Whether they get stuck depends on the budgets of these inputs alone. */
export const drivenSpec: fc.Arbitrary<ProtocolSpec> = fc
  .tuple(crowdSpec, word(3, 4), word(3, 'unbounded', 'unbounded'), word('eventually', 'leadsTo', 'alwaysPossible'))
  .map(([spec, count, max, kind]) => {
    const [{ machine, ...role }] = spec.roles
    const rules = places.map((place, at) => ({
      ...machine.rules[0],
      in: place,
      target: places[(at + 1) % places.length],
    }))
    const [first] = spec.properties
    return {
      ...spec,
      roles: [{ ...role, count, machine: { ...machine, rules } }],
      inputs: [{ ...spec.inputs[0], max }],
      fairness: { inputs: 'weak' },
      properties: [
        { ...first, kind: 'noDeadlock' },
        { ...first, kind },
      ],
    }
  })

export const handlerSpec: fc.Arbitrary<HandlerSpec> = fc.record({
  body: word(...(Object.keys(bodies) as HandlerSpec['body'][])),
  options: fc.record({
    atStart: word(true, true, true, false),
    repeatMs: sometimes(20, word(10)),
    timeoutMs: sometimes(25, word(10, 20)),
    failures: sometimes(25, fc.record({ max: word(1, 1, 'unbounded'), probability: word(undefined, 0.5) })),
    maxAwaits: word(undefined, 10),
    ignore: sometimes(10, word(['sleep'])),
  }),
})

export const storeSpec: fc.Arbitrary<HandlerSpec> = fc
  .tuple(handlerSpec, word(...(Object.keys(storeUses) as HandlerSpec['use'][])))
  .map(([handler, use]) => ({ ...handler, use }))

/** Puts handlers and a service in the place of a protocol's machines. Its environment and properties stay. */
export const withHandlers = (spec: ProtocolSpec, handler: HandlerSpec): ProtocolSpec =>
  accepted({
    ...spec,
    handler,
    roles: [Math.min(spec.roles[0].count, 2), 1].map((count) => ({ ...spec.roles[0], count })),
    data: { holds: 'counter' },
    starts: undefined,
    // Each input starts a run, so more of them soon exceed the limit on states.
    inputs: handler.options.atStart ? [] : [{ role: 0, type: 'i', max: 2, when: spec.inputs[0]?.when }],
    faults: { ...spec.faults, byzantine: undefined },
    properties: spec.properties.map((each) => (recordsOf(each) ? { ...each, kind: 'quiescent' } : each)),
  })
