/** Crashes in the middle of a step, which make a broadcast unreliable. */
import assert from 'node:assert/strict'
import { assign, createMachine, emit, setup } from 'xstate'
import {
  broadcast,
  exponential,
  type Message,
  type NodeInput,
  protocol,
  reply,
  send,
  synchronous,
  type Timing,
} from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { frontier } from '../../../../../server/features/frontier/frontier.js'
import { replay } from '../../../../../server/tools/replay/replayRun.js'
import { simulate } from '../../../../../server/tools/simulator/simulate.js'
import { longTest, test } from '../../../../effort.js'

const input = {} as NodeInput

/** Sends news to all hearers at its start. */
const speaker = setup({ types: { context: {} as { peers: readonly string[] }, input } }).createMachine({
  context: ({ input }) => ({ peers: input.nodes.hearer! }),
  entry: [broadcast({ type: 'news' }), emit({ type: 'told' })],
})
const hearer = setup({ types: { events: {} as Message<{ type: 'news' }> } }).createMachine({
  initial: 'unaware',
  states: { unaware: { on: { news: 'aware' } }, aware: {} },
})

const telling = (midStep: boolean, timing?: Timing) =>
  protocol({
    name: 'telling everybody',
    nodes: { speaker: { machine: speaker }, hearer: { machine: hearer, count: 3 } },
    faults: { crash: { max: 1, nodes: ['speaker'], restart: false, midStep, losesMessages: false } },
    ...(timing && { timing }),
    properties: ({ quiescent, reachable }) => ({
      'all hear it, or none': quiescent(
        ({ hearer }) => new Set(hearer.map((node) => node.matches('aware'))).size === 1,
      ),
      'all hear it': reachable(({ hearer }) => hearer.every((node) => node.matches('aware'))),
    }),
  })

test('who tells everybody at once is a reliable broadcast only if nobody crashes in the middle of it', async () => {
  const whole = await check(telling(false))
  assert.deepEqual(
    [whole.properties['all hear it, or none'].verdict, whole.properties['all hear it'].verdict],
    ['holds', 'holds'],
  )
  assert.ok(whole.assumptions.some((text) => text.includes('a crash comes only between steps')))
  const broken = await check(telling(true), { expect: { 'all hear it, or none': 'violated' } })
  const { verdict, trace } = broken.properties['all hear it, or none']
  assert.equal(verdict, 'violated')
  assert.equal(broken.properties['all hear it'].verdict, 'holds')
  assert.ok(
    broken.assumptions.includes(
      'a crash may come in the middle of a step: before any of its messages, and between its saves of durable keys',
    ),
  )
  assert.deepEqual(
    trace!.steps.map(({ text }) => text),
    ['speaker1 sends news to hearer1', 'hearer1 receives news from speaker1', 'speaker1 crashes'],
  )
})

test('a step emits before its first message leaves', async () => {
  const first = createMachine({
    on: { go: { actions: [send('second1', { type: 'm' }), send('third1', { type: 'm' }), emit({ type: 'x' })] } },
  })
  const second = createMachine({ on: { m: { actions: emit({ type: 'y' }) } } })
  const order = createMachine({
    initial: 'none',
    states: { none: { on: { x: 'right', y: 'wrong' } }, right: {}, wrong: { tags: 'violation' } },
  })
  const { properties } = await check(
    protocol({
      name: 'chain',
      nodes: { first: { machine: first }, second: { machine: second }, third: { machine: createMachine({}) } },
      inputs: { first: [{ event: { type: 'go' }, max: 1 }] },
      faults: { crash: { max: 1, midStep: true } },
      properties: ({ causally, monitor }) => ({
        unrelated: causally((earlier, later) => !(earlier.type === 'x' && later.type === 'y')),
        'x is first': monitor(order),
      }),
    }),
  )
  assert.deepEqual([properties.unrelated.verdict, properties['x is first'].verdict], ['violated', 'holds'])
})

test('properties do not see the middle of a step', async () => {
  const asker = createMachine({
    initial: 'idle',
    states: {
      idle: { on: { go: 'asked' } },
      asked: { entry: ['a', 'b', 'a'].map((type) => send('deaf1', { type })) },
    },
  })
  for (const [network, sent] of [
    [{}, 3],
    [{ order: 'fifo' }, 3],
    [{ duplication: 'unbounded' }, 2],
  ] as const) {
    const asking = protocol({
      name: 'asking',
      nodes: { asker: { machine: asker }, deaf: { machine: createMachine({}) } },
      network: { ...network, unhandled: 'keep' },
      inputs: { asker: [{ event: { type: 'go' }, max: 1 }] },
      faults: { crash: { max: 1, nodes: ['asker'], restart: false, midStep: true } },
      properties: ({ always, step }) => ({
        'all are in flight': always(
          ({ asker: [node] }) => node.matches('asked'),
          ({ messages }) => messages.length === sent,
        ),
        'in order': always(
          ({ asker: [node] }) => node.matches('asked') && 'order' in network,
          ({ messages }) => messages.map(({ message }) => message.type).join('') === 'aba',
        ),
        'no timer fires': step((_before, _after, action) => action.type !== 'timer'),
      }),
    })
    assert.equal((await check(asking)).verdict, 'holds', JSON.stringify(network))
  }
})

test('a run with such a crash can be replayed, and its least budget is one crash', async () => {
  const subject = telling(true)
  const steps = [{ timer: 'message 1 of 3', at: 'speaker1' }, { crash: 'speaker1' }, { deliver: 'news', to: 'hearer1' }]
  const { verdict } = (await replay(subject, steps)).properties['all hear it, or none']
  assert.equal(verdict, 'violated')
  const { properties } = await frontier(subject, { upTo: { crash: 2 }, only: ['all hear it, or none'] })
  assert.deepEqual(
    properties['all hear it, or none'].minimal.map(({ budgets }) => budgets.crash),
    [1],
  )
})

test('with a clock no time passes in the middle of a step', async () => {
  const timing = { kind: 'synchronous', delta: 10 } as const
  const { trace } = (await check(telling(true, timing))).properties['all hear it, or none']
  assert.ok(trace!.steps.some(({ action }) => action.type === 'crash'))
  const calm = telling(true, timing).with({ faults: { crash: { max: 0 } } })
  assert.equal((await check(calm)).properties['all hear it, or none'].verdict, 'holds')
})

test('what a step changes survives a crash before its first message', async () => {
  const voter = setup({
    types: { context: {} as { voted: boolean }, events: {} as Message<{ type: 'ask' }> },
  }).createMachine({
    context: { voted: false },
    on: { ask: { actions: [assign({ voted: true }), reply({ type: 'vote' })] } },
  })
  const asker = setup({ types: { events: {} as Message<{ type: 'vote' }> } }).createMachine({
    initial: 'asking',
    states: {
      asking: { on: { vote: 'elected' } },
      elected: {},
    },
  })
  const vote = protocol({
    name: 'vote',
    nodes: { asker: { machine: asker }, voter: { machine: voter, durable: ['voted'] } },
    faults: {
      crash: { max: 1, nodes: ['voter'], midStep: true },
      byzantine: { nodes: ['asker'], messages: [{ type: 'ask' }], max: 1 },
    },
    properties: ({ always, reachable }) => ({
      'a vote is remembered': always(
        ({ voter: [node], messages }) => node.context.voted || !messages.some(({ message }) => message.type === 'vote'),
      ),
      'it is remembered and never sent': reachable(({ voter: [node] }) => !node.up && node.context.voted),
    }),
  })
  const { properties } = await check(vote as never)
  assert.deepEqual(
    Object.values(properties).map(({ verdict }) => verdict),
    ['holds', 'holds'],
  )
})

test('a run with a crash before the first message can be replayed', async () => {
  const subject = telling(true).with({
    properties: ({ quiescent }) => ({ heard: quiescent(({ hearer: [node] }) => node.matches('aware')) }),
  })
  assert.equal((await replay(subject, [{ crash: 'speaker1' }])).properties.heard.verdict, 'violated')
})

test('a log that tells of whole steps is followed as such', async () => {
  const steps = [{ deliver: 'news', to: 'hearer1' }, { deliver: 'news', to: 'hearer3' }, { crash: 'speaker1' }]
  const { verdict } = await replay(telling(true), steps)
  assert.equal(verdict, 'holds')
})

const symmetry = { reductions: { symmetry: true } } as const

test('symmetry proves what holds in any order of sending, and finds runs in the declared order', async () => {
  const subject = telling(true).with({
    nodes: { hearer: { count: 5 } },
    properties: ({ always, quiescent }) => ({
      few: always(({ messages }) => messages.length <= 5),
      alike: quiescent(({ hearer }) => new Set(hearer.map((node) => node.matches('aware'))).size === 1),
    }),
  })
  const [full, reduced] = [await check(subject), await check(subject, symmetry)]
  assert.deepEqual([full.statistics.distinct, reduced.statistics.distinct], [126, 42])
  assert.equal(reduced.properties.few.verdict, 'holds')
  assert.deepEqual(reduced.properties.alike.trace!.steps, full.properties.alike.trace!.steps)
  await assert.rejects(
    check(telling(true, synchronous({ delta: 10 })), symmetry),
    /speaker1 sends to hearer1, then hearer2, then hearer3, and with `faults.crash.midStep`/,
  )
})

test('symmetry reports no run that needs another order of sending', async () => {
  const machine = createMachine({ on: { go: { actions: broadcast({ type: 'news' }, { to: ['log', 'hearer'] }) } } })
  const subject = protocol({
    name: 'the log comes first',
    nodes: { speaker: { machine }, log: { machine: hearer }, hearer: { machine: hearer, count: 2 } },
    inputs: { speaker: [{ event: { type: 'go' }, max: 1 }] },
    faults: { crash: { max: 1, nodes: ['speaker'], midStep: true, losesMessages: false } },
    properties: ({ quiescent }) => ({
      logged: quiescent(({ log, hearer }) => log[0].matches('aware') || !hearer.some((node) => node.matches('aware'))),
    }),
  })
  assert.equal((await check(subject, symmetry)).verdict, 'holds')
})

/** The speaker tells its news after 10 ms. Nobody may be left out. */
const later = protocol({
  name: 'telling later',
  nodes: {
    speaker: { machine: createMachine({ after: { 10: { actions: broadcast({ type: 'news' }, { to: 'hearer' }) } } }) },
    hearer: { machine: hearer, count: 3 },
  },
  faults: { crash: { max: 1, nodes: ['speaker'], midStep: true } },
  properties: ({ always }) => ({
    alike: always(
      ({ hearer, messages }) => messages.length > 0 || new Set(hearer.map(({ value }) => value)).size === 1,
    ),
  }),
})

test('a timeline crashes a node after some of its messages', async () => {
  const crashing = (afterSends: number) => ({
    timeline: [{ at: 0, fault: 'crash', node: 'speaker1', afterSends } as const],
  })
  const judgements: string[] = []
  for (const sends of [0, 1, 2, 3]) judgements.push((await simulate(later, crashing(sends))).properties.alike.judgement)
  assert.deepEqual(judgements, ['not violated', 'violated', 'violated', 'not violated'])
  await assert.rejects(async () => simulate(telling(false), crashing(1)), /Declare `faults.crash` with `midStep: true`/)
})

longTest('random crashes fall into steps, and their timeline repeats them', async () => {
  const chaos = { crash: { every: exponential(10), nodes: ['speaker'] } } as const
  const options = { duration: 100, threads: 1, shortest: 0 }
  const whole = later.with({ faults: { crash: { midStep: false } } })
  assert.equal((await simulate(whole, { ...options, chaos, runs: 50 })).properties.alike.judgement, 'not violated')
  const [{ seed, trace }] = (await simulate(later, { ...options, chaos, runs: 50 })).properties.alike.causes
  assert.deepEqual(
    trace!.steps.slice(1).map(({ text }) => text),
    ['speaker1 sends news to hearer1', 'speaker1 crashes', 'hearer1 receives news from speaker1'],
  )
  const { timeline } = (await simulate(later, { ...options, chaos, seed })).run
  assert.equal((await simulate(later, { ...options, timeline, seed })).properties.alike.judgement, 'violated')
})
