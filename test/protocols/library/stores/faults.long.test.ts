/** What the manuals of SQS and PostgreSQL warn of. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  check,
  fromAsync,
  type MessageQueueOptions,
  messageQueue,
  protocol,
  rowStore,
  service,
  synchronous,
} from '../../../../server/api.js'
import { connected, endsOf, faultless, sleep, using } from './models.js'

const queueWith = (options: MessageQueueOptions<string>) =>
  messageQueue({ messages: ['job'], visibilityMs: 100, ...options })
const timed = { timing: synchronous({ delta: 10, tick: 10 }) }

const polling = (options: MessageQueueOptions<string>) =>
  using(queueWith(options), async (queue) => {
    for (let misses = 0; ; misses++) if (await queue.poll()) return misses
  })

test('a poll may miss a visible message, and the report says how often', async () => {
  assert.deepEqual(await endsOf(polling({})), ['0', '1'])
  assert.deepEqual(await endsOf(polling({ emptyPolls: { max: 2 } })), ['0', '1', '2'])
  const { assumptions } = await check(polling(faultless))
  assert.match(String(assumptions), /never misses a visible message \(raise its option `emptyPolls`\)/)
  assert.match(String(assumptions), /never delivers a message that is hidden or deleted/)
})

test('a message may come again while it is hidden, and after it was deleted', async () => {
  const again = (options: MessageQueueOptions<string>, acks: boolean) =>
    using(queueWith({ ...options, emptyPolls: { max: 0 } }), async (queue) => {
      const message = await queue.receive()
      if (acks) await message.ack().then(() => sleep(100))
      return (await queue.poll())?.body ?? 'none'
    }).with(timed)
  for (const acks of [false, true]) {
    assert.deepEqual(await endsOf(again({}, acks)), ['job', 'none'])
    assert.deepEqual(await endsOf(again(faultless, acks)), ['none'])
  }
  const { assumed } = await check(again({}, true))
  assert.deepEqual(
    assumed?.find(({ kind }) => kind === 'queueDuplicates'),
    { kind: 'queueDuplicates', role: 'store', max: 1 },
  )
})

test('an extension may fail, but only if it is late', async () => {
  const extending = (ms: number) =>
    using(queueWith(faultless), async (queue) => {
      const message = await queue.receive()
      await sleep(ms)
      await message.changeVisibility(100)
      return 'done'
    }).with(timed)
  assert.deepEqual(await endsOf(extending(10)), ['done'])
  assert.deepEqual(await endsOf(extending(200)), ['MessageNotInflight', 'done'])
})

test('a fault of a queue is neither owed nor a way out, and does not starve a worker', async () => {
  const draining = using(queueWith({}), async (queue) => (await queue.poll())?.ack(), 1, { repeatMs: 10 }).with({
    properties: ({ stabilizes }) => ({
      drains: stabilizes(({ store }) => Object(store[0].context).messages.length === 0),
    }),
  })
  assert.equal((await check(draining)).verdict, 'holds')

  // Each round may have its own empty poll, so no state is a trap unless the fault is known as one.
  const missing = using(
    messageQueue({ duplicates: { max: 0 } }),
    async (queue) => {
      await queue.send('job')
      const first = await queue.poll()
      await (first ?? (await queue.receive())).ack()
      return !first
    },
    1,
    { repeatMs: 10 },
  ).with({
    properties: ({ alwaysPossible, eventually, reachable }) => ({
      happens: reachable(({ api }) => api[0].context.result === true),
      owed: eventually(({ api }) => api[0].context.result === true),
      wayOut: alwaysPossible(({ api }) => api[0].context.result === true),
    }),
  })
  const { properties } = await check(missing, { expect: { owed: 'violated', wayOut: 'violated' } })
  assert.deepEqual(
    Object.values(properties).map(({ verdict }) => verdict),
    ['holds', 'violated', 'violated'],
  )
})

test('a crash may take back an uncommitted number, or skip one, but repeats no committed one', async () => {
  const db = rowStore<{ orders: { id: number } }>({ orders: [] })
  const log = service({ ids: [] as number[] }, { add: ({ ids }, id: number) => void ids.push(id) })
  type Client = ReturnType<typeof db.client>
  async function idsOf(take: (db: Client, publish: (id: number) => Promise<void>) => Promise<void>): Promise<string[]> {
    const seen = new Set<string>()
    const api = fromAsync(
      { db, log },
      async ({ db, log }) => {
        for (const _ of [1, 2]) await take(db, log.add).catch(() => {})
      },
      { atStart: true },
    )
    await check(
      protocol({
        name: 'Sequence',
        nodes: { db: { machine: db }, log: { machine: log }, api: { machine: api } },
        network: connected,
        faults: { crash: { max: 1, nodes: ['db'] } },
        properties: ({ always }) => ({
          any: always(({ log }) => {
            seen.add(log[0].context.ids.join(''))
            return true
          }),
        }),
      }),
    )
    return [...seen].filter(({ length }) => length === 2).sort()
  }
  const early = await idsOf((db, publish) =>
    db.transaction(async ({ orders }) => publish((await orders.insert({})).id)),
  )
  assert.deepEqual(early, ['11', '12', '13'])
  const deleted = await idsOf(async ({ orders }, publish) => {
    await publish((await orders.insert({})).id)
    await orders.delete({})
  })
  assert.deepEqual(deleted, ['12', '13'])
  assert.deepEqual(await idsOf(async (db, publish) => publish(await db.nextval('tickets'))), ['12', '13'])
})
