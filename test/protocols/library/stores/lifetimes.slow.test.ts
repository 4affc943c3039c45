/** What long lifetimes cost, and what a property about the end sees of them. */
import assert from 'node:assert/strict'
import { redis } from '../../../../protocols/drivers/index.js'
import type { Protocol } from '../../../../protocols/model/index.js'
import { check, fromAsync, type KeyValueClient, keyValueStore, protocol, synchronous } from '../../../../server/api.js'
import { unknownSummaries } from '../../../../server/common/wording/unknown/summary.js'
import { test } from '../../../effort.js'
import { assertReplays } from '../../../oracles/laws/counterexamples.js'
import { jumpingFrom } from '../../../oracles/laws/idleTime.js'
import { sleep } from './models.js'

const week = 7 * 86_400_000
const timing = synchronous({ delta: 10 })
const cache = keyValueStore()

type Values = Readonly<Record<string, string | undefined>>

function twice(run: (client: KeyValueClient) => Promise<unknown>, isRight: (values: Values) => boolean = () => true) {
  const machine = fromAsync({ cache }, ({ cache }) => run(cache), { atStart: true, failures: { max: 0 } })
  return protocol({
    name: 'Two requests',
    nodes: { cache: { machine: cache }, api: { machine, count: 2 } },
    properties: ({ quiescent }) => ({ right: quiescent(({ cache }) => isRight(cache[0].context.values)) }),
  })
}

const lockFor = (PX: number) => (client: KeyValueClient) => client.set('lock', 'taken', { NX: true, PX })

async function count(client: KeyValueClient): Promise<void> {
  await client.incr('used')
  await client.pExpire('used', week)
}

const racyQuota = async (client: KeyValueClient) => Number(await client.get('used')) < 1 && count(client)
const isInQuota = ({ used = '0' }: Values) => Number(used) <= 1

test('a key that lives for a week costs as many states as one that lives for a minute', async () => {
  const [short, long] = await Promise.all([60_000, week].map((ms) => check(twice(lockFor(ms)).with({ timing }))))
  assert.equal(long.verdict, 'holds')
  assert.equal(long.statistics.distinct, short.statistics.distinct)
  assert.ok(long.statistics.distinct < 60)
})

test('a check without a long wait takes every tick, which the core can do', async () => {
  const [short, longer] = await Promise.all([200, 400].map((ms) => check(twice(lockFor(ms)).with({ timing }))))
  assert.ok(longer.statistics.distinct >= short.statistics.distinct + 20)
})

test('a jump is one step of a trace, which replays and can be gone on from', async () => {
  const late = twice(async (client) => {
    await lockFor(week)(client)
    await sleep(2 * week)
    return client.get('lock')
  }).with({
    timing,
    nodes: { api: { count: 1 } },
    properties: ({ always }) => ({ kept: always(({ api }) => api[0].context.result !== null) }),
  })
  const { trace } = (await check(late)).properties.kept
  const times = trace!.steps.flatMap(({ action }) => (action.type === 'tick' ? action.milliseconds : []))
  assert.deepEqual(times, [week, week])
  await assertReplays(trace!, late as unknown as Protocol)
  const from = { ...trace!, steps: trace!.steps.slice(0, -1) }
  assert.equal((await check(late, { from })).verdict, 'violated')
})

test('time does not jump past a moment at which an input may come', async () => {
  const machine = fromAsync({ cache }, async ({ cache }) => {
    if (await lockFor(300)(cache)) return 'first'
    await sleep(150)
    return (await cache.get('lock')) ?? 'expired meanwhile'
  })
  const model = protocol({
    name: 'A late request',
    nodes: { cache: { machine: cache }, api: { machine } },
    inputs: { api: [{ event: { type: 'request' }, max: 2 }] },
    timing: synchronous({ delta: 0, tick: 10 }),
    properties: ({ reachable }) => ({
      // Of a request that comes in the middle of the lifetime, the sleep alone ends while the key is alive.
      middle: reachable(({ api }) => api[0].context.result === 'expired meanwhile'),
    }),
  })
  const { trace } = (await jumpingFrom(10, () => check(model))).properties.middle
  assert.ok(trace!.steps.filter(({ action }) => action.type === 'tick' && !action.isJump).length >= 15)
})

test('a limit on a key is judged before the key expires', async () => {
  const quota = twice(racyQuota, isInQuota)
  for (const model of [quota, quota.with({ timing })]) {
    const { verdict, trace } = (await check(model)).properties.right
    assert.equal(verdict, 'violated')
    assert.match(trace!.text, /only the expiry of keys is left/)
    await assertReplays(trace!, model as unknown as Protocol)
  }
  for (const options of [{ reductions: { partialOrder: true } }, { order: 'depth-first' }] as const)
    assert.equal((await check(quota, options)).verdict, 'violated')
  const locked = twice(async (client) => (await client.set('lock', 1, { NX: true })) && count(client), isInQuota)
  const { verdict, untested } = (await check(locked)).properties.right
  assert.deepEqual([verdict, untested], ['holds', undefined])
})

test('so is a limit on the size of a collection', async () => {
  const server = await redis()
  const add = (member: string) => ({
    type: 'transaction' as const,
    args: [
      ['SADD', 'seats', member],
      ['EXPIRE', 'seats', '60'],
    ],
  })
  const seats = protocol({
    name: 'Seats',
    nodes: { server: { machine: server } },
    inputs: { server: ['ann', 'bob'].map((member) => ({ event: add(member), max: 1 })) },
    properties: ({ quiescent }) => ({
      single: quiescent(({ server }) => (Object(server[0].context.values.seats).size ?? 0) <= 1),
      gone: quiescent(({ server }) => !server[0].context.values.seats),
    }),
  })
  const { single, gone } = (await check(seats)).properties
  assert.deepEqual([single.verdict, gone.verdict, gone.untested], ['violated', 'holds', undefined])
})

const isTwo = ({ used }: Values) => used === undefined || used === '2'
const rightOf = async (model: { with(changes: { timing: typeof timing }): unknown }) =>
  (await check(model.with({ timing }) as Protocol)).properties.right

test('so is a lost update', async () => {
  const racy = twice(async (client) => client.set('used', Number(await client.get('used')) + 1, { PX: week }), isTwo)
  const { verdict, trace } = await rightOf(racy)
  assert.equal(verdict, 'violated')
  await assertReplays(trace!, racy.with({ timing }) as unknown as Protocol)
  const atomic = await rightOf(twice(count, isTwo))
  assert.deepEqual([atomic.verdict, atomic.untested], ['holds', undefined])
})

test('a lock that outlives a counter does not hide it', async () => {
  const racy = twice(
    async (client) => {
      await lockFor(2 * week)(client)
      await client.set('used', Number(await client.get('used')) + 1, { PX: week })
    },
    (values) => !('lock' in values) && isTwo(values),
  )
  assert.equal((await rightOf(racy)).verdict, 'violated')
})

test('a value that is wrong in every order gets no tick', async () => {
  const report = await check(twice((client) => client.set('used', 1, { PX: week }), isTwo))
  const { verdict, untested } = report.properties.right
  assert.deepEqual([verdict, untested?.map(({ kind }) => kind)], ['unknown', ['unknownValue', 'openLivingKeys']])
})

test('a lifetime may repair a crash or a failed call', async () => {
  const run = async ({ cache }: { cache: KeyValueClient }) => {
    for (const value of ['yes', 'no']) await cache.set('busy', value, { PX: week }).catch(() => {})
  }
  for (const [crashes, failures] of [
    [1, 0],
    [0, 1],
  ]) {
    const machine = fromAsync({ cache }, run, { atStart: true, failures: { max: failures } })
    const model = protocol({
      name: 'A flag',
      nodes: { cache: { machine: cache }, api: { machine } },
      faults: { crash: { max: crashes, restart: false, nodes: ['api'] } },
      properties: ({ quiescent, reachable }) => ({
        right: quiescent(({ cache }) => cache[0].context.values.busy !== 'yes'),
        left: reachable(({ cache, api }) => cache[0].context.values.busy === 'yes' && !api[0].matches('running')),
      }),
    })
    const { right, left } = (await check(model)).properties
    assert.deepEqual([right.verdict, right.untested, left.verdict], ['holds', undefined, 'holds'])
  }
})

test('a property that waits for a key to expire is not violated', async () => {
  const locked = twice(lockFor(week)).with({
    properties: ({ quiescent }) => ({
      missing: quiescent(({ cache }) => cache[0].context.values.lock === undefined),
      absent: quiescent(({ cache }) => !('lock' in cache[0].context.values)),
      untaken: quiescent(({ cache }) => cache[0].context.values.lock !== 'taken'),
    }),
  })
  const { properties } = await check(locked)
  assert.deepEqual(
    Object.values(properties).map(({ verdict }) => verdict),
    ['holds', 'holds', 'unknown'],
  )
  assert.deepEqual([properties.missing.untested, properties.absent.untested], [undefined, undefined])
  const models = [
    twice(count, ({ used = '0' }) => Number(used) === 0),
    twice(count, ({ used }) => used === undefined || assert.fail('it is alive')),
  ]
  for (const model of models) assert.notEqual((await check(model)).verdict, 'violated')
})

test('a run or an input that waits for an expiry is not at its end', async () => {
  const waiting = twice(async (client) => {
    await count(client)
    await sleep(2 * week)
  }, isInQuota)
  assert.equal((await check(waiting.with({ timing }))).verdict, 'holds')
  const next = twice(racyQuota, isInQuota).with({
    inputs: {
      cache: [
        {
          event: { type: 'set', args: ['next', 'day'] },
          max: 1,
          when: ({ cache, api }) => !cache[0].context.values.used && api.every((each) => each.matches('idle')),
        },
      ],
    },
    properties: ({ quiescent }) => ({
      right: quiescent(({ cache: [{ context }] }) => context.values.next === 'day' || isInQuota(context.values)),
    }),
  })
  assert.equal((await check(next)).verdict, 'holds')
})

test('an unknown names the loop of a run that sleeps and tries again', async () => {
  const retrying = twice(async (client) => {
    for (let tries = 0; tries < 20 && !(await lockFor(week)(client)); tries++) await sleep(100)
  })
  const [{ cause, step }] = unknownSummaries(await check(retrying, { states: 200 }))
  assert.equal(cause, 'A run of `api` loops: it sleeps and calls `cache.set(lock, …)` again and again.')
  assert.match(step, /no retries.*sleep: \{ max: 0 \}/)
})
