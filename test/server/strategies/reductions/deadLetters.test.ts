/** Checks in which messages pile up at a node that has crashed for good. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMachine } from 'xstate'
import { protocol, readClock, reply, send, synchronous } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../../server/common/report/report.js'
import { loopTexts } from '../../../../server/common/wording/trace/traceTexts.js'
import { unknownSummaries } from '../../../../server/common/wording/unknown/summary.js'
import { check } from '../../../../server/engine/checker/check.js'
import { checkAt, randomSearches } from '../../engine/checker/withThresholds.js'

type View = { readonly client: readonly { matches(state: string): boolean }[] }

const client = createMachine({
  initial: 'asking',
  states: {
    asking: {
      entry: [send('server1', { type: 'ask' }), send('server2', { type: 'ask' })],
      after: { 50: { target: 'asking', reenter: true } },
      on: { ok: 'done' },
    },
    done: { entry: send('server1', { type: 'beat' }), after: { 50: { target: 'done', reenter: true } } },
  },
})
const server = createMachine({ on: { ask: { actions: reply({ type: 'ok' }) } } })

const asking = (crashes: number) =>
  protocol({
    name: 'asking',
    nodes: { client: { machine: client }, server: { machine: server, count: 2 } },
    timing: synchronous({ delta: 10 }),
    faults: { crash: { max: crashes, nodes: ['server'], restart: false } },
    properties: ({ eventually }) => ({ answered: eventually(({ client }) => client[0]!.matches('done')) }),
  })
const small = { threads: 1, states: 20_000 }
/** A run would find a trap's violation before the search without dead letters could miss it. */
const withoutRuns = { first: 2, waitsForProvers: 4, idle: [...randomSearches, 'mishaps'] }

test('a retry against crashed servers is a loop, although its messages pile up', async () => {
  const { verdict, trace } = (await check(asking(2), small)).properties.answered
  assert.equal(verdict, 'violated')
  assert.equal(trace!.steps.slice(trace!.loop).flatMap(({ sent }) => sent).length, 2)
  assert.equal(loopTexts(trace!)!.ends, 'and again, with more undeliverable messages')
})

test('a goal holds, although heartbeats pile up at a crashed server', async () => {
  assert.equal((await check(asking(1), small)).verdict, 'holds')
})

const isDone = ({ client }: View) => client[0].matches('done')
const safety = asking(1).with({
  properties: ({ always, eventually, noDeadlock, step, reachable }) => ({
    oneIsUp: always(({ server }) => server.some(({ up }) => up)),
    staysDone: step((before, after) => !isDone(before) || isDone(after)),
    goesOn: noDeadlock(),
    answered: eventually(isDone),
    bothDown: reachable(({ server }) => server.every(({ up }) => !up)),
  }),
})
const verdictsIn = ({ properties }: CheckReport) => Object.values(properties).map(({ verdict }) => verdict)

const worlds = {
  'a timing': {},
  'a capacity': { capacity: { server: { queue: 4 } } },
  'strong fairness under fifo': { network: { order: 'fifo' }, fairness: { deliveries: 'strong' } },
} as const

for (const [name, world] of Object.entries(worlds))
  test(`dead letters keep no kind of property undecided, with ${name}`, async () => {
    const report = await check(safety.with(world), { threads: 1, states: 100_000 })
    assert.deepEqual(verdictsIn(report), ['holds', 'holds', 'holds', 'holds', 'violated'])
    assert.deepEqual([report.limits, report.statistics.complete], [[], true])
  })

test('dead letters may differ in their times, and the verdict is confirmed between the ticks', async () => {
  const beating = createMachine({
    initial: 'beating',
    states: {
      beating: {
        entry: send('server1', () => ({ type: 'beat', at: readClock() })),
        after: { 100: { target: 'beating', reenter: true } },
      },
    },
  })
  const verdictWith = async (isOdd: (age: number) => boolean) => {
    const timing = createMachine({
      initial: 'calm',
      states: {
        calm: { on: { beat: { guard: ({ event }) => isOdd(readClock() - event.at), target: 'odd' } } },
        odd: {},
      },
    })
    const stamped = protocol({
      name: 'stamped',
      nodes: { client: { machine: beating }, server: { machine: timing } },
      timing: synchronous({ delta: 50, skew: 0 }),
      faults: { crash: { max: 1, nodes: ['server'], restart: false } },
      properties: ({ always }) => ({ calm: always(({ server }) => !server[0]!.matches('odd')) }),
    })
    return (await check(stamped, small)).properties.calm
  }
  const { verdict, text } = await verdictWith((age) => age > 50)
  assert.equal(verdict, 'holds')
  assert.match(text, /probed/)
  assert.equal((await verdictWith((age) => age > 0 && age < 50)).verdict, 'violated')
})

test('an invariant that reads dead letters is violated by them, and the others still hold', async () => {
  const reading = asking(1).with({
    properties: ({ always }) => ({
      few: always(({ messages }) => messages.length < 12),
      oneIsUp: always(({ server }) => server.some(({ up }) => up)),
    }),
  })
  const report = await checkAt({ first: 2 }, reading as never, { ...small, expect: { few: 'violated' } })
  assert.deepEqual(verdictsIn(report), ['violated', 'holds'])
})

test('a `step` property sees the loss of a dead letter', async () => {
  const waits = Array.from({ length: 30 }, (_, at) => [`s${at}`, { after: { 50: `s${at + 1}` } }])
  const late = createMachine({
    entry: Array.from({ length: 8 }, () => send('server1', { type: 'beat' })),
    initial: 's0',
    states: { ...Object.fromEntries(waits), s30: { type: 'final' } },
  })
  const losing = protocol({
    name: 'losing',
    nodes: { client: { machine: late }, server: { machine: server } },
    timing: synchronous({ delta: 50 }),
    faults: { crash: { max: 1, nodes: ['server'], restart: false, losesMessages: true } },
    properties: ({ step }) => ({
      keeps: step(({ client }, _, { type }) => !client[0]!.matches('s30') || type !== 'lose'),
      keepsBeats: step(
        ({ client }, _, action) => !client[0]!.matches('s30') || action.type !== 'lose' || action.to !== 'server1',
      ),
    }),
  })
  assert.deepEqual(verdictsIn(await checkAt(withoutRuns, losing as never, small)), ['violated', 'violated'])
})

test('a verdict without dead letters is confirmed for timers that tie', async () => {
  const tying = createMachine({
    initial: 'asking',
    entry: send('server1', { type: 'ask' }),
    after: { 50: { target: '.done' } },
    states: {
      asking: { on: { ok: 'resting' } },
      resting: { after: { 40: 'done' } },
      done: { entry: send('server1', { type: 'beat' }), after: { 50: { target: 'done', reenter: true } } },
    },
  })
  const { verdict, text } = (await check(asking(1).with({ nodes: { client: { machine: tying } } }), small)).properties
    .answered
  assert.equal(verdict, 'holds')
  assert.match(text, /The order of timers that are due in the same tick makes no difference/)
})

test('dead letters are dropped after the steps of `from`, too', async () => {
  const { verdict, trace } = (await check(asking(2), { ...small, from: [{ crash: 'server2' }] })).properties.answered
  assert.equal(verdict, 'violated')
  assert.ok(trace!.given === 1 && trace!.loop! < trace!.steps.length)
})

test('a property that reads dead letters gets no verdict without them, and the advice names their receiver', async () => {
  const reading = asking(1).with({
    properties: ({ infinitelyOften }) => ({ few: infinitelyOften(({ messages }) => messages.length < 1000) }),
  })
  const report = await check(reading, { threads: 1, states: 3000 })
  assert.equal(report.verdict, 'unknown')
  const [{ cause, step }] = unknownSummaries(report)
  assert.match(cause, /server1, which has crashed and never restarts/)
  // With `losesMessages` they only may be lost, and so still pile up.
  assert.match(step, /To accept this in CI/)
})

test('a message to a node that may still join is no dead letter', async () => {
  const waits = Array.from({ length: 40 }, (_, at) => [`s${at}`, { after: { 10: `s${at + 1}` } }])
  const greeter = createMachine({
    entry: Array.from({ length: 8 }, () => send('guest1', { type: 'hello' })),
    initial: 's0',
    states: { ...Object.fromEntries(waits), s40: {} },
  })
  const guest = createMachine({
    initial: 'idle',
    states: { idle: { on: { hello: 'stuck' } }, stuck: {} },
  })
  const joining = protocol({
    name: 'joining',
    nodes: { greeter: { machine: greeter }, guest: { machine: guest } },
    timing: synchronous({ delta: 10 }),
    faults: { crash: { max: 1, nodes: ['guest'], restart: false } },
    network: { unhandled: 'keep' },
    membership: { join: { max: 1 }, leave: { max: 1, nodes: ['guest'] } },
    properties: ({ leadsTo }) => ({
      free: leadsTo(
        ({ guest }) => guest[0].present && !guest[0].up,
        ({ greeter, guest }) => greeter[0].matches('s40') && !guest[0].matches('stuck'),
      ),
    }),
  })
  assert.equal((await checkAt(withoutRuns, joining as never, small)).verdict, 'violated')
})
