import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, setup } from 'xstate'
import { register } from '../../../protocols/library/index.js'
import {
  invoke,
  type Message,
  type Protocol,
  protocol,
  reply,
  respond,
  seconds,
  send,
} from '../../../protocols/model/index.js'
import { check } from '../../../server/engine/checker/index.js'
import { Walk } from '../../../server/tools/explorer/index.js'
import { simulate } from '../../../server/tools/simulator/index.js'

const server = setup({
  types: {
    context: {} as { value: number },
    events: {} as Message<{ type: 'read' } | { type: 'write'; value: number }>,
  },
  actions: { keep: assign(({ event }) => (event.type === 'write' ? { value: event.value } : {})) },
}).createMachine({
  context: { value: 0 },
  on: {
    write: { actions: 'keep' },
    read: { actions: reply(({ context }) => ({ type: 'value', value: context.value })) },
  },
})

const writer = setup({}).createMachine({
  entry: [invoke({ type: 'write', value: 1 }), send('server1', { type: 'write', value: 1 }), respond()],
  initial: 'copying',
  states: { copying: { after: { 10: 'done' } }, done: { entry: send('server2', { type: 'write', value: 1 }) } },
})

const reader = setup({ types: { events: {} as Message<{ type: 'value'; value: number }> } }).createMachine({
  initial: 'first',
  states: {
    first: {
      entry: [invoke({ type: 'read' }), send('server1', { type: 'read' })],
      on: { value: { target: 'second', actions: respond(({ event }) => event.value) } },
    },
    second: {
      entry: [invoke({ type: 'read' }), send('server2', { type: 'read' })],
      on: { value: { target: 'pausing', actions: respond(({ event }) => event.value) } },
    },
    pausing: { after: { 100: 'first' } },
  },
})

const copied = protocol({
  name: 'A copy',
  nodes: { server: { machine: server, count: 2 }, writer: { machine: writer }, reader: { machine: reader } },
  properties: ({ eventuallyConsistent }) => ({ 'all see the same': eventuallyConsistent(register(0)) }),
})
const lossy = copied.with({ name: 'A copy that may be lost', network: { loss: { max: 1 } } })

test('a copy that arrives late is no violation', async () => {
  const { properties } = await check(copied)
  assert.equal(properties['all see the same'].verdict, 'holds')
  assert.match(properties['all see the same'].text, /^If the clients stop writing, their answers eventually agree/)
})

test('a copy that never arrives is one, and the trace has the answer that stays wrong', async () => {
  const { verdict, trace } = (await check(lossy)).properties['all see the same']
  assert.equal(verdict, 'violated')
  assert.ok(trace?.loop !== undefined && trace.steps.length > trace.loop)
  assert.equal(
    trace.text,
    "reader1's read() returns 0 again and again, although writer1 did write(1). Once the writes stop, all responses must come from a single state that includes them.",
  )
  const conflict = trace.operations?.filter(({ conflicting }) => conflicting)
  assert.deepEqual(
    conflict?.map(({ text, result }) => [text, result]),
    [
      ['write(1)', undefined],
      ['read()', '0'],
    ],
  )
})

test('a simulation judges the reads that begin after a time limit', async () => {
  const judgementOf = async (links: number, liveness?: number) => {
    const { properties } = await simulate(copied, {
      duration: seconds(5),
      network: { links: [{ from: 'writer1', to: 'server2', latency: links }] },
      ...(liveness !== undefined && { liveness }),
    })
    return properties['all see the same']
  }
  assert.equal((await judgementOf(1000, seconds(2))).judgement, 'not violated')
  assert.equal((await judgementOf(3000, seconds(2))).judgement, 'violated')
  assert.equal((await judgementOf(1000)).judgement, 'not judged')
})

test('a walk says whether the latest answer fits', () => {
  const walk = new Walk(copied as unknown as Protocol)
  const valueAfter = (...steps: readonly RegExp[]) => {
    for (const wanted of steps) walk.choose(walk.enabled().findIndex(({ step }) => wanted.test(step.text)))
    return walk.exploration('w').moments.at(-1)?.values[0]
  }
  assert.equal(valueAfter(/^server1 receives write/, /^server1 receives read/, /^reader1 receives value/), 'true')
  assert.equal(valueAfter(/^server2 receives read/, /^reader1 receives value/), 'false')
})

test('a reduction by symmetry is refused, because the property is a liveness property', async () => {
  await assert.rejects(check(copied, { reductions: { symmetry: true } }), /all see the same.* is a liveness property/)
})

test('a wrong answer counts also if its step has other operations', async () => {
  const read = [invoke({ type: 'read' }), send('server2', { type: 'read' })]
  const answer = respond(({ event }) => (event as unknown as { value: number }).value)
  const readers = {
    'asks again at once': { entry: read, on: { value: { actions: [answer, ...read] } } },
    'records both ends at once': {
      entry: read[1],
      on: { value: { actions: [read[0], answer, read[1]] } },
    },
  }
  for (const [name, config] of Object.entries(readers)) {
    const nodes = { reader: { machine: setup({}).createMachine(config as never) as never } }
    assert.equal((await check(copied.with({ nodes }))).verdict, 'holds', name)
    assert.equal((await check(lossy.with({ nodes }))).verdict, 'violated', name)
  }
})
