/** Programs that are led along a counterexample of their model: do they have the same bug? */
import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { assign, setup } from 'xstate'
import { choose, type Message, oneOf, protocol, reply, send } from '../../../../protocols/model/index.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { check } from '../../../../server/engine/checker/index.js'
import { drive } from '../../../../server/features/programs/drive.js'
import { replay } from '../../../../server/tools/replay/index.js'
import { longTest, test } from '../../../effort.js'
import { node, store } from './programs.js'

const withoutBug = 'the program does not have this bug'

const candidate = setup({ types: { events: {} as Message<{ type: 'yes' } | { type: 'no' }> } }).createMachine({
  initial: 'asking',
  states: {
    asking: { entry: send('voter1', { type: 'ask' }), on: { yes: 'leader', no: 'follower' } },
    leader: {},
    follower: {},
  },
})
const voter = setup({
  types: { context: {} as { vote: string }, events: {} as Message<{ type: 'ask' }> },
}).createMachine({
  context: { vote: '' },
  on: {
    ask: [
      {
        guard: ({ context, event }) => context.vote === '' || context.vote === event.from,
        actions: [assign({ vote: ({ event }) => event.from }), reply({ type: 'yes' })],
      },
      { actions: reply({ type: 'no' }) },
    ],
  },
})
/** Two candidates ask a voter, who forgets its vote if it crashes. */
const election = protocol({
  name: 'An election',
  nodes: { candidate: { machine: candidate, count: 2 }, voter: { machine: voter } },
  faults: { crash: { max: 1, nodes: ['voter'] } },
  properties: ({ always }) => ({
    'one leader': always((state) => state.candidate.filter((each) => each.matches('leader')).length <= 1),
  }),
})
const found = await check(election)
const { trace } = found.properties['one leader']
const program = (...args: readonly string[]) => ({
  voter: [
    'node',
    fileURLToPath(new URL('../../../../../notebooks/gallery/programs/voter.mjs', import.meta.url)),
    ...args,
  ],
})

/** Texts of the steps, without lines that programs have printed. */
const stepsOf = (trace: Trace | undefined) =>
  trace?.steps.flatMap(({ action, text }) => (action.type === 'event' ? [] : [text]))

test('a program that forgets its vote has the bug of the model', async () => {
  const report = await drive(election, { program: program(), follow: trace })
  assert.ok(trace && trace.steps.length <= 7)
  assert.equal(report.properties[withoutBug].judgement, 'violated')
  assert.equal(report.properties[withoutBug].text, 'The program has this bug, too: “one leader” is violated.')
  const [cause] = report.properties['one leader'].causes
  assert.deepEqual(stepsOf(cause.trace), stepsOf(trace))
})

longTest('a program that keeps its vote diverges, and the report says where', async () => {
  const right = election.with({ nodes: { voter: { durable: ['vote'] } } })
  const report = await drive(right, { program: program('disk'), follow: trace })
  const { judgement, text } = report.properties[withoutBug]
  assert.equal(judgement, 'not violated')
  assert.match(text, /^voter1 diverges at step \d of the trace \(voter1 receives ask from candidate\d\)\./)
  assert.match(text, /The model sends yes to (candidate\d), the program sends no to \1\./)
  assert.match(text, /Its last line on stderr: has voted for candidate\d$/)
  assert.equal(report.asExpected, true)

  // The wrong protocol cannot tell a right answer from nonsense.
  const wrong = await drive(election, { program: program('disk'), follow: trace })
  assert.equal(wrong.properties[withoutBug].judgement, 'not judged')
  assert.match(wrong.properties[withoutBug].text, /this protocol does not allow what the program sends/)
})

test('messages are lost and copied, links are cut, inputs come and timers fire as in the trace', async () => {
  const adder = setup({
    types: { context: {} as { sum: number }, events: {} as Message<{ type: 'add' }> },
  }).createMachine({
    context: { sum: 0 },
    on: {
      add: {
        actions: [
          assign({ sum: ({ context }) => context.sum + 1 }),
          reply(({ context }) => ({ type: 'sum', value: context.sum })),
        ],
      },
    },
  })
  const client = setup({
    types: {
      context: {} as { sums: readonly number[] },
      events: {} as { type: 'ask' } | Message<{ type: 'sum'; value: number }>,
    },
  }).createMachine({
    context: { sums: [] },
    initial: 'idle',
    on: { sum: { actions: assign({ sums: ({ context, event }) => [...context.sums, event.value] }) } },
    states: {
      idle: { on: { ask: 'asking' } },
      asking: { entry: send('adder1', { type: 'add' }), after: { 60000: { target: 'asking', reenter: true } } },
    },
  })
  const adding = protocol({
    name: 'Adding',
    nodes: { client: { machine: client }, adder: { machine: adder } },
    inputs: { client: [{ event: { type: 'ask' }, max: 1 }] },
    network: { loss: { max: 1 }, duplication: { max: 1 } },
    faults: { partition: { max: 1 } },
    properties: ({ always }) => ({ 'few answers': always((state) => state.client[0].context.sums.length <= 1) }),
  })
  const { properties } = await replay(adding, [
    { input: 'ask', at: 'client1' },
    { deliver: 'add', to: 'adder1' },
    { lose: 'sum', to: 'client1' },
    { timer: '60000', at: 'client1' },
    {
      partition: [
        ['client1', 'adder1'],
        ['adder1', 'client1'],
      ],
    },
    { heal: true },
    { deliver: 'add', to: 'adder1' },
    { duplicate: { type: 'sum', value: 2 }, to: 'client1' },
    { deliver: { type: 'sum', value: 2 }, to: 'client1' },
  ])
  const { trace } = properties['few answers']
  const adds = node('answer({ type: "sum", value: ++sum })', 'let sum = 0')
  const report = await drive(adding, { program: { adder: adds }, follow: trace })
  assert.equal(report.properties[withoutBug].text, 'The program has this bug, too: “few answers” is violated.')
  assert.deepEqual(stepsOf(report.driven?.trace), stepsOf(trace))
})

longTest('timers that a program sets at the driver fire in their time, or when the trace says so', async () => {
  const client = setup({ types: { events: {} as Message<{ type: 'ring' }> } }).createMachine({
    initial: 'asleep',
    states: {
      asleep: { entry: send('clock1', { type: 'start' }), on: { ring: 'tired' } },
      tired: { on: { ring: 'awake' } },
      awake: { type: 'final' },
    },
  })
  const clock = setup({
    types: { events: {} as Message<{ type: 'start' }> },
    delays: { pause: 1000 },
  }).createMachine({
    initial: 'off',
    states: {
      off: { on: { start: 'on' } },
      on: { after: { pause: { target: 'on', reenter: true, actions: send('client1', { type: 'ring' }) } } },
    },
  })
  const alarm = protocol({
    name: 'An alarm clock',
    nodes: { client: { machine: client }, clock: { machine: clock } },
    properties: ({ always }) => ({ 'the client sleeps': always((state) => !state.client[0].matches('awake')) }),
  })
  const rings = (after: number) => ({
    clock: node(`if (body.type === 'timer_ok') send('client1', { type: 'ring' })
      send('driver', { type: 'timer', name: 'pause', after: ${after} })`),
  })
  const timed = await drive(alarm, { program: rings(10), duration: 60_000 })
  assert.equal(timed.properties['the program follows the model'].judgement, 'not violated')
  assert.equal(timed.properties['the client sleeps'].judgement, 'violated')

  const { trace } = (await check(alarm)).properties['the client sleeps']
  const led = await drive(alarm, { program: rings(3_600_000), follow: trace })
  assert.equal(led.properties[withoutBug].text, 'The program has this bug, too: “the client sleeps” is violated.')
  assert.deepEqual(
    led.driven?.trace.steps.map(({ action }) => action.type),
    trace?.steps.map(({ action }) => action.type),
  )
})

longTest('if a property needs the state of a program, the right protocol knows which message is wrong', async () => {
  const secret = election.with({
    properties: ({ always }) => ({
      'the vote is kept': always((state) => {
        const [{ context }] = state.voter
        return context.vote !== 'candidate2' || !state.candidate[0].matches('leader')
      }),
    }),
  })
  const { trace } = (await check(secret)).properties['the vote is kept']
  const wrong = await drive(secret, { program: program(), follow: trace })
  assert.equal(wrong.properties[withoutBug].judgement, 'not judged')
  assert.match(wrong.properties[withoutBug].text, /its state cannot be observed, which “the vote is kept” needs/)

  const right = secret.with({ nodes: { voter: { durable: ['vote'] } } })
  const report = await drive(right, { program: program(), follow: trace })
  assert.equal(report.properties[withoutBug].judgement, 'violated')
  assert.match(
    report.properties[withoutBug].text,
    /^The program has this bug, too: voter1 sends yes to candidate2. Its machine would not./,
  )
})

longTest('the run begins in the initial state of the trace', async () => {
  const writer = setup({
    types: { context: {} as { value: number }, input: {} as { value: number }, events: {} as Message<{ type: 'ok' }> },
  }).createMachine({
    context: ({ input }) => input,
    initial: 'writing',
    states: {
      writing: { entry: send('disk1', ({ context }) => ({ type: 'write', value: context.value })), on: { ok: 'done' } },
      done: {},
    },
  })
  const disk = setup({ types: { events: {} as Message<{ type: 'write'; value: number }> } }).createMachine({
    on: { write: { actions: reply({ type: 'ok' }) } },
  })
  const writing = protocol({
    name: 'A writer',
    nodes: {
      writer: { machine: writer, input: () => oneOf({ value: 1 }, { value: 2 }, { value: 3 }) },
      disk: { machine: disk },
    },
    properties: ({ always }) => ({
      '3 is never written': always((state) => !state.writer[0].matches('done') || state.writer[0].context.value < 3),
    }),
  })
  const { trace } = (await check(writing)).properties['3 is never written']
  const report = await drive(writing, { program: { disk: node('answer({ type: "ok" })') }, follow: trace })
  assert.equal(report.properties[withoutBug].judgement, 'violated')
  assert.deepEqual(report.driven?.trace.initial.nodes.writer1, trace?.initial.nodes.writer1)
})

longTest('a program that does nothing, or ends, is not judged', async () => {
  const writing = store.with({
    properties: ({ always }) => ({ 'nothing is written': always(({ server }) => server[0].context.value === 0) }),
  })
  const { trace } = (await check(writing)).properties['nothing is written']
  const silent = await drive(writing, { program: { server: node('') }, follow: trace, duration: 300 })
  assert.equal(silent.properties[withoutBug].judgement, 'not judged')
  assert.match(silent.properties[withoutBug].text, /The model sends write_ok to client1, the program sends nothing/)
  assert.equal(silent.asExpected, false)

  const ended = await drive(writing, { program: { server: node('process.exit(3)') }, follow: trace })
  assert.equal(ended.properties[withoutBug].judgement, 'not judged')
  assert.match(ended.properties['the program follows the model'].text, /server1 ended by itself \(exit code 3\)/)
})

test('only a whole counterexample of the protocol can be followed', async () => {
  const refused = (options: object, message: RegExp) =>
    assert.rejects(drive(election, { program: program(), ...options } as never), message)
  await refused({ follow: undefined }, /follow is missing. A check has a trace only for a violated property/)
  await refused({ follow: found }, /follow must be the trace of a violated property/)
  await refused({ follow: { ...trace, purpose: 'witness' } }, /This one shows no violation/)
  await refused({ follow: { ...trace, loop: 2 } }, /Programs can only follow a trace that ends/)
  await refused(
    { follow: { ...trace, property: 'one voter' } },
    /"one voter", which is not a property of this protocol/,
  )
  await refused({ follow: trace, runs: 2 }, /runs cannot be combined with follow, because the trace says what happens/)
  await assert.rejects(
    drive(store, { program: { server: ['node'] }, follow: trace }),
    /follow is a trace of other nodes \(candidate1, candidate2, voter1\) than those of this protocol/,
  )
})

longTest('machines choose as in the trace; a program that chooses otherwise is not judged', async () => {
  const numbers = Array.from({ length: 30 }, (_, index) => index)
  const asker = setup({
    types: { context: {} as { first: number }, events: {} as Message<{ type: 'got'; value: number }> },
  }).createMachine({
    context: () => ({ first: choose(numbers) }),
    initial: 'waiting',
    states: {
      waiting: {
        after: {
          1: {
            target: 'asking',
            actions: send('echo1', ({ context }) => ({ type: 'ask', value: context.first + choose(numbers) })),
          },
        },
      },
      asking: { on: { got: { guard: ({ event }) => event.value === 59, target: 'hit' } } },
      hit: {},
    },
  })
  const echo = setup({ types: { events: {} as Message<{ type: 'ask'; value: number }> } }).createMachine({
    on: { ask: { actions: reply(({ event }) => ({ type: 'got', value: event.value + choose(0, 1) })) } },
  })
  const echoing = protocol({
    name: 'An echo',
    nodes: { asker: { machine: asker }, echo: { machine: echo } },
    properties: ({ always }) => ({ 'no hit': always(({ asker }) => !asker[0]!.matches('hit')) }),
  })
  const follow = (await check(echoing)).properties['no hit'].trace
  const adding = async (more: number) => {
    const program = { echo: node(`answer({ type: 'got', value: body.value + ${more} })`) }
    return (await drive(echoing, { program, follow })).properties[withoutBug]
  }
  assert.equal((await adding(1)).judgement, 'violated')
  const { judgement, text } = await adding(0)
  assert.equal(judgement, 'not judged')
  assert.match(text, /may have chosen otherwise/)
})
