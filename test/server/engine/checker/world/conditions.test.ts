/** Inputs that happen only while a condition on the whole state is true. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine, setup } from 'xstate'
import { anyNode, type NodeId, protocol } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { replay } from '../../../../../server/tools/replay/index.js'
import { simulate } from '../../../../../server/tools/simulator/index.js'
import { later, type Seen, setX, testTrapsEverywhere, type View } from '../../search/traps.js'

const lamp = createMachine({
  initial: 'off',
  states: { off: { on: { turnOn: 'on' } }, on: { on: { turnOff: 'off' } } },
})

/** An operator turns a lamp on only while all are off. */
const lamps = protocol({
  name: 'Lamps',
  nodes: { lamp: { machine: lamp, count: 3 } },
  inputs: {
    lamp: [
      { event: { type: 'turnOn' }, max: 'unbounded', when: ({ lamp }) => lamp.every((each) => each.matches('off')) },
      { event: { type: 'turnOff' }, max: 'unbounded' },
    ],
  },
  properties: ({ always, reachable }) => ({
    'one lamp at most': always(({ lamp }) => lamp.filter((each) => each.matches('on')).length <= 1),
    'a lamp can be on': reachable(({ lamp }) => lamp.some((each) => each.matches('on'))),
  }),
})

test('an input waits for its condition, in every kind of search', async () => {
  const report = await check(lamps, { complete: true })
  assert.equal(report.verdict, 'holds')
  assert.equal(report.statistics.distinct, 4)
  assert.ok(report.assumptions.includes('input turnOn to lamp: any number, while a condition is true'))
  assert.equal((await check(lamps, { complete: true, storage: 'fingerprints' })).statistics.distinct, 4)
  assert.equal((await check(lamps, { complete: true, order: 'depth-first' })).statistics.distinct, 4)
  const symmetric = await check(lamps, { complete: true, reductions: { symmetry: true } })
  assert.deepEqual([symmetric.verdict, symmetric.statistics.distinct], ['holds', 2])
})

test('a condition may make nodes differ, and searches that cannot know it refuse it', async () => {
  const first = lamps.with({
    inputs: {
      lamp: [{ event: { type: 'turnOn' }, max: 'unbounded', when: ({ lamp: [one] }) => one.matches('off') }],
    },
    properties: ({ noDeadlock }) => ({ 'goes on': noDeadlock() }),
  })
  await assert.rejects(
    check(first, { complete: true, reductions: { symmetry: true } }),
    /the condition of input turnOn/,
  )
  await assert.rejects(
    check(lamps, { reductions: { partialOrder: true } }),
    /the condition of an input may look at every node/,
  )
  await assert.rejects(check(lamps, { cluster: true }), /cannot hold inputs with a condition/)
})

test('simulations keep the condition', async () => {
  const { properties } = await simulate(lamps, { runs: 10 })
  assert.equal(properties['one lamp at most'].judgement, 'not violated')
  assert.equal(properties['a lamp can be on'].judgement, 'reached')
})

const replica = setup({
  types: { context: {} as { log: number }, events: {} as { type: 'append' } | { type: 'elect'; by: NodeId } },
}).createMachine({
  context: { log: 0 },
  initial: 'following',
  states: {
    following: { on: { append: { actions: assign({ log: ({ context }) => context.log + 1 }) }, elect: 'leading' } },
    leading: {},
  },
})

/** Another replica may elect one whose log is the longest, after all appends. */
const election = protocol({
  name: 'Election',
  nodes: { replica: { machine: replica, count: 3 } },
  inputs: {
    replica: [
      { event: { type: 'append' }, max: 3, fairness: 'weak' },
      {
        event: { type: 'elect', by: anyNode('replica') },
        max: 1,
        fairness: 'weak',
        when: ({ replica }, { node, event }) =>
          event.by !== node.id &&
          replica.reduce((sum, each) => sum + each.context.log, 0) === 3 &&
          replica.every((other) => other.context.log <= node.context.log),
      },
    ],
  },
  properties: ({ always, step }) => ({
    longest: always(({ replica }) =>
      replica.every((one) => !one.matches('leading') || replica.every((other) => other.context.log <= one.context.log)),
    ),
    'by another': step((_, __, action) => action.type !== 'input' || Object(action.event).by !== action.node),
  }),
})
const ending = election.with({
  properties: ({ eventually }) => ({
    elected: eventually(({ replica }) => replica.some((each) => each.matches('leading'))),
  }),
})

test('a condition is told its node and its event, in every kind of search', async () => {
  // 20 ways to append. Of the 10 complete ones, nine have one longest log, and one has three.
  for (const options of [{}, { order: 'depth-first' }, { threads: 2 }] as const) {
    const { verdict, statistics } = await check(election, { complete: true, ...options })
    assert.deepEqual([verdict, statistics.distinct], ['holds', 32])
  }
  assert.equal((await check(election, { complete: true, storage: 'fingerprints' })).statistics.distinct, 32)
  const symmetric = await check(election, { complete: true, reductions: { symmetry: true } })
  assert.deepEqual([symmetric.verdict, symmetric.statistics.distinct], ['holds', 10])
  assert.equal((await check(ending)).verdict, 'holds')
})

test('symmetry refuses a condition that prefers a receiver or a payload', async () => {
  const event = { type: 'elect', by: anyNode('replica') } as const
  for (const variant of [
    election.with({ inputs: { replica: [{ event, max: 1, when: (_, { node }) => node.id === 'replica2' }] } }),
    election.with({ inputs: { replica: [{ event, max: 1, when: (_, { event }) => event.by === 'replica2' }] } }),
  ])
    await assert.rejects(check(variant, { complete: true, reductions: { symmetry: true } }), /condition of input elect/)
})

test('a simulation gives an input to the node at which its condition comes true', async () => {
  const { properties } = await simulate(election, { runs: 30 })
  assert.deepEqual([properties.longest.judgement, properties['by another'].judgement], ['not violated', 'not violated'])
  assert.equal((await simulate(ending, { runs: 30 })).properties.elected.judgement, 'not violated')
})

test('a replay takes an input only at a node that its condition allows', async () => {
  const appends = Array.from({ length: 3 }, () => ({ input: 'append', at: 'replica2' }) as const)
  const verdictAt = async (at: string) => (await replay(election, [...appends, { input: 'elect', at }])).verdict
  assert.deepEqual([await verdictAt('replica2'), await verdictAt('replica1')], ['holds', 'violated'])
})

test('a second parameter with a default keeps it, and a rest parameter gets the node', async () => {
  const distinct = async (when: (...args: never[]) => boolean) => {
    const inputs = { lamp: [{ event: { type: 'turnOn' }, max: 3, when: when as () => boolean }] }
    return (await check(lamps.with({ inputs }), { complete: true })).statistics.distinct
  }
  assert.equal(await distinct((_: never, limit = 2) => limit === 2), 8)
  assert.equal(await distinct((...args: { node?: { id: string } }[]) => args[1]?.node?.id === 'lamp2'), 2)
})

test('a key that no receiver has takes the check mark', async () => {
  const report = await check(
    election.with({
      inputs: { replica: [{ event: { type: 'append' }, max: 1, when: (_, { node }) => !Object(node.context).logg }] },
    }),
  )
  assert.match(JSON.stringify(report.properties), /logg/)
})

const going = (when: (view: View, input: { node: Seen & { id: string } }) => boolean) => ({
  inputs: { p: [{ event: { type: 'go' }, max: 1, when }] },
})

testTrapsEverywhere(
  {},
  {
    'the answer of a condition at one node is not that at another': ['p1', 'p2', 'p3'].map((id) => ({
      count: 3,
      p: { s0: { on: { go: 'bad' } } },
      model: going((_, { node }) => node.id === id),
      mayRefuse: true,
    })),
    'a condition reads a key of its receiver that nothing else reads': {
      count: 2,
      p: {
        s0: later('s1'),
        s1: { ...later('s2', setX(1)), on: { go: 'end' } },
        s2: { ...later('s2', setX(2)), on: { go: 'bad' } },
      },
      model: going((_, { node }) => node.context.x === 2),
    },
  },
)
