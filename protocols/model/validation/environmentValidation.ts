/** Validators for the environment: network, timing, faults, inputs and fairness. */

import type { Capacity } from '../capacity.js'
import type { Definition, Machines } from '../definition.js'
import type { Budget, Faults, Input, Membership, Network, NetworkLink, PartitionShape } from '../environment.js'
import { type Fairness, type FairnessLevel, otherNames } from '../fairness.js'
import { rangesIn } from '../roles/anyNode.js'
import { withDurableDefaults } from '../roles/asyncRoles.js'
import { nodesOf } from '../roles/nodes.js'
import type { Delay, Range, Timing } from '../timing.js'
import { delaysOf, eventsOf, timersOf, withDescendants } from './machineNames.js'
import {
  byName,
  call,
  type Fields,
  flag,
  kinds,
  listOf,
  type Names,
  nameOf,
  needed,
  number,
  object,
  oneOf,
  type Shape,
  shown,
  that,
  whole,
} from './shape.js'

export type Declared = Definition<Machines, string>

/** Largest number of inputs of all roles together. Each state stores how often each input may still happen. */
const maxInputs = 5000

type Environment =
  | 'network'
  | 'timing'
  | 'faults'
  | 'membership'
  | 'capacity'
  | 'inputs'
  | 'timers'
  | 'prematureTimeouts'
  | 'fairness'
  | 'delays'

/**
 * Returns the validators for a declaration's environment. They run after the nodes have been validated, because they
 * need the names of nodes, events and timers.
 */
export function environment(definition: Declared): Fields<Pick<Declared, Environment>> {
  const { nodes, inputs = {} } = definition
  const machines = () => Object.values(nodes).map(({ machine }) => machine)
  const inputTypes = () => Object.values(inputs).flatMap((each) => (each ?? []).map(({ event }) => event.type))
  return {
    network: (value, path, fail) => {
      object(network(targetsOf(definition)))(value as Network, path, fail)
      const conflict = value.connections && conflictOfConnections(definition)
      if (conflict) fail(`${path}.connections ${conflict}`)
    },
    timing,
    delays: (value, path, fail) =>
      byName(
        { known: union(machines().flatMap(withDescendants).map(delaysOf)), lack: 'is not a delay of a machine' },
        delay,
      )(value, path, fail),
    faults: (value, path, fail) => {
      object(faults(targetsOf(definition)))(value as Faults, path, fail)
      const isDurable = Object.values(withDurableDefaults(nodes)).some(({ durable }) => durable?.length)
      if (value.storage?.sync === 'explicit' && !isDurable) {
        fail(`${path}.storage.sync is explicit, but no role has durable keys: declare them, as in durable: ["term"].`)
      }
    },
    membership: (value, path, fail) => {
      object(membership(targetsOf(definition)))(value as Membership, path, fail)
      const { byzantine } = definition.faults ?? {}
      const faulty = nodesOf(definition).find(
        ({ id, role }) =>
          [id, role].some((name) => value.absent?.includes(name as never)) &&
          [id, role].some((name) => byzantine?.nodes.includes(name as never)),
      )
      if (faulty) fail(`${path}.absent names ${faulty.id}, which is byzantine. Such a node cannot be absent.`)
    },
    capacity: (value, path, fail) => {
      const { order, duplication } = definition.network ?? {}
      const events = eventNames([...machines().map(eventsOf), inputTypes()])
      byName(targetsOf(definition), object(capacity(events, order === 'fifo')))(value as never, path, fail)
      if (duplication && (duplication === 'unbounded' || duplication.max > 0)) {
        fail(
          `${path} and network.duplication cannot be combined: the number of queued copies would be unknown. Make the sender retransmit instead.`,
        )
      }
    },
    inputs: (value, path, fail) => {
      const roles: Names = { known: Object.keys(nodes), lack: 'is not a role of nodes' }
      byName(roles, listOf(input(roles)))(value as never, path, fail)
      const count = Object.values(value as typeof inputs)
        .flatMap((list) => list ?? [])
        .map(({ event }) => rangesIn(event).reduce((events, role) => events * (nodes[role].count ?? 1), 1))
        .reduce((sum, events) => sum + events, 0)
      if (count > maxInputs) {
        const [has, limit] = [count, maxInputs].map((number) => number.toLocaleString('en'))
        fail(
          `there are ${has} inputs, but at most ${limit} are allowed; a few different inputs show the same behaviour.`,
        )
      }
    },
    timers: (value, path, fail) => byName(orAnyOther(timerNames(definition)), budget)(value, path, fail),
    prematureTimeouts: (value, path, fail) => {
      whole(0)(value, path, fail)
      if (definition.timing && definition.timing.kind !== 'asynchronous')
        fail(
          `${path} needs asynchronous timing, because a timed model says when each timer fires. Remove one of the two.`,
        )
    },
    fairness: (value, path, fail) => {
      const events = eventNames([...machines().map(eventsOf), inputTypes()])
      object(fairness(events, timerNames(definition)))(value, path, fail)
    },
  }
}

/** Returns the names of the timers of all machines. */
export const timerNames = ({ nodes }: Pick<Declared, 'nodes'>): Names => ({
  known: union(Object.values(nodes).map(({ machine }) => timersOf(machine))),
  lack: 'is not a timer of a machine',
})

const orAnyOther = (names: Names): Names => ({ ...names, known: names.known && [...names.known, '*'] })

/** Returns the names of roles and nodes, which faults and simulations may use. */
export function targetsOf(protocol: Pick<Declared, 'nodes'>): Names {
  const ids = nodesOf(protocol).map(({ id }) => id)
  return { known: [...new Set([...Object.keys(protocol.nodes), ...ids])], lack: 'is neither a role nor a node' }
}

/**
 * Returns the names of event types. Other types are allowed, too, because a machine may receive events for which it has
 * no transition.
 */
export const eventNames = (lists: readonly (readonly string[] | undefined)[]): Names => ({
  known: union(lists),
  lack: 'is not an event of a machine',
  open: true,
})

/** Joins lists of names. `undefined` (any name) if one of the lists is `undefined`. */
export const union = (lists: readonly (readonly string[] | undefined)[]): readonly string[] | undefined =>
  lists.includes(undefined) ? undefined : [...new Set(lists.flatMap((list) => list ?? []))]

const network = (ends: Names): Fields<Network> => ({
  order: oneOf('unordered', 'fifo'),
  loss: budget,
  duplication: budget,
  unhandled: oneOf('consume', 'keep'),
  links: listOf(object<NetworkLink>({ from: nameOf(ends), to: nameOf(ends), both: flag })),
  connections: object<NonNullable<Network['connections']>>({
    between: listOf<readonly [string, string]>((value, path, fail) => {
      if (!Array.isArray(value) || value.length !== 2)
        fail(`${path} must be a pair of roles or nodes, as in between: [["client", "server"]].`)
      listOf(nameOf(ends))(value, path, fail)
    }),
    breaks: budget,
    overlap: (value, path, fail) => {
      if (typeof value === 'boolean') return
      if (!Array.isArray(value) || value.length === 0)
        fail(`${path} must be true, or name the roles that accept connections, as in overlap: ["server"].`)
      listOf(nameOf(ends))(value, path, fail)
    },
  }),
})

/** Why the rest of a declaration does not go with connections; `undefined` if it does. */
function conflictOfConnections({ network, faults, timing, membership, capacity }: Declared): string | undefined {
  if (network?.order !== 'fifo') return 'deliver in order: add order: "fifo" to the network.'
  const allows = (budget: Budget | undefined) => budget === 'unbounded' || budget?.max
  const conflicts: readonly [isDeclared: unknown, option: string, reason: string][] = [
    [allows(network.loss), 'network.loss', 'a connection loses messages only when it breaks (connections.breaks)'],
    [allows(network.duplication), 'network.duplication', 'a connection delivers no message twice'],
    [faults?.crash?.midStep, 'faults.crash.midStep', 'a crash may already lose the last messages of its node'],
    [faults?.byzantine, 'faults.byzantine', 'a Byzantine node could fake a break'],
    [timing && timing.kind !== 'asynchronous', 'timing', 'nothing bounds the time until an end learns of a break'],
    [membership, 'membership', 'connections exist from the start'],
    [capacity, 'capacity', 'a full queue would lose a message from the middle of a connection'],
  ]
  const [, option, reason] = conflicts.find(([isDeclared]) => isDeclared) ?? []
  return option && `and ${option} cannot be combined: ${reason}. Remove ${option}.`
}

const most = object<Exclude<Budget, string>>({ max: needed(whole(0)) })

const budget: Shape<Budget> = (value, path, fail) => {
  if (value === 'unbounded') return
  if (typeof value !== 'object') fail(`${path} is ${shown(value)}; it must be "unbounded" or { max: n }.`)
  if (value?.max === Number.POSITIVE_INFINITY) fail(`${path}.max is Infinity; write 'unbounded' instead of { max }.`)
  most(value, path, fail)
}

/** Largest relative error of a clock. */
const drift = number('a number from 0 to less than 1, such as 0.1 for 10%', (value) => value >= 0 && value < 1)

const bounds = {
  delta: needed(whole(0, 'of milliseconds')),
  drift,
  tick: whole(1, 'of milliseconds'),
  skew: whole(0, 'of milliseconds'),
  horizon: whole(1, 'of milliseconds'),
}

const timing: Shape<Timing> = (value, path, fail) => {
  kinds<'kind', Timing>(
    'kind',
    {
      asynchronous: {},
      synchronous: bounds,
      'partially synchronous': { ...bounds, gst: number('0 or more milliseconds', (time) => time >= 0) },
    },
    'asynchronous, synchronous({ delta }) or partiallySynchronous({ delta })',
  )(value, path, fail)
  if (value.kind === 'asynchronous') return
  const { delta, tick = 1, skew = 0, horizon } = value
  for (const [name, time] of Object.entries({ delta, skew })) {
    if (time % tick !== 0) {
      fail(
        `${path}.${name} is ${time}, which is not a multiple of the tick of ${tick} ms; choose a tick that divides it.`,
      )
    }
  }
  if (horizon !== undefined && value.skew === undefined) {
    fail(`${path}.horizon needs ${path}.skew, the largest difference between two of the clocks that machines read.`)
  }
}

const milliseconds = number('0 or more milliseconds', (value) => value >= 0)

/** A range of milliseconds or of another unit. */
export const range: Fields<Omit<Range, 'kind'>> = {
  min: needed(number('a number', () => true)),
  max: needed(number('a number', () => true)),
}

export const delay: Shape<Delay> = (value, path, fail) => {
  if (typeof value === 'number') return milliseconds(value, path, fail)
  kinds<'kind', Range>('kind', { uniform: range }, 'a number of milliseconds or uniform(min, max)')(value, path, fail)
  const { min, max } = value
  if (min < 0 || min > max) {
    fail(`${path} is uniform(${min}, ${max}); it needs 0 or more milliseconds, the smaller number first.`)
  }
}

const partitionShape = oneOf<PartitionShape>('halves', 'isolate', 'one-way', 'bridge')

export const partitionShapes: Shape<PartitionShape | readonly PartitionShape[]> = (value, path, fail) =>
  typeof value === 'string' ? partitionShape(value, path, fail) : listOf(partitionShape)(value, path, fail)

type Part<Fault extends keyof Faults> = NonNullable<Faults[Fault]>

function faults(targets: Names): Fields<Faults> {
  const nodes = listOf(nameOf(targets))
  return {
    crash: object<Part<'crash'>>({
      max: needed((value: unknown, path, fail) => {
        if (value === 'unbounded' || value === Number.POSITIVE_INFINITY) return
        if (typeof value === 'number') whole(0)(value, path, fail)
        else fail(`${path} is ${shown(value)}; it must be a whole number or "unbounded".`)
      }),
      nodes,
      restart: flag,
      midStep: flag,
      losesMessages: flag,
      maxDown: whole(1),
    }),
    partition: object<Part<'partition'>>({ max: needed(whole(0)), nodes, shape: partitionShapes, losesMessages: flag }),
    storage: object<Part<'storage'>>({ sync: needed(oneOf('automatic', 'explicit')), torn: flag, nodes }),
    byzantine: object<Part<'byzantine'>>({ nodes: needed(nodes), messages: needed(listOf(event)), max: whole(0) }),
    clockSkew: object<Part<'clockSkew'>>({ drift: needed(drift), nodes }),
  }
}

/** @param isFifo does the network keep messages in order? */
export const capacity = (events: Names, isFifo: boolean): Fields<Capacity> => ({
  concurrency: (value, path, fail) => {
    whole(1)(value, path, fail)
    if (value > 1 && isFifo) {
      fail(`${path} is ${value}, but the network is fifo: messages handled concurrently may finish out of order.`)
    }
  },
  queue: that(
    'Infinity or a whole number, at least 0',
    (value) => value === Number.POSITIVE_INFINITY || isCount(value),
  ),
  shed: oneOf('newest', 'oldest'),
  refuse: nameOf(events),
  beside: (value, path, fail) => {
    listOf(nameOf(events))(value, path, fail)
    if (value.length > 0 && isFifo) {
      fail(`${path} is given, but the network is fifo: messages handled concurrently could overtake each other.`)
    }
  },
})

const membership = (targets: Names): Fields<Membership> => {
  const nodes = listOf(nameOf(targets))
  const moves = object<NonNullable<Membership['join']>>({ max: needed(whole(0)), nodes })
  return { absent: nodes, join: moves, leave: moves, storage: oneOf('kept', 'new') }
}

const withType: Shape<{ readonly type: string }> = that(
  'an event with a type, as in { type: "vote" }',
  (value) => typeof value?.type === 'string',
)

export const event: typeof withType = (value, path, fail) => {
  withType(value, path, fail)
  if (rangesIn(value).length > 0) fail(`${path} has anyNode(), which works only in a protocol's inputs. Name a node.`)
}

const input = (roles: Names) =>
  object<Input<{ readonly type: string }>>({
    event: needed((value, path, fail) => {
      withType(value, path, fail)
      for (const role of rangesIn(value)) nameOf(roles)(role, `anyNode() in ${path}`, fail)
    }),
    max: needed((value, path, fail) => {
      if (value !== 'unbounded') that('a whole number, or "unbounded"', isCount)(value, path, fail)
    }),
    when: call,
    fairness: oneOf('weak', 'strong'),
  })

const isCount = (value: unknown) => Number.isSafeInteger(value) && (value as number) >= 0

const level = oneOf<FairnessLevel>('weak', 'strong', 'none')

const levels =
  (names: Names): Shape<NonNullable<Fairness['deliveries']>> =>
  (value, path, fail) => {
    if (typeof value !== 'object') return level(value, path, fail)
    const { [otherNames]: others, ...named } = value ?? {}
    if (others !== undefined) level(others, path, fail)
    byName(names, level)(others === undefined ? value : named, path, fail)
  }

const fairness = (events: Names, timers: Names): Fields<Fairness> => ({
  deliveries: levels(events),
  timers: levels(timers),
  inputs: levels(events),
  restarts: level,
  heals: level,
  rejections: oneOf('finite', 'unbounded'),
  chance: oneOf('fair', 'none'),
})
