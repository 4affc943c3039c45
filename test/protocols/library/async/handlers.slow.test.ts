import assert from 'node:assert/strict'
import { AsyncLocalStorage } from 'node:async_hooks'
import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import {
  check,
  choose,
  cover,
  doubt,
  drive,
  explore,
  fromAsync,
  protocol,
  replay,
  service,
  simulate,
  synchronous,
} from '../../../../server/api.js'
import { runOf } from '../../../../server/features/doubt/examiner.js'
import { longTest, test } from '../../../effort.js'
import { counting, type Db, db, increment, incrementLocked, sleep } from './models.js'

type Counting = ReturnType<typeof counting>

const verdictOf = async (model: Counting): Promise<string> => (await check(model)).properties.counted.verdict

/** The final counts, each with what the first worker has returned or thrown. */
async function endsOf(model: Counting): Promise<string[]> {
  const ends = new Set<string>()
  const report = await check(
    model.with({
      properties: ({ quiescent }) => ({
        ends: quiescent(({ db, worker: [{ context }] }) => {
          ends.add(`${db[0].context.count} ${context.error ?? context.result}`)
          return true
        }),
      }),
    }),
  )
  assert.equal(report.verdict, 'holds', JSON.stringify(Object.values(report.properties).map(({ text }) => text)))
  return [...ends].sort()
}

/** The line of code that a stack frame names. */
function lineAt(frame = ''): string {
  const [, url, line] = /(file:.*):(\d+):\d+/.exec(frame) ?? []
  return fs.readFileSync(new URL(url), 'utf8').split('\n')[Number(line) - 1]
}

const assertRefused = (run: (db: Db) => Promise<unknown>, message: RegExp, line?: RegExp): Promise<void> =>
  assert.rejects(check(counting(run, 1, { maxAwaits: 8 })), (error: Error) => {
    assert.match(error.message, message)
    if (line) assert.match(lineAt(error.stack?.split('\n').find((frame) => frame.includes(import.meta.url))), line)
    return true
  })

test('a lost update is found, with the line of each call, and a lock fixes it', async () => {
  const { verdict, trace } = (await check(counting(increment, 2))).properties.counted
  assert.equal(verdict, 'violated')
  assert.match(lineAt(trace?.initial.awaits?.[0].place?.text), /await \w+\.read/)
  const step = trace?.steps.find(({ awaits }) => awaits)
  assert.match(lineAt(step?.awaits?.[0].place?.text), /await \w+\.write/)
  assert.match(step?.text ?? '', /awaits db\.write \(models\.js:/)
  assert.equal(await verdictOf(counting(incrementLocked, 2)), 'holds')
})

longTest('a call fails before or after its effect, which may also come after the failure', async () => {
  const addOrRead = (db: Db) => db.add().catch(async () => `saw ${await db.read()}`)
  assert.deepEqual(await endsOf(counting(addOrRead, 1, { failures: { max: 1 } })), [
    '0 saw 0',
    '1 1',
    '1 saw 0',
    '1 saw 1',
  ])
})

test('the world is refused at its line, also after an await and under a catch', async () => {
  const file = path.join(os.tmpdir(), `handler-${randomUUID()}`)
  const after = (reach: () => unknown) => (db: Db) =>
    db
      .read()
      .then(reach)
      .catch(() => {})
  await assertRefused(
    after(() => fs.writeFileSync(file, '')),
    /Writing a file.*service/,
    /writeFileSync/,
  )
  await assertRefused(
    after(() => fs.promises.writeFile(file, '')),
    /Writing a file/,
    /writeFile/,
  )
  await assertRefused(
    after(() => fs.promises.readFile(file)),
    /Using a file/,
    /readFile/,
  )
  await assertRefused(
    after(() => fetch('data:,')),
    /fetch\(\)/,
    /fetch/,
  )
  await assertRefused(
    after(() => Date.now()),
    /now: 1e12/,
    /Date\.now/,
  )
  await assertRefused(
    after(() => Math.random()),
    /checked: use `choose.*random: /,
    /Math\.random/,
  )
  await assertRefused(
    after(() => new Promise(() => {})),
    /waits for a promise/,
    /read\(/,
  )
  await delay(10)
  assert.ok(!fs.existsSync(file))
})

test('state that cannot be taken back is refused, also when it no longer changes', async () => {
  const [done, key] = [new WeakSet<object>(), {}]
  const once = async (db: Db) => {
    if (!done.has(key)) await db.add()
    done.add(key)
  }
  await assertRefused(once, /changes "done".*cannot take that back/)
  await assertRefused(once, /changes "done"/)
})

longTest('a buffer and a computed global are refused, and so is all that a method changes', async () => {
  const bytes = new Uint8Array(1)
  const ring = { next: 0, bytes: new Uint8Array(100_000) }
  await assertRefused(async () => bytes[0]++, /changes "bytes"/)
  await assertRefused(async () => ring.bytes[ring.next++]++, /changes "ring"/)
  await assertRefused(async () => Reflect.set(globalThis, 'other', 1), /changes "globalThis"/)
  const cache = new Map<string, number>()
  const machine = service({}, { touch: () => void cache.set('b', 1) })
  const inputs = { db: [{ event: { type: 'touch' }, max: 1 }] } as const
  await assert.rejects(check(protocol({ name: 'Leak', nodes: { db: { machine } }, inputs })), /changes "cache"/)
})

type Reader = { read(): Promise<unknown> }

/** Two runs read through a client. */
function readingThrough(client: (stubs: Reader) => Reader, ignore: string[] = []) {
  const source = service({ count: 0 }, { read: (state: { count: number }) => ++state.count }, { client })
  const machine = fromAsync({ source }, ({ source }) => source.read(), { ignore })
  return protocol({
    name: 'Reading',
    nodes: { source: { machine: source }, reader: { machine } },
    inputs: { reader: [{ event: { type: 'go' }, max: 2 }] },
    properties: ({ always }) => ({ few: always(({ source }) => source[0].context.count <= 2) }),
  })
}

test('a cache in a client is refused, or assumed to be harmless if it is ignored', async () => {
  const caching = ({ read }: Reader): Reader => {
    let cached: unknown
    return { read: async () => (cached ??= await read()) }
  }
  await assert.rejects(check(readingThrough(caching)), /client of source keeps state: it changes "cached"/)
  const { assumed } = await check(readingThrough(caching, ['cached']))
  assert.ok(assumed?.some(({ kind }) => kind === 'unwatchedState'))
})

longTest('state is found wherever a client keeps it, and constants are allowed', async () => {
  class Private {
    #last: unknown
    constructor(readonly stubs: Reader) {}
    async read() {
      return (this.#last ??= await this.stubs.read())
    }
  }
  const holding = <T>(held: T, read: (held: T) => Promise<unknown>): Reader => ({ read: () => read(held) })
  const stateful: ((stubs: Reader) => Reader)[] = [
    (stubs) => new Private(stubs),
    ({ read }) => holding(new Set(), async (seen) => seen.add(await read()).size),
    ({ read }) => holding(read(), (first) => first),
    ({ read }) => holding(crypto.randomUUID(), () => read()),
    ({ read }) => ({
      async read() {
        Object.assign(this, { last: await read() })
      },
    }),
  ]
  for (const client of stateful) await assert.rejects(check(readingThrough(client)), /client of source keeps state/)
  await assertRefused(async (db) => void Object.assign(db, { last: await db.read() }), /client of db keeps state/)
  const constant = ({ read }: Reader) => holding({ prefix: 'a' }, async ({ prefix }) => prefix + (await read()))
  assert.equal((await check(readingThrough(constant))).verdict, 'holds')
  const { assumed } = await check(readingThrough((stubs) => new Proxy(stubs, {})))
  assert.ok(assumed?.some(({ kind }) => kind === 'unwatchedState'))
})

test('every way to wait for a pending promise from outside is refused', async () => {
  const ready = new Promise<void>(() => {})
  const addLater = async (db: Db, promise: Promise<unknown>) => {
    await promise
    await db.add()
  }
  await assertRefused(async (db) => void ready.then(() => db.add()), /still pending/, /ready\.then/)
  await assertRefused(async (db) => void addLater(db, ready), /still pending/, /await promise/)
  await assertRefused((db) => Promise.race([db.add(), ready]), /still pending/, /race/)
  await assertRefused(async (db) => void db.add().then(() => ready), /still pending/)
  const settled = Promise.resolve('<pending>')
  assert.equal(await verdictOf(counting(async (db) => void addLater(db, settled))), 'holds')
})

longTest('a listener on the process is refused', () =>
  assertRefused(async (db) => void process.once('never', () => db.add()), /changes "process"/),
)

longTest('an ignored variable is an assumption, and a replay that it changes is refused', async () => {
  let calls = 0
  const report = await check(counting((db) => db.add().then(() => void calls++), 1, { ignore: ['calls'] }))
  assert.deepEqual(
    report.assumed?.filter(({ kind }) => kind === 'unwatchedState' || kind === 'reliableCalls'),
    [
      { kind: 'reliableCalls', role: 'worker' },
      { kind: 'unwatchedState', names: ['calls'], role: 'worker' },
    ],
  )
  const drifting = async (db: Db) => {
    await db.write(calls)
    calls++
  }
  await assert.rejects(check(counting(drifting, 1, { ignore: ['calls'] })), /not deterministic.*db\.write/)
})

longTest('a history that keeps growing names its loop', async () => {
  const poll = async (db: Db) => {
    await db.write(0)
    while (!(await db.read())) await sleep(10)
  }
  await assertRefused(poll, /a loop calls db\.read\(\)/, /while/)
})

longTest('properties read what a handler throws; mistakes and unhandled rejections are violations', async () => {
  assert.deepEqual(await endsOf(counting((db) => db.unlock())), ['0 Error: not the holder'])
  for (const run of [async (db: Db) => void db.unlock(), async (db: Db) => Object(await db.read()).a.b]) {
    const { properties } = await check(counting(run))
    assert.equal(Object.values(properties).find(({ kind }) => kind === 'noUnhandledError')?.verdict, 'violated')
  }
})

longTest('a crash between awaits keeps the state of a service, and no old answer settles a new call', async () => {
  const writeThenAdd = async (db: Db) => `${await db.write(5)} ${typeof (await db.add())}`
  const crash = (node: 'db' | 'worker') => ({ faults: { crash: { max: 1, nodes: [node] } } })
  assert.deepEqual(
    await endsOf(counting(writeThenAdd).with(crash('worker'))),
    [5, 6, 7].map((count) => `${count} undefined number`),
  )
  assert.deepEqual(
    await endsOf(counting(writeThenAdd).with({ network: { duplication: { max: 1 } } })),
    [5, 6, 7].map((count) => `${count} undefined number`),
  )
  assert.equal(await verdictOf(counting(increment).with(crash('db'))), 'holds')
  assert.equal(
    await verdictOf(counting(increment).with({ ...crash('db'), nodes: { db: { durable: [] } } })),
    'violated',
  )
})

longTest('a lost message ends in a timeout, and sleeps obey the timing', async () => {
  const lossy = counting((db) => db.add(), 1, { timeoutMs: 50 }).with({ network: { loss: { max: 1 } } })
  assert.deepEqual(await endsOf(lossy), ['0 Error: db.add timed out', '1 1', '1 Error: db.add timed out'])
  const racing = counting((db) => Promise.race([db.add(), delay(35, 'late')]))
  assert.deepEqual(await endsOf(racing), ['1 1', '1 late'])
  assert.deepEqual(await endsOf(racing.with({ timing: synchronous({ delta: 10 }) })), ['1 1'])
})

longTest('a replay gets the same ids, times, choices and async context', async () => {
  const storage = new AsyncLocalStorage<string>()
  const drawing = (db: Db) =>
    storage.run('kept', async () => {
      await db.read()
      const [id, began, count] = [randomUUID(), Date.now(), choose(1, 2) + Math.random()]
      await db.write(count)
      await sleep(10)
      return [count, id === randomUUID(), began, storage.getStore()].join()
    })
  const model = counting(drawing).with({ nodes: { worker: { random: [0, 0.5], now: 7 } } })
  assert.deepEqual(
    await endsOf(model),
    [1, 1.5, 2, 2.5].map((count) => `${count} ${count},false,7,kept`),
  )
  const measure = async (db: Db) => {
    const began = Date.now()
    await sleep(10)
    await db.write((Date.now() - began) / 10)
  }
  assert.notEqual((await simulate(counting(measure))).properties.counted.judgement, 'violated')
})

longTest('events run concurrently on one node, through a client that takes a callback', async () => {
  const store = service(
    { rows: new Map<string, { items: string[] }>() },
    {
      get: ({ rows }, key: string) => rows.get(key) ?? { items: [] },
      set: ({ rows }, key: string, row: { items: string[] }) => void rows.set(key, row),
    },
    {
      client: ({ get, set }) => ({
        async update(key: string, change: (row: { items: string[] }) => Promise<number>) {
          const row = await get(key)
          const result = await change(row)
          await set(key, row)
          return result
        },
      }),
    },
  )
  const cart = fromAsync({ store }, ({ store }, { item }: { type: 'add'; item: string }) =>
    store.update('cart', async ({ items }) => items.push(item)),
  )
  const { properties } = await check(
    protocol({
      name: 'Cart',
      nodes: { store: { machine: store }, cart: { machine: cart } },
      inputs: {
        cart: [
          { event: { type: 'add', item: 'a' }, max: 1 },
          { event: { type: 'add', item: 'b' }, max: 1 },
        ],
      },
      properties: ({ quiescent, reachable }) => ({
        kept: quiescent(({ store }) => store[0].context.rows.get('cart')?.items.length === 2),
        both: reachable(({ cart: [node] }) => node.matches('idle') && node.context.result?.toFixed() === '2'),
      }),
    }),
  )
  assert.deepEqual([properties.kept.verdict, properties.both.verdict], ['violated', 'holds'])
  // @ts-expect-error The stubs have the types of the methods.
  fromAsync({ db }, ({ db }) => db.write('1'))
})

longTest('a handler that repeats has finitely many states, so liveness is decided', async () => {
  const polling = counting((db) => db.read(), 1, { repeatMs: 100 }).with({
    inputs: { db: [{ event: { type: 'add' }, max: 2 }] },
    properties: ({ converges, eventually }) => ({
      follows: converges(({ db, worker }) => [db[0].context.count, worker[0].context.result]),
      three: eventually(({ worker }) => worker[0].context.result === 3),
    }),
  })
  const { properties } = await check(polling)
  assert.deepEqual([properties.follows.verdict, properties.three.verdict], ['holds', 'violated'])
})

longTest('threads keep the states, and symmetry saves some', async () => {
  const model = counting(increment, 5).with({
    properties: ({ always }) => ({ bounded: always(({ db }) => db[0].context.count <= 5) }),
  })
  const counts: number[] = []
  for (const options of [{ threads: 1 }, { threads: 2 }, { reductions: { symmetry: ['worker'] } }]) {
    const { verdict, statistics } = await check(model, options)
    assert.equal(verdict, 'holds')
    counts.push(statistics.distinct)
  }
  assert.ok(counts[0] === counts[1] && counts[2] < counts[0] / 10, String(counts))
})

longTest('simulate, explore, replay, cover and doubt take the same steps', async () => {
  const racy = counting(increment, 2)
  const { trace } = (await check(racy)).properties.counted
  assert.ok(trace)
  assert.equal((await replay(racy, runOf(trace) ?? [])).properties.counted.verdict, 'violated')
  assert.equal((await explore(racy, { from: trace })).trace.steps.length, trace.steps.length)
  assert.equal((await explore(racy, { reach: ({ db }) => db[0].context.count === 2 })).trace.steps.length, 6)
  assert.equal((await simulate(racy, { runs: 5 })).properties.counted.judgement, 'violated')
  const locked = counting(incrementLocked, 2)
  assert.notEqual((await simulate(locked, { runs: 5 })).properties.counted.judgement, 'violated')
  assert.doesNotMatch(JSON.stringify([await cover(locked), await doubt(locked)]), /cannot take a step/)
  await assert.rejects(simulate(racy, { network: { duplication: 1 } }), /has to declare/)
  await assert.rejects(drive(racy, {} as never), /cannot run a machine of fromAsync/)
})

test('a mistake in a declaration says what to do', () => {
  const worker = { machine: fromAsync({ db }, ({ db }) => db.read()) }
  assert.throws(() => protocol({ name: 'P', nodes: { worker } }), /Add db: \{ machine: db \}/)
  assert.throws(() => protocol({ name: 'P', nodes: { worker, db: { machine: db, count: 2 } } }), /db1: db, db2: db/)
  assert.throws(() => fromAsync({ db: {} as never }, async () => {}), /"db" is no service/)
  assert.throws(() => service(new Map(), {}), /plain object/)
})

longTest('a broken connection fails the open call, and the service releases its lock', async () => {
  const lock = service(
    { holder: '' },
    {
      acquire(state) {
        this.waitUntil(state.holder === '')
        state.holder = this.caller
      },
      release(state) {
        if (state.holder === this.caller) state.holder = ''
      },
      disconnected(state) {
        if (state.holder === this.caller) state.holder = ''
      },
    },
  )
  const tab = fromAsync({ lock }, ({ lock }) => lock.acquire().then(() => lock.release()), { atStart: true })
  const tabs = protocol({
    name: 'tabs',
    nodes: { lock: { machine: lock }, tab: { machine: tab, count: 2 } },
    network: { order: 'fifo', connections: { between: [['tab', 'lock']], breaks: { max: 1 } } },
    faults: { crash: { max: 1 } },
    properties: ({ quiescent, reachable }) => ({
      free: quiescent(({ lock, tab }) => lock[0].context.holder === '' && tab.every((each) => each.matches('idle'))),
      reset: reachable(({ tab }) => tab.some(({ context }) => Object(context.error).code === 'ECONNRESET')),
    }),
  })
  assert.equal((await check(tabs)).verdict, 'holds')
  assert.equal((await check(tabs, { reductions: { symmetry: true } })).verdict, 'holds')
  assert.equal((await check(tabs.with({ network: { connections: undefined } }))).properties.free.verdict, 'violated')
})

test('a refused handler has no effect when the promise from outside settles later', async () => {
  const file = path.join(os.tmpdir(), `late-effect-${process.pid}`)
  let settle = () => {}
  const ready = new Promise<void>((resolve) => {
    settle = resolve
  })
  await assertRefused(async () => {
    void ready.then(() => fs.writeFileSync(file, ''))
    await ready
    fs.writeFileSync(file, '')
  }, /still pending/)
  settle()
  await new Promise(setImmediate)
  assert.equal(fs.existsSync(file), false)
})
