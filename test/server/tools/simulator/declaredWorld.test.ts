/** A simulation whose scenario stays within the protocol takes no step that a check lacks. */
import assert from 'node:assert/strict'
import { type AnyStateMachine, assign, createMachine } from 'xstate'
import {
  type Protocol,
  partiallySynchronous,
  protocol,
  readClock,
  type SimulationOptions,
  send,
  synchronous,
} from '../../../../protocols/model/index.js'
import { clockStart } from '../../../../server/common/wording/times.js'
import { check } from '../../../../server/engine/checker/check.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'
import { longTest, test } from '../../../effort.js'

/** Judgements of the properties, in their order. */
async function judged(of: unknown, options: SimulationOptions = {}): Promise<string[]> {
  const report = await simulate(of as Protocol, { duration: 200, runs: 20, shortest: 0, ...options })
  return Object.values(report.properties).map(({ judgement }) => judgement)
}

const sender = createMachine({ entry: ['a', 'b', 'c'].map((type) => send('receiver1', { type })) })
const recorder = createMachine({
  context: { got: '' },
  on: { '*': { actions: assign({ got: ({ context, event }) => context.got + event.type }) } },
})

/** A sender of a, b and c. What the receiver has got must be allowed, and should become `goal`. */
const link = (isAllowed: (got: string) => boolean, goal: string, receiver: AnyStateMachine = recorder) =>
  protocol({
    name: 'Link',
    nodes: { sender: { machine: sender }, receiver: { machine: receiver } },
    network: { order: 'fifo' },
    properties: ({ always, reachable }) => ({
      allowed: always(({ receiver }) => isAllowed(receiver[0].context.got)),
      goal: reachable(({ receiver }) => receiver[0].context.got === goal),
    }),
  })

const inOrder = link((got) => 'abc'.startsWith(got), 'abc')
const fine = ['not violated', 'reached']

test('fifo: no message overtakes one that is kept', async () => {
  const got = assign({
    got: ({ context, event }: { context: { got: string }; event: { type: string } }) => context.got + event.type,
  })
  const late = createMachine({
    context: { got: '' },
    initial: 'deaf',
    states: { deaf: { after: { 50: 'open' } }, open: { on: { a: { actions: got } } } },
    on: { b: { actions: got }, c: { actions: got } },
  })
  const keeping = link((got) => 'abc'.startsWith(got), 'abc', late).with({ network: { unhandled: 'keep' } })
  assert.deepEqual(await judged(keeping), fine)
  assert.deepEqual(await judged(keeping, { nodes: { receiver: { service: 3 } } }), fine)
})

const outages = {
  crash: [
    { at: 1, fault: 'crash', node: 'receiver1' },
    { at: 20, fault: 'restart', node: 'receiver1' },
  ],
  partition: [
    { at: 1, fault: 'cut', id: 'cut', links: [['sender1', 'receiver1']] },
    { at: 20, fault: 'mend', id: 'cut' },
  ],
} as const

for (const [fault, timeline] of Object.entries(outages)) {
  test(`a declared ${fault} loses the messages that meet it, unless the protocol or the scenario lets them wait`, async () => {
    const goal = async (declared: object | undefined, network = {}) => {
      const options = { runs: 1, timeline, network: { latency: 5, ...network } }
      return (await judged(inOrder.with({ faults: { [fault]: declared } }), options))[1]
    }
    assert.equal(await goal({ max: 1 }), 'not reached')
    assert.equal(await goal({ max: 1, losesMessages: false }), 'reached')
    assert.equal(await goal({ max: 1 }, { unreachable: 'wait' }), 'reached')
    assert.equal(await goal(undefined), 'reached')
  })

  test(`the trace of a message that a ${fault} has lost names it, and has no other loss`, async () => {
    const slow = createMachine({
      entry: send('receiver1', { type: 'a' }),
      after: { 30: { actions: send('receiver1', { type: 'b' }) } },
    })
    const gap = inOrder.with({ nodes: { sender: { machine: slow } }, faults: { [fault]: { max: 1 } } } as never)
    const { properties } = await simulate(gap as Protocol, { runs: 1, timeline, network: { latency: 5 } } as never)
    const losses = properties.allowed.causes[0].trace!.steps.filter(({ action }) => action.type === 'lose')
    assert.equal(losses.length, 1)
    assert.match(losses[0].text, fault === 'crash' ? /because receiver1 is down$/ : /because the link is cut$/)
  })
}

for (const [cause, faults] of Object.entries({
  'receiver1 is down': { crash: { max: 1, nodes: ['receiver'] } },
  'sender1 has crashed': { crash: { max: 1, nodes: ['sender'] } },
  'the link is cut': { partition: { max: 1 } },
})) {
  test(`a run goes on from a trace in which a message is lost because ${cause}`, async () => {
    const lossy = inOrder.with({ faults } as never) as Protocol
    const isLeft = ({ messages }: { messages: readonly { message: { type: string } }[] }, types: string) =>
      messages.map(({ message }) => message.type).join('') === types
    const { properties } = await check(
      lossy.with({
        properties: ({ reachable }) => ({ lost: reachable((state) => isLeft(state as never, 'ab')) }),
      }),
    )
    const from = properties.lost.trace!
    assert.ok(from.steps.at(-1)!.text.endsWith(cause))
    const complete = lossy.with({
      properties: ({ always }) => ({ noC: always(({ receiver }) => !receiver[0].context.got.includes('c')) }),
    })
    const report = await simulate(complete, { from, runs: 1, duration: 200, network: { unreachable: 'wait' } })
    assert.equal(report.properties.noC.judgement, 'not violated')
  })
}

test('fifo: nor before the network is stable', async () => {
  assert.deepEqual(await judged(inOrder.with({ timing: partiallySynchronous({ delta: 10, gst: 100 }) })), fine)
})

test('no more messages are lost at a cut link than the protocol allows', async () => {
  const timeline: SimulationOptions['timeline'] = ({ at }) => [at(0).partition('receiver1').for(50)]
  const losing = (max: number, goal: string) => link(() => true, goal).with({ network: { loss: { max } } })
  assert.deepEqual(await judged(losing(0, 'abc'), { timeline }), fine)
  assert.deepEqual(await judged(losing(1, 'bc'), { timeline }), fine)
  const lost = await judged(losing(1, 'bc'), { timeline, network: { unreachable: 'lose' } })
  assert.deepEqual(lost, ['not violated', 'not reached'])
})

test('inputs take no place in a declared queue', async () => {
  const crowded = link((got) => !got.includes('full'), 'never').with({
    inputs: { receiver: [{ event: { type: 'x' }, max: 20 }] },
    capacity: { receiver: { queue: 2, refuse: 'full' } },
  })
  const [allowed] = await judged(crowded, { duration: 20, nodes: { receiver: { service: 5 } } })
  assert.equal(allowed, 'not violated')
})

test('an input that takes time happens only while its condition is true', async () => {
  const once = link((got) => !/x.*x/.test(got), 'abcx').with({
    inputs: {
      receiver: [{ event: { type: 'x' }, max: 9, when: ({ receiver }) => !receiver[0].context.got.includes('x') }],
    },
  })
  assert.deepEqual(await judged(once, { nodes: { receiver: { service: 20 } } }), fine)
})

test('a lie is not repeated while it is in flight', async () => {
  const lying = inOrder.with({
    faults: { byzantine: { nodes: ['sender'], messages: [{ type: 'a' }] } },
    properties: ({ always }) => ({ single: always(({ messages }) => messages.length <= 1) }),
  })
  assert.equal((await judged(lying, { chaos: { lie: { every: 1 } } })).at(-1), 'not violated')
})

test('a kept message is taken as soon as the clock allows', async () => {
  const punctual = createMachine({
    context: { got: '', since: 0 },
    entry: assign({ since: () => readClock() }),
    on: {
      a: {
        guard: ({ context }) => readClock() - context.since >= 50,
        actions: assign({ got: ({ context }) => `after ${readClock() - context.since}` }),
      },
    },
  })
  const timing = synchronous({ delta: 10, skew: 10, drift: 0.1 })
  const keeping = link((got) => ['', 'after 50'].includes(got), 'after 50', punctual)
  assert.deepEqual(await judged(keeping.with({ network: { unhandled: 'keep' }, timing })), fine)
})

const beating = createMachine({ initial: 'on', states: { on: { after: { 10: { target: 'on', reenter: true } } } } })

const clocks = (skew: number, isAllowed: (times: number[]) => boolean) =>
  protocol({
    name: 'Clocks',
    nodes: { node: { machine: beating, count: 3 } },
    timing: synchronous({ delta: 10, skew, drift: 0.1 }),
    properties: ({ always }) => ({ allowed: always(({ node }) => isAllowed(node.map(({ clock }) => clock))) }),
  })

const within = (most: number) => (times: number[]) => Math.max(...times) - Math.min(...times) <= most

longTest('clocks use their skew, and leave it only if the scenario says so', async () => {
  const long = { duration: 1000 }
  assert.deepEqual(await judged(clocks(0, within(0)), long), ['not violated'])
  assert.deepEqual(await judged(clocks(20, within(20)), long), ['not violated'])
  assert.deepEqual(await judged(clocks(20, within(19)), long), ['violated'])
  const faulty = clocks(20, within(20)).with({ faults: { clockSkew: { drift: 0.5, nodes: ['node1'] } } })
  assert.deepEqual(await judged(faulty, long), ['not violated'])
  assert.deepEqual(await judged(faulty, { ...long, nodes: { node1: { clock: { drift: 0.5 } } } }), ['violated'])
})

test('a property that reads a clock is violated without a trace, and others keep theirs', async () => {
  const early = clocks(10, () => true).with({
    properties: ({ always, step }) => ({
      early: always(({ node }) => node[0].clock < clockStart + 50),
      still: step(() => false),
    }),
  })
  const { properties } = await simulate(early as unknown as Protocol, { duration: 100, shortest: 0 })
  const shown = Object.values(properties).map(({ judgement, causes }) => [judgement, causes[0].trace !== undefined])
  assert.deepEqual(shown, [
    ['violated', false],
    ['violated', true],
  ])
})

test('clocks start as in a check: the slowest at the start, and as `initially` allows', async () => {
  const starting = (isAllowed: (times: number[]) => boolean) => clocks(20, isAllowed)
  assert.deepEqual(
    await judged(
      starting((times) => times.includes(clockStart)),
      { duration: 1 },
    ),
    ['not violated'],
  )
  const equal = starting(within(0)).with({ initially: ({ node }) => within(0)(node.map(({ clock }) => clock)) })
  assert.deepEqual(await judged(equal, { duration: 1 }), ['not violated'])
})
