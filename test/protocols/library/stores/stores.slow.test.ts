/** The stores in checks and simulations. The other files here compare them with real servers. */
import assert from 'node:assert/strict'
import {
  check,
  fromAsync,
  keyValueStore,
  messageQueue,
  protocol,
  replay,
  simulate,
  synchronous,
  type TransactionIsolation,
} from '../../../../server/api.js'
import { longTest, test } from '../../../effort.js'
import { stepsOf } from '../../../oracles/laws/counterexamples.js'
import { connected, type Db, db, endsOf, faultless, sleep, using } from './models.js'

const increment =
  (isolation?: TransactionIsolation, forUpdate = false) =>
  (db: Db) =>
    db.transaction(
      async ({ rows }) => {
        const n = ((await rows.get(1, { forUpdate }))!.n + 1) % 3
        await Promise.all([rows.update({ id: 1 }, { n }), rows.update({ id: 2 }, { n })])
        return n
      },
      { isolation },
    )

test('read committed loses an update, and repeatable read fails instead', async () => {
  assert.deepEqual(await endsOf(using(db, increment(), 2)), ['1 1', '1 2'])
  assert.deepEqual(await endsOf(using(db, increment('repeatable read'), 2)), ['1 2', '1 40001'])
})

const readAfter = (ms: number, expires = true) =>
  using(keyValueStore({}, { expires }), async (cache) => {
    await cache.set('key', 'there', { PX: 100 })
    await sleep(ms)
    return (await cache.get('key')) ?? 'gone'
  })

test('a key expires, and a message comes again until it is acknowledged', async () => {
  assert.deepEqual(await endsOf(readAfter(10)), ['gone', 'there'])
  const workers = using(
    messageQueue({ messages: ['job'], ...faultless }),
    async (queue) => {
      const message = await queue.poll()
      await message?.ack()
      return message?.body ?? 'none'
    },
    2,
  )
  assert.deepEqual(await endsOf(workers), ['job job', 'job none'])
})

test('within one lifetime no key expires, and the report says so', async () => {
  assert.deepEqual(await endsOf(readAfter(10, false)), ['there'])
  const { assumptions } = await check(readAfter(10, false))
  assert.ok(assumptions.includes('no key of store expires'))
  assert.throws(() => keyValueStore({}, { expire: false } as never), /expires/)
})

test('a network on which a transaction would stay open is refused', () => {
  const model = using(db, increment())
  assert.throws(() => model.with({ faults: { crash: { max: 1 } } }), /would not notice a crash of api1/)
  assert.throws(() => model.with({ network: { duplication: { max: 1 } } }), /no statement twice/)
  assert.throws(() => using(db, increment(), 1, { timeoutMs: 10 }), /order: 'fifo'/)
})

test('no catch swallows a missing method', async () => {
  const decrement = async (cache: object) => Object(cache).decr('key')
  const swallowing = using(keyValueStore(), (cache) => decrement(cache).catch(() => {}))
  await assert.rejects(check(swallowing), /the keyValueStore has no "decr"/)
})

test('a poll may miss a visible message', async () => {
  const polling = using(messageQueue({ messages: ['job'] }), async (queue) => (await queue.poll())?.body ?? 'none')
  assert.deepEqual(await endsOf(polling), ['job', 'none'])
})

longTest('with a timing, and in a simulation, timeouts come on time', async () => {
  const pollAfter = (ms: number) =>
    using(messageQueue({ visibilityMs: 30, ...faultless }), async (queue) => {
      await queue.send('job')
      await (await queue.receive()).changeVisibility(100)
      await sleep(ms)
      return (await queue.poll())?.body ?? 'none'
    })
  const cases = [
    [readAfter(50), 'there'],
    [readAfter(150), 'gone'],
    [pollAfter(50), 'none'],
    [pollAfter(150), 'job'],
  ] as const
  for (const [model, end] of cases) {
    const timed = model.with({
      timing: synchronous({ delta: 10, tick: 10 }),
      properties: ({ reachable }) => ({ end: reachable(({ api }) => api[0].context.result === end) }),
    })
    assert.deepEqual(await endsOf(timed), [end])
    const never = timed.with({
      properties: ({ always }) => ({ end: always(({ api }) => api[0].context.result !== end) }),
    })
    assert.equal((await simulate(never, { duration: 1000 })).properties.end.judgement, 'violated')
  }
})

longTest('a key still expires after a crash of its store', async () => {
  const cache = keyValueStore()
  const api = fromAsync({ cache }, ({ cache }) => cache.set('key', 1, { EX: 1 }), { atStart: true })
  const report = await check(
    protocol({
      name: 'Restart',
      nodes: { cache: { machine: cache, durable: ['values'] }, api: { machine: api } },
      faults: { crash: { max: 1 } },
      properties: ({ quiescent }) => ({ gone: quiescent(({ cache: [node] }) => !node.up || !node.context.values.key) }),
    }),
  )
  assert.equal(report.verdict, 'holds')
})

longTest('two single statements can deadlock, and locks in one order cannot', async () => {
  assert.deepEqual(await endsOf(using(db, async (db) => (await db.rows.update({}, { n: 1 })).length, 2)), [
    '2 2',
    '2 40P01',
  ])
  assert.deepEqual(await endsOf(using(db, increment(undefined, true), 3)), ['0 1 2'])
})

longTest('a crash, a broken connection, a failed call and a timeout each roll back', async () => {
  const locked = increment(undefined, true)
  const model = using(db, locked, 2).with({ network: connected })
  assert.ok((await endsOf(model.with({ faults: { crash: { max: 1 } } }))).includes('1 ECONNRESET'))
  const broken = model.with({ network: { connections: { breaks: { max: 1 } } } })
  assert.deepEqual(await endsOf(broken), ['1 2', '1 ECONNRESET', '2 ECONNRESET'])
  const single = async (db: Db) => (await db.rows.update({}, { n: 1 }))[0].n
  for (const options of [{ failures: { max: 1 } }, { timeoutMs: 10 }]) {
    const machine = fromAsync(
      { store: db },
      ({ store }, _, node): Promise<unknown> => (node === 'api1' ? locked : single)(store),
      { atStart: true, ...options },
    )
    assert.ok((await endsOf(model.with({ nodes: { api: { machine } } }))).includes('1 ETIMEDOUT'))
  }
})

async function assertEndless(model: ReturnType<typeof using>): Promise<void> {
  const report = await check(model.with({ properties: ({ quiescent }) => ({ endless: quiescent(() => false) }) }))
  assert.equal(report.verdict, 'holds')
  assert.deepEqual(
    report.vacuity.transitions.filter((each) => each.startsWith('store')),
    [],
  )
}

longTest('pollers are finite, even beside an open serializable transaction', async () => {
  const flip = (db: Db, node: string) =>
    db.transaction(({ rows }) => (node === 'api1' ? rows.select() : rows.update({ id: 1 }, { n: 1 })), {
      isolation: 'serializable',
    })
  await assertEndless(using(db, flip, 2, { repeatMs: 10 }))
  const echo = using(
    messageQueue(),
    async (queue) => {
      await queue.send('job')
      await (await queue.receive()).ack()
    },
    1,
    { repeatMs: 10 },
  )
  await assertEndless(echo)
})

longTest('the clients of a database are interchangeable', async () => {
  const model = using(db, increment('serializable'), 2)
  const plain = await check(model)
  const reduced = await check(model, { reductions: { symmetry: ['api'] } })
  assert.equal(reduced.verdict, 'holds')
  assert.ok(reduced.statistics.distinct < plain.statistics.distinct)
})

test('a delayed ack does not delete a newer, equal message', async () => {
  const queue = messageQueue({ messages: ['job'], ...faultless })
  const api = fromAsync(
    { queue },
    async ({ queue }, { type }) => {
      const message = await queue.receive()
      if (type === 'hold') return 'held'
      await message.ack().catch(() => message.ack())
      await queue.send('job')
      return 'sent'
    },
    { atStart: true, failures: { max: 1 } },
  )
  const report = await check(
    protocol({
      name: 'Delayed ack',
      nodes: { queue: { machine: queue }, api: { machine: api } },
      inputs: { api: [{ event: { type: 'hold' }, max: 1, when: ({ api }) => api[0].context.result === 'sent' }] },
      properties: ({ always, reachable }) => ({
        held: reachable(({ api }) => api[0].context.result === 'held'),
        kept: always(({ api, queue }) => !api[0].context.result || queue[0].context.messages.length === 1),
      }),
    }),
  )
  assert.equal(report.verdict, 'holds')
})

longTest('after a lost rollback, a later run does not commit the abandoned writes', async () => {
  const api = fromAsync(
    { db },
    ({ db }, { type }) =>
      db.transaction(async ({ rows }) => {
        if (type === 'read') return rows.get(2)
        await rows.update({ id: 1 }, { n: 1 })
        throw new Error('undo')
      }),
    { atStart: true, timeoutMs: 10 },
  )
  const report = await check(
    protocol({
      name: 'Lost rollback',
      nodes: { db: { machine: db }, api: { machine: api } },
      network: { order: 'fifo', loss: { max: 2 } },
      inputs: { api: [{ event: { type: 'read' }, max: 1, when: ({ api }) => api[0].matches('idle') }] },
      properties: ({ always }) => ({ undone: always(({ db }) => db[0].context.tables.rows[0].n === 0) }),
    }),
  )
  assert.equal(report.verdict, 'holds')
})

longTest('a report names an approximation only if the check relies on it', async () => {
  const kinds = ['durableStore', 'orderedCalls', 'restartedTimeouts', 'expiredReceipts', 'extraAborts']
  const crashOf = (role: 'store' | 'api') => ({ faults: { crash: { max: 1, nodes: [role] } } })
  const overlapping = using(db, ({ rows }) => Promise.all([rows.get(1), rows.get(2)]))
  const receiving = using(messageQueue({ messages: ['job'] }), async (queue) => (await queue.receive()).body)
  const restarting = readAfter(10).with({ ...crashOf('store'), nodes: { store: { durable: ['values' as never] } } })
  const cases = [
    [using(db, increment(), 2).with({ network: connected, ...crashOf('api') }), ''],
    [using(db, increment('serializable')), ''],
    [using(db, increment('serializable'), 2), 'extraAborts'],
    [overlapping, ''],
    [overlapping.with({ network: connected }), 'orderedCalls'],
    [
      using(keyValueStore(), (kv) => kv.get('a'), 1, { failures: { max: 1 } }).with({ network: connected }),
      'orderedCalls',
    ],
    [restarting, 'durableStore'],
    [restarting.with({ nodes: { store: { durable: [] } } }), ''],
    [restarting.with({ timing: synchronous({ delta: 10, tick: 10 }) }), 'durableStore restartedTimeouts'],
    [receiving.with(crashOf('api')), 'expiredReceipts'],
    [receiving.with({ network: connected, ...crashOf('api') }), ''],
  ] as const
  for (const [model, expected] of cases) {
    const { assumed = [] } = await check(model)
    assert.equal(kinds.filter((kind) => assumed.some((each) => each.kind === kind)).join(' '), expected)
  }
})

longTest('a trace shows calls and locks, and only the store learns of a crash', async () => {
  const report = await check(
    using(db, increment(undefined, true), 2).with({
      network: connected,
      faults: { crash: { max: 1, nodes: ['api2'] } },
      properties: ({ always }) => ({
        free: always(({ api, store }) => api[1].up || !store[0].context.waitingCalls?.length),
      }),
    }),
  )
  const { steps } = report.properties.free.trace!
  const shown = JSON.stringify(steps.map(({ text, nodes, changes }) => [text, nodes, changes]))
  assert.ok(shown.includes('select(rows, {id: 1}, {forUpdate: true})'))
  assert.match(shown, /api\d holds rows\[1\].*api\d waits for rows\[1\]/)
  assert.doesNotMatch(shown, /1\.1|internal|waitingCalls/)
  const notices = steps.flatMap(({ sent }) => sent).filter(({ type }) => type === 'disconnected')
  assert.deepEqual(
    notices.map(({ to }) => to),
    ['store1'],
  )
})

longTest('after a crash, a call never gets the answer to an earlier one', async () => {
  const reading = using(db, async ({ rows }) => `${(await rows.get(1))?.id}${(await rows.get(2))?.id}`)
  const network = { order: 'fifo', connections: { breaks: { max: 1 } } } as const
  assert.deepEqual(await endsOf(reading.with({ network, faults: { crash: { max: 2 } } })), ['12', 'ECONNRESET'])
})

longTest('an exported trace replays, although it has the locks of a store in words', async () => {
  const model = using(db, increment(undefined, true)).with({
    properties: ({ reachable }) => ({ end: reachable(({ api }) => api[0].context.result !== undefined) }),
  })
  const steps = stepsOf((await check(model)).properties.end.trace!)
  const verdictOf = async (run: typeof steps) => (await replay(model, run)).properties['the run can be taken'].verdict
  assert.equal(await verdictOf(steps), 'holds')
  assert.equal(await verdictOf(JSON.parse(JSON.stringify(steps).replace(' holds ', ' waits for '))), 'violated')
})
