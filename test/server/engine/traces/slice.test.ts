/** One slice decides which code a counterexample lists, and which of its steps it draws. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { assign, createMachine, enqueueActions } from 'xstate'
import { check, type Protocol, protocol, reply, send, simulate, synchronous } from '../../../../server/api.js'
import { messagesOf } from '../../../../server/common/report/trace/actions.js'
import { isShown } from '../../../../server/common/report/trace/shownSteps.js'
import type { Trace, TraceStep } from '../../../../server/common/report/trace/trace.js'
import { rowsOf } from '../../../../server/common/text/traceRows.js'
import { effort, scaledTest, test } from '../../../effort.js'
import { assertRules } from '../../../oracles/laws/support/rules.js'
import { seedOr } from '../../../seeded.js'

// biome-ignore lint/suspicious/noExplicitAny: these machines are put together from parts
type Loose = any
type Given = { context: Loose; event: Loose; enqueue: Loose }

const machineOf = (config: object) => ({ machine: createMachine(config as never) })
const protocolOf = (declared: object) => protocol({ name: 'Slice', ...declared } as never) as Protocol

const checked = async (declared: object): Promise<Trace> =>
  (await check(protocolOf(declared), { threads: 1 })).properties.right.trace!

const simulated = async (declared: object, options: object): Promise<Trace> =>
  (await simulate(protocolOf(declared), { runs: 1, threads: 1, network: { latency: 5 }, ...options } as never))
    .properties.right.causes[0].trace!

const stepsThat = ({ steps }: Trace, fits: (step: TraceStep) => unknown): number[] =>
  steps.flatMap((step, index) => (fits(step) ? index + 1 : []))
const taking = (trace: Trace, transition: RegExp) =>
  stepsThat(trace, ({ transitions }) => transition.test(`${transitions}`))
const listedAt = ({ conditions = [] }: Trace, step: number) => conditions.filter((each) => each.step === step)
const textAt = (trace: Trace, step: number): string => `${listedAt(trace, step).map(({ text }) => text)}`
const allText = ({ conditions = [] }: Trace): string => `${conditions.map(({ text }) => text)}`

function assertListedAndDrawn(trace: Trace, steps: readonly number[], count: number): void {
  assertRules(trace)
  assert.equal(steps.length, count)
  for (const step of steps) assert.ok(listedAt(trace, step).length > 0, `step ${step} is not listed`)
  for (const { step } of trace.conditions!) assert.ok(isShown(trace, step), `step ${step} is folded`)
}

const every = (ms: number, actions: unknown) => ({
  initial: 'idle',
  states: { idle: { after: { [ms]: { actions, target: 'idle', reenter: true } } } },
})

test('lost pings are folded, and the steps that make both leaders are drawn', async () => {
  const nodeThatWaits = (ms: number) =>
    machineOf({
      type: 'parallel',
      states: {
        link: every(1000, send('registry1', { type: 'ping' })),
        role: {
          initial: 'hearing',
          states: {
            hearing: { after: { 8000: 'deaf' }, on: { pong: { target: 'hearing', reenter: true } } },
            deaf: { on: { pong: 'waiting' } },
            waiting: { after: { [ms]: 'asking' } },
            asking: { entry: send('registry1', { type: 'ask' }), on: { granted: 'leading' } },
            leading: { tags: 'leader' },
          },
        },
      },
    })
  const registry = machineOf({
    on: { ping: { actions: reply({ type: 'pong' }) }, ask: { actions: reply({ type: 'granted' }) } },
  })
  const trace = await checked({
    nodes: { registry, early: nodeThatWaits(2000), late: nodeThatWaits(5000) },
    network: { order: 'fifo' },
    timing: synchronous({ delta: 500 }),
    faults: { crash: { max: 1, nodes: ['registry'] } },
    properties: ({ always }: Loose) => ({
      right: always(({ early, late }: Loose) => !early[0].hasTag('leader') || !late[0].hasTag('leader')),
    }),
  })
  assertListedAndDrawn(trace, taking(trace, /→ role.leading/), 2)
  const losses = stepsThat(trace, ({ action }) => action.type === 'lose')
  assert.ok(losses.length > 6 && losses.filter((step) => isShown(trace, step)).length <= 3)
  for (const { first, last, folded } of rowsOf(trace, false)) {
    const types = trace.steps
      .slice(first - 1, last)
      .map(({ action }) => messagesOf(trace).get(Object(action).message)?.type)
    if (folded?.includes('rounds') && types.includes('ask')) assert.match(folded, /ask|\+ \d+ step/)
  }
})

/** The holder stops renewing its lease but goes on leading. A bystander counts the renewals. */
const leasing = (renewals: number, ttl: number) => ({
  nodes: {
    holder: machineOf({
      context: { left: renewals },
      ...every(
        20,
        enqueueActions((({ context, enqueue }: Given) => {
          enqueue(send('bystander1', { type: 'beat' }))
          if (context.left === 0) return
          enqueue.assign({ left: context.left - 1 })
          enqueue(send('store1', { type: 'renew' }))
        }) as never),
      ),
    }),
    store: machineOf({
      initial: 'held',
      states: {
        held: { after: { [ttl]: 'free' }, on: { renew: { target: 'held', reenter: true } } },
        free: { after: { 100: { actions: send('rival1', { type: 'granted' }) } } },
      },
    }),
    rival: machineOf({ initial: 'waiting', states: { waiting: { on: { granted: 'leading' } }, leading: {} } }),
    bystander: machineOf({
      context: { isOdd: false },
      on: { beat: { actions: assign(({ context }: Loose) => ({ isOdd: context.isOdd === false })) } },
    }),
  },
  timing: synchronous({ delta: 10, tick: 10 }),
  properties: ({ always }: Loose) => ({ right: always(({ rival }: Loose) => !rival[0].matches('leading')) }),
})

scaledTest('the expiry of a lease and its last renewal are listed and drawn, and a bystander is neither', async () => {
  const property = fc.property(
    fc.integer({ min: 4, max: 12 }),
    fc.constantFrom(60, 100, 200),
    async (renewals, ttl) => {
      const declared = leasing(renewals, ttl)
      for (const trace of [await checked(declared), await simulated(declared, { duration: 1000 })]) {
        assertListedAndDrawn(trace, [...taking(trace, /held on renew/).slice(-1), ...taking(trace, /→ free/)], 2)
        assert.doesNotMatch(allText(trace), /isOdd/)
        assert.ok(rowsOf(trace, false).length <= 28)
      }
    },
  )
  await fc.assert(property, { numRuns: effort(1, 20), seed: seedOr(20270110) })
})

test('each write that changes what the property reads is listed', async () => {
  const write = assign({
    last: ({ event }: Loose) => event.token,
    newest: ({ context, event }: Loose) => Math.max(context.newest, event.token),
  })
  const trace = await checked({
    nodes: {
      client: machineOf({ entry: [2, 1].map((token) => send('store1', { type: 'write', token })) }),
      store: machineOf({
        context: { last: 0, newest: 0, count: 0 },
        on: { write: { actions: [write, assign({ count: ({ context }) => context.count + 1 })] } },
      }),
    },
    properties: ({ always }: Loose) => ({
      right: always(({ store: [{ context }] }: Loose) => context.last === context.newest),
    }),
  })
  assert.match(textAt(trace, 1), /sets `last` to 2 .*sets `newest` to 2/)
  assert.match(textAt(trace, 2), /sets `last` to 1 \(`event.token`\)/)
  assert.doesNotMatch(allText(trace), /count/)
})

test('the line that computes a deciding payload is listed, but not one that decides nothing', async () => {
  const trace = await checked({
    nodes: {
      copier: machineOf({
        context: { read: 3, written: 1 },
        initial: 'copying',
        states: {
          copying: { after: { 10: 'saved' } },
          saved: {
            entry: send('store1', ({ context }: Loose) => ({
              type: 'save',
              item: context.read,
              note: context.written,
            })),
          },
        },
      }),
      store: machineOf({
        context: { checkpoint: 0 },
        on: { save: { actions: assign({ checkpoint: ({ event }) => event.item }) } },
      }),
    },
    properties: ({ always }: Loose) => ({ right: always(({ store }: Loose) => store[0].context.checkpoint <= 1) }),
  })
  assert.equal(textAt(trace, 1), 'sends `save` with `item` 3 (`context.read`)')
})

test('the lines that compute a deciding variable are listed, but not those of another one', async () => {
  const count = enqueueActions((({ context, enqueue }: Given) => {
    const half = context.size / 2
    const spare = context.size + 1
    const quorum = Math.floor(half)
    enqueue.assign({ spare })
    if (context.votes >= quorum) enqueue.assign({ hasWon: true })
  }) as never)
  const trace = await checked({
    nodes: { server: machineOf({ context: { size: 3, votes: 1, hasWon: false }, after: { 10: { actions: count } } }) },
    properties: ({ always }: Loose) => ({ right: always(({ server }: Loose) => !server[0].context.hasWon) }),
  })
  assert.match(textAt(trace, 1), /^`half` is 1.5 \(`context.size \/ 2`\),`quorum` is 1 .*sets `hasWon` to true$/)
  assert.doesNotMatch(allText(trace), /spare/)
})

test('the code that a restart runs is listed', async () => {
  const entry = assign({ boots: ({ context }: Loose) => context.boots + 1 })
  const trace = await checked({
    nodes: { server: { ...machineOf({ context: { boots: 0 }, entry }), durable: ['boots'] } },
    faults: { crash: { max: 1 } },
    properties: ({ always }: Loose) => ({ right: always(({ server }: Loose) => server[0].context.boots < 2) }),
  })
  assert.equal(textAt(trace, 2), 'sets `boots` to 2 (`context.boots + 1`)')
})

test('a simulated run lists the crash, and both commits of one task', async () => {
  const trace = await simulated(
    {
      nodes: {
        worker: machineOf({
          initial: 'working',
          states: {
            working: { after: { 40: 'committing' } },
            committing: { entry: send('output1', { type: 'commit', count: 2 }), on: { committed: 'done' } },
            done: {},
          },
        }),
        output: machineOf({
          context: { total: 0 },
          on: {
            commit: {
              actions: [
                assign({ total: ({ context, event }) => context.total + event.count }),
                reply({ type: 'committed' }),
              ],
            },
          },
        }),
      },
      faults: { crash: { max: 1, nodes: ['worker'] } },
      properties: ({ always }: Loose) => ({ right: always(({ output }: Loose) => output[0].context.total <= 2) }),
    },
    { duration: 1000, timeline: ({ at }: Loose) => [at(47).crash('worker1'), at(100).restart('worker1')] },
  )
  const crash = stepsThat(trace, ({ action }) => action.type === 'crash')
  assertListedAndDrawn(trace, [...crash, ...taking(trace, /on commit$/)], 3)
  assert.equal(textAt(trace, crash[0]), 'crashes')
})

/** The standby gives way to a replica that is ahead, in every round. */
const deferring = {
  nodes: {
    standby: machineOf({
      context: { lsn: 0 },
      initial: 'resting',
      states: {
        resting: { after: { 200: 'comparing' } },
        comparing: {
          entry: send('replica1', { type: 'probe' }),
          on: {
            position: [{ guard: ({ context, event }: Given) => event.lsn > context.lsn, target: 'resting' }, 'primary'],
          },
        },
        primary: {},
      },
    }),
    replica: machineOf({ on: { probe: { actions: reply({ type: 'position', lsn: 1 }) }, poll: {} } }),
    client: machineOf(every(20, send('replica1', { type: 'poll' }))),
  },
  timing: synchronous({ delta: 10, tick: 10 }),
  properties: ({ eventually }: Loose) => ({ right: eventually(({ standby }: Loose) => standby[0].matches('primary')) }),
}

test('the wrong decision of a loop is listed and drawn once, in a check and in a simulation', async () => {
  for (const trace of [await checked(deferring), await simulated(deferring, { duration: 3000, liveness: 3000 })]) {
    const decisions = taking(trace, /on position/).filter((step) => isShown(trace, step))
    assertListedAndDrawn(trace, decisions, 1)
    assert.match(textAt(trace, decisions[0]), /`event.lsn` \(1\) > `context.lsn` \(0\)/)
    assert.ok(rowsOf(trace, false).some(({ folded }) => folded?.includes('rounds of poll')))
  }
})

test('a stored stall with steps of its own still folds the others', async () => {
  const { shown: _, ...trace } = await simulated(deferring, { duration: 3000, liveness: 3000 })
  const rows = rowsOf({ ...trace, stall: { ...trace.stall!, shown: [1, 2] } }, false)
  assert.deepEqual(
    rows.map(({ folded }) => folded),
    [undefined, undefined, `${trace.steps.length - 2} steps not shown`],
  )
})
