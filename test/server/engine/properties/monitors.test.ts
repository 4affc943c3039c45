/**
 * Monitors: the events that they observe, their part of the state, their texts, and machines that are refused as
 * monitors.
 */
import assert from 'node:assert/strict'
import { type AnyStateMachine, assign, createMachine, emit, raise, sendTo, setup } from 'xstate'
import { type Message, type MonitorInput, protocol, reply, send } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import { simulate } from '../../../../server/tools/simulator/index.js'
import { longTest, test } from '../../../effort.js'

/** A lock that a server grants to one client at a time. Clients wait for the grant only if `careful` is set. */
const lock = (careful: boolean) => {
  const client = setup({ types: { events: {} as { type: 'go' } | Message<{ type: 'grant' }> } }).createMachine({
    initial: 'outside',
    states: {
      outside: {
        on: { go: careful ? { target: 'waiting', actions: send('server1', { type: 'ask' }) } : { target: 'inside' } },
      },
      waiting: { on: { grant: 'inside' } },
      inside: {
        entry: emit({ type: 'entered' }),
        after: { 10: 'outside' },
        exit: [emit({ type: 'left' }), send('server1', { type: 'release' })],
      },
    },
  })
  const server = setup({
    types: { context: {} as { queue: string[] }, events: {} as Message<{ type: 'ask' } | { type: 'release' }> },
  }).createMachine({
    context: { queue: [] },
    initial: 'free',
    states: {
      free: { on: { ask: { target: 'taken', actions: reply({ type: 'grant' }) } } },
      taken: {
        on: {
          ask: { actions: assign({ queue: ({ context, event }) => [...context.queue, event.from] }) },
          release: [
            {
              guard: ({ context }) => context.queue.length > 0,
              actions: [
                send(({ context }) => context.queue[0] as string, { type: 'grant' }),
                assign({ queue: ({ context }) => context.queue.slice(1) }),
              ],
            },
            { target: 'free' },
          ],
        },
      },
    },
  })
  return { client, server }
}

const oneAtATime = createMachine({
  initial: 'free',
  states: {
    free: { on: { entered: 'taken' } },
    taken: { on: { left: 'free', entered: 'two inside' } },
    'two inside': { tags: 'violation', on: { left: 'taken' } },
  },
})

/** For a monitor that only remembers. One without a violating state is refused. */
const neverViolated = { initial: 'watching', states: { watching: {}, violated: { tags: 'violation' } } }

const locked = (careful: boolean, watcher: AnyStateMachine = oneAtATime) => {
  const { client, server } = lock(careful)
  return protocol({
    name: 'lock',
    nodes: { client: { machine: client, count: 2 }, server: { machine: server } },
    inputs: { client: [{ event: { type: 'go' }, max: 2 }] },
    properties: ({ monitor }) => ({ 'one at a time': monitor(watcher) }),
  })
}

test('a monitor that is never brought to a violation holds', async () => {
  const { properties, statistics, vacuity } = await check(locked(true))
  assert.equal(properties['one at a time'].verdict, 'holds')
  assert.deepEqual(vacuity.states, [], 'what must not be entered is no gap')
  assert.deepEqual(vacuity.unseenObservations, [])
  assert.ok(statistics.complete)
})

test('a violation is reached on a shortest way, and the trace shows where the monitor was', async () => {
  const { properties } = await check(locked(false))
  const { verdict, text, trace } = properties['one at a time']
  assert.equal(verdict, 'violated')
  assert.match(text, /^In the last state the monitor is in "two inside", which is tagged violation\. .* takes 2 steps/)
  assert.deepEqual(trace?.initial.watcher, { role: 'monitor', value: 'free', context: {} })
  assert.deepEqual(
    trace?.steps.map(({ watcherChanges }) => watcherChanges),
    [[{ path: 'value', before: 'free', after: 'taken' }], [{ path: 'value', before: 'taken', after: 'two inside' }]],
  )
})

test('a monitor can say what is wrong, in a check and in a simulation', async () => {
  const talking = createMachine({
    initial: 'watching',
    states: { watching: { on: { entered: 'wrong' } }, wrong: { type: 'final', tags: 'violation' } },
    output: 'Somebody goes in.',
  })
  const checked = await check(locked(true, talking))
  assert.match(checked.properties['one at a time'].text, /^Somebody goes in\./)
  const simulated = await simulate(locked(true, talking), { shrink: 0, shortest: 0 })
  assert.match(simulated.properties['one at a time'].text, /^Somebody goes in\./)
})

test('a monitor in a violating state is not left, though its machine could', async () => {
  const ways = (watcher: AnyStateMachine) => check(locked(false, watcher), { complete: true })
  const leaving = await ways(oneAtATime)
  const staying = await ways(
    createMachine({
      initial: 'free',
      states: {
        free: { on: { entered: 'taken' } },
        taken: { on: { left: 'free', entered: 'two inside' } },
        'two inside': { tags: 'violation' },
      },
    }),
  )
  assert.equal(leaving.statistics.distinct, staying.statistics.distinct)
})

test('states that differ in a monitor only are different, and a monitor left out costs none', async () => {
  const remembering = createMachine({
    ...neverViolated,
    context: { first: '' },
    on: {
      entered: {
        guard: ({ context }) => context.first === '',
        actions: assign({ first: ({ event }) => String(event.from) }),
      },
    },
  })
  const watched = locked(true, remembering)
  const both = watched.with({ properties: ({ always }) => ({ ...watched.properties, other: always(() => true) }) })
  const distinct = async (only?: 'other'[]) =>
    (await check(both, { complete: true, ...(only && { only }) })).statistics.distinct
  assert.ok((await distinct()) > (await distinct(['other'])))
  const unwatched = await check(watched.with({ properties: () => ({}) }), { complete: true })
  assert.equal(await distinct(['other']), unwatched.statistics.distinct)
})

test('a decided property keeps moving its monitor, so the counts are the same whenever it was decided', async () => {
  const { client, server } = lock(false)
  const base = {
    name: 'lock',
    nodes: { client: { machine: client, count: 2 }, server: { machine: server } },
    inputs: { client: [{ event: { type: 'go' as const }, max: 2 }] },
  }
  const early = createMachine({
    ...neverViolated,
    context: { n: 0 },
    on: { entered: { actions: assign({ n: ({ context }) => (context.n as number) + 1 }) } },
  })
  const one = protocol({ ...base, properties: ({ monitor }) => ({ a: monitor(oneAtATime), b: monitor(early) }) })
  const other = protocol({ ...base, properties: ({ monitor }) => ({ b: monitor(early), a: monitor(oneAtATime) }) })
  const counts = async (p: typeof one) => {
    const { distinct, generated, depth } = (await check(p, { complete: true })).statistics
    return { distinct, generated, depth }
  }
  assert.deepEqual(await counts(one), await counts(other))
})

test('a monitor knows the nodes, sees who emits, from the first step on', async () => {
  const node = createMachine({ entry: emit({ type: 'up', since: 0 }) })
  const all = setup({
    types: {
      context: {} as { awaited: readonly string[] },
      input: {} as MonitorInput,
      events: {} as Message<{ type: 'up'; since: number }>,
    },
  }).createMachine({
    context: ({ input }) => ({ awaited: input.nodes.node ?? [] }),
    initial: 'waiting',
    states: {
      waiting: {
        on: {
          up: {
            actions: assign({ awaited: ({ context, event }) => context.awaited.filter((id) => id !== event.from) }),
          },
        },
        always: { guard: ({ context }) => context.awaited.length === 0, target: 'all up' },
      },
      'all up': { tags: 'violation' },
    },
  })
  const { properties } = await check(
    protocol({
      name: 'start',
      nodes: { node: { machine: node, count: 3 } },
      properties: ({ monitor }) => ({ never: monitor(all) }),
    }),
  )
  assert.equal(properties.never.verdict, 'violated')
  assert.equal(properties.never.trace?.steps.length, 0)
  assert.deepEqual(properties.never.trace?.initial.watcher?.value, 'all up')
})

test('a monitor that may be pending does not hold by its safety alone', async () => {
  const { properties } = await check(
    locked(true, createMachine({ initial: 'a', states: { a: { tags: 'pending', on: { entered: 'b' } }, b: {} } })),
  )
  assert.notEqual(properties['one at a time'].verdict, 'holds')
})

test('what a monitor never saw is told', async () => {
  const { vacuity } = await check(
    locked(
      true,
      createMachine({
        initial: 'a',
        states: { a: { on: { enterred: 'b', left: 'c' } }, b: { on: { left: 'c' } }, c: {}, d: { tags: 'violation' } },
      }),
    ),
  )
  assert.deepEqual(vacuity.unseenObservations, ['monitor "one at a time": enterred'])
  assert.deepEqual(vacuity.states, ['monitor "one at a time": b'])
})

let outside = 0
const refused: readonly [name: string, machine: AnyStateMachine, message: RegExp][] = [
  [
    'a timer',
    createMachine({ initial: 'a', states: { a: { on: { entered: 'b' } }, b: { after: { 100: 'a' } } } }),
    /^monitor "one at a time" in state "a" on "entered" from client1: it starts a timer .* only change its own state\.$/,
  ],
  [
    'a message',
    createMachine({ on: { entered: { actions: sendTo(({ system }) => system.get('server1'), { type: 'ask' }) } } }),
    /it sends "ask" to server1, but the machine of a property may only/,
  ],
  [
    'an observation',
    createMachine({ on: { entered: { actions: emit({ type: 'seen' }) } } }),
    /it emits "seen", but the machine of a property may only/,
  ],
  [
    'an endless macrostep',
    createMachine({
      on: { entered: { actions: raise({ type: 'again' }) }, again: { actions: raise({ type: 'again' }) } },
    }),
    /monitor "one at a time".* on "entered" from client1: /,
  ],
  [
    'hidden state',
    createMachine({ context: { n: 0 }, on: { entered: { actions: assign({ n: () => outside++ }) } } }),
    /monitor "one at a time".*: the same step gave two different results/,
  ],
  [
    'the time',
    createMachine({ context: { n: 0 }, on: { entered: { actions: assign({ n: () => Date.now() }) } } }),
    /monitor "one at a time".*: The current time \(Date\) is not allowed/,
  ],
  [
    'a context that is not plain',
    createMachine({ context: {}, on: { entered: { actions: assign({ f: () => () => 0 }) } } }),
    /monitor "one at a time".*: context\.f is a new function/,
  ],
  [
    'a Set changed in place',
    createMachine({
      context: { seen: new Set<string>() },
      on: {
        entered: {
          actions: assign({ seen: ({ context, event }) => (context.seen as Set<string>).add(String(event.from)) }),
        },
      },
    }),
    /monitor "one at a time".*: a Map or Set is changed in place/,
  ],
  [
    'an invoked actor',
    createMachine({ initial: 'a', states: { a: {}, b: { invoke: { src: 'x' } } } }),
    /^monitor "one at a time": the state "b" invokes an actor/,
  ],
]
for (const [name, machine, message] of refused) {
  const declare = name === 'an endless macrostep' ? longTest : test
  declare(`refused in a monitor: ${name}`, async () => {
    await assert.rejects(check(locked(true, machine)), { name: 'ProtocolError', message })
  })
}

test('an error in a monitor leads to the place', async () => {
  const failing = createMachine({
    on: {
      entered: {
        guard: function broken() {
          throw new Error('no such thing')
        },
        actions: [],
      },
    },
  })
  const error = await check(locked(true, failing)).then(
    () => assert.fail('nothing was refused'),
    (reason: Error) => reason,
  )
  assert.match(error.message, /on "entered" from client1: no such thing/)
  assert.match(error.stack ?? '', /at broken .*monitors\.test/)
})

test('in a simulation, a monitor may stay pending only as long as `liveness` allows', async () => {
  const worker = createMachine({
    initial: 'working',
    states: {
      working: { entry: emit({ type: 'began' }), after: { 30: 'resting' } },
      resting: { entry: emit({ type: 'ended' }), after: { 5: 'working' } },
    },
  })
  const ends = createMachine({
    initial: 'idle',
    states: { idle: { on: { began: 'busy' } }, busy: { tags: 'pending', on: { ended: 'idle' } } },
  })
  const working = protocol({
    name: 'Work',
    nodes: { worker: { machine: worker } },
    properties: ({ monitor }) => ({ ends: monitor(ends) }),
  })
  const judged = async (liveness: number, duration = 200) =>
    (await simulate(working, { duration, liveness, shortest: 0 })).properties.ends
  // The worker rests from 205 to 210 ms.
  assert.equal((await judged(40, 207)).judgement, 'not violated')
  assert.equal((await judged(40)).judgement, 'not violated')
  assert.equal((await judged(20, 10)).judgement, 'violated')
  const late = await judged(20)
  assert.deepEqual([late.judgement, late.at], ['violated', 20])
  assert.match(late.text, /has waited since the start, and may wait for only 20 ms/)
})

/** A node that emits each number that it is given, and a simulation in which it is given 1 to 4. */
const echoing = async (watcher: AnyStateMachine) => {
  const echo = setup({ types: { events: {} as { type: 'say'; number: number } } }).createMachine({
    on: { say: { actions: emit(({ event }) => ({ type: 'said', number: event.number })) } },
  })
  const model = protocol({
    name: 'Echo',
    nodes: { echo: { machine: echo } },
    properties: ({ monitor }) => ({ watched: monitor(watcher) }),
  })
  const says = [1, 2, 3, 4].map((number) => ({ type: 'say', number }))
  const { properties, world } = await simulate(model, {
    timeline: ({ at }) => says.map((say) => at(10 * say.number).input('echo1', say)),
    duration: 100,
    liveness: 100,
    shortest: 0,
  })
  return { world, text: properties.watched.text, trace: properties.watched.causes[0].trace! }
}

test('shrinking keeps the timeline that the goal of a monitor may presuppose', async () => {
  const waits = createMachine({
    initial: 'waiting',
    states: { waiting: { tags: 'pending', on: { shouted: 'content' } }, content: {} },
  })
  const { trace, world } = await echoing(waits)
  assert.equal(trace.steps.length, 4)
  assert.equal(world.at(-1), 'say is given 4 times from 10 ms to 40 ms')
})

test("a simulation's summary has the values of the shrunk run", async () => {
  const counts = createMachine({
    context: { count: 1 },
    initial: 'counting',
    states: {
      counting: {
        on: {
          said: [
            { guard: ({ event }) => event.number === 4, target: 'heard' },
            { actions: assign({ count: ({ context }) => context.count + 1 }) },
          ],
        },
      },
      heard: { type: 'final', tags: 'violation' },
    },
    output: ({ context }) => `4 is in place ${context.count}.`,
  })
  const { trace, text } = await echoing(counts)
  assert.match(trace.text, /^4 is in place 1\./)
  assert.equal(text, '4 is in place 1. Seen in a shrunk run (seed 1).')
})
