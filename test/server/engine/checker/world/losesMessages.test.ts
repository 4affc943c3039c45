/** Crashes that lose the messages to their node. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine, setup } from 'xstate'
import { type Message, protocol, type RunStep, reply, send, synchronous } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { frontier } from '../../../../../server/features/frontier/frontier.js'
import { conforms } from '../../../../../server/features/logs/conforms.js'
import { tlaOf } from '../../../../../server/features/tla/module.js'
import { replay } from '../../../../../server/tools/replay/index.js'
import { simulate } from '../../../../../server/tools/simulator/simulate.js'

/** Refutes an accusation with a new incarnation, and counts from 1 again after a restart. */
const member = setup({
  types: { context: {} as { incarnation: number }, events: {} as Message<{ type: 'dead' }> },
  actions: { announce: send('peer1', ({ context }) => ({ type: 'alive', incarnation: context.incarnation })) },
}).createMachine({
  context: { incarnation: 1 },
  entry: 'announce',
  on: {
    dead: { guard: ({ context }) => context.incarnation === 1, actions: [assign({ incarnation: 2 }), 'announce'] },
  },
})

const peer = (repeats: boolean) =>
  setup({ types: { events: {} as Message<{ type: 'alive'; incarnation: number }> } }).createMachine({
    initial: 'accusing',
    states: {
      accusing: {
        entry: send('member1', { type: 'dead' }),
        on: {
          alive: [
            { guard: ({ event }) => event.incarnation > 1, target: 'trusting' },
            { guard: () => repeats, actions: reply({ type: 'dead' }) },
          ],
        },
      },
      trusting: {},
    },
  })

const gossip = (repeats: boolean, losesMessages: boolean) =>
  protocol({
    name: 'gossip',
    nodes: { member: { machine: member }, peer: { machine: peer(repeats) } },
    faults: { crash: { max: 1, nodes: ['member'], losesMessages } },
    fairness: { restarts: 'weak' },
    properties: ({ stabilizes }) => ({ trusted: stabilizes(({ peer }) => peer[0]!.matches('trusting')) }),
  })

const writer = createMachine({
  entry: send('reader1', { type: 'first' }),
  after: { 100: { actions: send('reader1', { type: 'second' }) } },
})
const reader = createMachine({
  context: { hasFirst: false, hasSecond: false },
  on: { first: { actions: assign({ hasFirst: true }) }, second: { actions: assign({ hasSecond: true }) } },
})
const stream = protocol({
  name: 'stream',
  nodes: { writer: { machine: writer }, reader: { machine: reader, durable: ['hasFirst'] } },
  network: { order: 'fifo' },
  faults: { crash: { max: 1, nodes: ['reader'], losesMessages: true } },
  properties: ({ always }) => ({
    'no gap': always(({ reader }) => reader.every(({ context }) => context.hasFirst || !context.hasSecond)),
  }),
})

const crash = { crash: 'reader1' } as const
const restart = { restart: 'reader1' } as const

test('a crash that loses messages tells a restart bug from its fix', async () => {
  const waiting = await check(gossip(false, false), { threads: 1 })
  assert.equal(waiting.verdict, 'holds')
  assert.match(waiting.assumptions.join(), /loses none without `faults.crash.losesMessages`/)
  for (const changes of [{}, { network: { order: 'fifo' } }, { timing: synchronous({ delta: 10 }) }] as const) {
    const broken = await check(gossip(false, true).with(changes), { threads: 1 })
    assert.ok(broken.properties.trusted.trace!.steps.some(({ text }) => text.endsWith('because member1 is down')))
    const fixed = await check(gossip(true, true).with(changes), { threads: 1 })
    assert.equal(fixed.verdict, 'holds')
    assert.match(fixed.assumptions.join(), /may be lost while it is down \(`faults.crash.losesMessages`\)/)
    assert.doesNotMatch(fixed.assumptions.join(), /loses none/)
  }
})

test('a message can be lost only while its receiver is down, and need not be', async () => {
  const isRun = async (...steps: RunStep[]) => (await replay(stream, steps)).verdict !== 'violated'
  const lose = { lose: 'first', to: 'reader1' } as const
  assert.ok(await isRun(crash, lose, restart))
  assert.ok(await isRun(crash, restart, { deliver: 'first', to: 'reader1' }))
  assert.ok(!(await isRun(lose)))
  assert.ok(!(await isRun(crash, restart, lose)))
})

test('a loss to a crash spends no budget', async () => {
  const expect = { 'no gap': [{ crash: 1 }, { loss: 1 }] }
  assert.ok((await frontier(stream, { upTo: { crash: 1, loss: 1 }, expect })).asExpected)
})

test('a log need not mention what a crash has lost', async () => {
  const isExplained = async (...start: RunStep[]) => {
    const log: RunStep[] = [...start, { at: 'writer1' }, { deliver: 'second', to: 'reader1' }]
    return Object.values((await conforms(stream, log)).properties).find(({ kind }) => kind === 'run')!.verdict
  }
  assert.equal(await isExplained(crash, restart), 'holds')
  assert.equal(await isExplained(), 'violated')
})

test('a simulation loses what is in flight or queued, and its shrunk run keeps the crash', async () => {
  const timeline = [
    { at: 10, fault: 'crash', node: 'reader1' },
    { at: 50, fault: 'restart', node: 'reader1' },
  ] as const
  const options = { runs: 1, duration: 500, threads: 1, timeline }
  for (const world of [{ network: { latency: 20 } }, { network: { latency: 1 }, nodes: { reader: { service: 20 } } }]) {
    const { trace } = (await simulate(stream, { ...options, ...world })).properties['no gap'].causes[0]!
    const faults = trace!.steps.map(({ action }) => action.type).filter((type) => type !== 'timer')
    assert.deepEqual(faults, ['crash', 'lose', 'restart', 'deliver'])
  }
  const waiting = await simulate(stream, { ...options, network: { latency: 20, unreachable: 'wait' } })
  assert.notEqual(waiting.properties['no gap'].judgement, 'violated')
})

test('the report says if a crash has no message to lose', async () => {
  const { impossibleFaults } = await check(stream.with({ faults: { crash: { nodes: ['writer'] } } }), { threads: 1 })
  assert.deepEqual(impossibleFaults, [
    { fault: 'losesMessages', reason: 'no message is ever sent to a node that may crash' },
  ])
})

test('causally is refused if a crash may lose one of two equal messages of a queue', async () => {
  const subject = stream.with({ properties: ({ causally }) => ({ ordered: causally(() => true) }) })
  await assert.rejects(check(subject), /Leave out `order` or `losesMessages`/)
})

test('the causes of a loss include its crash', async () => {
  const subject = stream.with({
    properties: ({ step }) => ({ kept: step((_before, _after, { type }) => type !== 'lose') }),
  })
  const { steps } = (await check(subject, { threads: 1 })).properties.kept.trace!
  assert.deepEqual(
    steps.filter(({ inCone }) => inCone).map(({ action }) => action.type),
    ['crash', 'lose'],
  )
})

test('partial order and TLA+ refuse crashes that lose messages', async () => {
  await assert.rejects(
    check(stream, { reductions: { partialOrder: true } }),
    /refused: with `faults.crash.losesMessages`/,
  )
  assert.throws(() => tlaOf(stream as never), /because of `faults.crash.losesMessages`/)
})
