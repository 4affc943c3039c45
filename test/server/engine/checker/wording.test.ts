/** Texts of checks: they claim only what the check has found, in readable sentences. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, enqueueActions, setup } from 'xstate'
import { type Message, protocol, reply, send } from '../../../../protocols/model/index.js'
import { reportText } from '../../../../server/common/text/report.js'
import { plainLayout } from '../../../../server/common/text/style.js'
import { traceText } from '../../../../server/common/text/trace.js'
import { coverageOf, coverageOfRuns } from '../../../../server/common/wording/chartCoverage.js'
import { neverTaken } from '../../../../server/common/wording/transitions.js'
import { check } from '../../../../server/engine/checker/check.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'

/** A machine that counts forever. */
const counter = setup({ types: { context: {} as { count: number } } }).createMachine({
  context: { count: 0 },
  initial: 'counting',
  states: {
    counting: {
      after: {
        10: { target: 'counting', reenter: true, actions: assign({ count: ({ context }) => context.count + 1 }) },
      },
    },
  },
})

test('what lies behind a bound is unknown, and the bound is named', async () => {
  const counting = protocol({
    name: 'counting',
    nodes: { counter: { machine: counter } },
    within: ({ counter: [{ context }] }) => context.count < 3,
    properties: ({ always, reachable, eventually }) => ({
      small: always(({ counter: [{ context }] }) => context.count < 4),
      'two is reached': reachable(({ counter: [{ context }] }) => context.count === 2),
      'seven is reached': reachable(({ counter: [{ context }] }) => context.count === 7),
      'seven comes': eventually(({ counter: [{ context }] }) => context.count === 7),
    }),
  })
  const { properties } = await check(counting)
  assert.deepEqual(
    Object.entries(properties).map(([name, { verdict, text }]) => `${name}: ${verdict}. ${text}`),
    [
      'small: holds. All 3 reachable states were visited; `within` stopped the search at 1 place. Only runs with `count < 3` were checked.',
      'two is reached: holds. A state that satisfies it is reached in 2 steps. There is no shorter way to get there.',
      'seven is reached: unknown. None of the 3 reachable states satisfies it, but `within` stopped the search at 1 place, and a state outside of the bound may satisfy it. Only runs with `count < 3` were checked.',
      'seven comes: unknown. No violation was found, but `within` stopped the search at 1 place, and there may be one outside of the bound. Remove `within`, or replace it with a guard in a machine. Only runs with `count < 3` were checked.',
    ],
  )
})

test('where messages make the states infinite, no other network or timing is advised', async () => {
  const caller = setup({}).createMachine({
    initial: 'calling',
    states: {
      calling: { entry: send('other1', { type: 'call' }), after: { 10: { target: 'calling', reenter: true } } },
    },
  })
  const other = setup({ types: { events: {} as Message<{ type: 'call' }> } }).createMachine({
    initial: 'asleep',
    states: { asleep: { on: { call: 'awake' } }, awake: {} },
  })
  const calls = protocol({
    name: 'calls',
    nodes: { caller: { machine: caller }, other: { machine: other } },
    within: ({ messages }) => messages.length < 3,
    properties: ({ eventually }) => ({ 'it wakes up': eventually(({ other: [node] }) => node.matches('awake')) }),
  })
  // A limit on messages keeps message sets from deciding it.
  const { verdict, text } = (await check(calls, { inFlight: 100 })).properties['it wakes up']
  assert.equal(verdict, 'unknown')
  assert.doesNotMatch(text, /duplication|synchronous/)
  const asSet = await check(calls.with({ network: { duplication: 'unbounded' } }))
  assert.equal(asSet.properties['it wakes up'].verdict, 'holds')
  assert.equal(
    asSet.properties['it wakes up'].text,
    'It becomes true in every run, as long as deliveries and timers that stay possible are not put off forever. All 3 reachable states were visited. It also holds with any number of messages.',
  )
})

test('a verdict on paths names the actions that are fair, and how fair they are', async () => {
  const caller = setup({ types: { events: {} as { type: 'start' } } }).createMachine({
    initial: 'idle',
    states: {
      idle: { on: { start: 'calling' } },
      calling: { after: { 10: { target: 'calling', reenter: true, actions: send('other1', { type: 'call' }) } } },
    },
  })
  const other = setup({ types: { events: {} as Message<{ type: 'call' }> } }).createMachine({
    initial: 'asleep',
    states: { asleep: { on: { call: 'awake' } }, awake: {} },
  })
  const lossy = protocol({
    name: 'lossy',
    nodes: { caller: { machine: caller }, other: { machine: other } },
    inputs: { caller: [{ event: { type: 'start' }, max: 1 }] },
    network: { loss: 'unbounded', duplication: 'unbounded' },
    fairness: { inputs: 'weak' },
    properties: ({ eventually }) => ({ 'it wakes up': eventually(({ other: [node] }) => node.matches('awake')) }),
  })
  const judged = async (fairness: typeof lossy.fairness) => {
    const { verdict, text } = (await check(lossy.with({ fairness }))).properties['it wakes up']
    return [verdict, /(?:as long as|This run is fair:) (.*?)\./.exec(text)?.[1]]
  }
  assert.deepEqual(await judged({ inputs: 'weak' }), [
    'violated',
    'deliveries, timers and inputs that stay possible are not put off forever',
  ])
  assert.deepEqual(await judged({ inputs: 'weak', deliveries: { call: 'strong' } }), [
    'holds',
    'deliveries of call that are possible again and again, and other deliveries, timers and inputs that stay possible, are not put off forever',
  ])
})

test('a trace without steps shows the initial state, and says so', async () => {
  const waiting = protocol({
    name: 'waiting',
    nodes: { counter: { machine: setup({}).createMachine({}) } },
    properties: ({ always, reachable }) => ({ 'all up': reachable(() => true), 'one down': always(() => false) }),
  })
  const { properties } = await check(waiting)
  assert.equal(properties['one down'].text, 'In the initial state “one down” is false.')
  const text = traceText(properties['all up'].trace!, plainLayout)
  assert.match(text, /^Witness for “all up”\nThe initial state satisfies “all up”\.(\n\nWhy|$)/)
  const violation = traceText(properties['one down'].trace!, plainLayout)
  assert.match(violation, /^Counterexample for “one down”: the initial state\n/)
})

type Request = { type: 'put'; key: string }

const shelf = setup({
  types: { events: {} as Message<Request> | { type: 'full' }, context: {} as { taken: boolean } },
  actions: { look: enqueueActions(({ enqueue, context }) => void (context.taken && enqueue.raise({ type: 'full' }))) },
}).createMachine({
  context: { taken: false },
  on: {
    put: [{ guard: ({ event }) => event.key === 'a', actions: ['look', reply({ type: 'done' })] }, { actions: 'look' }],
    full: {},
  },
})
const user = setup({}).createMachine({ on: { go: { actions: send('shelf1', { type: 'put', key: 'a' }) } } })

test('what never happened is named with its branch; an event that a machine raises is no message', async () => {
  const shelves = protocol({
    name: 'shelf',
    nodes: { user: { machine: user }, shelf: { machine: shelf } },
    inputs: { user: [{ event: { type: 'go' }, max: 1 }] },
    properties: ({ noDeadlock }) => ({ goes: noDeadlock() }),
  })
  const report = await check(shelves, { complete: true })
  assert.deepEqual(neverTaken(report), ['shelf: on put, otherwise', 'shelf: on full'])
  assert.deepEqual(report.vacuity.unsentMessages, [])
  assert.match(reportText(report), /transitions never taken: on put, otherwise \(shelf\), on full \(shelf\)/)
  const runs = await simulate(shelves, {
    duration: 100,
    timeline: ({ at }) => [at(1).input('user', { type: 'go' })],
  })
  const covered = runs.coverage.roles.find(({ role }) => role === 'shelf')
  assert.deepEqual(covered?.transitions.missing, ['on put, otherwise', 'on full'])
  const chart = coverageOf({ ...coverageOfRuns(runs), statistics: {} }, 'shelf')
  assert.deepEqual(chart?.notes, { '["","on put",1]': 'never', '["","on full",0]': 'never' })
})

test('inputs of one type are told together, with what they carry while that is little', async () => {
  const machine = setup({}).createMachine({ on: { add: {}, choose: {}, stop: {} } })
  const many = Array.from({ length: 40 }, (_, place) => ({
    event: { type: 'choose', place },
    max: 'unbounded' as const,
  }))
  const shop = protocol({
    name: 'shop',
    nodes: { queue: { machine } },
    inputs: {
      queue: [
        { event: { type: 'add', job: 1 }, max: 1 },
        { event: { type: 'add', job: 2 }, max: 1 },
        ...many,
        { event: { type: 'stop' }, max: 2 },
      ] as never,
    },
    properties: () => ({}),
  })
  const { assumptions } = await check(shop)
  assert.deepEqual(
    assumptions.filter((phrase) => phrase.startsWith('input')),
    [
      'inputs add(job 1) and add(job 2) to queue: once each',
      'input choose to queue: any number (40 payloads)',
      'input stop to queue: up to 2 times',
    ],
  )
})
