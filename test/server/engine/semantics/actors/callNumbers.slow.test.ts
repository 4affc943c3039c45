import '../../../../../server/features/handlers/index.js'
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type AnyEventObject, type AnyStateMachine, assign, createMachine, fromPromise, setup } from 'xstate'
import { fromAsync, service } from '../../../../../protocols/library/index.js'
import { type Protocol, protocol, reply, send, synchronous } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { Walk } from '../../../../../server/tools/explorer/walk.js'
import { replay } from '../../../../../server/tools/replay/index.js'
import { longTest, test } from '../../../../effort.js'
import { stepsOf } from '../../../../oracles/laws/counterexamples.js'

const echo = createMachine({ on: { ask: { actions: reply(({ event }) => ({ type: 'told', turn: event.turn })) } } })

/** Keeps one request, and answers it at any later time. */
const slow = createMachine({
  context: { asked: undefined, turn: 0 },
  initial: 'idle',
  states: {
    idle: {
      on: {
        ask: {
          target: 'busy',
          actions: assign({ asked: ({ event }) => event.$call, turn: ({ event }) => event.turn }),
        },
      },
    },
    busy: {
      after: { 30: 'idle' },
      exit: send('poller1', ({ context }) => ({ type: 'told', turn: context.turn, $answers: context.asked })),
    },
  },
})

/** An answer with another turn is stale. */
const polling = (server: AnyStateMachine, timesOut = false, count = 1, extra = {}) =>
  protocol({
    name: 'Polling',
    nodes: {
      server: { machine: server },
      poller: {
        count,
        actors: { ask: { calls: 'server1' } },
        machine: setup({
          actors: { ask: fromPromise<{ turn: number }, object>(async () => ({ turn: 0 })) },
        }).createMachine({
          context: { turn: 0 },
          initial: 'asking',
          states: {
            asking: {
              invoke: {
                src: 'ask',
                input: ({ context }) => ({ ...context, ...extra }),
                onDone: [
                  { guard: ({ context, event }) => event.output.turn === context.turn, target: 'resting' },
                  { target: 'fooled' },
                ],
              },
              after: timesOut ? { 10: 'resting' } : {},
            },
            resting: { after: { 10: 'asking' }, exit: assign({ turn: ({ context }) => (context.turn + 1) % 3 }) },
            fooled: {},
          },
        }),
      },
    },
    properties: ({ always, stabilizes }) => ({
      fresh: always(({ poller }) => !poller.some((node) => node.matches('fooled'))),
      rests: stabilizes(({ poller }) => poller[0]!.matches('resting')),
    }),
  }) as unknown as Protocol

async function assertCloses(model: Protocol, options = {}): Promise<void> {
  const { properties, assumed } = await check(model, { states: 100_000, ...options })
  assert.equal(properties.fresh!.verdict, 'holds')
  assert.ok(assumed!.some(({ kind }) => kind === 'reusedCalls'))
  const trace = properties.rests?.trace
  if (!trace) return
  assert.equal(Walk.following(model, trace).taken, trace.steps.length)
  assert.notEqual((await replay(model, stepsOf(trace))).verdict, 'violated')
}

const faulty = { network: { loss: 'unbounded', duplication: { max: 1 } }, faults: { crash: { max: 1 } } } as const

test('a poller is finite, and its loop replays', () => assertCloses(polling(echo)))

longTest('a number that a message, a duplicate or a context carries is not used again', async () => {
  await assertCloses(polling(slow, true).with({ ...faulty, within: ({ messages }) => messages.length <= 1 }))
  await assertCloses(polling(echo, true).with({ network: faulty.network, timing: synchronous({ delta: 10 }) }))
  await assertCloses(polling(echo).with({ faults: { crash: { max: 2, midStep: true } } }))
})

longTest('numbers are reused with symmetry, and after a checkpoint', async () => {
  await assertCloses(polling(echo, false, 2), { only: ['fresh'], reductions: { symmetry: true } })
  const folder = mkdtempSync(join(tmpdir(), 'calls-'))
  try {
    const checkpoint = join(folder, 'checkpoint')
    const model = polling(echo)
    await check(model, { checkpoint, states: 20 })
    await assertCloses(model, { checkpoint })
  } finally {
    rmSync(folder, { recursive: true })
  }
})

test('code that computes with the numbers gets fresh ones', async () => {
  const counting = createMachine({
    on: { ask: { actions: reply(({ event }) => ({ type: 'told', turn: event.$call > 20 ? -1 : event.turn })) } },
  })
  assert.equal((await check(polling(counting))).properties.fresh!.verdict, 'violated')
})

test('code that has begun to compute with the numbers since the last check gets fresh ones', async () => {
  let turnOf = (event: AnyEventObject): number => event.turn
  const server = createMachine({
    on: { ask: { actions: reply(({ event }) => ({ type: 'told', turn: turnOf(event) })) } },
  })
  const model = polling(server)
  assert.equal((await check(model)).properties.fresh!.verdict, 'holds')
  turnOf = (event) => (event.$call > 100 ? -1 : event.turn)
  assert.equal((await check(model)).properties.fresh!.verdict, 'violated')
})

longTest('a handler that repeats is finite, with timeouts, loss and crashes', async () => {
  const db = service({ rows: 1 }, { count: (state) => state.rows })
  const poller = fromAsync({ db }, async ({ db }) => await db.count(), { repeatMs: 10, timeoutMs: 10 })
  const model = protocol({
    name: 'Async polling',
    nodes: { db: { machine: db }, poller: { machine: poller } },
    ...faulty,
    within: ({ messages }) => messages.length <= 2,
    properties: ({ always }) => ({ fresh: always(({ poller }) => poller[0]!.context.result !== 0) }),
  })
  await assertCloses(model as unknown as Protocol)
})

test('a report warns of an input that renames its call by accident', async () => {
  const { warnings } = await check(polling(echo, false, 1, { type: 'told' }))
  assert.match(warnings![0]!, /"ask" of poller is sent as "told", which server1 ignores/)
})

test('a long series of calls keeps its numbers, whether a budget or the server ends it', async () => {
  const pages = createMachine({
    context: { left: 20 },
    on: {
      ask: {
        guard: ({ context }) => context.left > 0,
        actions: [
          assign({ left: ({ context }) => context.left - 1 }),
          reply(({ event }) => ({ type: 'told', turn: event.turn })),
        ],
      },
    },
  })
  for (const model of [polling(pages), polling(echo).with({ timers: { 10: { max: 20 } } })]) {
    // The limit cuts the search after more than 16 calls, so it has to look for a loop.
    for (const states of [58, undefined]) {
      const { verdict, assumed } = await check(model, { only: ['fresh'], states })
      assert.equal(verdict, states ? 'unknown' : 'holds')
      assert.ok(!assumed!.some(({ kind }) => kind === 'reusedCalls'))
    }
  }
})
