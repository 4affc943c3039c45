/** Edits that make the steps of a regression cell impossible. The cell fails while the bug is there, and only then. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine, enqueueActions, fromPromise, setup } from 'xstate'
import {
  choose,
  type Protocol,
  protocol,
  readClock,
  reply,
  send,
  synchronous,
} from '../../../../protocols/model/index.js'
import { fromAsync, messageQueue, service } from '../../../../server/api.js'
import { check } from '../../../../server/engine/checker/index.js'
import { cellOf, runCell } from '../../../oracles/laws/support/cells.js'

/** Tests the cell of the first version's counterexample on each edit, with and without the fix. */
function testEdits<Options extends object>(
  make: (options: Options, isFixed: boolean) => object,
  first: NoInfer<Options>,
  edits: Readonly<Record<string, Partial<NoInfer<Options>>>>,
): void {
  let cell: Promise<string> | undefined
  for (const [title, edit] of Object.entries(edits))
    test(`${title} is no fix, and hides none`, async () => {
      cell ??= check(make(first, false) as Protocol, { threads: 1 }).then(({ properties }) =>
        cellOf(properties.sound.trace!),
      )
      const text = await cell
      const [faulty, fixed] = [false, true].map((isFixed) => make({ ...first, ...edit }, isFixed) as Protocol)
      assert.equal(Object((await runCell(text, faulty)).properties.sound).verdict, 'violated', text)
      assert.equal((await runCell(text, fixed)).asExpected, true, text)
    })
}

const counter = (isFixed: boolean) =>
  createMachine({
    context: { n: 0 },
    on: { put: { actions: assign({ n: ({ context }) => (isFixed ? 1 : context.n + 1) }) } },
  })

const store = (client: object, isFixed: boolean, more: object = {}, role: object = {}) =>
  protocol({
    name: 'Store',
    nodes: { client: { machine: client as never, ...role }, server: { machine: counter(isFixed) } },
    properties: ({ always }) => ({ sound: always(({ server }) => server[0].context.n < 2) }),
    ...more,
  })

const retrying = {
  payload: { key: 1 } as object,
  timeoutMs: 100,
  timing: synchronous({ delta: 50 }) as Protocol['timing'] | undefined,
  choices: 1,
  beats: false,
}

function retries({ payload, timeoutMs, timing, choices, beats }: typeof retrying, isFixed: boolean) {
  const put = send('server1', { type: 'put', ...payload })
  const again = enqueueActions(({ enqueue }) => {
    if (Array.from({ length: choices }, () => choose('stop', 'go')).every((each) => each === 'go'))
      enqueue(put as never)
  })
  const beat = { after: { 50: { target: 'beat', reenter: true, actions: send('server1', { type: 'beat' }) } } }
  const client = setup({ delays: { timeout: timeoutMs } }).createMachine({
    type: 'parallel',
    states: {
      work: {
        initial: 'first',
        states: { first: { entry: put, after: { timeout: 'second' } }, second: { entry: again } },
      },
      ...(beats && { pulse: { initial: 'beat', states: { beat } } }),
    },
  } as never)
  return store(client, isFixed, { timing })
}

testEdits(retries, retrying, {
  'a renamed field': { payload: { id: 1 } },
  'a removed field': { payload: {} },
  'another payload': { payload: { key: 2 } },
  'one more choice': { choices: 2 },
  'a longer timeout': { timeoutMs: 150 },
  'a much longer timeout beside heartbeats': { timeoutMs: 30_000, beats: true },
  'a shorter timeout': { timeoutMs: 50 },
  'a smaller delta': { timing: synchronous({ delta: 10 }) },
  'a larger delta': { timing: synchronous({ delta: 200 }) },
  'removing the timing': { timing: undefined },
  'all of that at once': { payload: { id: 2 }, choices: 3, timeoutMs: 700, timing: synchronous({ delta: 20 }) },
})
testEdits(retries, { ...retrying, timing: undefined }, { 'adding a timing': { timing: retrying.timing } })

function unnamed({ timeoutMs }: { timeoutMs: number }, isFixed: boolean) {
  const put = send('server1', { type: 'put' })
  const states = {
    first: { entry: put, after: { [timeoutMs]: 'second' } },
    second: { entry: put, after: { 100: 'end' } },
    end: {},
  }
  return store(createMachine({ initial: 'first', states }), isFixed)
}

testEdits(unnamed, { timeoutMs: 100 }, { 'a longer timeout without a name': { timeoutMs: 300 } })

function lease({ leaseMs }: { leaseMs: number }, isFixed: boolean) {
  const client = createMachine({
    context: () => ({ since: readClock(), uses: 0 }),
    entry: send('server1', { type: 'put' }),
    on: {
      use: {
        guard: ({ context }) => readClock() - context.since >= leaseMs,
        actions: send('server1', { type: 'put' }),
      },
    },
  })
  const timing = synchronous({ delta: 50, skew: 0, tick: 50 })
  return store(client, isFixed, { timing, inputs: { client: [{ event: { type: 'use' }, max: 1 }] } })
}

testEdits(lease, { leaseMs: 100 }, { 'a longer time on a clock': { leaseMs: 500 } })

function ordering({ field }: { field: string }, isFixed: boolean) {
  const put = send('server1', { type: 'put' })
  const client = createMachine({
    on: { order: [{ guard: ({ event }) => event[field] > 1, actions: [put, put] }, { actions: put }] },
  })
  return store(client, isFixed, { inputs: { client: [{ event: { type: 'order', [field]: 2 }, max: 1 }] } })
}

testEdits(ordering, { field: 'count' }, { 'a renamed field of an input': { field: 'amount' } })

function charging({ rejects }: { rejects?: readonly unknown[] }, isFixed: boolean) {
  const put = send('server1', { type: 'put' })
  const client = setup({ actors: { charge: fromPromise(async () => {}) } }).createMachine({
    entry: put,
    invoke: { src: 'charge', onError: { actions: put } },
  })
  return store(client, isFixed, {}, rejects && { actors: { charge: { rejects } } })
}

testEdits(charging, {}, { 'a promise that never rejects': { rejects: [] }, 'a listed error': { rejects: [409] } })

test('an error that has left the list of a promise is named', async () => {
  const { trace } = (await check(charging({ rejects: [409] }, false))).properties.sound
  for (const rejects of [[], [500]])
    await assert.rejects(runCell(cellOf(trace!), charging({ rejects }, false) as never), /"charge rejects with 409"/)
})

const lying = ({ byzantine }: { byzantine?: object }, isFixed: boolean) =>
  store(createMachine({}), isFixed, { faults: { byzantine } })

testEdits(
  lying,
  { byzantine: { nodes: ['client'], messages: [{ type: 'put' }], max: 2 } },
  {
    'removing the Byzantine node': { byzantine: undefined },
    'removing its message': { byzantine: { nodes: ['client'], messages: [{ type: 'other' }] } },
  },
)

type Call = 'none' | 'log' | 'read' | 'other key'

/** A lost update, with one more call at each of three places. */
function incrementing({ calls }: { calls: readonly Call[] }, isFixed: boolean) {
  const db = service(
    { values: { n: 0, other: 0 } },
    {
      log: () => {},
      read: (state, key: 'n' | 'other') => state.values[key],
      write: (state, n: number) => void (state.values.n = isFixed ? state.values.n + 1 : n),
    },
  )
  const client = fromAsync(
    { db },
    async ({ db }) => {
      const extra = (call: Call) =>
        call !== 'none' && (call === 'log' ? db.log() : db.read(call === 'read' ? 'n' : 'other'))
      await extra(calls[0])
      const n = await db.read('n')
      await extra(calls[1])
      await db.write(n + 1)
      await extra(calls[2])
      return 'done'
    },
    { atStart: true },
  )
  return protocol({
    name: 'Counter',
    nodes: { db: { machine: db }, client: { machine: client, count: 2 } },
    properties: ({ always }) => ({
      sound: always(({ db, client }) => client.some(({ context }) => !context.result) || db[0].context.values.n === 2),
    }),
  })
}

testEdits(
  incrementing,
  { calls: ['none', 'none', 'none'] },
  Object.fromEntries(
    (['log', 'read', 'other key'] as const).flatMap((call) =>
      ['first', 'second', 'last'].map((place, at) => [
        `one more call (${call}) in ${place} place`,
        { calls: Array.from({ length: 3 }, (_, each): Call => (each === at ? call : 'none')) },
      ]),
    ),
  ),
)

function failing({ max }: { max: number }, isFixed: boolean) {
  const server = service({ n: 0 }, { put: (state) => void (state.n = isFixed ? 1 : state.n + 1) })
  const client = fromAsync({ server }, ({ server }) => server.put().catch(() => server.put()), {
    atStart: true,
    ...(max > 0 && { failures: { max } }),
  })
  return protocol({
    name: 'Store',
    nodes: { server: { machine: server }, client: { machine: client } },
    properties: ({ always }) => ({ sound: always(({ server }) => server[0].context.n < 2) }),
  })
}

testEdits(failing, { max: 2 }, { 'a call that never fails': { max: 0 }, 'a smaller budget of failures': { max: 1 } })

function consuming({ max }: { max: number }, isFixed: boolean) {
  const queue = messageQueue({ messages: ['job'], duplicates: { max }, emptyPolls: { max: 0 } })
  const worker = fromAsync(
    { queue },
    async ({ queue }) => {
      const jobs = [await queue.receive(), await queue.receive()].flatMap((each) => each?.body ?? [])
      return isFixed ? new Set(jobs).size : jobs.length
    },
    { atStart: true },
  )
  return protocol({
    name: 'Jobs',
    nodes: { queue: { machine: queue }, worker: { machine: worker } },
    timing: synchronous({ delta: 1000 }),
    properties: ({ always }) => ({ sound: always(({ worker }) => worker[0].context.result !== 2) }),
  })
}

testEdits(consuming, { max: 1 }, { 'a queue without duplicates': { max: 0 } })

/** The client hangs if a message is lost, unless it asks again. */
function asking(
  { payload, network, faults }: { payload: object; network?: object; faults?: object },
  isFixed: boolean,
) {
  const client = createMachine({
    initial: 'asking',
    states: {
      asking: {
        entry: send('server1', { type: 'ask', ...payload }),
        on: { answer: 'done' },
        after: isFixed ? { 100: 'again' } : {},
      },
      again: { entry: send('server1', { type: 'ask', ...payload }), on: { answer: 'done' } },
      done: {},
    },
  })
  const server = createMachine({ on: { ask: { actions: reply({ type: 'answer' }) } } })
  return protocol({
    name: 'Asking',
    nodes: { client: { machine: client }, server: { machine: server } },
    network,
    faults,
    fairness: { restarts: 'weak', heals: 'weak' },
    properties: ({ eventually }) => ({ sound: eventually(({ client }) => client[0].matches('done')) }),
  })
}

testEdits(
  asking,
  { payload: { key: 1 }, network: { loss: { max: 1 } } },
  { 'for liveness, a renamed field': { payload: { id: 1 } }, 'for liveness, a network without loss': { network: {} } },
)

const crash = { max: 1, nodes: ['server'] }
const [restarting, partition] = [{ payload: {}, faults: { crash } }, { max: 1 }]
testEdits(asking, restarting, {
  'a crash that loses nothing': { faults: { crash: { ...crash, losesMessages: false } } },
})
testEdits(
  asking,
  { payload: {}, faults: { partition } },
  { 'a partition that loses nothing': { faults: { partition: { ...partition, losesMessages: false } } } },
)

test('a cell with an invalid date fails on the code that it was written from', async () => {
  const put = send('server1', { type: 'put', at: new Date(Number.NaN) })
  const model = store(createMachine({ entry: [put, put] }), false) as never as Protocol
  const { properties } = await runCell(cellOf((await check(model)).properties.sound.trace!), model)
  assert.match(properties['the run can be taken'].text, /^All 2 steps can be taken/)
})
