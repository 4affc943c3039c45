/** The diagram tells the story by itself: what it says, and that all of it can be read. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { createMachine } from 'xstate'
import { roughly } from '../../../../notebooks/renderer/textWidth.js'
import { headsHeight } from '../../../../notebooks/renderer/trace/geometry/layout.js'
import { messageTextsOf } from '../../../../notebooks/renderer/trace/reading/messageTexts.js'
import { notesOf } from '../../../../notebooks/renderer/trace/reading/notes.js'
import { check, protocol, send } from '../../../../server/api.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { furtherReports } from '../samples/furtherSamples.js'
import { doubleVote, sampleReports } from '../samples/samples.js'
import { wander } from '../samples/wanderings.js'
import { assertLegible, drawn, textOf } from './legibility.js'

const samples = Object.values({ ...sampleReports(), ...furtherReports() }).flatMap(({ properties }) =>
  Object.values(properties).flatMap(({ trace }) => trace ?? []),
)
const wanderings = fc
  .tuple(fc.array(fc.nat(10_000), { maxLength: 30 }), fc.integer({ min: 1, max: 5 }), fc.nat(3))
  .map(([choices, server, client]) => wander(choices, client ? { server, client } : { server }))

/** Checks the drawings of all samples in three widths, and of random traces in any width. */
async function forAllDrawings(judge: (drawing: ReturnType<typeof drawn>) => void): Promise<void> {
  for (const trace of samples) for (const width of [400, 600, 1200]) judge(drawn(trace, width))
  await fc.assert(
    fc.property(wanderings, fc.integer({ min: 1, max: 2000 }), (trace, width) => judge(drawn(trace, width))),
    { seed: 1, numRuns: 60 },
  )
}

test('labels cover nothing, stay with their own arrows and lanes, and have room for all their text', async () => {
  await forAllDrawings((drawing) => {
    assertLegible(drawing)
    for (const { lines, box } of drawing.labels) assert.ok(lines.every(({ text }) => roughly(text) < box.width))
  })
})

test('ten steps fit into 600 × 480 pixels, also with a loop', () => {
  const whole = doubleVote()
  for (const loop of [undefined, 4]) {
    const { width, height, slots } = drawn({ ...whole, steps: whole.steps.slice(0, 10), loop })
    assert.equal(slots.length, 11)
    assert.ok(width <= 600.001 && height + headsHeight <= 480)
  }
})

test('the double vote: the diagram names the votes, what the crash erases, and the fates of messages', () => {
  const matters = { server1: ['votedFor'], server2: ['votedFor'], server3: ['votedFor'] }
  for (const width of [400, 600, 1200]) {
    const { labels } = drawn({ ...doubleVote(), matters }, width)
    const texts = labels.map(textOf).join('\n')
    for (const said of [/votedFor = server1/, /loses votedFor: server1/, /votedFor = server3/, /lost$/m, /ignored/]) {
      assert.match(texts, said)
    }
    assert.doesNotMatch(texts, /term =|\w…/)
  }
})

test('a crash names what it erases, also in a trace that does not say what matters', () => {
  assert.equal(notesOf(doubleVote(), 4, 'server2')[0].text, 'loses votedFor: server1')
})

test('choices and operations are noted at their node, and an answer that conflicts is a fault', () => {
  const { steps, ...rest } = doubleVote()
  const trace: Trace = {
    ...rest,
    matters: {},
    steps: steps.map((step, index) => (index === 0 ? { ...step, chosen: ['heads'] } : step)),
    operations: [{ process: 'server1', text: 'read()', invoked: 1, responded: 5, result: '0', conflicting: true }],
  }
  assert.deepEqual(
    notesOf(trace, 1, 'server1')
      .slice(0, 3)
      .map(({ text }) => text),
    ['electionTimeout', 'calls read()', 'chooses heads'],
  )
  assert.deepEqual(notesOf(trace, 5, 'server1')[0], { text: 'read() returns 0', brief: '→ 0', tone: 'fault' })
  assert.equal(drawn(trace).calls.length, 1)
})

/** A trace in which server1 sends these events to server2 at the start, and some of them arrive in the given order. */
function sending(
  events: readonly { type: string; [field: string]: string | number }[],
  order: readonly number[],
): Trace {
  const { initial, ...rest } = doubleVote()
  const sent = events.map((event, at) => ({ id: `m${at}`, from: 'server1', to: 'server2', type: event.type, event }))
  const steps = order.map((at, index) => {
    const type = order.includes(at, index + 1) ? ('duplicate' as const) : ('deliver' as const)
    const action = { type, message: `m${at}`, node: 'server2', handled: true }
    return { action, text: '', nodes: {}, changes: {}, sent: [], observed: [], transitions: [] }
  })
  return { ...rest, initial: { ...initial, sent }, steps }
}

test('a message says that it is a duplicate, that it was overtaken, or that it is still in flight', () => {
  const texts = (order: readonly number[]) =>
    drawn(sending([{ type: 'a' }, { type: 'b' }], order), 900).labels.map((label) => textOf(label).replace(',', ''))
  assert.deepEqual(texts([0, 1]), ['a', 'b'])
  assert.deepEqual(texts([1, 0]), ['b', 'a overtaken'])
  assert.deepEqual(texts([0, 1, 1]), ['a', 'b', 'b duplicate'])
  assert.deepEqual(texts([0]), ['a', 'b in flight to server2'])
})

test('the rest of a broadcast is drawn only if it can matter', () => {
  const { steps, ...rest } = doubleVote()
  const inFlight = (trace: Trace) =>
    drawn(trace).arrows.flatMap(({ kind, journey }) => (kind === 'inFlight' ? [journey.message.type] : []))
  assert.ok(!inFlight({ ...rest, steps: steps.slice(0, 2) }).includes('requestVote'))
  assert.ok(inFlight({ ...rest, steps: steps.slice(0, 2), loop: 2 }).includes('requestVote'))
})

test('a shortened message keeps the field in which it differs from others', () => {
  const trace = sending(
    [1, 2].map((key) => ({ type: 'charge', order: 7, key, $call: key })),
    [],
  )
  assert.deepEqual(messageTextsOf(trace)(trace.initial.sent[1]), [
    'charge(order 7, key 2)',
    'charge(key 2, …)',
    'charge',
  ])
})

test('the step after which the predicate stays false is marked, unless it is the last', () => {
  const { explanation } = furtherReports().explained.properties['election safety'].trace!
  const marked = (...changes: number[]) => {
    const values = [0, ...changes].map((state, index) => ({ state, truth: index % 2 === 0 }))
    const expressions = [{ ...explanation!.expressions[0], decides: true, values }]
    const { labels } = drawn({ ...doubleVote(), explanation: { ...explanation!, expressions } })
    return labels.filter((label) => /violation begins/.test(textOf(label))).map(({ of }) => 'step' in of && of.step)
  }
  assert.deepEqual([marked(1, 2, 5), marked(1, 2), marked(doubleVote().steps.length)], [[5], [], []])
})

test('the transactions of a cycle are named in their lanes, and no note repeats the cycle', () => {
  const ofServer = { process: 'server1', text: '[get(a), put(a, 1)]', result: '[0, undefined]', conflicting: true }
  const transaction = `server1's ${ofServer.text}`
  const edges = ['T1', 'T2'].map((name) => ({ name, transaction, kind: 'read-write', reason: '' }) as const)
  const operations = [1, 5].map((step) => ({ ...ofServer, invoked: step, responded: step }))
  const { marks, labels } = drawn({ ...doubleVote(), operations, cycle: { anomaly: 'lost update', edges } })
  const named = marks.filter(({ isInCycle }) => isInCycle).map(({ step, state }) => `${step} ${state}`)
  assert.deepEqual(named, ['1 T1 · candidate', '5 T2 · leader'])
  assert.doesNotMatch(labels.map(textOf).join(), /undefined|=/)
  // The trace above is as earlier releases stored it. Today's operations have their names.
  const today = operations.map((each, at) => ({ ...each, nameInCycle: `T${2 - at}` }))
  const redrawn = drawn({ ...doubleVote(), operations: today, cycle: { anomaly: 'lost update', edges } })
  const states = redrawn.marks.filter(({ isInCycle }) => isInCycle).map(({ state }) => state)
  assert.deepEqual(states, ['T2 · candidate', 'T1 · leader'])
})

test('a copy of a broadcast is drawn if its receiver breaks the property before it arrives', async () => {
  const bank = createMachine({
    initial: 'open',
    states: { open: { on: { commit: 'yes', refuse: 'no' } }, yes: {}, no: {} },
  })
  const coordinator = createMachine({ entry: ['bank1', 'bank2'].map((to) => send(to, { type: 'commit' })) as never })
  const { properties } = await check(
    protocol({
      name: 'No votes',
      nodes: { coordinator: { machine: coordinator }, bank: { machine: bank, count: 2 } },
      inputs: { bank: [{ event: { type: 'refuse' }, max: 1 }] },
      properties: ({ always }) => ({ agree: always(({ bank: [a, b] }) => !a.matches('yes') || !b.matches('no')) }),
    }),
  )
  const late = drawn(properties.agree.trace!).arrows.filter(({ kind }) => kind === 'inFlight')
  assert.deepEqual(
    late.flatMap(({ receivers }) => receivers),
    ['bank2'],
  )
})
