/** A fixed topology: a message over a link that does not exist is lost, in checks and in simulations alike. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setup } from 'xstate'
import {
  broadcast,
  type Message,
  type NodeInput,
  ProtocolError,
  protocol,
} from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { simulate } from '../../../../../server/tools/simulator/index.js'

/** Passes a rumour on to everybody, once. */
const member = setup({
  types: {
    context: {} as NodeInput,
    input: {} as NodeInput,
    events: {} as Message<{ type: 'rumour' }> | { type: 'hear' },
  },
}).createMachine({
  context: ({ input }) => input,
  initial: 'unaware',
  states: { unaware: { on: { rumour: 'aware', hear: 'aware' } }, aware: { entry: broadcast({ type: 'rumour' }) } },
})

const line = protocol({
  name: 'A line with a one-way end',
  nodes: { member: { machine: member, count: 4 } },
  network: {
    links: [
      { from: 'member1', to: 'member2', both: true },
      { from: 'member2', to: 'member3' },
    ],
  },
  inputs: { member: [{ event: { type: 'hear' }, max: 1 }] },
  properties: ({ always, reachable }) => ({
    'all but the last hear it from the first': reachable(({ member }) =>
      member.every((each, index) => each.matches('aware') === index < 3),
    ),
    'the last hears it from nobody': always(({ member }) => !member[3].matches('aware') || !member[0].matches('aware')),
    'the third tells nobody': always(({ messages }) => messages.every(({ from }) => from !== 'member3')),
  }),
})

test('messages pass only over declared links, in their directions', async () => {
  const { properties, assumptions } = await check(line)
  for (const [name, { verdict }] of Object.entries(properties)) assert.equal(verdict, 'holds', name)
  const expected = 'messages pass only over the links member1 ↔ member2 and member2 → member3'
  assert.ok(assumptions.includes(expected), assumptions.join('\n'))
  const steps = properties['all but the last hear it from the first'].trace!.steps
  assert.deepEqual(
    steps.flatMap(({ sent }) => sent.map(({ from, to }) => `${from} ${to}`)),
    ['member1 member2', 'member2 member1', 'member2 member3'],
  )
})

test('a partition cuts only links that exist', async () => {
  const cut = line.with({
    faults: { partition: { max: 1, shape: 'one-way' } },
    properties: ({ step }) => ({
      'no other link is cut': step(
        (_before, _after, action) => action.type !== 'partition' || action.blocked.every(([from]) => from < 'member3'),
      ),
    }),
  })
  assert.equal((await check(cut)).verdict, 'holds')
})

test('simulations have the same links', async () => {
  const { properties } = await simulate(line, { runs: 20 })
  assert.equal(properties['the last hears it from nobody'].judgement, 'not violated')
  assert.equal(properties['the third tells nobody'].judgement, 'not violated')
})

test('links by role keep nodes interchangeable, links of single nodes do not', async () => {
  const options = { reductions: { symmetry: true } } as const
  const { verdict } = await check(
    line.with({
      network: { links: [{ from: 'member', to: 'member' }] },
      properties: ({ reachable }) => ({
        'all hear it': reachable(({ member }) => member.every((each) => each.matches('aware'))),
      }),
    }),
    options,
  )
  assert.equal(verdict, 'holds')
  await assert.rejects(check(line, options), /network\.links names member1, so it differs from the others of its role/)
})

test('a property about causes does not wait for messages without a link', async () => {
  const crier = setup({ types: { context: {} as NodeInput, input: {} as NodeInput } }).createMachine({
    context: ({ input }) => input,
    on: { cry: { actions: broadcast({ type: 'rumour' }) }, rumour: {} },
  })
  const { statistics } = await check(
    protocol({
      name: 'Criers in the desert',
      nodes: { crier: { machine: crier, count: 2 } },
      network: { links: [] },
      inputs: { crier: [{ event: { type: 'cry' }, max: 'unbounded' }] },
      properties: ({ causally }) => ({ 'causes come first': causally(() => true) }),
    }),
    { states: 100 },
  )
  assert.deepEqual([statistics.complete, statistics.distinct], [true, 1])
})

test('a link to nobody is refused', () => {
  assert.throws(() => line.with({ network: { links: [{ from: 'member1', to: 'membr' }] } }), {
    name: ProtocolError.name,
    message: /network\.links\[0\]\.to is "membr", which is neither a role nor a node; did you mean member\?/,
  })
})
