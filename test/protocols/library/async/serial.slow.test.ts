/** `asIfSerial()` on known races and their repairs: its verdicts, its reasons, its tick, and what it refuses. */
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import type { AnyStateMachine } from 'xstate'
import { keyValueStore, messageQueue, rowStore } from '../../../../protocols/library/index.js'
import { check, choose, explore, fromAsync, protocol, replay, service, simulate } from '../../../../server/api.js'
import { runOf } from '../../../../server/features/doubt/examiner.js'
import { longTest, test } from '../../../effort.js'
import { serialVerdictsOf, twice } from './serialModels.js'

const counter = service(
  { n: 0, holder: '' },
  {
    get: (state) => state.n,
    set: (state, n: number) => void (state.n = n),
    add: (state) => ++state.n,
    swap: (state, old: number, n: number) => state.n === old && Boolean((state.n = n)),
    lock(state) {
      this.waitUntil(!state.holder)
      state.holder = 'taken'
    },
    unlock: (state) => void (state.holder = ''),
  },
)

const lostUpdate = fromAsync({ db: counter }, async ({ db }) => db.set((await db.get()) + 1))

test('a lost update is no serial outcome, although the second write changes nothing', async () => {
  assert.deepEqual(await serialVerdictsOf(counter, async (db) => db.set((await db.get()) + 1)), [
    '`db1.n` is `1`. One after the other, it is `2`.',
  ])
  assert.deepEqual(await serialVerdictsOf(counter, (db) => db.add()), ['holds'])
})

test('runs that return nothing are named if only their results differ', async () => {
  const [reason] = await serialVerdictsOf(counter, async (db) => ((await db.get()) ? 'taken' : void (await db.set(1))))
  assert.match(reason, /^Both runs returned nothing\. One after the other, the later run returns/)
})

test('a run may give up if it says so, and has changed nothing', async () => {
  const optimistic = (won: unknown, lost: () => unknown) =>
    serialVerdictsOf(counter, async (db) => {
      const n = await db.get()
      return (await db.swap(n, n + 1)) ? won : lost()
    })
  const conflict = () => {
    throw new Error('conflict')
  }
  for (const lost of [() => 'busy', () => false, () => Response.json({}, { status: 409 }), conflict])
    assert.deepEqual(await optimistic('done', lost), ['holds'])
  assert.deepEqual(await optimistic({ count: 1 }, () => ({ count: 0 })), ['holds'])
  assert.deepEqual(await optimistic([201, { id: 1 }], () => [400, { message: 'taken' }]), ['holds'])
  for (const [won, lost] of [
    ['done', 'done'],
    [{ balance: 1 }, { balance: 7 }],
  ])
    assert.match((await optimistic(won, () => lost))[0], /One after the other/)
})

test('an empty result is no way to give up', async () => {
  const pairs = [
    [{ id: 1 }, null],
    ['done', undefined],
    [[1], []],
    [
      { status: 200, user: 'ann' },
      { status: 200, user: null },
    ],
  ]
  for (const [won, lost] of pairs) {
    const reasons = await serialVerdictsOf(counter, async (db) => {
      const n = await db.get()
      return (await db.swap(n, n + 1)) ? won : lost
    })
    for (const reason of reasons) assert.match(reason, /One after the other/)
  }
})

/** One process, which gets each request so many times. */
const serving = (db: AnyStateMachine, machine: AnyStateMachine, requests: Record<string, number>) =>
  twice(db, machine).with({
    inputs: { api: Object.entries(requests).map(([type, max]) => ({ event: { type }, max })) },
  })

test('a run that has ended comes before one that begins later', async () => {
  const cache = new Map<string, number>()
  const api = fromAsync({ db: counter }, async ({ db }, { type }) => {
    if (type === 'write') return void cache.delete(await db.set(1).then(() => 'n'))
    if (!cache.has('n')) cache.set('n', await db.get())
    return cache.get('n')
  })
  // Replies that overtake each other leave the old value in the cache.
  const { trace } = (await check(serving(counter, api, { write: 1, read: 2 }))).properties.serial
  assert.match(trace?.reason ?? '', /2 runs returned `0`.*One after the other, .* returns `1`/)
})

longTest('a verdict names how an excused run has ended', async () => {
  const notesOf = async (lost: () => unknown) => {
    const api = fromAsync({ db: counter }, async ({ db }) => {
      const n = await db.get()
      return (await db.swap(n, n + 1)) ? 'done' : lost()
    })
    return (await check(twice(counter, api))).properties.serial.untested
  }
  assert.deepEqual(await notesOf(() => 'busy'), [{ kind: 'excusedRun', returned: 'busy' }])
  assert.deepEqual(await notesOf(() => Promise.reject(new Error('deadlock detected'))), [
    { kind: 'excusedRun', threw: 'deadlock detected' },
  ])
})

longTest('with three runs in two processes, the verdict says where real time counts', async () => {
  const machine = fromAsync({ db: counter }, ({ db }) => db.add())
  const notesOf = async (max: number) => {
    const { properties } = await check(twice(counter, machine, max).with({ nodes: { api: { machine, count: 2 } } }))
    return properties.serial.untested?.map(({ kind }) => kind)
  }
  assert.deepEqual([await notesOf(2), await notesOf(3)], [undefined, ['unorderedNodes']])
})

test('a race that deletes a key is a violation, even if the key could expire', async () => {
  const db = keyValueStore()
  const api = fromAsync({ db }, async ({ db }, { type }) => {
    if (type === 'write') await db.set('session', 'new', { EX: 60 })
    else if ((await db.get('session')) !== 'new') await db.del('session')
  })
  const { trace } = (await check(serving(db, api, { write: 1, read: 1 }))).properties.serial
  assert.match(trace?.reason ?? '', /`db1.values.session` is missing/)
})

longTest('a cache may not keep a stale key', async () => {
  const db = keyValueStore({ name: 'old' })
  const api = fromAsync({ db }, async ({ db }, { type }) => {
    if (type === 'write') return void (await db.set('name', 'new').then(() => db.del('cached')))
    await db.set('cached', (await db.get('name'))!, { EX: 60 })
  })
  const { trace } = (await check(serving(db, api, { write: 1, read: 1 }))).properties.serial
  assert.match(trace?.reason ?? '', /^`db1.values.cached` is `'old'`\. One after the other/)
})

longTest('a violation that needs an expiry says so, and one without is preferred', async () => {
  const once = (expires: boolean, isAtomic: boolean) =>
    serialVerdictsOf(keyValueStore({}, { expires }), async (db) => {
      if (!isAtomic) for (const _ of [1, 2]) await db.get('lock')
      if (!(await db.set('lock', 1, { NX: true, EX: 60 })) && isAtomic) return 'busy'
      await db.set('n', Number(await db.get('n')) + 1)
      return 'done'
    })
  for (const reason of await once(true, true)) assert.match(reason, /A key expires .* `expires: false`/)
  assert.deepEqual(await once(false, true), ['holds'])
  for (const reason of await once(true, false)) assert.match(reason, /One after the other, [^:]*`'2'`\.$/)
})

longTest('distinct random numbers may be renamed like ids', async () => {
  const db = keyValueStore()
  for (const idOf of [() => `t-${Math.random()}`, () => Math.random().toString(36).slice(2, 10)]) {
    const machine = fromAsync({ db }, ({ db }) => db.set('latest', idOf()))
    const drawing = twice(db, machine).with({ nodes: { api: { machine, random: 'distinct' } } })
    assert.equal((await check(drawing)).properties.serial.verdict, 'holds')
  }
})

longTest('a run that fails after a change is a violation', async () => {
  const [reason] = await serialVerdictsOf(counter, async (db) => {
    const n = await db.get()
    if ((await db.add()) !== n + 1) throw new Error('overtaken')
    return 'added'
  })
  assert.match(reason, /threw `overtaken`.*\. One after the other, the \w+ run returns `'added'`\.$/)
})

longTest('a run that only reads must return what some serial order gives it', async () => {
  const writer = fromAsync({ db: counter }, ({ db }) => db.add().then(db.add), { atStart: true })
  const reader = fromAsync({ db: counter }, async ({ db }) => (await db.get()) % 2 === 0, { atStart: true })
  const { properties } = await check(
    protocol({
      name: 'A reader and a writer',
      nodes: { db: { machine: counter }, writer: { machine: writer }, reader: { machine: reader } },
      properties: ({ asIfSerial }) => ({ serial: asIfSerial() }),
    }),
  )
  assert.equal(
    properties.serial.trace?.reason,
    'writer1 returned `2`, reader1 returned `false`. One after the other, reader1 returns `true`.',
  )
})

test('a run that hangs is a violation, even if it does so in every serial order', async () => {
  const reasons = await serialVerdictsOf(counter, (db) => db.lock())
  for (const reason of reasons) assert.match(reason, /^A run hangs: api\d? never gets an answer from db\.$/)
})

longTest('each choice of a serial run counts', async () => {
  const adding = (db: ReturnType<typeof counter.client>) => (choose(true, false) ? db.add() : db.get())
  assert.deepEqual(await serialVerdictsOf(counter, adding), ['holds'])
})

const shop = () =>
  rowStore<{
    orders: { id: number; token: string }
    items: { id: number; orderId: number }
    stats: { id: number; n: number }
  }>({
    orders: [],
    items: [],
    stats: [{ id: 1, n: 0 }],
  })

longTest('ids and the numbers of sequences may be renamed, but only consistently', async () => {
  const placed = await serialVerdictsOf(shop(), async (db) => {
    const order = await db.orders.insert({ token: `order-${randomUUID()}` })
    const item = await db.items.insert({ orderId: order.id })
    return { id: item.id, token: order.token }
  })
  assert.deepEqual(placed, ['holds'])
  const mixedUp = await serialVerdictsOf(shop(), async (db) => {
    await db.orders.insert({ token: randomUUID() })
    await db.items.insert({ orderId: Math.max(...(await db.orders.select()).map(({ id }) => id)) })
  })
  for (const reason of mixedUp) assert.match(reason, /One after the other|by their generated ids/)
})

test('a counter is not renamed, even if it has the value of an id', async () => {
  const reasons = await serialVerdictsOf(shop(), async (db) => {
    await db.orders.insert({ token: '' })
    const [{ n }] = await db.stats.select({ id: 1 })
    await db.stats.update({ id: 1 }, { n: n + 1 })
  })
  assert.deepEqual(reasons, ['`stats.n` is `1`. One after the other, it is `2`.'])
})

test('keys are alive at the end, and an expiry excuses no race in which nothing expires', async () => {
  for (const expires of [true, false]) {
    const cache = keyValueStore({}, { expires })
    const counted = await serialVerdictsOf(cache, async (db) => {
      await db.set('hits', Number(await db.get('hits')) + 1, { EX: 60 })
    })
    assert.deepEqual(counted, ["`db1.values.hits` is `'1'`. One after the other, it is `'2'`."])
    const limited = await serialVerdictsOf(cache, async (db) => !(await db.get('hit')) && db.set('hit', 1, { EX: 60 }))
    assert.match(limited[0], /^Both runs returned `'OK'`/)
    assert.deepEqual(await serialVerdictsOf(cache, (db) => db.set('once', 1, { NX: true, EX: 60 })), ['holds'])
  }
})

longTest('the order of the messages in a queue does not count', async () => {
  const sending = async (db: { send(body: unknown): Promise<void> }) => {
    for (const body of ['a', 'b']) await db.send(body)
  }
  assert.deepEqual(await serialVerdictsOf(messageQueue(), sending), ['holds'])
})

longTest('there is no tick without a write, or without two runs', async () => {
  const notesOf = async (machine: AnyStateMachine, max: number) => {
    const { serial } = (await check(twice(counter, machine, max))).properties
    assert.deepEqual([serial.verdict, serial.mayBeVacuous], ['holds', true])
    return serial.untested?.map(({ kind }) => kind)
  }
  const early = fromAsync({ db: counter }, async ({ db }) => {
    if ((await db.get()) === 0) return
    await db.set(0)
  })
  assert.deepEqual(await notesOf(early, 2), ['unchangedKey', 'unrunCode'])
  assert.deepEqual(await notesOf(lostUpdate, 1), ['condition'])
})

test('if the search of the serial orders is cut, the verdict is unknown', async () => {
  // The serial search ignores the condition, so it has more states than the check.
  const inputs = { api: [{ event: { type: 'request' }, max: 9, when: () => false }] }
  const { properties, statistics } = await check(twice(counter, lostUpdate).with({ inputs } as never), { states: 10 })
  assert.deepEqual([statistics.complete, properties.serial.verdict], [true, 'unknown'])
  assert.match(properties.serial.text, /serial orders was truncated at 11 states\. Raise `states`/)
})

longTest('a counterexample replays in a protocol that was never checked', async () => {
  const { trace } = (await check(twice(counter, lostUpdate))).properties.serial
  const replayed = await replay(twice(counter, lostUpdate), runOf(trace!) ?? [])
  assert.match(replayed.properties.serial.trace?.reason ?? '', /One after the other/)
})

test('faults, endless runs and simulations are refused', async () => {
  const racy = twice(counter, lostUpdate)
  assert.throws(() => racy.with({ faults: { crash: { max: 1 } } }), /Remove `faults.crash`/)
  assert.throws(() => racy.with({ inputs: { api: [{ event: { type: 'go' }, max: 'unbounded' }] } }), /unbounded/)
  assert.throws(() => racy.with({ inputs: { db: [{ event: { type: 'add' }, max: 1 }] } }), /Make that a handler/)
  for (const options of [{ failures: { max: 1 } }, { timeoutMs: 5 }, { repeatMs: 5 }]) {
    const machine = fromAsync({ db: counter }, ({ db }) => db.add(), options)
    assert.throws(() => twice(counter, machine), new RegExp(`Remove \`${Object.keys(options)[0]}\``))
  }
  await assert.rejects(simulate(racy), /Use check/)
})

longTest('a mutex in memory makes the runs of one process serial, but not those of two', async () => {
  let latest: Promise<unknown> = Promise.resolve()
  const verdicts = await serialVerdictsOf(counter, (db) => {
    latest = latest.then(async () => db.set((await db.get()) + 1))
    return latest
  })
  assert.deepEqual(verdicts, ['holds', '`db1.n` is `1`. One after the other, it is `2`.'])
})

longTest('the line says if a run was excused, and is silent about a fixed time', async () => {
  const notesOf = async (machine: AnyStateMachine, threads: number) => {
    const timed = twice(counter, machine).with({ nodes: { api: { now: 0 } } })
    const { verdict, untested = [] } = (await check(timed, { threads })).properties.serial
    return [verdict, ...untested.map(({ kind }) => kind)]
  }
  const optimistic = fromAsync({ db: counter }, async ({ db }) => {
    const n = await db.get()
    return (await db.swap(n, n + 1)) ? 'done' : 'busy'
  })
  const atomic = fromAsync({ db: counter }, async ({ db }) => (await db.add()) + Date.now())
  assert.deepEqual(await notesOf(optimistic, 1), ['holds', 'excusedRun'])
  assert.deepEqual(await notesOf(atomic, 1), ['holds'])
})

longTest('a cache and a single flight in memory are right', async () => {
  const prices = service(
    { price: 5, total: 0 },
    { price: (state) => state.price, charge: (state, amount: number) => void (state.total += amount) },
  )
  const cache = new Map<string, number>()
  const cached = await serialVerdictsOf(prices, async (db) => {
    if (!cache.has('price')) cache.set('price', await db.price())
    await db.charge(cache.get('price')!)
  })
  let flight: Promise<number> | undefined
  const joined = await serialVerdictsOf(prices, async (db) => {
    flight ??= db.price().finally(() => (flight = undefined))
    await db.charge(await flight)
  })
  assert.deepEqual([cached, joined], [['holds'], ['holds']])
})

longTest('a run that waits for a promise in memory hangs, also in a replay and in the explorer', async () => {
  let gate: Promise<void> | undefined
  const forgetful = fromAsync({ db: counter }, async ({ db }) => {
    if (gate) await gate
    gate = new Promise(() => {})
    await db.add()
    gate = undefined
  })
  const { trace } = (await check(twice(counter, forgetful))).properties.serial
  assert.equal(trace?.reason, 'A run hangs: api1 waits forever.')
  const replayed = await replay(twice(counter, forgetful), runOf(trace!) ?? [])
  assert.equal(replayed.properties.serial.trace?.reason, trace?.reason)
  const explored = await explore(twice(counter, forgetful), { from: trace })
  assert.equal(explored.trace.steps.length, trace?.steps.length)
  assert.equal(gate, undefined)
})

longTest('the ids that a service counts up may be renamed, but only consistently', async () => {
  const orders = service(
    { nextId: 1, orders: {} as Record<number, { id: number }>, items: [] as { id: number; orderId: number }[] },
    {
      order(state) {
        const id = state.nextId++
        state.orders[id] = { id }
        return id
      },
      item(state, orderId: number) {
        state.items.push({ id: state.nextId, orderId })
        return { id: state.nextId++ }
      },
      latest: (state) => Math.max(...Object.values(state.orders).map(({ id }) => id)),
    },
  )
  assert.deepEqual(await serialVerdictsOf(orders, async (db) => db.item(await db.order())), ['holds'])
  const mixedUp = await serialVerdictsOf(orders, (db) => db.order().then(() => db.latest().then(db.item)))
  for (const reason of mixedUp) assert.match(reason, /One after the other|generated ids/)

  const users = service(
    { users: [] as { id: number }[], profiles: [] as { id: number; userId: number }[] },
    {
      user: ({ users }) => users.push({ id: users.length + 1 }),
      profile: ({ profiles }, userId: number) => void profiles.push({ id: profiles.length + 1, userId }),
      count: ({ users }) => users.length,
      put: ({ users }, id: number) => void users.push({ id }),
    },
  )
  assert.deepEqual(await serialVerdictsOf(users, async (db) => db.profile(await db.user())), ['holds'])
  for (const reason of await serialVerdictsOf(users, async (db) => db.put((await db.count()) + 1)))
    assert.match(reason, /One after the other|generated ids/)
})

longTest('the order of a list with ids counts if the runs change it', async () => {
  const playlist = service(
    { songs: [{ id: 1 }, { id: 2 }, { id: 3 }] },
    { read: ({ songs }) => songs, write: (state, songs: { id: number }[]) => void (state.songs = songs) },
  )
  const reasons = await serialVerdictsOf(playlist, async (db) => {
    const [first, ...rest] = await db.read()
    await db.write([...rest, first])
  })
  for (const reason of reasons) assert.match(reason, /One after the other/)
})

longTest('the other methods of a class need not run', async () => {
  type Db = ReturnType<typeof counter.client>
  class Base {}
  class Counting extends Base {
    async add(db: Db) {
      await db.add()
    }
    async reset(db: Db) {
      await db.set(0)
    }
  }
  assert.deepEqual(await serialVerdictsOf(counter, (db) => new Counting().add(db)), ['holds'])
})

test('the search of the serial orders shows progress, and an interruption gives the report', async () => {
  const endless = twice(
    counter,
    fromAsync({ db: counter }, async ({ db }) => {
      for (let sum = 0; sum < 10; sum++) await db.set(10 * (await db.get()) + choose(1, 2, 3, 4))
    }),
  )
  const stop = new AbortController()
  const report = await check(endless, {
    signal: stop.signal,
    progress: ({ stage, distinct }) => void (stage?.doing === 'serialOrders' && distinct > 0 && stop.abort()),
  })
  assert.ok(stop.signal.aborted)
  assert.equal(report.verdict, 'unknown')
})
