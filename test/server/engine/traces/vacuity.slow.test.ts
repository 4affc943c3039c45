/** Warnings about inputs, messages and conditions that never occurred. There must be none if the search cannot know. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { setup } from 'xstate'
import {
  broadcast,
  type Message,
  type NodeInput,
  type PropertyKinds,
  ProtocolError,
  protocol,
  send,
} from '../../../../protocols/model/index.js'
import { reportText } from '../../../../server/common/text/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import { effort, scaledTest, test } from '../../../effort.js'
import type { RandomContext } from '../../../oracles/reference/random/randomActions.js'
import { protocolOf, protocolSpec } from '../../../oracles/reference/random/randomProtocol.js'
import { search } from '../../../oracles/reference/search.js'
import type { AnyView } from '../../../oracles/reference/view.js'
import { Counts, seedOr } from '../../../seeded.js'

type Kinds = PropertyKinds<AnyView>

const peers = ({ input }: { input: NodeInput }) => ({ peers: input.peers })
const caller = setup({
  types: {
    context: {} as { peers: readonly string[] },
    events: {} as { type: 'go' } | Message<{ type: 'call' }>,
    input: {} as NodeInput,
  },
}).createMachine({
  context: peers,
  initial: 'idle',
  states: {
    idle: { on: { go: { target: 'called', actions: broadcast({ type: 'call' }) } } },
    called: { on: { call: 'idle' } },
  },
})
const callee = setup({
  types: { events: {} as Message<{ type: 'call' }>, input: {} as NodeInput },
}).createMachine({ initial: 'waiting', states: { waiting: { on: { call: 'rung' } }, rung: {} } })

const calls = protocol({
  name: 'calls',
  nodes: {
    caller: { machine: caller, input: (id, _, nodes) => ({ id, peers: nodes.callee ?? [], nodes }) },
    callee: { machine: callee },
  },
  network: { order: 'fifo' },
  inputs: { caller: [{ event: { type: 'go' }, max: 1 }] },
  properties: ({ always, leadsTo }) => ({
    'asked for': always(
      ({ callee }) => callee.some((node) => node.matches('rung')),
      ({ caller }) => caller.every((node) => node.matches('called')),
    ),
    'never asked for': always(
      ({ callee }) => callee.length > 1,
      () => false,
    ),
    'never leads': leadsTo(
      ({ callee }) => callee.length > 1,
      () => false,
    ),
    leads: leadsTo(
      ({ caller }) => caller.some((node) => node.matches('called')),
      ({ callee }) => callee.some((node) => node.matches('rung')),
    ),
  }),
})

test('a condition that is never true is reported in the verdict', async () => {
  const { properties, vacuity } = await check(calls)
  assert.deepEqual(vacuity.antecedents, ['never asked for: its condition', 'never leads: its condition'])
  assert.equal(properties['never asked for'].verdict, 'holds')
  assert.match(properties['never asked for'].text, /But “its condition” was never true\.$/)
  assert.match(properties['never leads'].text, /But “its condition” was never true\.$/)
  assert.equal(properties['asked for'].verdict, 'holds')
  assert.ok(!properties['asked for'].text.includes('never'))
})

test('an implication is violated where its condition is true and its consequence is not', async () => {
  const wrong = protocol({
    ...{ name: 'wrong', nodes: calls.nodes, inputs: { caller: [{ event: { type: 'go' as const }, max: 1 }] } },
    properties: ({ always }) => ({
      'asked for': always(
        ({ callee }) => callee.some((node) => node.matches('rung')),
        ({ caller }) => caller.every((node) => node.matches('idle')),
      ),
    }),
  })
  const { verdict, trace } = (await check(wrong)).properties['asked for']
  assert.equal(verdict, 'violated')
  assert.equal(trace?.steps.length, 2)
})

test('reports a message type that a role handles but only others receive', async () => {
  const { vacuity } = await check(calls)
  assert.deepEqual(vacuity.unreceivedMessages, ['caller: call'])
  assert.deepEqual(vacuity.undeliveredMessages, [])
  const cut = await check(calls, { depth: 1 })
  assert.match(reportText(cut), /^\W*Up to where the search ended:/m)
  assert.ok(!reportText(await check(calls)).includes('Up to'))
})

test('messages that only lead out of the bound are sent and never delivered', async () => {
  const talker = setup({
    types: { context: {} as { peers: readonly string[] }, events: {} as { type: 'go' }, input: {} as NodeInput },
  }).createMachine({
    context: peers,
    initial: 'first',
    states: { first: { on: { go: { target: 'second', actions: broadcast({ type: 'call' } as never) } } }, second: {} },
  })
  const deaf = protocol({
    name: 'deaf',
    nodes: {
      talker: { machine: talker, input: (id, _, nodes) => ({ id, peers: nodes.callee ?? [], nodes }) },
      callee: { machine: callee },
    },
    inputs: { talker: [{ event: { type: 'go' }, max: 1 }] },
    within: ({ messages }) => messages.every(({ message }) => message.type !== 'call'),
  })
  const { vacuity } = await check(deaf)
  assert.deepEqual(vacuity.undeliveredMessages, ['callee: call'])
  // A check ignores a bound on the number of messages that lets none be sent.
  const counted = await check(deaf.with({ within: ({ messages }) => messages.length === 0 }))
  assert.match(String(counted.warnings), /so the check has ignored it/)
  assert.deepEqual(counted.vacuity.undeliveredMessages, [])
})

const conditions: ((view: AnyView) => boolean)[] = [
  ({ p }) => p!.some(({ context }) => (context as RandomContext).n > 0),
  ({ p }) => p!.some((node) => node.matches('s1' as never)),
  ({ p }) => p!.some((node) => node.matches('s2' as never)),
  ({ p }) => p!.some((node) => !node.up),
  ({ messages }) => messages.length > 1,
]

scaledTest('on random protocols, the conditions reported as never true are those of the reference', async () => {
  const counts = new Counts({ neverTrue: effort(3, 17), sometimesTrue: effort(1, 8) })
  const property = fc.property(protocolSpec, fc.nat(4), async (spec, n) => {
    const random = protocolOf(spec)
    const isAsked = conditions[n]!
    const claiming = (properties: (kinds: Kinds) => object) => random.with({ properties } as never)
    const whole = claiming(({ always }) => ({ claim: always(isAsked, () => true) }))
    const reached = claiming(({ reachable }) => ({ claim: reachable(isAsked) }))
    try {
      const { vacuity, statistics } = await check(whole, { inFlight: 3, states: 400, only: ['claim'], complete: true })
      if (!statistics.complete) return counts.add('tooLarge')
      const isNever = search(reached, { inFlight: 3 }).properties.claim!.verdict !== 'holds'
      assert.equal(vacuity.antecedents.length, isNever ? 1 : 0)
      counts.add(isNever ? 'neverTrue' : 'sometimesTrue')
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error
      counts.add('refused')
    }
  })
  await counts.draw(property, { seed: seedOr(20261121) })
})

test('messages are listed by name, not in the order in which a search meets them', async () => {
  const sender = setup({}).createMachine({
    initial: 'waiting',
    states: {
      waiting: { after: { 10: 'sent' } },
      sent: { entry: [send('deaf1', { type: 'second' }), send('deaf1', { type: 'first' })] },
    },
  })
  const nodes = { sender: { machine: sender }, deaf: { machine: setup({}).createMachine({}) } }
  const unheard = protocol({ name: 'Unheard', nodes, network: { unhandled: 'consume' } })
  assert.deepEqual((await check(unheard)).vacuity.unhandledMessages, ['first', 'second'])
  const { vacuity } = await check(unheard.with({ within: ({ sender }) => sender[0].matches('waiting') }))
  assert.deepEqual(vacuity.undeliveredMessages, ['deaf: first', 'deaf: second'])
})
