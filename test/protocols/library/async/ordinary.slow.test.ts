/** Ordinary code of a server is accepted: results that are no plain data, and intervals. */
import assert from 'node:assert/strict'
import { check, fromAsync, protocol } from '../../../../server/api.js'
import { test } from '../../../effort.js'
import { counting, type Db, db, increment } from './models.js'

/** The context in which one run of the function ends. */
async function endOf(run: (db: Db) => Promise<unknown>) {
  const report = await check(
    counting(run).with({
      properties: ({ reachable }) => ({ ends: reachable(({ worker }) => worker[0].matches('idle')) }),
    }),
  )
  const { trace } = Object(report.properties).ends
  const summarized = report.assumed?.flatMap((each) => (each.kind === 'summarizedResults' ? each.names : []))
  return { text: JSON.stringify(trace.steps.at(-1)), summarized }
}

test('a route may return a Response, whose status and body a property reads', async () => {
  const api = fromAsync({ db }, async ({ db }) => Response.json({ count: await increment(db) }, { status: 201 }), {
    atStart: true,
  })
  const { properties } = await check(
    protocol({
      name: 'A route',
      nodes: { db: { machine: db }, api: { machine: api, count: 2 } },
      properties: ({ quiescent }) => ({
        created: quiescent(({ api }) => api.every(({ context }) => context.result?.status === 201)),
        counted: quiescent(({ api }) => api.some(({ context }) => Object(context.result?.body).count === 2)),
      }),
    }),
  )
  assert.deepEqual([properties.created.verdict, properties.counted.verdict], ['holds', 'violated'])
})

test('a result or an error keeps its data, and the report names what it loses', async () => {
  class Lock {
    readonly #count: number
    constructor(count: number) {
      this.#count = count
    }
    get count(): number {
      return this.#count
    }
  }
  const returned = await endOf(async (db) => ({ lock: new Lock(40 + (await db.add())), release: () => db.unlock() }))
  assert.deepEqual(returned.summarized, ['Lock', 'function'])
  assert.match(returned.text, /"lock":\{"count":41\},"release":"\[function]"/)
  const thrown = await endOf(async (db) => {
    const error = Object.assign(new Error('no quorum'), { attempts: [db.add()], self: {} })
    await error.attempts[0]
    throw Object.assign(error, { self: error })
  })
  assert.deepEqual(thrown.summarized, ['Promise', 'circular'])
  assert.match(thrown.text, /no quorum/)
  const lasting = { format: (count: number) => String(count) }
  assert.deepEqual((await endOf(async (db) => (await db.add()) && lasting.format)).summarized, [])
})

test('an idle interval makes no state', async () => {
  const plain = await check(counting(increment))
  const beating = counting(async (db) => {
    const interval = setInterval(() => {}, 1000)
    await increment(db)
    clearInterval(interval)
  })
  const idle = await check(beating, { states: 200 })
  assert.deepEqual([idle.verdict, idle.statistics.distinct], ['holds', plain.statistics.distinct])
  const forgotten = counting(async (db) => setInterval(() => {}, 1000) && increment(db)).with({
    properties: ({ eventually }) => ({ ends: eventually(({ worker }) => worker[0].matches('idle')) }),
  })
  assert.equal((await check(forgotten, { states: 200 })).verdict, 'holds')
})

test('an interval counts if it changes a variable, calls a function, or acts only later', async () => {
  const ticking = (wake: () => void) => {
    let ticks = 0
    return () => ++ticks === 3 && wake()
  }
  for (const start of [ticking, (wake: () => void) => () => wake(), (wake: () => void) => wake]) {
    const waiting = counting(async (db) => {
      let interval: NodeJS.Timeout | undefined
      await new Promise<void>((wake) => (interval = setInterval(start(wake), 1000)))
      clearInterval(interval)
      await db.write(2)
    })
    assert.equal((await check(waiting)).properties.counted.verdict, 'violated', String(start))
  }
  const cancelling = counting(async (db) => {
    let isDue = false
    const interval = setInterval(() => isDue && clearTimeout(adding), 1000)
    await db.read()
    isDue = true
    const adding = setTimeout(() => db.add().then(() => clearInterval(interval)), 5000)
  })
  assert.equal((await check(cancelling, { states: 100 })).properties.counted.verdict, 'violated')
})
