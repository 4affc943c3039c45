/** A seed gives the same run, figures and judgements whether nodes own their contexts or intern them. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { type AnyEventObject, createMachine, enqueueActions, fromPromise } from 'xstate'
import {
  choose,
  exponential,
  type Protocol,
  protocol,
  reply,
  type SimulationOptions,
  send,
  steady,
  workload,
} from '../../../../protocols/model/index.js'
import { workDone } from '../../../../server/common/util/workDone.js'
import { StatePredicate } from '../../../../server/engine/properties/predicates.js'
import { simulate } from '../../../../server/tools/simulator/index.js'
import { slowPropertyOf } from '../../../../server/tools/simulator/report.js'
import { effort, scaledTest, test } from '../../../effort.js'
import { protocolSpec, variedBy } from '../../../oracles/laws/random/drawProtocols.js'
import { protocolOf } from '../../../oracles/laws/random/protocols.js'
import { silentWays } from '../../../oracles/laws/random/writes.js'
import { declaredWorld, forSimulation } from '../../../oracles/laws/runsAreRuns.js'
import { owning } from '../../../oracles/laws/simulations/owning.js'
import { seedOr } from '../../../seeded.js'
import { withHeartbeat } from './heartbeat.js'
import { compared, outcomeOf } from './ownedOrNot.js'

scaledTest('owning its context changes no run of a random protocol', async () => {
  const count = effort(24, 400)
  let owned = 0
  for (const [seed, drawn] of (await fc.sample(protocolSpec, { seed: seedOr(1), numRuns: count })).entries()) {
    const spec = { ...withHeartbeat(forSimulation(variedBy(seed, drawn))), writes: silentWays[seed % 3], fuel: 25 }
    const options = { ...declaredWorld(spec, seed), metrics: true, runs: 2, duration: 400 }
    const isFlooded = spec.network.duplication === 'unbounded'
    if ((await compared(protocolOf(spec), isFlooded ? { ...options, duration: 60 } : options)).wasOwned) owned++
  }
  assert.ok(owned >= count / 3, `only ${owned} protocols had a node that was owned`)
})

interface Entry {
  id: number
  acks: number
}
interface Log {
  log: Entry[]
  open: Map<number, Entry>
  asked: number
}
interface Args {
  context: Log
  event: AnyEventObject
  enqueue: ((action: unknown) => void) & { raise(event: object, options: object): void }
}
const handler = (handle: (args: Args) => unknown) => ({ actions: enqueueActions(handle as never) })

/** An entry is in the log, in an index and in a timer at once, and a copy of it is at a follower. */
const leader = (more: object = {}, on: object = {}) =>
  createMachine({
    context: (): Log => ({ log: [], open: new Map(), asked: 0 }),
    on: {
      ask: handler(({ context, enqueue }) => {
        const entry = { id: context.log.length, acks: 0 }
        context.log.push(entry)
        context.open.set(entry.id, entry)
        enqueue(send(choose(['follower1', 'follower2']), { type: 'append', entry }))
        enqueue.raise({ type: 'due', entry }, { delay: 35 })
      }),
      ack: handler(({ context, event }) => {
        const entry = context.open.get(event.id)
        if (entry) entry.acks++
      }),
      due: handler(({ context, event: { entry }, enqueue }) => {
        if (entry.acks === 0) enqueue(send('follower1', { type: 'append', entry }))
        context.open.delete(entry.id)
      }),
      ...on,
    },
    ...more,
  } as never)

const follower = createMachine({
  context: () => ({ log: [] }),
  on: {
    append: handler(({ context, event, enqueue }) => {
      context.log.push(event.entry)
      enqueue(reply({ type: 'ack', id: event.entry.id }))
    }),
  },
} as never)

type Nodes = Record<'leader' | 'follower', { context: Log; up: boolean }[]>
type Kinds = Record<string, (predicate: (state: Nodes, after: Nodes) => unknown) => unknown>

const replicated = (more: object = {}, machine = leader()): Protocol =>
  protocol({
    name: 'A log',
    nodes: { leader: { machine, durable: ['log', 'open'] }, follower: { machine: follower, count: 2 } },
    ...more,
  } as never) as Protocol

const load = {
  duration: 1000,
  network: { latency: exponential(15) },
  workload: workload.open({ to: 'leader', arrivals: steady(100), event: { type: 'ask' } }),
} as SimulationOptions

const claiming = (kind: string, predicate: Parameters<Kinds[string]>[0]) => ({
  properties: (kinds: Kinds) => ({ claim: kinds[kind](predicate) }),
})
const lengthOf = ({ leader }: Nodes) => leader[0].context.log.length

const cases: Record<string, [Protocol, SimulationOptions?]> = {
  'aliases, choices and timers without ids': [replicated()],
  'a crash': [replicated(), { timeline: ({ at }) => [at(500).crash('leader').for(50)] }],
  'kept messages': [replicated({ network: { unhandled: 'keep' } }), { duration: 250 }],
  'kept messages in a queue': [
    replicated({ network: { unhandled: 'keep' } }),
    { duration: 250, nodes: { leader: { service: 1 } } },
  ],
  'a child': [replicated({}, leader({ invoke: { src: fromPromise(async () => 0) } }))],
  'a guard that counts': [
    replicated(
      {},
      leader(
        {},
        { poke: { guard: ({ context }: Args) => ++context.asked > 50, actions: send('follower1', { type: 'poked' }) } },
      ),
    ),
    {
      workload: [
        load.workload,
        workload.closed({ to: 'leader', think: 5, patience: 5, event: { type: 'poke' } }),
      ] as never,
    },
  ],
  'an input whose guard chooses': [
    replicated(
      {},
      leader({}, { poke: { guard: () => choose(true, false), ...handler(({ context }) => context.asked++) } }),
    ),
    {
      workload: [
        load.workload,
        workload.open({ to: 'leader', arrivals: steady(10), event: { type: 'poke' } }),
      ] as never,
    },
  ],
  'an error': [
    replicated({}, leader({}, { ack: handler(({ context }) => assert.ok(context.log.length < 50, 'full')) })),
  ],
  'an invariant': [replicated(claiming('always', (state) => lengthOf(state) < 60))],
  'a step property': [
    replicated(claiming('step', (before, after) => lengthOf(after) < 60 || lengthOf(before) === lengthOf(after))),
  ],
  'a picture': [
    replicated({
      picture: ({ leader }: Nodes, { ring }: never) =>
        (ring as (...all: unknown[]) => unknown)(leader, (node: Nodes['leader'][0]) => node.context.log.length),
    }),
    { duration: 1500 },
  ],
}

for (const [name, [model, options]] of Object.entries(cases))
  test(`owning its context changes no run with ${name}`, async () => {
    const { report, wasOwned } = await compared(model, { ...load, ...options })
    assert.ok(report && wasOwned)
  })

test('equal objects are one object for a property, although a node has its own copy', async () => {
  const isShared = (state: Nodes) =>
    lengthOf(state) < 50 || state.follower[0].context.log.every((entry) => state.leader[0].context.log.includes(entry))
  const idle = leader({}, { ack: {}, due: {} })
  const { report } = await compared(replicated(claiming('always', isShared), idle), load)
  assert.equal(report!.properties.claim.judgement, 'not violated')
})

test('a property that changes a context is refused, even if it does so only late', async () => {
  const late = (state: Nodes) => lengthOf(state) < 50 || state.leader[0].context.log.reverse()
  const { refusal } = await compared(replicated(claiming('always', (state) => Boolean(late(state)))), load)
  assert.match(refusal!, /"claim" failed/)
})

test('a property runs again only after a step of a node whose context it has read', async (context) => {
  const { mock } = context.mock.method(StatePredicate.prototype, 'computedIn')
  const model = replicated(claiming('always', ({ follower }) => follower[1].context.log.length < 1000))
  const { report } = await owning('soon', () => outcomeOf(model, load))
  // About half of the hundred entries go to that follower.
  assert.ok(report!.run.events > 400 && mock.callCount() > 30 && mock.callCount() < 70, `${mock.callCount()} calls`)
})

test('in a long run, XState takes nearly every step once', async () => {
  const before = workDone.xstateRuns
  const { statistics } = await simulate(replicated(), { ...load, duration: 20_000, threads: 1 })
  assert.ok(workDone.xstateRuns - before < 1.2 * statistics.events)
})

test('a report names a property only if it has taken most of a long time', () => {
  const named = (seconds: number, scans: number) =>
    slowPropertyOf({
      seconds,
      millisecondsOf: new Map([
        ['peeks', 10],
        ['scans', scans],
      ]),
    }).slowProperty
  assert.deepEqual(
    [named(10, 8000), named(10, 4000), named(1, 800)],
    [{ name: 'scans', share: 0.8 }, undefined, undefined],
  )
})
