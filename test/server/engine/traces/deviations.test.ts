/** A counterexample comes in its natural order, and blames only the deviations that matter. */
import assert from 'node:assert/strict'
import { assign, createMachine } from 'xstate'
import {
  broadcast,
  check,
  type Protocol,
  partiallySynchronous,
  protocol,
  readClock,
  reply,
  send,
  uniform,
} from '../../../../server/api.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { causeLines } from '../../../../server/common/wording/trace/deviations.js'
import { test } from '../../../effort.js'

const traceOf = async (declared: unknown): Promise<Trace> =>
  (await check(declared as Protocol, { threads: 1 })).properties.right.trace!

const server = createMachine({
  context: { count: 0 },
  on: { ask: { actions: [assign({ count: ({ context }) => context.count + 1 }), reply({ type: 'ok' }) as never] } },
})

const client = createMachine({
  initial: 'idle',
  states: {
    idle: { on: { go: 'waiting' } },
    waiting: { entry: send('server1', { type: 'ask' }) as never, on: { ok: 'done' }, after: { 10: 'failed' } },
    done: {},
    failed: {},
  },
})

const asking = protocol({
  name: 'Asking',
  nodes: { client: { machine: client, count: 2 }, server: { machine: server } },
  inputs: { client: [{ event: { type: 'go' }, max: 2 }] },
})

test('independent exchanges follow each other, and a violation in the fault-free schedule names its inputs', async () => {
  const trace = await traceOf(
    asking.with({
      properties: ({ always }) => ({ right: always(({ client }) => !client.every((each) => each.matches('done'))) }),
    }),
  )
  assert.equal(
    trace.steps.map(({ action }) => Object(action).node).join(' '),
    'client1 server1 client1 client2 server1 client2',
  )
  assert.deepEqual(causeLines(trace), [
    'No fault or delay is needed for this. The inputs: `go` at client1, `go` at client2.',
  ])
})

test('a timeout is early if the message under way would have prevented the violation', async () => {
  const trace = await traceOf(
    asking.with({
      properties: ({ always }) => ({
        right: always(({ client, server }) => !client[0].matches('failed') || server[0].context.count === 0),
      }),
    }),
  )
  assert.deepEqual(causeLines(trace), ["What goes wrong: client1 times out before it gets server1's `ok` (step 3)."])
})

test('a duplicate is named where it arrives again', async () => {
  const trace = await traceOf(
    asking.with({
      network: { duplication: { max: 1 } },
      properties: ({ always }) => ({ right: always(({ server }) => server[0].context.count < 2) }),
    }),
  )
  assert.deepEqual(causeLines(trace), ['What goes wrong: server1 gets `ask` again (step 3).'])
})

test('a message that has to wait for a crash is named with it', async () => {
  const voter = createMachine({
    initial: 'free',
    states: { free: { on: { ask: { target: 'taken', actions: reply({ type: 'ok' }) as never } } }, taken: {} },
  })
  const trace = await traceOf(
    protocol({
      name: 'Forgetful',
      nodes: {
        client: { machine: createMachine({ ...client.config, initial: 'waiting' }), count: 2 },
        server: { machine: voter },
      },
      faults: { crash: { max: 1, nodes: ['server'] } },
      properties: ({ always }) => ({ right: always(({ client }) => !client.every((each) => each.matches('done'))) }),
    }),
  )
  assert.deepEqual(causeLines(trace), [
    "What goes wrong: server1 crashes, with client2's `ask` still in flight (step 3).",
  ])
})

test('of two overtaken messages, only the one that matters is late', async () => {
  const writer = createMachine({ entry: ['hello', 'write', 'read'].map((type) => send('store1', { type })) as never })
  const store = createMachine({
    initial: 'empty',
    on: { hello: {} },
    states: { empty: { on: { write: 'full', read: 'stale' } }, full: {}, stale: {} },
  })
  const trace = await traceOf(
    protocol({
      name: 'Stale',
      nodes: { writer: { machine: writer }, store: { machine: store } },
      properties: ({ always }) => ({ right: always(({ store }) => !store[0].matches('stale')) }),
    }),
  )
  assert.deepEqual(causeLines(trace), [
    "What goes wrong: store1 gets writer1's `read` before writer1's `write` (step 1).",
  ])
})

test('a timeout is early if the request is still under way', async () => {
  const trace = await traceOf(
    asking.with({ properties: ({ always }) => ({ right: always(({ client }) => !client[0].matches('failed')) }) }),
  )
  assert.deepEqual(causeLines(trace), ['What goes wrong: client1 times out before server1 gets its `ask` (step 2).'])
})

test('a given fault that does not matter is not blamed', async () => {
  const declared = asking.with({
    faults: { crash: { max: 1 } },
    properties: ({ always }) => ({ right: always(({ client }) => !client[0].matches('failed')) }),
  })
  const { properties } = await check(declared, { threads: 1, from: [{ crash: 'client2' }] })
  assert.deepEqual(properties.right.trace!.blame, { steps: [3] })
})

test('a race of concurrent messages is not called wrong', async () => {
  const asker = (type: string) => ({ machine: createMachine({ entry: send('store1', { type }) as never }) })
  const store = createMachine({
    initial: 'empty',
    states: { empty: { on: { write: 'full', read: 'stale' } }, full: {}, stale: {} },
  })
  const trace = await traceOf(
    protocol({
      name: 'Race',
      nodes: { writer: asker('write'), reader: asker('read'), store: { machine: store } },
      properties: ({ always }) => ({ right: always(({ store }) => !store[0].matches('stale')) }),
    }),
  )
  assert.deepEqual(causeLines(trace), [])
})

test('of two equal timers, the one that beats the message of the other is named', async () => {
  const machine = createMachine({
    context: ({ input }) => input as object,
    initial: 'waiting',
    states: {
      waiting: { after: { 100: 'leading' }, on: { lead: 'following' } },
      leading: { entry: broadcast({ type: 'lead' }) as never },
      following: {},
    },
  })
  const trace = await traceOf(
    protocol({
      name: 'A tie',
      nodes: { server: { machine, count: 2 } },
      properties: ({ always }) => ({ right: always(({ server }) => !server.every((node) => node.matches('leading'))) }),
    }),
  )
  assert.deepEqual(causeLines(trace), ["What goes wrong: server2 times out before it gets server1's `lead` (step 2)."])
})

test('a message that a takeover overtakes is late', async () => {
  const backup = createMachine({
    context: { hasCopy: false },
    initial: 'standby',
    states: {
      standby: { on: { copy: { actions: assign({ hasCopy: true }) } }, after: { 1000: 'inCharge' } },
      inCharge: {},
    },
  })
  const trace = await traceOf(
    protocol({
      name: 'Takeover',
      nodes: {
        primary: {
          machine: createMachine({ entry: ['hello', 'copy'].map((type) => send('backup1', { type })) as never }),
        },
        backup: { machine: backup },
      },
      properties: ({ always }) => ({
        right: always(({ backup: [node] }) => !node.matches('inCharge') || node.context.hasCopy),
      }),
    }),
  )
  assert.deepEqual(causeLines(trace), ["What goes wrong: backup1 times out before it gets primary1's `copy` (step 1)."])
})

/** A holder keeps a lease for `held` ms after its grant, and the server ends the lease after 1 s. */
const lease = (held: unknown) =>
  protocol({
    name: 'A lease',
    nodes: {
      holder: {
        count: 2,
        machine: createMachine({
          initial: 'asking',
          states: {
            asking: { entry: send('server1', { type: 'acquire' }) as never, on: { granted: 'holding' } },
            holding: { after: { held: 'done' } },
            done: {},
          },
        }),
      },
      server: {
        machine: createMachine({
          initial: 'free',
          states: {
            free: { on: { acquire: { target: 'leased', actions: reply({ type: 'granted' }) as never } } },
            leased: { after: { 1000: 'free' } },
          },
        }),
      },
    },
    delays: { held } as never,
    network: { unhandled: 'keep' },
    properties: ({ always }) => ({ right: always(({ holder }) => !holder.every((node) => node.matches('holding'))) }),
  })

test('a long timer that beats a short one is early', async () => {
  assert.deepEqual(causeLines(await traceOf(lease(500))), [
    "What goes wrong: server1's timer of 1,000 ms runs out before holder1's of 500 ms (step 3).",
  ])
})

test('a timer is not early if the other one may be as long', async () => {
  assert.deepEqual((await traceOf(lease(uniform(100, 1100)))).blame?.timings, undefined)
})

test('a timer is not early once shorter ones have used up its time', async () => {
  const machine = createMachine({
    context: { beats: 0 },
    type: 'parallel',
    states: {
      heart: {
        initial: 'beating',
        states: {
          beating: {
            after: {
              400: { target: 'beating', reenter: true, actions: assign({ beats: ({ context }) => context.beats + 1 }) },
            },
          },
        },
      },
      lease: { initial: 'held', states: { held: { after: { 1000: 'over' } }, over: {} } },
    },
  })
  const declared = protocol({
    name: 'In time',
    nodes: { node: { machine } },
    properties: ({ always }) => ({
      right: always(({ node: [node] }) => !node.matches({ lease: 'over' }) || node.context.beats > 2),
    }),
  })
  const beat = { timer: '400', at: 'node1' }
  const { properties } = await check(declared, { threads: 1, from: [beat, beat] })
  assert.equal(properties.right.trace!.steps.length, 3)
  assert.deepEqual(properties.right.trace!.blame?.timings, undefined)
})

test('a message that outlasts a lease is late', async () => {
  const holder = createMachine({
    context: { overlap: 0 },
    on: { granted: { actions: assign({ overlap: ({ event }) => readClock() - event.at }) } },
  })
  const trace = await traceOf(
    protocol({
      name: 'Counted from the grant',
      nodes: {
        server: {
          machine: createMachine({ entry: send('holder1', () => ({ type: 'granted', at: readClock() })) as never }),
        },
        holder: { machine: holder },
      },
      timing: partiallySynchronous({ delta: 1000, skew: 0, horizon: 10_000 }),
      properties: ({ always }) => ({ right: always(({ holder: [node] }) => node.context.overlap < 3000) }),
    }),
  )
  assert.match(
    causeLines(trace).join(),
    /^What goes wrong: server1's `granted` takes 3,000 ms to reach holder1 \(step \d\)\.$/,
  )
})

test('a loss that follows from a crash is not blamed', async () => {
  const trace = await traceOf(
    protocol({
      name: 'Lost with the server',
      nodes: {
        client: { machine: createMachine({ entry: send('server1', { type: 'ask' }) as never }) },
        server: { machine: server, durable: ['count'] },
      },
      faults: { crash: { max: 1, nodes: ['server'], losesMessages: true } },
      properties: ({ always }) => ({
        right: always(({ server, messages }) => !server[0].up || server[0].context.count > 0 || messages.length > 0),
      }),
    }),
  )
  assert.deepEqual(
    trace.steps.map(({ action }) => action.type),
    ['crash', 'lose', 'restart'],
  )
  assert.deepEqual(trace.blame?.steps, [1])
})

test('each of two losses that are both needed is named', async () => {
  const trace = await traceOf(
    protocol({
      name: 'Sent twice',
      nodes: {
        client: { machine: createMachine({ entry: send('server1', { type: 'ask' }) as never }), count: 2 },
        server: { machine: server },
      },
      network: { loss: { max: 2 } },
      properties: ({ quiescent }) => ({ right: quiescent(({ server }) => server[0].context.count > 0) }),
    }),
  )
  assert.deepEqual(trace.blame?.steps, [1, 2])
})

test('a write that a newer lease overtakes is late, and a request that the lock ignores is not', async () => {
  const lock = createMachine({
    context: { token: 0 },
    initial: 'free',
    states: {
      free: {
        on: {
          acquire: {
            target: 'held',
            actions: [
              assign({ token: ({ context }) => context.token + 1 }),
              reply(({ context }) => ({ type: 'granted', token: Object(context).token })) as never,
            ],
          },
        },
      },
      held: { after: { 300: 'free' } },
    },
  })
  const write = send('store1', ({ event }) => ({ type: 'write', token: Object(event).token })) as never
  const holder = createMachine({
    entry: send('lock1', { type: 'acquire' }) as never,
    on: { granted: { actions: write } },
  })
  const store = createMachine({
    context: { last: 0 },
    on: { write: { actions: assign({ last: ({ event }) => event.token }) } },
  })
  const trace = await traceOf(
    protocol({
      name: 'Lease',
      nodes: { lock: { machine: lock }, holder: { machine: holder, count: 2 }, store: { machine: store } },
      properties: ({ step }) => ({
        right: step((before, after) => after.store[0].context.last >= before.store[0].context.last),
      }),
    }),
  )
  const [line] = causeLines(trace)
  assert.match(line, /store1 gets holder\d's `write` before holder\d's `write`/)
  assert.doesNotMatch(line, /acquire/)
})

test('a timer is not early for a message of another region', async () => {
  const client = createMachine({
    type: 'parallel',
    entry: send('server1', { type: 'ask' }) as never,
    states: {
      link: { initial: 'down', states: { down: { after: { 10: 'up' } }, up: {} } },
      call: { initial: 'waiting', states: { waiting: { on: { ok: 'done' } }, done: {} } },
    },
  })
  const trace = await traceOf(
    protocol({
      name: 'Regions',
      nodes: { client: { machine: client }, server: { machine: server } },
      properties: ({ always }) => ({
        right: always(
          ({ client, server }) => !server[0].context.count || !client[0].matches({ link: 'up', call: 'waiting' }),
        ),
      }),
    }),
  )
  assert.doesNotMatch(String(causeLines(trace)), /before it gets/)
})
