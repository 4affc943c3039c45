/** A voter as the manual writes it: one rule adopts newer terms, and a reply has a condition. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine, raise, setup } from 'xstate'
import { type Message, protocol, reply, send } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/index.js'
import { simulate } from '../../../../../server/tools/simulator/index.js'

const voter = setup({
  types: {
    context: {} as { term: number; votedFor: string | null },
    events: {} as Message<{ type: 'ask'; term: number }>,
  },
}).createMachine({
  context: { term: 0, votedFor: null },
  always: {
    guard: ({ context, event }) => event.term > context.term,
    actions: [assign(({ event }) => ({ term: event.term, votedFor: null })), raise(({ event }) => event)],
  },
  on: {
    ask: {
      guard: ({ context, event }) => event.term === context.term,
      actions: [
        assign({ votedFor: ({ context, event }) => context.votedFor ?? event.from }),
        reply({ type: 'vote' }, { when: ({ context, event }) => context.votedFor === event.from }),
      ],
    },
  },
})
const candidate = createMachine({
  initial: 'asking',
  states: { asking: { entry: send('voter1', { type: 'ask', term: 1 }), on: { vote: 'leader' } }, leader: {} },
})

test('a request of a newer term is handled in that term, and only the first gets a reply', async () => {
  const election = protocol({
    name: 'One vote',
    nodes: { voter: { machine: voter }, candidate: { machine: candidate, count: 3 } },
    properties: ({ quiescent }) => ({
      one: quiescent(({ candidate }) => candidate.filter((node) => node.matches('leader')).length === 1),
    }),
  })
  assert.equal((await check(election)).verdict, 'holds')
  assert.equal((await check(election, { reductions: { symmetry: true } })).verdict, 'holds')
  assert.equal((await simulate(election, { runs: 5, threads: 1 })).properties.one.judgement, 'not violated')
})

test('a request that is raised again is not called ignored, unlike one of an older term', async () => {
  const asking = createMachine({ entry: [2, 1].map((term) => send('voter1', { type: 'ask', term })) })
  const election = protocol({
    name: 'Two terms',
    nodes: { voter: { machine: voter }, candidate: { machine: asking } },
    network: { order: 'fifo' },
    properties: ({ reachable }) => ({
      asked: reachable(({ messages }) => messages.every(({ message }) => message.type !== 'ask')),
    }),
  })
  const { properties, vacuity } = await check(election, { complete: true })
  assert.deepEqual(
    properties.asked.trace?.steps.map(({ text }) => /receives|ignores/.exec(text)?.[0]),
    ['receives', 'ignores'],
  )
  assert.deepEqual(vacuity.unhandledMessages, ['vote'])
  const { metrics } = await simulate(election, { runs: 5, threads: 1 })
  assert.equal(metrics['messages ignored']?.mean, 2, 'the older request and the vote')
})

test('a condition must be a function', () => {
  assert.throws(() => reply({ type: 'vote' }, { when: true as never }), /optionally, a condition/)
})

test('`map` can make replies, and a reply and its condition get the parameters of the action', async () => {
  type Answer = { readonly type: string }
  const messages = [{ type: 'hello' }, { type: 'vote' }]
  const named = setup({
    actions: {
      plain: reply((_, answer: Answer) => answer),
      picky: reply((_, answer: Answer) => answer, { when: (_, answer: Answer) => answer.type === 'vote' }),
    },
  })
  for (const machine of [
    createMachine({ on: { ask: { actions: messages.map(reply) } } }),
    named.createMachine({ on: { ask: { actions: { type: 'plain', params: { type: 'vote' } } } } }),
    named.createMachine({ on: { ask: { actions: { type: 'picky', params: { type: 'vote' } } } } }),
  ]) {
    const election = protocol({
      name: 'Answered',
      nodes: { voter: { machine }, candidate: { machine: candidate } },
      properties: ({ reachable }) => ({ wins: reachable(({ candidate: [one] }) => one.matches('leader')) }),
    })
    assert.equal((await check(election)).verdict, 'holds')
  }
})
