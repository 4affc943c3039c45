/** Connections, and crashes without a budget. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine, fromPromise, setup } from 'xstate'
import {
  type Disconnected,
  type Message,
  protocol,
  type RunStep,
  reply,
  send,
} from '../../../../../protocols/model/index.js'
import { jsonlOf } from '../../../../../server/common/exchange/recorded.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { frontier } from '../../../../../server/features/frontier/frontier.js'
import { conforms } from '../../../../../server/features/logs/conforms.js'
import { readLog } from '../../../../../server/features/logs/formats/readLog.js'
import { tlaOf } from '../../../../../server/features/tla/module.js'
import { replay } from '../../../../../server/tools/replay/index.js'
import { simulate } from '../../../../../server/tools/simulator/simulate.js'
import { agree } from '../../../../oracles/reference/agreement.js'

const network = { order: 'fifo', connections: { breaks: { max: 1 } } } as const
const writer = createMachine({
  entry: [send('reader1', { type: 'a' }), send('reader1', { type: 'b' })],
  on: { write: { actions: send('reader1', { type: 'c' }) } },
})
const reader = setup({
  types: { context: {} as { seen: string }, events: {} as Disconnected | Message<{ type: 'a' | 'b' | 'c' }> },
}).createMachine({
  context: { seen: '' },
  on: {
    disconnected: { actions: assign({ seen: ({ context }) => `${context.seen}|` }) },
    '*': { actions: assign({ seen: ({ context, event }) => context.seen + event.type }) },
  },
})
const stream = protocol({
  name: 'stream',
  nodes: { writer: { machine: writer }, reader: { machine: reader } },
  inputs: { writer: [{ event: { type: 'write' }, max: 1 }] },
  network,
  properties: ({ always }) => ({ 'b is not lost': always(({ reader }) => !reader[0]!.context.seen.startsWith('a|')) }),
})

test('a break loses any suffix, and nothing from the middle', async () => {
  const ends = ['abc', 'abc|', 'ab|', 'a|', '|', 'ab|c', 'a|c', '|c']
  const subject = stream.with({
    properties: ({ quiescent, reachable }) => ({
      'no other end': quiescent(({ reader }) => ends.includes(reader[0]!.context.seen)),
      ...Object.fromEntries(ends.map((end) => [end, reachable(({ reader }) => reader[0]!.context.seen === end)])),
    }),
  })
  const report = await check(subject)
  assert.equal(report.verdict, 'holds')
  assert.match(report.assumptions.join(), /both ends learn of a break.*at most 1 broken connection/)
})

test('what an end sends is lost until it has learnt, and while its peer is down', async () => {
  const subject = stream.with({ faults: { crash: { max: 1 } }, properties: () => ({}) })
  const isRun = async (...steps: RunStep[]) => (await replay(subject, steps)).verdict !== 'violated'
  const learns = (to: string) => ({ deliver: 'disconnected', to })
  const breaks = { disconnect: ['reader1', 'writer1'] } as const
  const write = { input: 'write', at: 'writer1' }
  const read = { deliver: 'c', to: 'reader1' }
  const [crash, restart] = [{ crash: 'reader1' }, { restart: 'reader1' }]
  assert.ok(await isRun(breaks, learns('writer1'), write, learns('reader1'), read))
  assert.ok(!(await isRun(breaks, write, learns('writer1'), learns('reader1'), read)))
  assert.ok(await isRun(crash, restart, learns('writer1'), write, read))
  assert.ok(!(await isRun(crash, restart, write, read)))
  assert.ok(await isRun(crash, learns('writer1'), write, learns('writer1')))
  assert.ok(!(await isRun(crash, restart, learns('reader1'))))
})

test('a check and a simulation show which messages a break has lost', async () => {
  const checked = (await check(stream)).properties['b is not lost']
  const options = { runs: 30, threads: 1, duration: 100, network: { latency: 5, loss: 0.4 } }
  const simulated = (await simulate(stream, options)).properties['b is not lost'].causes[0]!
  for (const { trace } of [checked, simulated]) {
    assert.ok(trace!.steps.some(({ text }) => text === 'The connection writer1 ↔ reader1 breaks'))
    const { text, lost } = trace!.steps.at(-1)!
    assert.equal(text, 'reader1 receives disconnected from writer1; lost with the connection: b to reader1')
    assert.deepEqual(lost, ['m2'])
  }
})

test('learning of a break is owed, but a message that it loses is not', async () => {
  const ask = send('reader1', { type: 'a' })
  const retrying = protocol({
    name: 'retrying',
    nodes: {
      writer: { machine: createMachine({ entry: ask, on: { disconnected: { actions: ask } } }) },
      reader: {
        machine: createMachine({ initial: 'waiting', states: { waiting: { on: { a: 'served' } }, served: {} } }),
      },
    },
    network,
    properties: ({ eventually }) => ({ served: eventually(({ reader }) => reader[0]!.matches('served')) }),
  })
  const endless = retrying.with({ network: { connections: { breaks: 'unbounded' } } })
  assert.equal((await check(retrying)).verdict, 'holds')
  assert.equal((await check(endless)).verdict, 'violated')
  await agree(endless as never, 10, 200)
})

test('an open call fails when its connection breaks, and the retry uses the next one', async () => {
  const client = setup({ actors: { get: fromPromise(async () => 1) } }).createMachine({
    context: { code: '' },
    initial: 'asking',
    states: {
      asking: {
        invoke: {
          src: 'get',
          onDone: 'served',
          onError: {
            target: 'asking',
            reenter: true,
            actions: assign({ code: ({ event }) => Object(event.error).code }),
          },
        },
      },
      served: {},
    },
  })
  const server = createMachine({ on: { get: { actions: reply({ type: 'value' }) } } })
  const subject = protocol({
    name: 'calls',
    nodes: { client: { machine: client, actors: { get: { calls: 'server1' } } }, server: { machine: server } },
    network,
    properties: ({ eventually, reachable }) => ({
      served: eventually(({ client }) => client[0]!.matches('served')),
      failed: reachable(({ client }) => client[0]!.context.code === 'ECONNRESET'),
    }),
  })
  assert.equal((await check(subject)).verdict, 'holds')
})

test('conforms follows a log with connections as it is written, and tries no other order', async () => {
  const exported = jsonlOf((await check(stream)).properties['b is not lost'].trace!)
  const verdictsOf = async (text: string, options = {}) =>
    Object.values((await conforms(stream, readLog(text, 'run.jsonl'), options)).properties).map(
      ({ verdict }) => verdict,
    )
  assert.deepEqual(await verdictsOf(exported), ['holds', 'violated'])
  const names = { nodes: { db: 'reader1' } }
  assert.deepEqual(await verdictsOf(exported.replaceAll('reader1', 'db'), { names }), ['holds', 'violated'])
  const early = '{"deliver": "b", "to": "reader1"}'
  await assert.rejects(verdictsOf(early), /this log is no run as it is written/)
  assert.deepEqual(await verdictsOf(early, { order: 'written' }), ['violated'])
})

test('what does not go with connections is refused', async () => {
  assert.throws(() => stream.with({ network: { order: 'unordered' } }), /add order: "fifo"/)
  assert.throws(() => stream.with({ network: { loss: { max: 1 } } }), /Remove network.loss/)
  assert.throws(() => stream.with({ network: { connections: { between: ['writer', 'reader'] as never } } }), /a pair/)
  assert.throws(() => tlaOf(stream as never), /`network.connections`/)
  await assert.rejects(check(stream, { reductions: { partialOrder: true } }), /both of its ends/)
  const machine = createMachine({ entry: send('reader1', { type: 'disconnected' }) })
  await assert.rejects(check(stream.with({ nodes: { writer: { machine } } })), /reserved for a broken connection/)
})

test('liveness is decided with any number of crashes, and one node down at a time', async () => {
  const rolling = protocol({
    name: 'rolling restarts',
    nodes: { server: { machine: createMachine({}), count: 3 } },
    faults: { crash: { max: 'unbounded', maxDown: 1 } },
    fairness: { restarts: 'weak' },
    properties: ({ infinitelyOften, stabilizes }) => ({
      recovers: infinitelyOften(({ server }) => server.every(({ up }) => up)),
      rests: stabilizes(({ server }) => server.every(({ up }) => up)),
    }),
  })
  const { properties, statistics, assumptions } = await check(rolling, { threads: 1 })
  assert.deepEqual(
    [properties.recovers.verdict, properties.rests.verdict, statistics.distinct],
    ['holds', 'violated', 4],
  )
  assert.match(assumptions.join(), /any number of crashes,at most 1 node down at once/)
  const two = await check(rolling.with({ faults: { crash: { maxDown: 2 } } }), { threads: 1 })
  assert.equal(two.properties.recovers.verdict, 'violated')
})

test('a frontier names maxDown, and does not call a run with a break faultless', async () => {
  const { assumptions, properties } = await frontier(stream.with({ faults: { crash: { max: 1, maxDown: 1 } } }))
  assert.ok(assumptions.includes('at most 1 node down at once'))
  assert.equal(properties['b is not lost'].text, 'Broken without any of these.')
})

test('the crashes of a log are reordered to fit maxDown', async () => {
  const subject = stream.with({ network: { connections: undefined }, faults: { crash: { max: 2, maxDown: 1 } } })
  const lines = ['{"crash": "writer1"}', '{"crash": "reader1"}', '{"restart": "reader1"}']
  const verdictOf = async (count: number) =>
    (await conforms(subject, readLog(lines.slice(0, count).join('\n'), 'run.jsonl'))).verdict
  assert.notEqual(await verdictOf(3), 'violated')
  assert.equal(await verdictOf(2), 'violated')
})
