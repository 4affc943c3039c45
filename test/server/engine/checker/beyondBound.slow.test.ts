import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { assign, createMachine, fromPromise, setup, spawnChild } from 'xstate'
import { type Protocol, protocol, send } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../../server/common/report/report.js'
import { reportText } from '../../../../server/common/text/report.js'
import { check } from '../../../../server/engine/checker/index.js'
import { longTest, test } from '../../../effort.js'
import { boundedCharges } from '../../../models/boundedCharges.js'
import { isAtBorder, withinBound } from '../../../oracles/reference/beyondBound.js'

const threads = 1
const beyond = ({ properties }: CheckReport) =>
  Object.entries(properties).flatMap(([name, each]) => (isAtBorder(each) ? [[name, each.trace?.steps.length]] : []))

test('a violation in the first state or step beyond the bound is one, and says where it lies', async () => {
  const charges = boundedCharges(1, 2)
  for (const order of ['breadth-first', 'depth-first'] as const) {
    const report = await check(charges, { threads, order })
    assert.equal(report.verdict, 'violated')
    assert.deepEqual(beyond(report), [
      ['limit', 3],
      ['last step', 3],
    ])
    withinBound(charges as unknown as Protocol, report)
    assert.match(reportText(report), /first\s+state\s+beyond\s+the\s+bound.*attempts 2 → 3/s)
  }
})

test('every step out of the bound is judged, however many states come before it', async () => {
  const charges = boundedCharges(3, 24)
  for (const options of [{ threads }, { threads: 2 }, { reductions: { symmetry: true } }]) {
    const report = await check(charges, { only: ['last step'], ...options })
    assert.deepEqual(beyond(report), [['last step', 25]])
  }
})

test('an invariant that reads messages is judged with each network beyond the bound', async () => {
  const sender = createMachine({
    context: { sent: 0 },
    on: { go: { actions: [assign({ sent: ({ context }) => context.sent + 1 }), send('sink1', { type: 'item' })] } },
  })
  const queue = (max: number) =>
    protocol({
      name: 'Queue',
      nodes: { sender: { machine: sender }, sink: { machine: createMachine({ on: { item: {} } }) } },
      inputs: { sender: [{ event: { type: 'go' }, max: 'unbounded' }] },
      network: { order: 'fifo' },
      within: ({ sender }) => sender[0].context.sent <= 3,
      properties: ({ always }) => ({ short: always(({ messages }) => messages.length < max) }),
    })
  for (const options of [{ threads }, { threads: 2 }, { order: 'depth-first' } as const]) {
    assert.deepEqual(beyond(await check(queue(4), options)), [['short', 4]])
    assert.equal((await check(queue(5), options)).verdict, 'holds')
  }
})

longTest('threads, reductions and a checkpoint find the same violation', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'beyond-'))
  const charges = boundedCharges(3, 44)
  const [only, checkpoint] = [['limit'] as const, join(folder, 'saved')]
  try {
    const saved = await check(charges, { only, checkpoint, seconds: 0 })
    assert.equal(saved.verdict, 'unknown')
    for (const options of [
      { checkpoint },
      { threads: 2 },
      { reductions: { symmetry: true } },
      { reductions: { partialOrder: true } },
    ])
      assert.deepEqual(beyond(await check(charges, { only, ...options })), [['limit', 45]])
  } finally {
    rmSync(folder, { recursive: true })
  }
})

test('the default number of children excuses no violation, and a declared one only those after the first step', async () => {
  const machine = setup({
    types: { context: {} as { added: number } },
    actors: { upload: fromPromise(async () => {}) },
  }).createMachine({
    context: { added: 0 },
    on: {
      add: {
        actions: [
          spawnChild('upload', { id: ({ context }) => `file${context.added}` }),
          assign({ added: ({ context }) => context.added + 1 }),
        ],
      },
    },
  })
  const uploads = (limit: number, max?: number) =>
    protocol({
      name: 'uploads',
      nodes: { uploader: { machine, actors: { upload: { rejects: [], max } } } },
      inputs: { uploader: [{ event: { type: 'add' }, max: 5 }] },
      properties: ({ always }) => ({
        few: always(
          ({ uploader }) =>
            Object.values(uploader[0].children).filter((child) => child?.status === 'active').length <= limit,
        ),
      }),
    })
  for (const limit of [3, 4]) assert.equal((await check(uploads(limit), { threads })).verdict, 'violated')
  const declared = await check(uploads(3, 3), { threads })
  assert.deepEqual(beyond(declared), [['few', 4]])
  assert.equal((await check(uploads(4, 3), { threads })).verdict, 'holds')
})

const leader = createMachine({
  initial: 'leading',
  states: {
    leading: {
      after: { 10: { target: 'leading', reenter: true, actions: send('follower1', { type: 'beat' }) } },
      on: { resign: 'retired' },
    },
    retired: { entry: send('follower1', { type: 'bye' }) },
  },
})
const follower = createMachine({
  context: { late: 0, term: 1 },
  initial: 'following',
  states: {
    following: { on: { bye: 'alone' } },
    alone: { on: { beat: { actions: assign({ late: ({ context }) => context.late + 1 }) } } },
  },
})
/** Three late heartbeats take four messages in flight. */
const beats = protocol({
  name: 'late heartbeats',
  nodes: { leader: { machine: leader }, follower: { machine: follower } },
  inputs: { leader: [{ event: { type: 'resign' }, max: 1 }] },
  within: ({ messages }) => messages.length <= 3,
  properties: ({ always }) => ({ few: always(({ follower }) => follower[0].context.late < 3) }),
})
type Within = NonNullable<typeof beats.within>

test('a bound on the number of messages excuses no run, also where message sets give up or are off', async () => {
  const reports = [
    await check(beats, { depth: 1000 }),
    await check(beats.with({ timers: { 10: { max: 9 } } })),
    await check(beats.with({ growing: { keys: ['term'], apart: 2 } })),
    await check(beats.with({ faults: { crash: { max: 1, nodes: ['leader'], restart: false, midStep: true } } })),
  ]
  for (const { properties } of reports)
    assert.deepEqual([properties.few.verdict, properties.few.anyMessages], ['violated', true])
})

test('a bound on both sides of the number of messages excuses no run that has more', async () => {
  const machine = createMachine({ ...leader.config, entry: send('follower1', { type: 'beat' }) })
  const busy = beats.with({
    nodes: { leader: { machine } },
    within: ({ messages }) => messages.length >= 1 && messages.length <= 2,
  })
  const report = await check(busy)
  assert.deepEqual([report.verdict, report.properties.few.anyMessages], ['violated', true])
  withinBound(busy as unknown as Protocol, report)
})

test('a `within` that reads a message anywhere is neither left nor proved needless', async () => {
  const bounds: Within[] = [
    ({ messages }) => messages.filter(({ to }) => to === 'follower1').length <= 3,
    ({ messages, follower }) => messages.length <= 3 && (follower[0].context.late !== 2 || messages.every(Boolean)),
  ]
  for (const within of bounds) {
    const { verdict, anyMessages, text } = (await check(beats.with({ within }))).properties.few
    assert.deepEqual([verdict, anyMessages], ['holds', undefined])
    assert.match(text, /was tried and not decided/)
  }
})

test('a run with more messages may end in a state that `within` excludes for another reason', async () => {
  const demanding = beats.with({
    within: ({ messages, follower }) => messages.length <= 3 && (follower[0].context.late < 3 || messages.length > 1),
  })
  const report = await check(demanding)
  assert.deepEqual([report.verdict, report.properties.few.anyMessages], ['violated', true])
  withinBound(demanding as unknown as Protocol, report)
})

test('a verdict says why no proof for any number of messages was tried', async () => {
  const inOrder = beats.with({ network: { order: 'fifo' } })
  const { properties, assumed } = await check(inOrder, { depth: 1000 })
  assert.match(properties.few.text, /was not tried, because `depth` is set/)
  assert.deepEqual(assumed?.at(-1), { kind: 'messageBound', properties: ['few'], notTried: 'depth' })
  assert.match((await check(inOrder)).properties.few.text, /It also holds with any number of messages/)
})

longTest('message sets start whenever the network grows, whatever `within` says of the messages', async () => {
  const isEarly: Within = ({ follower }) => follower[0].context.late <= 1
  const bounds: Within[] = [
    ({ messages, follower }) => messages.every(({ to }) => to === 'follower1') && follower[0].context.late <= 1,
    (state) => isEarly(state) && state.messages.length <= 100_000,
    (state) => state.messages.length <= 100_000 && isEarly(state),
  ]
  for (const within of bounds) {
    const { verdict, anyMessages } = (await check(beats.with({ within }), { states: 4000 })).properties.few
    assert.deepEqual([verdict, anyMessages], ['holds', true])
  }
})
