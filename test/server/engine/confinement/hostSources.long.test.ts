/** No guard, assigner, property or handler reads the real clock, or draws a real random number, unnoticed. */
import assert from 'node:assert/strict'
import nodeCrypto, { generateKeySync, randomFillSync } from 'node:crypto'
import { uptime } from 'node:os'
import { test } from 'node:test'
import { Temporal as Polyfill } from 'temporal-polyfill'
import { assign, createMachine } from 'xstate'
import { agree } from '../../../../protocols/model/agreement.js'
import { check, fromAsync, protocol, service, synchronous, withoutEffects } from '../../../../server/api.js'
import type { Any } from './effects/doing.js'

// With `node --harmony-temporal`, or a Node.js that has Temporal, this tests V8's own.
const Temporal: typeof Polyfill = Reflect.get(globalThis, 'Temporal') ?? Polyfill
Object.assign(globalThis, { Temporal })

/** Checks that a node never stores a value for which `isWrong` is true. */
const storing = (read: (before: Any) => unknown, role = {}, isWrong = (_: Any) => false, max = 1) =>
  check(
    protocol({
      name: 'Storing',
      nodes: {
        p: {
          machine: createMachine({
            context: { value: null as unknown },
            on: { go: { actions: assign({ value: ({ context }) => read(context.value) }) } },
          }),
          ...role,
        },
      },
      inputs: { p: [{ event: { type: 'go' }, max }] },
      properties: ({ always }) => ({ right: always(({ p }) => !isWrong(p[0].context.value)) }),
    }),
    { threads: 1 },
  )

const handling = (now: () => number, role = {}, timing = {}) => {
  const db = service({ writes: 0 }, { write: (state) => void state.writes++ })
  const api = fromAsync(
    { db },
    async ({ db }) => {
      const until = now() + 1
      await db.write()
      return now() > until ? 'late' : 'in time'
    },
    { atStart: true },
  )
  return check(
    protocol({
      name: 'Lease',
      nodes: { db: { machine: db }, api: { machine: api, ...role } },
      ...timing,
      properties: ({ always }) => ({ 'in time': always(({ api }) => api[0].context.result !== 'late') }),
    }),
    { threads: 1 },
  )
}

const year = () => new Intl.DateTimeFormat('en', { year: 'numeric', timeZone: 'UTC' })

test('each clock is refused without `now`, and otherwise shows it, as an assumption', async () => {
  const now = Date.UTC(1999, 11, 31, 23)
  const clocks: [() => unknown, unknown][] = [
    [() => Temporal.Now.instant().epochMilliseconds, now],
    [() => Temporal.Now.zonedDateTimeISO('UTC').hour, 23],
    [() => Temporal.Now.plainDateTimeISO('+02:00').year, 2000],
    [() => Temporal.Now.plainDateISO('UTC').day, 31],
    [() => Temporal.Now.plainTimeISO().second, 0],
    [() => year().format(), '1999'],
    [() => year().formatToParts()[0].value, '1999'],
    [() => performance.timeOrigin + performance.now(), now],
  ]
  for (const [read, shown] of clocks) {
    await assert.rejects(storing(read), /is not allowed in a machine .* write `now: 1e12`/, String(read))
    const { verdict, assumed } = await storing(read, { now }, (value) => value === shown)
    assert.equal(verdict, 'violated', String(read))
    assert.ok(assumed!.some(({ kind }) => kind === 'fixedDate'))
  }
})

test('Temporal.Now in a handler is like Date.now()', async () => {
  const now = () => Temporal.Now.instant().epochMilliseconds
  await assert.rejects(handling(now), /The current time \(Temporal\.Now\)/)
  assert.equal((await handling(now, { now: 0 })).verdict, 'holds')
  assert.equal((await handling(now, {}, { timing: synchronous({ delta: 2, skew: 0 }) })).verdict, 'violated')
})

test('what a model has no value for is refused, also if the code catches the error', async () => {
  const meters = [
    () => process.hrtime.bigint(),
    () => process.uptime(),
    () => process.cpuUsage().user,
    () => uptime(),
    () => new Event('a').timeStamp,
    () => performance.mark('a').startTime,
    () => performance.eventLoopUtilization().idle,
    () => generateKeySync('hmac', { length: 8 }).export()[0],
    () => randomFillSync(new Uint8Array(1))[0],
  ]
  for (const meter of meters) {
    const caught = () => {
      try {
        return meter() >= 0
      } catch {
        return true
      }
    }
    await assert.rejects(storing(caught, { now: 0 }), /is not allowed/, String(meter))
  }
  await assert.rejects(
    storing(
      () => 1,
      {},
      () => {
        try {
          return Date.now() < 0
        } catch {
          return false
        }
      },
    ),
    /The property "right" failed: The current time/,
  )
})

test('randomFillSync follows `random`', async () => {
  const fill = () => randomFillSync(new Uint16Array(3), 1, 1).join()
  assert.equal((await storing(fill, { random: [0.5] }, (value) => value === `0,${0x8080},0`)).verdict, 'violated')
})

test('a source that was kept while the patches were there, as in a notebook, follows the model', async () => {
  const { now, random } = withoutEffects(() => ({ now: Date.now, random: Math.random }))
  assert.ok(now() > 1e12)
  const both = () => now() + random()
  assert.equal((await storing(both, { now: 1, random: [0, 0.5] }, (value) => value === 1.5)).verdict, 'violated')
  assert.equal((await handling(now, {}, { timing: synchronous({ delta: 2, skew: 0 }) })).verdict, 'violated')
})

test('a source that was kept earlier is refused when a step calls it', async () => {
  const { now } = Date
  const { randomInt } = nodeCrypto
  const deps = { clock: performance.now.bind(performance) }
  class Stamp extends Date {}
  const kept = [() => randomInt(1), () => deps.clock() > 0, () => new Stamp().getTime() > 0]
  for (const read of kept) await assert.rejects(storing(read), /was kept in a variable/, String(read))
  await assert.rejects(handling(now), /Date\.now was kept in a variable/)
  assert.equal((await storing((before) => (before ? deps.clock() : new Stamp(0).getTime()))).verdict, 'holds')
})

test('values of Temporal are data, and traces show them', async () => {
  const next = (day: Any) => day?.add({ days: 1 }) ?? Temporal.PlainDate.from('2024-02-28')
  const report = await storing(next, {}, (day) => day?.month === 3, 3)
  assert.match(String(report), /PlainDate\("2024-03-01"\)/)
  const spans = [{ seconds: 1 }, { milliseconds: 1000 }]
  const swapped = (span: Any) => Temporal.Duration.from(spans[span?.seconds ?? 0])
  assert.match(String(await storing(swapped, {}, (span) => span?.seconds === 0, 2)), /Duration\(milliseconds: 1,?000\)/)
  assert.equal(agree([next(null), next(null)]), true)
  assert.equal(agree([next(null), next(next(null))]), false)
})

test('values of Temporal travel in messages, and change the state of a service', async () => {
  const at = (time: number) => Temporal.Instant.fromEpochMilliseconds(time)
  const db = service(
    { until: at(0) },
    { renew: (state, until: Any) => void (state.until = until), read: (s) => s.until },
  )
  const api = fromAsync(
    { db },
    async ({ db }) => {
      await db.renew(at(5))
      return (await db.read()).epochMilliseconds
    },
    { atStart: true },
  )
  const report = await check(
    protocol({
      name: 'Renewal',
      nodes: { db: { machine: db }, api: { machine: api } },
      properties: ({ always }) => ({ old: always(({ api }) => api[0].context.result !== 5) }),
    }),
  )
  assert.match(String(report), /renew\(Instant\("1970-01-01T00:00:00\.005Z"\)\)/)
})
