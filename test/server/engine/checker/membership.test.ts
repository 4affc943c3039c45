/** Nodes that join and leave: small protocols with known answers, in checks, simulations and written runs. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine, setup } from 'xstate'
import {
  boot,
  type Machines,
  type Message,
  type Protocol,
  protocol,
  reply,
  retire,
  seconds,
  send,
  synchronous,
} from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import type { CheckOptions } from '../../../../server/engine/search/index.js'
import { replay } from '../../../../server/tools/replay/replayRun.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'

const client = setup({ types: { events: {} as Message<{ type: 'answer' }> } }).createMachine({
  initial: 'asking',
  states: { asking: { entry: send('server1', { type: 'ask' }), on: { answer: 'answered' } }, answered: {} },
})
const server = setup({
  types: { context: {} as { answers: number }, events: {} as Message<{ type: 'ask' }> },
}).createMachine({
  context: { answers: 0 },
  on: { ask: { actions: [assign({ answers: ({ context }) => context.answers + 1 }), reply({ type: 'answer' })] } },
})
const late = protocol({
  name: 'A late server',
  nodes: { client: { machine: client }, server: { machine: server, durable: ['answers'] } },
  membership: { absent: ['server'] },
  properties: ({ reachable, eventually, noDeadlock }) => ({
    'it is answered': reachable(({ client: [one] }) => one.matches('answered')),
    'it must be answered': eventually(({ client: [one] }) => one.matches('answered')),
    'something happens': noDeadlock(),
  }),
})

const verdicts = async <R extends Machines, P extends string>(protocol: Protocol<R, P>, options: CheckOptions = {}) => {
  const { properties } = await check(protocol, options as CheckOptions<P>)
  return Object.values<{ readonly verdict: string }>(properties).map(({ verdict }) => verdict)
}

test('each join and each leave is one step, as often as the protocol allows', async () => {
  const lamps = protocol({
    name: 'Lamps',
    nodes: { lamp: { machine: createMachine({}), count: 2 } },
    membership: { absent: ['lamp2'], join: { max: 1 }, leave: { max: 1 } },
  })
  const { statistics, assumptions } = await check(lamps)
  // At first lamp1 is there. Then lamp2 joins or lamp1 leaves, and each of the two states has two successors. These are
  // the same two, in which one of the lamps is there.
  assert.deepEqual([statistics.distinct, statistics.generated, statistics.depth], [5, 7, 3])
  assert.ok(assumptions.includes('lamp2 is absent at first'), assumptions.join('; '))
  const fixed = await check(lamps.with({ membership: { leave: { max: 1, nodes: ['lamp2'] } } }))
  assert.equal(fixed.statistics.distinct, 3)
})

test('a message to an absent node is lost, unless messages wait until they are handled', async () => {
  assert.deepEqual(await verdicts(late), ['violated', 'violated', 'violated'])
  const joining = late.with({ membership: { join: { max: 1 } } })
  // Nobody has to join, and after the message is lost, joining is of no use.
  assert.deepEqual(await verdicts(joining), ['holds', 'violated', 'violated'])
  assert.deepEqual(await verdicts(late.with({ network: { unhandled: 'keep' } })), ['violated', 'violated', 'violated'])
  const timed = late.with({ timing: synchronous({ delta: 10 }) })
  const { trace } = (await check(timed)).properties['something happens']
  assert.match(trace!.steps.at(-1)!.text, /^ask from client1 arrives, but server1 is absent$/)
})

test('a machine boots and retires nodes, also crashed ones and itself', async () => {
  const all = protocol({
    name: 'An operator',
    nodes: { ...late.nodes, operator: { machine: setup({}).createMachine({ entry: boot('server1') }) } },
    network: { unhandled: 'keep' },
    membership: { absent: ['server'] },
    properties: ({ eventually }) => ({
      'it must be answered': eventually(({ client: [one] }) => one.matches('answered')),
    }),
  })
  assert.deepEqual(await verdicts(all), ['holds'])
  // With a bound on time, the order arrives in time.
  assert.deepEqual(await verdicts(all.with({ timing: synchronous({ delta: 10 }) })), ['holds'])
  // The order restarts a crashed server that would not restart by itself.
  const crashing = all.with({
    membership: { absent: [] },
    faults: { crash: { max: 1, nodes: ['server'], restart: false } },
    properties: ({ reachable }) => ({
      'it comes back': reachable(({ server: [{ up, context }] }) => up && context.answers === 1),
    }),
  })
  assert.deepEqual(await verdicts(crashing), ['holds'])
  const leaving = protocol({
    name: 'A job that ends',
    nodes: { job: { machine: setup({}).createMachine({ entry: retire('job1') }) } },
    membership: {},
    network: { links: [] },
    properties: ({ eventually }) => ({ 'it leaves': eventually(({ job: [job] }) => !job.present && !job.up) }),
  })
  assert.deepEqual(await verdicts(leaving), ['holds'])
  await assert.rejects(
    check(leaving.with({ membership: undefined })),
    /job1 boots or retires job1, but the protocol does not say/,
  )
})

test('a node that joins again finds its durable keys, or nothing if another one takes its place', async () => {
  const leaving = protocol({
    name: 'A server that comes again',
    nodes: { client: { machine: client }, server: { machine: server, durable: ['answers'] } },
    membership: { join: { max: 1 }, leave: { max: 1, nodes: ['server'] } },
    properties: ({ step }) => ({
      'it remembers': step(
        (before, after, { type }) =>
          type !== 'join' ||
          after.server[0].context.answers >= before.client.filter((one) => one.matches('answered')).length,
      ),
    }),
  })
  assert.deepEqual(await verdicts(leaving), ['holds'])
  assert.deepEqual(await verdicts(leaving.with({ membership: { storage: 'new' } })), ['violated'])
  const { properties } = await replay(leaving, [
    { deliver: 'ask', to: 'server1' },
    { leave: 'server1' },
    { join: 'server1', context: { answers: 1 } },
  ])
  assert.deepEqual(
    Object.values(properties).map(({ verdict }) => verdict),
    ['holds'],
  )
  assert.deepEqual(await verdicts(leaving, { reductions: 'verify' }), ['holds'])
})

test('a simulation starts with the same nodes, and machines boot and retire them', async () => {
  const scaler = setup({ delays: { rush: 100, calm: 1000 } }).createMachine({
    initial: 'small',
    states: {
      small: { after: { rush: { target: 'large', actions: boot('server2') } } },
      large: { after: { calm: { target: 'done', actions: retire('server2') } } },
      done: {},
    },
  })
  const growing = protocol({
    name: 'Servers that come and go',
    nodes: { scaler: { machine: scaler }, server: { machine: server, count: 2 } },
    membership: { absent: ['server2'] },
    properties: ({ always }) => ({ 'one is enough': always(({ server: [, second] }) => !second.present) }),
  })
  const { run, properties } = await simulate(growing, {
    duration: seconds(5),
    network: { latency: 10 },
    expect: { 'one is enough': 'violated' },
  })
  assert.deepEqual(
    run.faults.map(({ text, from, to }) => [text, from, to]),
    [
      ['server2 is absent', 0, 110],
      ['server2 is absent', 1110, 5000],
    ],
  )
  assert.equal(run.timeline.length, 0)
  const [cause] = properties['one is enough'].causes
  assert.equal(cause.trace?.steps.at(-1)?.text, 'server2 joins: scaler1 boots it')
})

test('an order to start a crashed node arrives in time, like a message to a node that is up', async () => {
  const supervisor = createMachine({
    initial: 'waiting',
    states: {
      waiting: { after: { 10: { target: 'booting', actions: boot('worker1') } } },
      booting: { after: { 20: 'sure' } },
      sure: {},
    },
  })
  const supervised = protocol({
    name: 'Supervised',
    nodes: { supervisor: { machine: supervisor }, worker: { machine: createMachine({}) } },
    timing: synchronous({ delta: 10 }),
    faults: { crash: { max: 1, nodes: ['worker'], restart: false } },
    membership: {},
    properties: ({ always, reachable }) => ({
      'the order has arrived': always(
        ({ supervisor: [one], messages }) => !one.matches('sure') || messages.length === 0,
      ),
      'it is on its way to a crashed node': reachable(({ worker: [one], messages }) => !one.up && messages.length > 0),
    }),
  })
  assert.deepEqual(await verdicts(supervised), ['holds', 'holds'])
})
