/**
 * Random protocols that retry: two or three tiny machines without contexts, in worlds whose links open and close, and
 * whose messages may be unfair. Some are streams, in which one node talks and the other counts what it hears. Their
 * properties ask about every pair of states, so they notice one missing run.
 */
import * as fc from 'fast-check'
import { createMachine } from 'xstate'
import {
  type Budget,
  type Fairness,
  type Faults,
  type Network,
  type PropertyKinds,
  type Protocol,
  protocol,
  send,
  toss,
} from '../../../../protocols/model/index.js'
import { sometimes } from '../../reference/random/randomMachine.js'
import type { AnyView } from '../../reference/view.js'

const types = ['a', 'b', 'c'] as const
const roles = ['p', 'q', 'r']
const stateCount = 3

interface Reaction {
  /** Without one, a timer sets itself again, and a message leaves the state as it is. */
  readonly target: number | undefined
  /** To the next node, or to the one after it. */
  readonly sends: readonly { readonly type: string; readonly skips: boolean }[]
  /** The target if a coin says so. */
  readonly lucky: number | undefined
}

type StateSpec = Partial<Record<(typeof types)[number] | 'timer' | 'go' | 'disconnected', Reaction | undefined>>

export interface RetryingSpec {
  readonly machines: readonly (readonly StateSpec[])[]
  readonly network: Network
  readonly faults: Faults
  readonly fairness: Fairness
  readonly inputs: number | 'unbounded'
  readonly timers: Budget | undefined
  /** `within` excludes the last state of p. */
  readonly isBounded: boolean
}

const state = fc.nat(stateCount - 1)
const rarely = (percent: number) => fc.nat(99).map((drawn) => drawn >= 100 - percent)
const message = fc.record({ type: fc.constantFrom('a', ...types, 'b'), skips: rarely(20) })
const reaction = (moves: number, sends: number) =>
  fc.record({
    target: sometimes(moves, state),
    sends: sometimes(sends, fc.array(message, { minLength: 1, maxLength: 2 })).map((all) => all ?? []),
    lucky: sometimes(4, state),
  })
const onMessage = sometimes(50, reaction(75, 35))
const stateSpec = fc.record({
  timer: sometimes(45, reaction(55, 80)),
  a: onMessage,
  b: onMessage,
  c: onMessage,
  go: sometimes(25, reaction(70, 70)),
  disconnected: onMessage,
})
const machine = fc.array(stateSpec, { minLength: stateCount, maxLength: stateCount })

const plainly = (target: fc.Arbitrary<number | undefined>, sends: fc.Arbitrary<Reaction['sends']> = fc.constant([])) =>
  fc.record({ target, sends, lucky: fc.constant(undefined) })
const toNext = (type: string) => ({ type, skips: false })
/** Each message comes in one to three copies, so links get stars although their sender falls silent. */
const burst = fc
  .array(fc.tuple(fc.constantFrom('a', 'b'), fc.integer({ min: 1, max: 3 })), { minLength: 1, maxLength: 2 })
  .map((runs) => runs.flatMap(([type, copies]) => Array.from({ length: copies }, () => toNext(type))))
/** Its timer and its input often lead to the same state with other bursts, so only the links tell the runs apart. */
const talking = (index: number) => {
  const onwards = plainly(fc.oneof(fc.constant(index + 1), state), burst)
  return fc.record({ timer: onwards, go: sometimes(70, onwards) })
}
const talker = fc.tuple(talking(0), talking(1), fc.constant({}))
/** Never falls silent. It sends different messages together, so one can always be behind another. */
const repeating = fc.record({
  timer: plainly(sometimes(30, state), fc.shuffledSubarray(['a', 'b'].map(toNext), { minLength: 2 })),
  go: sometimes(25, reaction(70, 70)),
})
const repeater = fc.array(repeating, { minLength: stateCount, maxLength: stateCount })
/** Each message changes its state. So its state tells the number and order of deliveries, and it keeps none waiting. */
const listening = (index: number) => {
  const moving = plainly(fc.constantFrom(1, 2).map((step) => (index + step) % stateCount))
  return fc.record({ a: moving, b: moving })
}
const listener = fc.tuple(listening(0), listening(1), listening(2))

const budget = fc.constantFrom<Budget | undefined>(undefined, undefined, { max: 1 }, 'unbounded')
const level = fc.constantFrom('weak', 'strong', 'none')
const crash = fc.record({
  max: fc.constantFrom(1, 'unbounded', 'unbounded'),
  nodes: fc.constantFrom(['q'], ['q'], ['p']),
  restart: rarely(75),
})
const partition = sometimes(
  25,
  fc
    .record({ max: fc.constantFrom(1, 2), shape: fc.constant('one-way') })
    .map((drawn) => ({ ...drawn, losesMessages: false })),
)
const unhandled = sometimes(15, fc.constant('keep'))
const plainWorld = fc.record({
  network: fc
    .record({
      order: fc.constantFrom('fifo', 'fifo', 'unordered'),
      loss: budget,
      duplication: sometimes(40, budget),
      unhandled,
    })
    .map((all) => (all.order !== 'fifo' && all.duplication ? { ...all, duplication: { max: 1 } } : all)),
  faults: fc.record({
    crash: sometimes(
      35,
      fc
        .tuple(crash, fc.record({ losesMessages: rarely(30), midStep: rarely(20) }))
        .map(([one, other]) => ({ ...one, ...other })),
    ),
    partition,
  }),
})
const connectedWorld = fc.record({
  network: fc.record({
    order: fc.constant('fifo'),
    connections: fc.record({ breaks: fc.constantFrom({ max: 1 }, 'unbounded', undefined), overlap: rarely(35) }),
    unhandled,
  }),
  faults: fc.record({ crash: sometimes(40, crash), partition }),
})

type Setting = Pick<RetryingSpec, 'network' | 'faults' | 'fairness'>

/** Each meets one condition of a flowing link, which a mix of random options seldom does without another. */
const settings: Record<string, Setting> = {
  reliable: { network: { order: 'fifo' }, faults: {}, fairness: {} },
  unfair: { network: { order: 'fifo' }, faults: {}, fairness: { deliveries: { b: 'none' } } },
  echoes: { network: { order: 'fifo', duplication: 'unbounded' }, faults: {}, fairness: { deliveries: { a: 'none' } } },
  starves: {
    network: { order: 'fifo', loss: 'unbounded', unhandled: 'keep' },
    faults: {},
    fairness: { deliveries: 'strong' },
  },
  flaps: {
    network: {},
    faults: { crash: { max: 'unbounded' as never, nodes: ['q'], losesMessages: false } },
    fairness: { restarts: 'weak' },
  },
  parted: { network: {}, faults: { partition: { max: 1, shape: 'one-way', losesMessages: false } }, fairness: {} },
}

/** A link is open only now and then, which is enough for strongly fair messages, unless they are lost meanwhile. */
const intermittent = fc
  .tuple(
    fc.constantFrom('fifo', 'unordered'),
    fc.constantFrom<Omit<Setting, 'fairness'>>(
      settings.flaps,
      { network: {}, faults: { crash: { ...settings.flaps.faults.crash!, losesMessages: true } } },
      { network: {}, faults: { crash: { ...settings.flaps.faults.crash!, midStep: true } } },
      { network: { unhandled: 'keep' }, faults: {} },
      { network: { unhandled: 'keep', loss: 'unbounded' }, faults: {} },
    ),
    fc.constantFrom<Fairness['deliveries']>('strong', 'strong', { a: 'strong' }),
    fc.constantFrom('weak', 'weak', 'none'),
  )
  .map(([order, { network, faults }, deliveries, restarts]) => ({
    network: { ...network, order },
    faults,
    fairness: { deliveries, restarts },
  }))

/** One node talks and the other listens, mostly where the number and order of messages matter most. */
const stream = fc
  .tuple(
    fc.oneof({ weight: 2, arbitrary: talker }, { weight: 1, arbitrary: repeater }),
    listener,
    sometimes(75, fc.constantFrom(settings.reliable, settings.starves)),
  )
  .map(([first, second, setting]) => ({ machines: [first, second], ...setting }))

export const retryingSpec = fc
  .record({
    machines: fc.oneof(
      { weight: 5, arbitrary: fc.tuple(machine, machine) },
      { weight: 1, arbitrary: fc.tuple(machine, machine, machine) },
    ),
    world: fc.oneof({ weight: 4, arbitrary: plainWorld }, { weight: 1, arbitrary: connectedWorld }),
    fairness: fc.record({
      deliveries: fc.oneof(fc.constantFrom('weak', 'strong'), fc.record({ a: level, b: level })),
      inputs: level,
      restarts: level,
      heals: level,
      chance: sometimes(40, fc.constant('fair')),
    }),
    inputs: fc.constantFrom(1, 2, 'unbounded'),
    timers: sometimes(8, fc.constant({ max: 2 })),
    isBounded: rarely(10),
    setting: sometimes(50, fc.constantFrom(...Object.values(settings))),
    stream: sometimes(25, stream),
  })
  .map(({ world, setting, stream, ...rest }) => ({
    ...world,
    ...rest,
    ...setting,
    ...stream,
  })) as fc.Arbitrary<RetryingSpec>

export const intermittentSpec = fc
  .tuple(retryingSpec, intermittent)
  .map(([spec, setting]) => ({ ...spec, ...setting })) as fc.Arbitrary<RetryingSpec>

function machineOf(states: readonly StateSpec[], node: number, { machines, network }: RetryingSpec) {
  const receiver = (skips: boolean) => `${roles[(node + 1 + (skips ? machines.length - 2 : 0)) % machines.length]}1`
  const transitionsOf = ({ target, sends, lucky }: Reaction, stay?: number) => {
    const to = (next = stay) => (next === undefined ? {} : { target: `s${next}`, reenter: true })
    const usual = { ...to(target), actions: sends.map(({ type, skips }) => send(receiver(skips), { type })) }
    return lucky === undefined ? usual : [{ ...to(lucky), guard: () => toss(0.5) }, usual]
  }
  const configOf = ({ timer, disconnected, ...others }: StateSpec, index: number) => ({
    ...(timer && { after: { 100: transitionsOf(timer, index) } }),
    on: Object.fromEntries(
      Object.entries({ ...others, ...(network.connections && { disconnected }) }).flatMap(([type, each]) =>
        each ? [[type, transitionsOf(each)]] : [],
      ),
    ),
  })
  return createMachine({
    initial: 's0',
    states: Object.fromEntries(states.map((each, index) => [`s${index}`, configOf(each, index)])),
  } as never)
}

function propertiesOf(make: PropertyKinds<AnyView>) {
  const pairs = Array.from({ length: stateCount ** 2 }, (_, index) => [
    index % stateCount,
    Math.floor(index / stateCount),
  ])
  return Object.fromEntries(
    pairs.flatMap(([ofP, ofQ]) => {
      const [first, second] = [`s${ofP}`, `s${ofQ}`]
      const isThere = ({ p, q }: AnyView) => p![0]!.matches(first) && q![0]!.matches(second)
      const isElsewhere = (view: AnyView) => !isThere(view)
      return Object.entries({
        never: make.always(isElsewhere),
        noEnd: make.quiescent(isElsewhere),
        leaves: make.leadsTo(isThere, isElsewhere),
        seldom: make.stabilizes(isElsewhere),
        reaches: make.eventually(isThere),
        returns: make.infinitelyOften(isThere),
      }).map(([kind, property]) => [`${kind} ${first} ${second}`, property])
    }),
  )
}

export function retryingProtocol(spec: RetryingSpec): Protocol {
  const { machines, network, faults, fairness, inputs, timers, isBounded } = spec
  const listens = (states: readonly StateSpec[]) => states.some(({ go }) => go)
  return protocol({
    name: 'retrying',
    nodes: Object.fromEntries(
      machines.map((states, node) => [roles[node], { machine: machineOf(states, node, spec) }]),
    ),
    network,
    faults,
    fairness: withKnownNames(fairness, machines.flat()),
    inputs: listens(machines[0]!) ? { p: [{ event: { type: 'go' }, max: inputs }] } : {},
    timers: timers && { '*': timers },
    within: isBounded ? ({ p }: AnyView) => !p![0]!.matches(`s${stateCount - 1}`) : undefined,
    properties: propertiesOf,
  } as never)
}

/** A protocol may not name a message that no machine takes. */
function withKnownNames(fairness: Fairness, states: readonly StateSpec[]): Fairness {
  if (typeof fairness.deliveries !== 'object') return fairness
  const known = Object.entries(fairness.deliveries).filter(([type]) => states.some((each) => each[type as 'a']))
  return { ...fairness, deliveries: Object.fromEntries(known) }
}
