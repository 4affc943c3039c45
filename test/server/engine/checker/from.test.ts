/** `check` and `simulate` from the end of a run. The law `from` tries them on random protocols. */
import assert from 'node:assert/strict'
import { assign, createMachine, emit, setup } from 'xstate'
import {
  type CheckOptions,
  check,
  choose,
  protocol,
  reply,
  send,
  simulate,
  synchronous,
} from '../../../../server/api.js'
import { inTask } from '../../../../server/engine/confinement/index.js'
import { Walk } from '../../../../server/tools/explorer/walk.js'
import { longTest, test } from '../../../effort.js'

const tank = setup({ types: { context: {} as { level: number } } }).createMachine({
  context: { level: 0 },
  on: {
    fill: { actions: assign({ level: ({ context }) => context.level + 1 }) },
    drain: {
      guard: ({ context }) => context.level > 0,
      actions: assign({ level: ({ context }) => context.level - 1 }),
    },
    pour: { actions: assign({ level: () => choose([5, 6]) }) },
  },
})
const tanks = protocol({
  name: 'Tank',
  nodes: { tank: { machine: tank } },
  inputs: { tank: [{ event: { type: 'fill' }, max: 3 }] },
  properties: ({ always, reachable }) => ({
    two: reachable(({ tank: [one] }) => one.context.level === 2),
    'not one': always(({ tank: [one] }) => one.context.level !== 1),
    'not three': always(({ tank: [one] }) => one.context.level !== 3),
    'not four': always(({ tank: [one] }) => one.context.level !== 4),
  }),
})
const fill = { input: 'fill', at: 'tank1' } as const
const verdictsOf = ({ properties }: { properties: Record<string, { verdict: string }> }) =>
  Object.values(properties).map(({ verdict }) => verdict)

test('a check judges the states from the end of a trace on, with the budgets that are left', async () => {
  const { trace } = (await check(tanks)).properties.two
  for (const from of [trace, [fill, fill]]) {
    const report = await check(tanks, { from })
    assert.deepEqual(verdictsOf(report), ['holds', 'holds', 'violated', 'holds'])
    assert.equal(report.statistics.distinct, 2)
    assert.ok(report.assumptions.includes('only runs that begin with the 2 steps of `from`, judged from there on'))
    assert.deepEqual(report.properties['not one'].untested, [{ kind: 'prefix', steps: 2 }])
    const { steps, given, shortest } = report.properties['not three'].trace!
    assert.deepEqual([steps.length, given, shortest], [3, 2, false])
  }
})

test('in a network that keeps every message, a delivery may be written as the duplicate that traces show', async () => {
  const pump = createMachine({ entry: send('tank1', { type: 'fill' }) })
  const pumped = protocol({
    name: 'Pump',
    nodes: { pump: { machine: pump }, tank: { machine: tank } },
    network: { duplication: 'unbounded' },
    properties: ({ always }) => ({ low: always(({ tank: [one] }) => one.context.level < 2) }),
  })
  const duplicate = { duplicate: 'fill', to: 'tank1' } as const
  for (const step of [duplicate, { deliver: 'fill', to: 'tank1' } as const]) {
    const { steps, given } = (await check(pumped, { from: [step] })).properties.low.trace!
    assert.deepEqual([steps.map(({ action }) => action.type), given], [['duplicate', 'duplicate'], 1])
  }
  const walk = await inTask(() => new Walk(pumped as never))
  await inTask(() => walk.takeAll([duplicate]))
  await inTask(() => walk.take(duplicate, 'Step 2'))
  assert.equal(walk.trace().steps.length, 2)
})

longTest('written steps stand for every run that they fit', async () => {
  const pouring = tanks.with({
    inputs: { tank: [{ event: { type: 'pour' }, max: 1 }] },
    properties: ({ always }) => ({ low: always(({ tank: [one] }) => one.context.level < 6) }),
  })
  const pour = { input: 'pour', at: 'tank1' }
  assert.equal((await check(pouring, { from: [pour], only: ['low'] })).verdict, 'violated')
  assert.equal((await check(pouring, { from: [{ ...pour, chosen: [5] }], only: ['low'] })).verdict, 'holds')
})

test('monitors, `leadsTo` and `eventually` remember the given steps', async () => {
  const door = createMachine({
    initial: 'shut',
    states: {
      shut: { on: { push: { target: 'open', actions: emit({ type: 'moved' }) } } },
      open: { on: { push: 'ajar' } },
      ajar: { on: { push: { target: 'stuck', actions: emit({ type: 'moved' }) } } },
      stuck: {},
    },
  })
  const once = createMachine({
    initial: 'never',
    states: { never: { on: { moved: 'once' } }, once: { on: { moved: 'twice' } }, twice: { tags: 'violation' } },
  })
  const doors = protocol({
    name: 'Door',
    nodes: { door: { machine: door } },
    inputs: { door: [{ event: { type: 'push' }, max: 3 }] },
    properties: ({ monitor, leadsTo, eventually }) => ({
      once: monitor(once),
      shuts: leadsTo(
        ({ door: [one] }) => one.matches('open'),
        ({ door: [one] }) => one.matches('shut'),
      ),
      opens: eventually(({ door: [one] }) => one.matches('open')),
    }),
  })
  const push = { input: 'push', at: 'door1' }
  const report = await check(doors, { from: [push, push] })
  assert.deepEqual(verdictsOf(report), ['violated', 'violated', 'holds'])
  assert.ok(report.properties.opens.mayBeVacuous)
})

longTest('steps that cannot happen, and what cannot be checked from there, are refused', async () => {
  const refused = (options: object, message: RegExp, model = tanks) =>
    assert.rejects(check(model, options as CheckOptions<never>), message)
  const { trace } = (await check(tanks)).properties['not three']
  await refused({ from: { two: 2 } }, /from must be a trace/)
  await refused(
    { from: [fill, { input: 'drain', at: 'tank1' }] },
    /Step 2 of `from` cannot happen: .* Possible instead: /,
  )
  await refused(
    { from: trace },
    /Step 3 of the trace cannot happen/,
    tanks.with({ inputs: { tank: [{ event: { type: 'fill' }, max: 2 }] } }),
  )
  await refused(
    { from: trace },
    /Step 2 of `from` leaves the bound/,
    tanks.with({ within: ({ tank: [one] }) => one.context.level < 2 }),
  )
  const everyState = tanks.with({ properties: ({ noUnreachableState }) => ({ all: noUnreachableState() }) })
  await refused({ from: trace }, /"all" is about all runs/, everyState as never)
})

test('written steps that also fit a start outside the bound begin in the other starts', async () => {
  const { config } = tank
  const anyLevel = tanks.with({
    nodes: { tank: { machine: createMachine({ ...config, context: () => ({ level: choose([0, 9]) }) } as never) } },
    within: ({ tank: [one] }) => one.context.level < 9,
  })
  const { properties } = await check(anyLevel, { from: [fill], only: ['not three', 'not four'] })
  assert.deepEqual([properties['not three'].verdict, properties['not four'].verdict], ['violated', 'holds'])
})

const client = createMachine({
  initial: 'idle',
  states: {
    idle: { after: { 30: { target: 'waiting', actions: send('server1', { type: 'ask' }) } } },
    waiting: { on: { answer: 'served' } },
    served: {},
  },
})
const asking = protocol({
  name: 'Asking',
  nodes: {
    client: { machine: client },
    server: { machine: createMachine({ on: { ask: { actions: reply({ type: 'answer' }) } } }) },
  },
  properties: ({ reachable, always }) => ({
    asked: reachable(({ client: [one] }) => one.matches('waiting')),
    unserved: always(({ client: [one] }) => !one.matches('served')),
  }),
})

longTest('a simulation goes on with the messages in flight, the time and the inputs that the steps leave', async () => {
  for (const [model, at] of [
    [asking, 0],
    [asking.with({ timing: synchronous({ delta: 10 }) }), 30],
  ] as const) {
    const from = (await check(model)).properties.asked.trace
    const { properties, world } = await simulate(model, { from, network: { latency: 2 }, threads: 1 })
    assert.deepEqual([properties.asked.at, properties.unserved.at], [at, at + 4])
    assert.match(world[1]!, /^only runs that begin with the \d+ steps? of `from`/)
  }
  const { properties } = await simulate(tanks, { from: [fill, fill], stop: false, threads: 1 })
  assert.deepEqual(
    Object.values(properties).map(({ judgement }) => judgement),
    ['reached', 'not violated', 'violated', 'not violated'],
  )
})

longTest('what holds of all runs is proved without `from`, if its own search cannot end', async () => {
  const beating = createMachine({
    after: { 10: { target: '.on', reenter: true, actions: send('server1', { type: 'ask' }) } },
    initial: 'on',
    states: { on: {} },
  })
  // Without the timing, the search of links would end.
  const model = protocol({
    name: 'Beats',
    nodes: { client: { machine: beating, count: 3 }, server: { machine: createMachine({ on: { ask: {} } }) } },
    network: { order: 'fifo' },
    timing: synchronous({ delta: 200 }),
    properties: ({ always }) => ({ up: always(({ server: [one] }) => one.status === 'active') }),
  })
  const { up } = (await check(model, { from: [{ tick: true }], states: 2000 })).properties
  assert.deepEqual([up.verdict, up.without], ['holds', ['fifo', 'timing', 'from']])
})

const go = { input: 'go', at: 'n1' } as const
const once = (type: string) => ({ event: { type }, max: 1 })

longTest('a bound on messages excuses no violation, also if the steps end in a partition', async () => {
  const sender = createMachine({
    initial: 'idle',
    states: {
      idle: { on: { go: 'busy' } },
      busy: {
        after: { 10: { target: 'busy', reenter: true, actions: send('r1', { type: 'item' }) } },
        on: { stop: { target: 'over', actions: send('r1', { type: 'end' }) } },
      },
      over: {},
    },
  })
  const counter = createMachine({
    context: { late: 0 },
    initial: 'open',
    states: {
      open: { on: { end: 'closed' } },
      closed: { on: { item: { actions: assign({ late: ({ context }) => Math.min(30, context.late + 1) }) } } },
    },
  })
  const model = protocol({
    name: 'Late',
    nodes: { n: { machine: sender }, r: { machine: counter } },
    inputs: { n: [once('go'), once('stop')] },
    faults: { partition: { max: 1, shape: 'isolate' } },
    within: ({ messages }) => messages.length <= 2,
    properties: ({ always, reachable }) => ({
      few: always(({ r }) => r[0].context.late < 30),
      capped: always(({ r }) => r[0].context.late <= 30),
      closed: reachable(({ r }) => r[0].matches('closed')),
    }),
  })
  const cut = {
    partition: [
      ['n1', 'r1'],
      ['r1', 'n1'],
    ],
  } as const
  const stop = { input: 'stop', at: 'n1' }
  for (const from of [[go], [go, { timer: '10', at: 'n1' }, cut]]) {
    const { few, capped } = (await check(model, { from })).properties
    assert.deepEqual([few.verdict, few.trace?.given], ['violated', from.length])
    assert.deepEqual([capped.verdict, capped.anyMessages], ['holds', true])
  }
  const { few } = (await check(model, { from: [go, stop, cut] })).properties
  assert.deepEqual([few.verdict, few.anyMessages], ['holds', true])
})

longTest('with unbounded duplication, a simulation gets only the copies that the given steps deliver', async () => {
  const model = protocol({
    name: 'Copies',
    nodes: {
      n: { machine: createMachine({ on: { go: { actions: send('r1', { type: 'm' }) } } }) },
      r: {
        machine: createMachine({
          context: { got: 0 },
          on: { m: { actions: assign({ got: ({ context }) => context.got + 1 }) } },
        }),
      },
    },
    inputs: { n: [{ event: { type: 'go' }, max: 3 }] },
    network: { duplication: 'unbounded', loss: { max: 1 } },
    properties: ({ reachable }) =>
      Object.fromEntries([1, 2, 3, 4, 5].map((count) => [count, reachable(({ r }) => r[0].context.got >= count)])),
  })
  const [m, lose] = [
    { deliver: 'm', to: 'r1' },
    { lose: 'm', to: 'r1' },
  ]
  const cases = [
    [[go, m], 1],
    [[go, m, m], 2],
    [[go, go, m], 2],
    [[go, m, go, m], 2],
    [[go, m, m, go, go, m], 4],
    [[go, go, m, lose], 1],
  ] as const
  for (const [from, deliveries] of cases) {
    const { properties } = await simulate(model, { from, workload: [], threads: 1 })
    assert.equal(Object.values(properties).filter(({ judgement }) => judgement === 'reached').length, deliveries)
  }
})

longTest('a simulation is stuck where a check is: no input is left or allowed, and no node can restart', async () => {
  const model = protocol({
    name: 'Stuck',
    nodes: { n: { machine: createMachine({ initial: 'a', states: { a: { on: { go: 'b' } }, b: {}, done: {} } }) } },
    inputs: { n: [once('go')] },
    faults: { crash: { max: 1 } },
    properties: ({ quiescent }) => ({ done: quiescent(({ n }) => n[0].matches('done')) }),
  })
  const [crash, restart] = [{ crash: 'n1' }, { restart: 'n1' }]
  const cases = [
    [model, [go, crash, restart], 'violated'],
    [model, [crash, restart], 'not violated'],
    [model, [go, crash], 'not violated'],
    [model.with({ inputs: { n: [{ ...once('go'), when: () => false }] } }), [crash, restart], 'violated'],
    [model.with({ faults: { crash: { max: 1, restart: false } } }), [crash], 'violated'],
  ] as const
  for (const [each, from, judgement] of cases) {
    const { properties } = await simulate(each, { from, workload: [], threads: 1 })
    assert.equal(properties.done.judgement, judgement)
  }
})

longTest(
  'a condition that the steps leave owed was true, and one that they have settled is not called never true',
  async () => {
    const machine = createMachine({
      initial: 'a',
      states: { a: { on: { go: 'b' } }, b: { after: { 5: 'c' } }, c: { after: { 5: 'd' } }, d: {} },
    })
    const model = protocol({
      name: 'Owed',
      nodes: { n: { machine } },
      inputs: { n: [once('go')] },
      properties: ({ leadsTo }) => ({
        paid: leadsTo(
          ({ n }) => n[0].matches('b'),
          ({ n }) => n[0].matches('d'),
        ),
      }),
    })
    const timer = { timer: '5', at: 'n1' }
    const owed = await check(model, { from: [go, timer] })
    assert.deepEqual([owed.properties.paid.untested, owed.vacuity.antecedents], [[{ kind: 'prefix', steps: 2 }], []])
    const { paid } = (await check(model, { from: [go, timer, timer] })).properties
    assert.match(paid.text, /was never true from the last given state on\.$/)
  },
)

longTest('a fault among the given steps has happened', async () => {
  const actions = [send('r1', { type: 'm' }), send('r2', { type: 'm' })]
  const model = protocol({
    name: 'Half sent',
    nodes: {
      n: { machine: createMachine({ on: { go: { actions } } }) },
      r: { machine: createMachine({ initial: 'a', states: { a: { on: { m: 'b' } }, b: {} } }), count: 2 },
    },
    inputs: { n: [once('go')] },
    faults: { crash: { max: 1, midStep: true, nodes: ['n'] } },
    properties: ({ quiescent }) => ({ alike: quiescent(({ r }) => r[0].value === r[1].value) }),
  })
  const from = (await check(model)).properties.alike.trace
  assert.equal((await check(model, { from, complete: true })).impossibleFaults, undefined)
})

longTest('an input that a guard always refuses gets a note, and no warning', async () => {
  const machine = createMachine({
    context: { sold: 0 },
    on: { buy: { guard: ({ event }) => event.qty > 0, actions: assign({ sold: 1 }) } },
  })
  const checked = (...payloads: object[]) =>
    check(
      protocol({
        name: 'Shop',
        nodes: { n: { machine } },
        inputs: { n: payloads.map((payload) => ({ event: { type: 'buy', ...payload }, max: 1 })) },
        properties: ({ always }) => ({ few: always(({ n }) => n[0].status === 'active') }),
      }),
    )
  const { properties, warnings } = await checked({ qty: 0 })
  assert.deepEqual([properties.few.untested, warnings], [[{ kind: 'refusedInput', name: 'buy' }], undefined])
  assert.equal((await checked({ qty: 0 }, { qty: 1 })).properties.few.untested, undefined)
  // If the cause is a field that does not exist, that is a mistake.
  const misspelt = await checked({ quantity: 1 })
  assert.deepEqual(misspelt.properties.few.untested, [
    { kind: 'unknownField', name: 'event.qty' },
    { kind: 'refusedInput', name: 'buy' },
  ])
  assert.deepEqual(misspelt.warnings, ['`event.qty` is always `undefined`. No message or input has it.'])
})
