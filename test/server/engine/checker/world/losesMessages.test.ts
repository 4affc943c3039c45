/** Crashes and partitions that lose messages. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine, emit, setup } from 'xstate'
import { type Message, protocol, type RunStep, reply, send, synchronous } from '../../../../../protocols/model/index.js'
import type { CheckReport } from '../../../../../server/common/report/report.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { frontier } from '../../../../../server/features/frontier/frontier.js'
import { conforms } from '../../../../../server/features/logs/conforms.js'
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
  faults: { crash: { max: 1, nodes: ['reader'] } },
  properties: ({ always }) => ({
    'no gap': always(({ reader }) => reader.every(({ context }) => context.hasFirst || !context.hasSecond)),
  }),
})

const crash = { crash: 'reader1' } as const
const restart = { restart: 'reader1' } as const

test('a crash that loses messages tells a restart bug from its fix', async () => {
  const waiting = await check(gossip(false, false), { threads: 1 })
  assert.equal(waiting.verdict, 'holds')
  assert.match(waiting.assumptions.join(), /a crash loses no message/)
  for (const changes of [{}, { network: { order: 'fifo' } }, { timing: synchronous({ delta: 10 }) }] as const) {
    const broken = await check(gossip(false, true).with(changes), { threads: 1 })
    assert.ok(broken.properties.trusted.trace!.steps.some(({ text }) => text.endsWith('because member1 is down')))
    const fixed = await check(gossip(true, true).with(changes), { threads: 1 })
    assert.equal(fixed.verdict, 'holds')
    assert.match(fixed.assumptions.join(), /a crash may lose what its node has sent/)
    assert.doesNotMatch(fixed.assumptions.join(), /loses no message/)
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

test('the crash of a sender loses a suffix of a FIFO link, and any message of an unordered network', async () => {
  const sending = stream.with({
    faults: { crash: { nodes: ['writer'], restart: false } },
    properties: ({ quiescent }) => ({
      whole: quiescent(({ reader }) => reader[0].context.hasFirst),
      prefix: quiescent(({ reader }) => reader[0].context.hasFirst || !reader[0].context.hasSecond),
    }),
  })
  const verdictsOf = async (...call: Parameters<typeof check>) => {
    const { whole, prefix } = ((await check(...call)) as CheckReport).properties
    return [whole.verdict, prefix.verdict]
  }
  for (const order of ['breadth-first', 'depth-first'] as const) {
    assert.deepEqual(await verdictsOf(sending as never, { order }), ['violated', 'holds'])
    const unordered = sending.with({ network: { order: 'unordered' } })
    assert.deepEqual(await verdictsOf(unordered as never, { order }), ['violated', 'violated'])
  }
})

test('a partition loses a message only while it cuts the link', async () => {
  const cut = stream.with({ faults: { crash: undefined, partition: { max: 1 } } })
  const { steps } = (await check(cut)).properties['no gap'].trace!
  const faults = steps.map(({ action }) => action.type).filter((type) => type !== 'timer')
  assert.deepEqual(faults, ['partition', 'lose', 'heal', 'deliver'])
  assert.ok(steps.some(({ text }) => text.endsWith('because the link is cut')))
  assert.equal((await check(cut.with({ faults: { partition: { losesMessages: false } } }))).verdict, 'holds')
})

test('losses cost no states until a property can tell them from delays', async () => {
  const declared = { crash: { nodes: ['writer', 'reader'] }, partition: { max: 1 } } as const
  const lossy = stream.with({
    network: { order: 'unordered' },
    faults: declared,
    properties: ({ always }) => ({ up: always(({ reader, writer }) => reader[0].up || writer[0].up) }),
  })
  const lossless = lossy.with({ faults: { crash: { losesMessages: false }, partition: { losesMessages: false } } })
  assert.equal((await check(lossy)).statistics.distinct, (await check(lossless)).statistics.distinct)
  const somewhere = lossy.with({
    faults: { crash: undefined },
    properties: ({ always }) => ({
      kept: always(({ reader, messages }) => reader[0].context.hasFirst || messages.length > 0),
    }),
  })
  assert.equal((await check(somewhere)).verdict, 'violated')
})

test('causally follows the right one of two equal messages if a crash loses the other', async () => {
  const ping = send('listener1', { type: 'ping' })
  const speaker = createMachine({ entry: ping, after: { 10: { actions: [emit({ type: 'spoke' }), ping] } } })
  const listener = createMachine({
    context: { hasHeard: false },
    on: {
      ping: {
        guard: ({ context }) => !context.hasHeard,
        actions: [assign({ hasHeard: true }), emit({ type: 'heard' })],
      },
    },
  })
  const talk = protocol({
    name: 'talk',
    nodes: { speaker: { machine: speaker }, listener: { machine: listener, durable: ['hasHeard'] } },
    network: { order: 'fifo' },
    faults: { crash: { max: 1, nodes: ['listener'] } },
    properties: ({ causally }) => ({ apart: causally((one, other) => one.type !== 'spoke' || other.type !== 'heard') }),
  })
  assert.equal((await check(talk)).verdict, 'violated')
  assert.equal((await check(talk.with({ faults: { crash: { losesMessages: false } } }))).verdict, 'holds')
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

test('partial order gives way to the full search where losses matter', async () => {
  const { verdict, statistics } = await check(stream, { reductions: { partialOrder: true } })
  assert.equal(verdict, 'violated')
  assert.match(
    statistics.reductions!.refused!.join(),
    /`partialOrder` is not used: whether a crash or a partition may lose a message/,
  )
})
