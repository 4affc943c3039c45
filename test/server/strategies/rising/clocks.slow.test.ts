/** Machines that read the clock of their node. These tests need their own process, because test/oracles/reference replaces that clock. */
import assert from 'node:assert/strict'
import { assign, createActor, SimulatedClock, setup } from 'xstate'
import {
  asynchronous,
  broadcast,
  type Message,
  measure,
  type NodeInput,
  protocol,
  readClock,
  send,
  steady,
  synchronous,
  workload,
} from '../../../../protocols/model/index.js'
import { clockStart } from '../../../../server/common/wording/times.js'
import { check } from '../../../../server/engine/checker/check.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'
import { longTest, test } from '../../../effort.js'

/** Reads its clock after 20 ms. */
const reader = setup({ types: { context: {} as { at: number } }, delays: { rest: 20 } }).createMachine({
  context: { at: 0 },
  initial: 'waiting',
  states: {
    waiting: { after: { rest: { target: 'done', actions: assign({ at: () => readClock() }) } } },
    done: {},
  },
})
const reading = protocol({
  name: 'reading',
  nodes: { node: { machine: reader } },
  timing: synchronous({ delta: 10, skew: 0 }),
  properties: ({ always }) => ({
    'the clock has gone on by 20 ms': always(
      ({ node: [node] }) => node.matches('done'),
      ({ node: [node] }) => node.clock >= node.context.at,
    ),
  }),
})

test('a remembered time grows old, up to the horizon', async () => {
  // 2, 1 and 0 ticks left, and done 0, 10, 20 and 30 ms ago.
  const { statistics, properties } = await check(
    reading.with({ timing: synchronous({ delta: 10, skew: 0, horizon: 30 }) }),
  )
  const { distinct, generated, depth, complete } = statistics
  assert.deepEqual({ distinct, generated, depth, complete }, { distinct: 7, generated: 7, depth: 7, complete: true })
  assert.equal(properties['the clock has gone on by 20 ms'].verdict, 'holds')
  // Without a horizon every age is a state.
  const endless = await check(reading, { states: 50 })
  assert.equal(endless.properties['the clock has gone on by 20 ms'].verdict, 'unknown')
})

test('a machine whose clock is nowhere promised gets a clear message', async () => {
  for (const timing of [asynchronous, synchronous({ delta: 10 })]) {
    await assert.rejects(check(reading.with({ timing, properties: () => ({}) })), {
      message:
        /^node1 in state "waiting" when timer "rest" fires: a clock needs a timing .*synchronous\(\{ delta: 10, skew: 20 \}\)/,
    })
  }
})

test('the same machine runs under createActor, where the clock is that of the computer', () => {
  const clock = new SimulatedClock()
  const actor = createActor(reader, { clock }).start()
  const before = Date.now()
  clock.increment(20)
  const { at } = actor.getSnapshot().context
  assert.ok(before <= at && at <= Date.now())
})

/** Two servers that stamp what they say with their time. */
const stamping = protocol({
  name: 'stamping',
  nodes: {
    server: {
      machine: setup({
        types: {
          context: {} as { peers: readonly string[]; latest: number },
          input: {} as NodeInput,
          events: {} as Message<{ type: 'said'; at: number }>,
        },
        delays: { pause: 10 },
      }).createMachine({
        context: ({ input }) => ({ peers: input.peers, latest: 0 }),
        initial: 'silent',
        states: {
          silent: {
            after: { pause: { target: 'done', actions: broadcast(() => ({ type: 'said', at: readClock() })) } },
          },
          done: {},
        },
        on: { said: { actions: assign({ latest: ({ event }) => event.at }) } },
      }),
      count: 2,
    },
  },
  properties: ({ always }) => ({
    'nobody hears from the future': always(({ server }) =>
      server.every(({ clock, context }) => context.latest <= clock),
    ),
  }),
})

longTest('every difference within the skew is tried, and the trace tells which one matters', async () => {
  const agreeing = await check(stamping.with({ timing: synchronous({ delta: 20, skew: 0, horizon: 30 }) }))
  assert.equal(agreeing.properties['nobody hears from the future'].verdict, 'holds')
  const apart = await check(stamping.with({ timing: synchronous({ delta: 20, skew: 10, horizon: 30 }) }))
  const { verdict, trace } = apart.properties['nobody hears from the future']
  assert.equal(verdict, 'violated')
  assert.match(trace?.text ?? '', /At the start the clocks show: server1 t\+\d+, server2 t\+\d+\./)
})

longTest('drifting clocks get apart, but not beyond the skew', async () => {
  // The clocks agree when the protocol starts, and after 10 ms they may differ by 2 ms.
  const timing = (drift: number) => synchronous({ delta: 0, skew: 10, drift, tick: 10, horizon: 30 })
  const differing = (most: number, drift: number) =>
    stamping.with({
      timing: timing(drift),
      initially: ({ server: [one, other] }) => one.clock === other.clock,
      within: ({ server: [one] }) => one.context.latest === 0,
      properties: ({ always }) => ({
        close: always(({ server: [one, other] }) => Math.abs(one.clock - other.clock) <= most),
      }),
    })
  const verdictOf = async (most: number, drift: number) =>
    (await check(differing(most, drift))).properties.close.verdict
  assert.equal(await verdictOf(0, 0), 'holds')
  assert.equal(await verdictOf(3, 0.2), 'violated')
  assert.equal(await verdictOf(10, 0.2), 'holds')
})

test('dates count if a machine does more than compare times', async () => {
  const slotted = setup({ delays: { rest: 10 } }).createMachine({
    initial: 'waiting',
    states: {
      waiting: {
        after: {
          rest: [
            { guard: () => readClock() % 100 === 70, target: 'slot' },
            { target: 'waiting', reenter: true },
          ],
        },
      },
      slot: {},
    },
  })
  const slots = protocol({
    name: 'slots',
    nodes: { node: { machine: slotted } },
    timing: synchronous({ delta: 10, skew: 0 }),
    properties: ({ reachable }) => ({ 'its slot comes': reachable(({ node: [node] }) => node.matches('slot')) }),
  })
  const { properties, assumptions } = await check(slots)
  assert.equal(properties['its slot comes'].verdict, 'holds')
  assert.match(assumptions.join('\n'), /^states also differ in the time since the start/m)
})

test('a horizon that is too short is noticed', async () => {
  // The lease of 80 ms is longer than the horizon of 30 ms.
  const patient = setup({ types: { context: {} as { at: number } }, delays: { rest: 10 } }).createMachine({
    context: { at: 0 },
    initial: 'starting',
    states: {
      starting: { after: { rest: { target: 'waiting', actions: assign({ at: () => readClock() }) } } },
      waiting: {
        after: {
          rest: [
            { guard: ({ context }) => readClock() - context.at >= 80, target: 'over' },
            { target: 'waiting', reenter: true },
          ],
        },
      },
      over: { entry: assign({ at: 0 }) },
    },
  })
  const waiting = protocol({
    name: 'waiting',
    nodes: { node: { machine: patient } },
    timing: synchronous({ delta: 10, skew: 0, horizon: 30 }),
    properties: ({ always }) => ({ 'it waits forever': always(({ node: [node] }) => !node.matches('over')) }),
  })
  assert.equal((await check(waiting)).properties['it waits forever'].verdict, 'violated')
})

test('simulated clocks have the offset, the drift and the jumps of the scenario', async () => {
  const { run } = await simulate(
    protocol({
      name: 'showing',
      nodes: {
        clock: {
          machine: setup({ types: { events: {} as { type: 'look' } } }).createMachine({
            on: { look: { actions: measure('gauge', 'time', () => readClock() - clockStart) } },
          }),
          count: 3,
        },
      },
      inputs: { clock: [{ event: { type: 'look' }, max: 'unbounded' }] },
    }),
    {
      duration: 1000,
      nodes: { clock2: { clock: { offset: 50 } }, clock3: { clock: { drift: -0.1 } } },
      workload: (['clock1', 'clock2', 'clock3'] as const).map((to) =>
        workload.open({ to, arrivals: steady(10), event: { type: 'look' } }),
      ),
      timeline: ({ at }) => [at(850).clockJump('clock1', 500)],
    },
  )
  const last = (node: string) => run.series.find((series) => series.node === node)?.values.at(-1)
  assert.deepEqual([last('clock1'), last('clock2'), last('clock3')], [1400, 950, 810])
})

longTest('paths go on forever, although each date comes once', async () => {
  const server = setup({ types: { context: {} as { turn: number } }, delays: { term: 20 } }).createMachine({
    context: { turn: 1 },
    initial: 'lent',
    states: {
      lent: {
        entry: send(
          ({ context }) => `client${context.turn}`,
          () => ({ type: 'grant', until: readClock() + 20 }),
        ),
        after: {
          term: { target: 'lent', reenter: true, actions: assign(({ context }) => ({ turn: 3 - context.turn })) },
        },
      },
    },
  })
  const client = setup({
    types: { context: {} as { until: number }, events: {} as Message<{ type: 'grant'; until: number }> },
  }).createMachine({
    context: { until: 0 },
    on: { grant: { actions: assign({ until: ({ event }) => event.until }) } },
  })
  const { properties } = await check(
    protocol({
      name: 'turns',
      nodes: { server: { machine: server }, client: { machine: client, count: 2 } },
      timing: synchronous({ delta: 10, skew: 0 }),
      properties: ({ infinitelyOften, noDeadlock, stabilizes }) => ({
        'client 1 has its turns': infinitelyOften(({ client: [one] }) => one.clock < one.context.until),
        'client 1 keeps its turn': stabilizes(({ client: [one] }) => one.clock < one.context.until),
        'it goes on': noDeadlock(),
      }),
    }),
  )
  const verdicts = Object.values(properties).map(({ verdict }) => verdict)
  assert.deepEqual(verdicts, ['holds', 'violated', 'holds'])
  // The dates of the trace go on in its loop: each turn of client 1 ends 40 ms after the one before.
  const changes =
    properties['client 1 keeps its turn'].trace?.steps.flatMap(({ changes }) => changes.client1 ?? []) ?? []
  const ends = changes.flatMap(({ path, after }) => (path === 'context.until' ? [Number(after) - clockStart] : []))
  assert.ok(ends.length > 1)
  for (const [index, end] of ends.entries()) assert.equal(end, 20 + 40 * index)
})

test('a time that nobody forgets is named', async () => {
  const { growing } = await check(reading, { states: 300 })
  assert.deepEqual([growing?.of, growing?.unit], ['at of node', 'age'])
})
