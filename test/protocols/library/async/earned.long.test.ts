/** Slips in handlers and services that would hide a bug. Each is refused, or named in the line of the verdict. */
import assert from 'node:assert/strict'
import { File } from 'node:buffer'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { test } from 'node:test'
import { assign, createMachine } from 'xstate'
import { check, fromAsync, oneOf, protocol, rowStore, send, service, synchronous } from '../../../../server/api.js'
import { counting, type Db, increment, sleep } from './models.js'

// biome-ignore lint/suspicious/noExplicitAny: most slips get past the compiler in this way.
type Any = any

/** A handler uses a service, whose `n` must stay below 2. */
const serving = (db: Any, run: (db: Any) => Promise<unknown> = (db) => db.go(), role = {}, options = {}) =>
  protocol({
    name: 'Serving',
    nodes: {
      db: { machine: db },
      api: { machine: fromAsync({ db }, ({ db }) => run(db), { atStart: true, ...options }), ...role },
    },
    properties: ({ always }) => ({ few: always(({ db }: Any) => db[0].context.n < 2) }),
  })

async function untestedOf(model: ReturnType<typeof serving>, expected?: string): Promise<string[]> {
  const { verdict, untested = [] } = (await check(model)).properties.few
  assert.notEqual(verdict, 'violated')
  if (expected) assert.equal(verdict, expected)
  return untested.map(({ kind }) => kind)
}

const counter = service({ n: 0 }, { go: (state, _key?: unknown) => ++state.n, read: ({ n }) => n })

test('a method that returns a promise, or takes `this` for its state, is refused', async () => {
  function go(this: Any) {
    this.n = 2
  }
  await assert.rejects(check(serving(service({ n: 0 }, { go }))), /`this` is not the state/)
  await assert.rejects(check(serving(service({ n: 0 }, { go: async (state) => state.n++ }))), /returns a promise/)
})

test('the line of a verdict names what a stand-in or a slip has left untested', async () => {
  class Id {
    constructor(readonly hex: string) {}
  }
  const storeTwice = (state: Any) => state.n++ + state.all.push((state.last = {}))
  const failing = (db: Any) => db.go().then(() => JSON.parse('{'))
  const catching = () => sleep(1).then(() => 500)
  const cases: [ReturnType<typeof serving>, string[]][] = [
    [serving(counter), []],
    [serving(counter, (db) => db.read()), ['unchangedKey']],
    [serving(counter, catching), ['unchangedKey']],
    [serving(counter, failing), ['throwingHandler']],
    [serving(service({ n: 0 }, { go: (state) => ({ ...state, n: 2 }) })), ['unchangedKey', 'returnedState']],
    [serving(service({ n: 0, all: [], last: {} }, { go: storeTwice })), []],
    [serving(service({ n: 0, id: new Id('a') }, { go: (state) => ++state.n && state.id })), []],
    [serving(counter, (db) => db.go(Date.now()), { now: 0 }), ['fixedDate']],
    [serving(counter, (db) => db.go(Math.random()), { random: [0.5] }), ['fixedRandom']],
    [serving(counter, (db) => db.go(Math.random()), { random: 'distinct' }), []],
  ]
  for (const [model, kinds] of cases) assert.deepEqual(await untestedOf(model), kinds)
})

test('the line of a verdict names what the declaration keeps a handler from doing', async () => {
  const shaped = (client: (stubs: Any) => Any) => service({ n: 0 }, { go: (state) => ++state.n }, { client })
  const doubling = shaped(({ go }) => ({ go: () => go().then(go) }))
  const locking = service({ n: 0 }, { go: (state) => ++state.n, disconnected() {} })
  const waiting = service(
    { n: 0 },
    {
      go(state) {
        this.waitUntil(state.n === 0 || Date.now() < 0)
        state.n++
      },
    },
  )
  const parsing = fromAsync({ db: counter }, async ({ db }, { body }: Any) => db.go(JSON.parse(body)))
  const inputs = { api: ['1', '{'].map((body) => ({ event: { type: 'post', body }, max: 1 })) }
  const twice = (db: Any) => db.go().then(db.go)
  const logging = (db: Any) => db.go().then(() => new Promise(() => Sentry.capture()).catch(() => {}))
  const timing = synchronous({ delta: 1, skew: 0 })
  const crash = { max: 1, nodes: ['db'] } as const
  const cases: [ReturnType<typeof serving>, object, string][] = [
    [serving(locking), { faults: { crash } }, 'unconnectedService'],
    [serving(counter), { nodes: { db: { input: () => oneOf({ n: 0 }, { n: 1 }) } } }, 'ignoredInput'],
    [serving(shaped(({ go }) => ({ go }))), { nodes: { db: { machine: doubling } } }, 'otherClient'],
    [serving(waiting, twice), { timing }, 'timedWaits'],
    [serving(counter, logging), {}, 'missingGlobals'],
    [serving(counter, (db) => db.lock?.() ?? db.go()), {}, 'missingGlobals'],
    [
      serving(counter, ({ go, undo }) =>
        go()
          .then(() => undo())
          .catch(() => {}),
      ),
      {},
      'missingGlobals',
    ],
  ]
  for (const [model, changes, kind] of cases)
    assert.ok((await untestedOf(model.with(changes), 'unknown')).includes(kind), kind)
  const synced = serving(counter).with({ faults: { crash, storage: { sync: 'explicit' } } })
  assert.ok((await untestedOf(synced)).includes('impossibleFault'))
  const { functions } = await check(serving(counter).with({ nodes: { api: { machine: parsing } }, inputs } as never))
  assert.match(String(functions?.[0].threw), /^SyntaxError/)
})

test('what leaves the reader nothing to do is an assumption, and no note', async () => {
  const rows = rowStore({ items: [{ id: 1, lease: null }] })
  const properties = ({ always }: Any) => ({ up: always(({ db }: Any) => db[0].context.tables.items.length < 2) })
  const failing = serving(counter, undefined, {}, { failures: { max: 1 } })
  const cases: [ReturnType<typeof serving>, object, RegExp][] = [
    [failing, { timing: synchronous({ delta: 500 }) }, /only after its timeout/],
    [serving(rows, (db) => db.items.update({}, { sentAt: 1 })), { properties }, /"items.sentAt", which a statement/],
    [serving(rows, (db) => db.items.update({}, { lease: [new Date(0)] })), { properties }, /dates and sets inside/],
  ]
  for (const [model, changes, assumption] of cases) {
    const report = await check(model.with(changes))
    assert.match(String(report.assumptions), assumption)
    assert.deepEqual(
      Object.values(report.properties).flatMap(({ notes = [] }) => notes),
      [],
    )
  }
})

test('a caller gets its own copy of an instance from the initial state', async () => {
  class Id {
    constructor(readonly hex: string) {}
  }
  const ids = service({ n: 0, ids: [new Id('a')] }, { read: ({ ids }) => ids, go: (state) => (state.n = 2) })
  const comparing = (areEqual: (one: Id, other: Id) => boolean) =>
    serving(ids, async (db) => areEqual((await db.read())[0], (await db.read())[0]) || db.go())
  assert.equal((await check(comparing((one, other) => one === other))).verdict, 'violated')
  assert.equal((await check(comparing((one, other) => one instanceof Id && one.hex === other.hex))).verdict, 'holds')
})

declare const Sentry: { capture(): void }

test('a round of `repeatMs` overlaps the calls that the last one has not awaited', async () => {
  const once = async (db: Any) => (await db.read()) === 0 && db.go()
  const repeating = (run: (db: Any) => Promise<unknown>) => serving(counter, run, {}, { repeatMs: 10 })
  assert.deepEqual(await untestedOf(repeating(once)), [])
  assert.equal((await check(repeating(async (db) => void once(db)))).verdict, 'violated')
  assert.ok(
    (
      await untestedOf(
        repeating(async (db) => void db.read()),
        'unknown',
      )
    ).includes('overlappingRounds'),
  )
})

test('a timer knows who has set it, a message needs `args`, and `send` is refused', async () => {
  const leasing = service(
    { n: 0 },
    {
      go() {
        this.setTimer('lease', 5, 'expire')
      },
      expire(state) {
        if (this.caller === 'api1') state.n = 2
      },
    },
  )
  assert.equal((await check(serving(leasing))).verdict, 'violated')
  const keyed = service({ n: 0 }, { go: (_state, key: string) => key })
  const inputs = { db: [{ event: { type: 'go', key: 'a' }, max: 1 }] }
  assert.ok((await untestedOf(serving(keyed).with({ inputs } as never))).includes('missingGlobals'))
  const go = async () => void send('db1', { type: 'go' })
  for (const model of [
    serving(counter, go),
    serving(service({ n: 0 }, { go: () => void send('api1', { type: 'a' }) })),
  ])
    await assert.rejects(check(model), /send\(\) makes an action/)
})

test("a machine's tick stays blocked when a handler's step runs it", async () => {
  const file = path.join(os.tmpdir(), `audit-${process.pid}`)
  const audit = assign(() => {
    process.nextTick(() => fs.writeFileSync(file, ''))
    return {}
  })
  const nodes = { auditor: { machine: createMachine({ entry: audit, on: { go: { actions: audit } } }) } }
  const inputs = { auditor: [{ event: { type: 'go' }, max: 1 }] }
  for (const _ of [1, 2]) await check(serving(counter).with({ nodes, inputs } as never))
  await sleep(1)
  assert.ok(!fs.existsSync(file))
})

test('in a step, the global classes are the constructors of their instances', async () => {
  const others = () => [Date, Set, Map].filter((made: Any) => new made(null).constructor !== made).length
  const counting = service({ n: 0 }, { go: (state, more: number) => (state.n = 2 * (others() + more)) })
  assert.equal((await check(serving(counting, (db) => db.go(others())))).verdict, 'holds')
})

test('a retry of transient errors is tried', async () => {
  const retrying = (db: Any) => db.go().catch((error: Any) => error.code === 'ETIMEDOUT' && db.go())
  for (const options of [{ failures: { max: 1 } }, { timeoutMs: 100 }])
    assert.equal((await check(serving(counter, retrying, {}, options))).verdict, 'violated')
})

test('a loop that retries after a refusal ends', async () => {
  const retrying = (work: (db: Any) => unknown) => async (db: Any) => {
    for (;;) {
      try {
        return await work(db)
      } catch {}
    }
  }
  const rows = rowStore({ items: [{ id: 1 }] })
  const lock = path.join(os.tmpdir(), `lock-${process.pid}`)
  const cases: [Any, (db: Any) => unknown, RegExp][] = [
    [counter, (db) => db.users.find(), /has no "db\.users"/],
    [rows, (db) => db.item.get(1), /has no "item"/],
    [rows, (db) => db.items.delete({ id: undefined }), /with undefined/],
    [rows, (db) => db.items.get(Number.NaN), /gets NaN/],
    [counter, () => fs.mkdirSync(lock), /Writing a file/],
    [counter, () => fs.promises.mkdir(lock), /Writing a file/],
    [counter, () => process.hrtime.bigint(), /hrtime/],
  ]
  for (const [db, work, message] of cases)
    await assert.rejects(check(serving(db, retrying(work)).with({ properties: () => ({}) })), message)
  assert.ok(!fs.existsSync(lock))
})

test('a file has the time of the model', async () => {
  const writing = (make: () => { lastModified: number }) => (db: Db) => db.write(make().lastModified)
  for (const make of [() => new File([], 'a'), () => new globalThis.File([], 'a')]) {
    await assert.rejects(check(counting(writing(make))), /File\.lastModified/)
    const dated = counting(writing(make)).with({ nodes: { worker: { now: 1 } } })
    assert.equal((await check(dated)).verdict, 'holds')
  }
  assert.equal((await check(counting(writing(() => new File([], 'a', { lastModified: 1 }))))).verdict, 'holds')
  assert.equal((await check(counting((db) => db.write(new File([], 'a').name.length)))).verdict, 'holds')
  assert.ok(new File([], 'a').lastModified > 1)
})

test('`converges` refuses values that it cannot compare', async () => {
  class Cart {
    readonly #items: number
    constructor(items: number) {
      this.#items = items
    }
    size = () => this.#items
  }
  const viewing = (view: (n: number) => unknown) =>
    counting(increment).with({ properties: ({ converges }) => ({ same: converges(() => [1, 2].map(view)) }) })
  await assert.rejects(check(viewing((n) => new Cart(n))), /Cart has private fields/)
  await assert.rejects(check(viewing((n) => n.toFixed)), /is a function/)
})

test('a monitor of side effects is undecided if a crash could come between a write and the effect', async () => {
  const paying = createMachine(
    {
      context: { isPaid: false },
      on: { pay: { guard: ({ context }) => !context.isPaid, actions: ['charge', assign({ isPaid: true })] } },
    },
    { actions: { charge: () => void fs.appendFileSync(path.join(os.tmpdir(), `charges-${process.pid}`), '') } },
  )
  const once = createMachine({
    initial: 'none',
    states: {
      none: { on: { 'effect.charge': 'one' } },
      one: { on: { 'effect.charge': 'two' } },
      two: { tags: 'violation' },
    },
  })
  const verdictWith = async (crash: object) => {
    const model = protocol({
      name: 'Paying',
      nodes: { shop: { machine: paying, durable: ['isPaid'] } },
      inputs: { shop: [{ event: { type: 'pay' }, max: 2 }] },
      faults: { crash: { max: 1, ...crash } },
      properties: ({ monitor }) => ({ once: monitor(once) }),
    })
    return (await check(model)).verdict
  }
  assert.equal(await verdictWith({}), 'unknown')
  assert.equal(await verdictWith({ midStep: false }), 'holds')
})
