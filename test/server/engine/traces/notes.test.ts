/** A diagram shows the cause, and little else: which changes and fields it names, and how. */
import assert from 'node:assert/strict'
import { assign, createMachine, emit } from 'xstate'
import { notesOf } from '../../../../notebooks/renderer/trace/reading/notes.js'
import { consequencesText } from '../../../../notebooks/renderer/trace/reading/stepTexts.js'
import { check, type Protocol, protocol, reply, send } from '../../../../server/api.js'
import { messagesOf } from '../../../../server/common/report/trace/actions.js'
import { nodeChanges } from '../../../../server/common/report/trace/changes.js'
import type { NodeState, Trace } from '../../../../server/common/report/trace/trace.js'
import { laneLines } from '../../../../server/common/text/lanes.js'
import type { JsonValue } from '../../../../server/common/util/json.js'
import { mergedTicks } from '../../../../server/common/wording/trace/mergedTicks.js'
import { payloadLabels } from '../../../../server/common/wording/trace/notes/payloads.js'
import { writesOf, writeText } from '../../../../server/common/wording/trace/notes/writes.js'
import { changesText, eventText } from '../../../../server/common/wording/values.js'
import { longTest, test } from '../../../effort.js'
import { kafka } from '../../../models/designs/kafka.js'

async function traceOf(declared: unknown): Promise<Trace> {
  const { properties } = await check(declared as Protocol, { threads: 1 })
  return Object.values(properties).find(({ verdict }) => verdict === 'violated')!.trace!
}

/** For each step, the label of its message and its notes. */
const told = (trace: Trace): string[] =>
  trace.steps.map(({ action }, index) => {
    const label = 'message' in action ? payloadLabels(trace, messagesOf(trace).get(action.message)!).slice(0, 1) : []
    const notes = 'node' in action ? notesOf(trace, index + 1, action.node) : []
    return [...label, ...notes.map(({ text }) => text)].join('; ')
  })

const candidate = createMachine({
  context: ({ input }) => ({ id: (input as { id: string }).id, term: 0, votes: new Set<string>() }),
  initial: 'idle',
  states: {
    idle: { on: { stand: 'asking' } },
    asking: {
      entry: [
        assign(({ context }) => ({ term: 1, votes: new Set([context.id]) })),
        send('voter1', { type: 'ask', term: 1, lastIndex: 0, lastTerm: 0 }) as never,
      ],
      on: { vote: { guard: ({ context }) => context.votes.size > 0, target: 'leader' } },
    },
    leader: {},
  },
})

const voter = createMachine({
  context: { term: 0, votedFor: null },
  on: {
    ask: {
      guard: ({ context, event }) =>
        !context.votedFor && event.term >= context.term && event.lastIndex >= 0 && event.lastTerm >= 0,
      actions: [assign(({ event }) => ({ term: event.term, votedFor: event.from })), reply({ type: 'vote' }) as never],
    },
  },
})

const election = protocol({
  name: 'Election',
  nodes: { candidate: { machine: candidate, count: 2 }, voter: { machine: voter, durable: ['term'] } },
  inputs: { candidate: [{ event: { type: 'stand' }, max: 2 }] },
  faults: { crash: { max: 1, nodes: ['voter'] } },
  properties: ({ always }) => ({
    one: always(
      ({ candidate: [a, b] }) => !a.matches('leader') || !b.matches('leader') || a.context.term !== b.context.term,
    ),
  }),
})

test('a forgotten vote shows what the property reads and what the crash undoes, and no bookkeeping', async () => {
  const trace = await traceOf(election)
  assert.deepEqual(trace.judged, { candidate1: ['term'], candidate2: ['term'] })
  assert.deepEqual(
    new Set(told(trace).map((text) => text.replace(/candidate\d/, 'candidate'))),
    new Set([
      'stand; term = 1',
      'ask(term 1, …); votedFor = candidate',
      'ask(term 1, …); because votedFor is null; votedFor = candidate',
      'vote',
      'loses votedFor: candidate',
      'restarts',
    ]),
  )
  const terminal = laneLines(trace, mergedTicks(trace), 110)!.join('\n')
  assert.match(terminal, /ask\(term 1, …\)/)
  assert.equal(terminal.match(/votedFor/g)!.length, 3)
  assert.doesNotMatch(terminal, /votes|lastIndex/)
  // The rest is in the text of each step.
  assert.match(trace.steps.map(consequencesText).join('\n'), /votes: candidate1 added.*lastIndex 0, lastTerm 0/)
})

test('a trace of an earlier release, which does not say what the property reads, still shows its cause', async () => {
  const { judged: _, ...stored } = await traceOf(election)
  assert.equal(told(stored).filter((text) => text.includes('votedFor')).length, 3)
})

longTest('a stale epoch is shown although nothing reads it, and no step has more than two changes', async () => {
  const lines = told(await traceOf(kafka({ brokers: 2, comparesEpochs: false })))
  const text = lines.join('\n')
  for (const said of [/loses log: \[a]/, /fetch\(.*epoch 1, log \[a]/, /alter\(.*epoch 1/, /epochs\.broker2 = 2/])
    assert.match(text, said)
  assert.doesNotMatch(text, /partition\.version|partition \{/)
  assert.ok(lines.every((line) => line.split(' = ').length <= 3))
})

const nodeWith = (context: JsonValue): NodeState => ({ up: true, value: {}, context, timers: [] }) as never

test('a sum that the property reads is noted each time, although its first value repeats the message', async () => {
  const add = send('store1', { type: 'commit', total: 2 })
  const store = createMachine({
    context: { total: 0 },
    on: { commit: { actions: assign({ total: ({ context, event }) => context.total + event.total }) } },
  })
  const twice = protocol({
    name: 'Twice',
    nodes: { worker: { machine: createMachine({ entry: add as never }), count: 2 }, store: { machine: store } },
    properties: ({ always }) => ({ once: always(({ store: [one] }) => one.context.total <= 2) }),
  })
  assert.deepEqual(told(await traceOf(twice)), ['commit(total 2); total = 2', 'commit(total 2); total = 4'])
})

/** Takes back an entry that it has announced, and says so when it is asked. */
const forgetful = createMachine({
  context: { log: [] as string[], cleared: [false] },
  on: {
    append: {
      actions: [
        assign({ log: ['an entry of so many characters that its value is clutter'] }),
        emit({ type: 'stored' }),
        reply({ type: 'ok' }) as never,
      ],
    },
    beat: { actions: [assign({ log: [] }), reply({ type: 'alive' }) as never] },
    ask: {
      guard: ({ context }) => context.log.length === 0,
      actions: [assign({ cleared: [true] })],
    },
  },
  initial: 'serving',
  states: {
    serving: { always: { guard: ({ context }) => context.cleared[0], target: 'empty' } },
    empty: { entry: emit({ type: 'missing' }) },
  },
})

const writer = createMachine({
  entry: send('store1', { type: 'append' }) as never,
  on: { ok: { actions: [send('store1', { type: 'beat' }), send('store1', { type: 'ask' })] as never } },
})

const keeping = createMachine({
  context: { seen: '' },
  initial: 'waiting',
  states: {
    waiting: { on: { stored: { target: 'kept', actions: assign({ seen: 'one entry' }) } } },
    kept: { on: { missing: { target: 'broken', actions: assign({ seen: 'The entry is gone.' }) } } },
    broken: { type: 'final', tags: 'violation' },
  },
  output: ({ context }) => context.seen,
})

test('under a monitor, a message that no arrow follows shows its effect, and the reason is not repeated', async () => {
  const trace = await traceOf(
    protocol({
      name: 'Forgetful',
      nodes: { writer: { machine: writer }, store: { machine: forgetful } },
      properties: ({ monitor }) => ({ kept: monitor(keeping) }),
    }),
  )
  assert.equal(trace.reason, 'The entry is gone.')
  assert.deepEqual(told(trace), [
    'append; emits stored; monitor: waiting → kept',
    'ok',
    'beat; log = [], was ["an entry of so many characters that its value is clutter"]',
    'ask; cleared = [true]; emits missing',
  ])
  const terminal = laneLines(trace, mergedTicks(trace), 200)!.join('\n')
  assert.match(terminal, /monitor: waiting → kept.*log = \[], was.*cleared\[0] false → true/s)
  assert.doesNotMatch(terminal, /seen|broken|gone/)
  assert.match(consequencesText(trace.steps.at(-1)!), /monitor: kept → broken, seen/)
})

test('changes read as code', () => {
  const many = ['first item', 'second item', 'third item']
  const cases: [before: JsonValue, after: JsonValue, ...said: string[]][] = [
    [{ 'map 0': 1, 'map 1': [1] }, { 'map 1': [1, 2] }, 'delete x["map 0"]', 'x["map 1"] = [1, 2]'],
    [{ 0: { to: 2, be: 2 } }, { 0: { to: 4, be: 4 } }, 'x[0] = {to: 4, be: 4}'],
    [{ 'a.b': 1, a: 1 }, { 'a.b': 2, a: 1 }, 'x["a.b"] = 2'],
    [many, [...many, 'to be'], 'x[3] = "to be"'],
    [many, many.slice(1), 'x: "first item" removed'],
    [{ a: 1, b: 2 }, {}, 'x = {}, was {a: 1, b: 2}'],
    [many, many.slice(0, 2), 'x = […], was […, "third item"]'],
    [[{ seq: 1, doc: 'a' }], [{ seq: 2, doc: 'b' }], 'x = [{seq: 2, doc: b}], was [{seq: 1, doc: a}]'],
    [[{ seq: 1, doc: 'a' }], [{ seq: 1, doc: 'b' }], 'x = [{seq: 1, doc: b}]'],
    [[{ a: [], b: [1] }], [{ a: [1], b: [2] }], 'x = [{a: [1], b: [2]}]'],
    [[0, 1], [0, 2], 'x = [0, 2]'],
    [{ $set: many }, { $set: [...many, 'b'] }, 'x.add(b)'],
    [{ $map: [['apple', 1]] }, { $map: [['apple', 0]] }, 'x[apple] = 0'],
  ]
  for (const [was, is, ...said] of cases) {
    const [before, after] = [nodeWith({ x: was }), nodeWith({ x: is })]
    assert.deepEqual(writesOf(nodeChanges(before, after), before, after).map(writeText), said)
  }
  assert.equal(changesText([{ path: 'context.running.map 1[1]', after: 'a' }]), 'running["map 1"][1] is now a')
})

test('among other values, only a plain word goes without quotes', () => {
  assert.equal(
    eventText({ type: 'map', words: 'to be or', by: 'worker1', all: ['a b', 'f(x)', '[function]'] }),
    'map(words "to be or", by worker1, all ["a b", "f(x)", [function]])',
  )
})
