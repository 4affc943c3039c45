import assert from 'node:assert/strict'
import { EventEmitter, on } from 'node:events'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { assign, createMachine } from 'xstate'
import { check, protocol, simulate } from '../../../../../server/api.js'
import { flush, queues, sent, Tracker, trackLater } from './queues.js'

type Code = (n: number) => unknown
const nothing: Code = () => false

/** A guard that returns a truthy value refuses the payment. */
function shop({ guard = nothing, start = nothing, delay = nothing, property = nothing }: Record<string, Code>) {
  const machine = createMachine(
    {
      context: () => ({ n: start(0) ? 1 : 0 }),
      after: { wait: {} },
      on: {
        pay: { guard: ({ context }) => !guard(context.n), actions: assign({ n: ({ context }) => context.n + 1 }) },
      },
    },
    { delays: { wait: () => (delay(0) ? 1 : 2) } },
  )
  return protocol({
    name: 'Shop',
    nodes: { shop: { machine, durable: ['n'] } },
    inputs: { shop: [{ event: { type: 'pay' }, max: 3 }] },
    properties: ({ always }) => ({ few: always(({ shop }) => !property(0) && shop[0].context.n <= 3) }),
  })
}

async function sentDuring(work: () => Promise<unknown>, send = flush): Promise<unknown[]> {
  const timer = setInterval(send, 1)
  await work().finally(() => clearInterval(timer))
  await setImmediate()
  send()
  return sent.splice(0)
}

for (const [name, track] of Object.entries(queues)) {
  test(`a check and a simulation leave nothing in ${name}, and keep what the application has put there`, async () => {
    const code = () => track('model')
    // A property is refused if it may read what it writes, as a method of a client may.
    const property = name === 'private fields' ? nothing : code
    const model = () => shop({ guard: code, start: code, delay: code, property })
    const expected = await sentDuring(async () => track('real'))
    const work = async () => {
      track('real')
      assert.equal((await check(model())).verdict, 'holds')
      await simulate(model(), { runs: 2, threads: 1 })
    }
    assert.deepEqual(await sentDuring(work), expected)
  })
}

test('what a helper writes after an await is taken back', async () => {
  assert.deepEqual(await sentDuring(() => check(shop({ guard: () => void trackLater('model') }))), [])
})

test('a client that the program itself has made is left as it was', async () => {
  const tracker = new Tracker()
  const work = () => check(shop({ guard: () => tracker.track('model') }))
  assert.deepEqual(await sentDuring(work, () => tracker.flush()), [])
})

test('a list of the program is left as it was if a timer reads it, and otherwise collects what the check sees', async () => {
  const outbox: number[] = []
  const seen = new Set<number>()
  const timer = setInterval(() => sent.push(...outbox.splice(0)), 1)
  const guard = (n: number) => {
    outbox.push(n)
    seen.add(n)
  }
  await check(shop({ guard })).finally(() => clearInterval(timer))
  assert.deepEqual([sent, outbox, seen.has(2)], [[], [], true])
})

test('code that can wake a waiting loop is refused before it runs', async () => {
  const woken: unknown[] = []
  let resolve = (_: number) => {}
  void new Promise<number>((wake) => (resolve = wake)).then((n) => woken.push(n))
  const bus = new EventEmitter()
  void on(bus, 'paid')
    .next()
    .then((event) => woken.push(event))
  for (const code of [(n: number) => resolve(n), () => !bus.emit('paid')])
    for (const place of ['guard', 'start', 'property'])
      await assert.rejects(check(shop({ [place]: code })), /can settle a promise/)
  assert.deepEqual(woken, [])
})

test('code may hold an error', async () => {
  const error = new RangeError('too many')
  const guard = (n: number) => n < error.message.length && Object(error) === error
  assert.equal((await check(shop({ guard }))).verdict, (await check(shop({ guard: () => true }))).verdict)
})

test('the cache of a pure function keeps the check mark, and one with an incomplete key loses it', async () => {
  const verdictWith = async (keyOf: (n: number) => number) => {
    const squares = new Map<number, number>()
    const guard = (n: number) => {
      if (!squares.has(keyOf(n))) squares.set(keyOf(n), n * n)
      return squares.get(keyOf(n)) === 4
    }
    const { verdict, untested = [] } = (await check(shop({ guard }))).properties.few
    return [verdict, untested.some(({ kind }) => kind === 'sharedVariable')]
  }
  assert.deepEqual(await verdictWith((n) => n), ['holds', false])
  assert.deepEqual(await verdictWith(() => 0), ['unknown', true])
})

test('a verdict is unknown if a later step writes what an earlier step or a property reads', async () => {
  const flags = new Set<string>()
  const guard = (n: number) => (n === 2 ? !flags.add('closed') : n === 0 && flags.has('closed'))
  assert.equal((await check(shop({ guard }))).verdict, 'unknown')
  const log: number[] = []
  const judged = shop({ guard: (n) => void log.push(n), property: () => log.length > 1000 })
  assert.equal((await check(judged)).verdict, 'unknown')
})
