/** The variables and objects of a module, which the runs of a node share. */
import assert from 'node:assert/strict'
import { createMachine } from 'xstate'
import { check, fromAsync, type HandlerOptions, protocol, replay, service, simulate } from '../../../../server/api.js'
import { longTest, test } from '../../../effort.js'
import { type Db, db, increment, sleep } from './models.js'

type Run = (db: Db) => Promise<unknown>

/** One node, which gets some requests. */
const serving = (run: Run, max = 2, options: HandlerOptions = {}) =>
  protocol({
    name: 'Serving',
    nodes: { db: { machine: db }, api: { machine: fromAsync({ db }, ({ db }) => run(db), options) } },
    inputs: { api: max > 0 ? [{ event: { type: 'request' }, max }] : [] },
  })

/** The results that a node ever shows, and `hangs` if it may come to rest with a run under way. */
async function resultsOf(model: ReturnType<typeof serving>): Promise<string[]> {
  const found = new Set<string>()
  const { verdict } = await check(
    model.with({
      properties: ({ always, quiescent }) => ({
        results: always(({ api }) => api.every(({ context }) => found.add(String(context.result ?? context.error)))),
        hangs: quiescent(({ api }) => api.every((node) => !node.matches('running') || Boolean(found.add('hangs')))),
      }),
    }),
    { threads: 1 },
  )
  assert.equal(verdict, 'holds')
  return [...found].filter((each) => each !== 'undefined').sort()
}

test('a run sees an entry that another has not filled yet, and the trace shows that', async () => {
  const documents = new Map<string, { count: number }>()
  const loading = serving(async (db) => {
    const known = documents.get('a')
    if (known) return known.count
    const entry = { count: 0 }
    documents.set('a', entry)
    return (entry.count = await db.add())
  }).with({ properties: ({ always }) => ({ loaded: always(({ api }) => api[0].context.result !== 0) }) })
  const { verdict, trace } = (await check(loading)).properties.loaded
  assert.equal(verdict, 'violated')
  const changes = trace!.steps.flatMap((step) => JSON.stringify(step.changes))
  assert.match(changes[0], /context\.memory\.documents\[a]/)
  assert.equal(documents.size, 0)
  const seen = { input: 'request', at: 'api1', context: { memory: { documents: new Map([['a', { count: 0 }]]) } } }
  assert.equal((await replay(loading, [seen as never])).verdict, 'holds')
})

test('runs share a pending promise', async () => {
  let loading: Promise<number> | undefined
  const once: Run = (db) => (loading ??= db.add())
  assert.deepEqual(await resultsOf(serving(once, 3)), ['1'])
  const singleFlight: Run = (db) => (loading ??= db.add().finally(() => (loading = undefined)))
  assert.deepEqual(await resultsOf(serving(singleFlight)), ['1', '2'])
  assert.equal(loading, undefined)
})

test('each node has its own memory, and a crash resets it', async () => {
  const seen = { count: 0 }
  const counting = serving(async () => ++seen.count)
  assert.deepEqual(await resultsOf(counting), ['1', '2'])
  const alone = serving(async () => ++seen.count, 0, { atStart: true })
  assert.deepEqual(await resultsOf(alone.with({ nodes: { api: { count: 2 } }, faults: { crash: { max: 1 } } })), ['1'])
})

class Mutex {
  #isHeld = false
  readonly #waiting: (() => void)[] = []

  async acquire(): Promise<void> {
    if (this.#isHeld) await new Promise<void>((resolve) => this.#waiting.push(resolve))
    this.#isHeld = true
  }

  release(): void {
    this.#isHeld = this.#waiting.length > 0
    this.#waiting.shift()?.()
  }
}

longTest('a mutex orders the runs of one node only, and one that is never released hangs them', async () => {
  const mutex = new Mutex()
  const locked: Run = async (db) => {
    await mutex.acquire()
    const count = await increment(db)
    mutex.release()
    return count
  }
  const counted = serving(locked).with({
    properties: ({ quiescent }) => ({ all: quiescent(({ db, api }) => db[0].context.count % api.length === 0) }),
  })
  assert.deepEqual(await resultsOf(serving(locked, 3)), ['1', '2', '3'])
  assert.equal((await check(counted.with({ nodes: { api: { count: 2 } } }))).verdict, 'violated')
  assert.ok((await resultsOf(serving(locked, 2, { failures: { max: 1 } }))).includes('hangs'))
})

test('saved memory keeps aliases, cycles, orders, classes and settled promises', async () => {
  class Entry {
    self = this
    constructor(public count: number) {}
    get double(): number {
      return 2 * this.count
    }
  }
  const state: { b?: Entry; a?: Entry; gone?: 1; at?: Date; failed?: Promise<never> } = { gone: 1 }
  const step: Run = async () => {
    if (!state.a) {
      delete state.gone
      state.a = state.b = new Entry(0)
      state.at = new Date(5)
      state.failed = Promise.reject(new Error('no'))
    }
    state.a.self.count = (state.a.count + 1) % 2
    return `${Object.keys(state)} ${state.b!.double} ${Number(state.at)} ${await state.failed!.catch(String)}`
  }
  const expected = [0, 2].map((double) => `b,a,at,failed ${double} 5 Error: no`)
  assert.deepEqual(await resultsOf(serving(step, 0, { repeatMs: 10 })), expected)
  assert.deepEqual(state, { gone: 1 })
})

test('memory is no channel to a property, a service or a machine', async () => {
  const log: number[] = []
  let count = 0
  const model = serving(async () => log.push(count++))
  const judged = (holds: () => boolean) => check(model.with({ properties: ({ always }) => ({ few: always(holds) }) }))
  await assert.rejects(
    judged(() => log.length < 2),
    /changes "log", which the property "few" uses/,
  )
  await assert.rejects(
    judged(() => count < 2),
    /changes "count", which the property "few" uses/,
  )
  const others = [service({}, { go: () => count }), createMachine({ on: { go: { guard: () => log.length > 0 } } })]
  for (const machine of others)
    await assert.rejects(check(model.with({ nodes: { other: { machine } } } as never)), /which other uses/)
  const namesake = (
    (count: number) => () =>
      count === 0
  )(0)
  assert.equal((await judged(namesake)).verdict, 'holds')
  assert.deepEqual([log, count], [[], 0])
})

longTest('variables are found in closures, classes and globals, and told from their namesakes', async () => {
  const counter = (count: number) => () => ++count
  const [one, other] = [counter(0), counter(10)]
  assert.deepEqual(await resultsOf(serving(async () => `${one()} ${other()}`)), ['1 11', '2 12'])
  assert.deepEqual([one(), other()], [1, 11])
  let hidden = Number.NaN
  class Deep {
    #touch = () => (hidden = (hidden || 0) + 1)
    run() {
      return this.#touch()
    }
  }
  assert.deepEqual(await resultsOf(serving(async () => new Deep().run())), ['1', '2'])
  assert.equal(hidden, Number.NaN)
  let isStarted = false
  const start = () => (isStarted = true)
  assert.deepEqual(await resultsOf(serving(async () => (isStarted ? 'again' : start()))), ['again', 'true'])
  const visit: Run = async (db) => ((globalThis as { token?: number }).token ??= await db.add())
  assert.deepEqual(await resultsOf(serving(visit)), ['1', '2'])
  assert.ok(!('token' in globalThis))
})

longTest('a singleton keeps the client of a run that has ended', async () => {
  let adder: { add(): Promise<number> } | undefined
  const lazy: Run = (db) => (adder ??= { add: () => db.add() }).add()
  assert.deepEqual(await resultsOf(serving(lazy, 3)), ['1', '2', '3'])
  let greet: (() => string) | undefined
  const polling = serving(async () => (greet ??= () => 'hello')(), 0, { repeatMs: 10 })
  await assert.rejects(check(polling), /more than 100 runs.*while the module loads/)
})

longTest('a run cancels the timer of another, or goes on with what that has left', async () => {
  let timer: NodeJS.Timeout | undefined
  const debounced = serving(async (db) => {
    clearTimeout(timer)
    timer = setTimeout(() => db.add(), 10)
  })
  for (const count of [1, 2]) {
    const { verdict } = await check(
      debounced.with({
        properties: ({ quiescent }) => ({ not: quiescent(({ db }) => db[0].context.count !== count) }),
      }),
    )
    assert.equal(verdict, 'violated')
  }
  let wake: (() => void) | undefined
  const leaving: Run = async (db) => {
    if (!wake) return void new Promise<void>((resolve) => (wake = resolve)).then(() => db.add())
    wake()
    await sleep(1)
    return db.read()
  }
  assert.deepEqual(await resultsOf(serving(leaving)), ['0', '1'])
})

longTest('a simulation follows memory, too', async () => {
  let count = 0
  const model = serving((db) => db.write(++count), 3).with({
    properties: ({ always }) => ({ few: always(({ db }) => db[0].context.count < 3) }),
  })
  const { runs } = await simulate(model, { runs: 1 })
  assert.match(JSON.stringify(runs), /few/)
  assert.equal(count, 0)
})

longTest('a handler whose result may be missing can replace another', async () => {
  const loads = new Map<string, Promise<number>>()
  const counted = protocol({
    name: 'Counted',
    nodes: { db: { machine: db }, api: { machine: fromAsync({ db }, ({ db }) => db.add()) } },
    inputs: { api: [{ event: { type: 'request' }, max: 2 }] },
    properties: ({ always }) => ({ once: always(({ api }) => api[0].context.result !== 2) }),
  })
  const shared = fromAsync({ db }, async ({ db }) => {
    if (!loads.has('a')) loads.set('a', db.add())
    return await loads.get('a')
  })
  assert.equal((await check(counted.with({ nodes: { api: { machine: shared } } }))).verdict, 'holds')
  // @ts-expect-error The property would read a text as a number.
  counted.with({ nodes: { api: { machine: fromAsync({}, async () => 'text') } } })
})
