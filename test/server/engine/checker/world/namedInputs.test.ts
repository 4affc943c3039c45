/** Inputs whose payload names nodes. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, setup } from 'xstate'
import { anyNode, protocol } from '../../../../../protocols/model/index.js'
import { eventsFor } from '../../../../../protocols/model/roles/anyNode.js'
import { check } from '../../../../../server/engine/checker/index.js'
import { simulate } from '../../../../../server/tools/simulator/index.js'

const machine = setup({
  types: { context: {} as { heir: string | null }, events: {} as { type: 'handOver'; to: string } },
}).createMachine({ context: { heir: null }, on: { handOver: { actions: assign({ heir: ({ event }) => event.to }) } } })

const handing = (heirs: readonly string[], max = 1) =>
  protocol({
    name: 'Handing over',
    nodes: { server: { machine, count: 3 } },
    inputs: { server: heirs.map((to) => ({ event: { type: 'handOver' as const, to }, max })) },
    properties: ({ step }) => ({
      obeys: step(
        (_, { server }, action) =>
          action.type !== 'input' ||
          server.some(({ context }) => context.heir === (action.event as { to?: string }).to),
      ),
    }),
  })
const ids = ['server1', 'server2', 'server3']
const reductions = { symmetry: true } as const

// The orbits follow from Burnside's lemma.
for (const [name, subject, states, orbits] of [
  ['any node, once', handing([anyNode('server')]), 10, 3],
  ['any node, twice', handing([anyNode('server')], 2), 46, 11],
  ['one input for each node', handing(ids), 79, 19],
] as const) {
  test(`inputs are renamed with the nodes: ${name}`, async () => {
    const found: number[] = []
    for (const options of [{}, { reductions }, { reductions, order: 'depth-first' }] as const) {
      const { verdict, statistics } = await check(subject, options)
      assert.equal(verdict, 'holds')
      found.push(statistics.distinct)
    }
    assert.deepEqual(found, [states, orbits, orbits])
  })
}

test('symmetry names the input that prefers a node', async () => {
  for (const heirs of [['server1'], [...ids, 'server2'], [anyNode('server'), 'server3']])
    await assert.rejects(
      check(handing(heirs), { reductions }),
      /the input handOver\(.*\) names server\d.*anyNode\('server'\)/,
    )
})

test('partial order and simulations reach every payload, within one budget', async () => {
  const subject = handing([anyNode('server')]).with({
    properties: ({ always, reachable }) => ({
      one: always(({ server }) => server.filter(({ context }) => context.heir).length <= 1),
      last: reachable(({ server }) => server[2].context.heir === 'server3'),
    }),
  })
  assert.equal((await check(subject, { only: ['last'], reductions: { partialOrder: true } })).verdict, 'holds')
  const { one, last } = (await simulate(subject, { runs: 60, threads: 1 })).properties
  assert.deepEqual([one.judgement, last.judgement], ['not violated', 'reached'])
})

test('each anyNode is chosen independently, at any depth', () => {
  const event = (one: string, other: string) => ({ list: [new Set([one])], map: new Map([[1, { [other]: 0 }]]) })
  assert.deepEqual(
    eventsFor(event(anyNode('server'), anyNode('server')), { server: ids }),
    ids.flatMap((one) => ids.map((other) => event(one, other))),
  )
})

test('anyNode needs a role, and an input of the protocol', async () => {
  assert.throws(() => handing([anyNode('sever')]), /anyNode\(\) in inputs.server\[0\].event.*sever.*is not a role/)
  const event = { type: 'handOver', to: anyNode('server') }
  await assert.rejects(
    async () => simulate(handing(ids), { timeline: [{ at: 0, fault: 'input', node: 'server1', event }] }),
    /works only in a protocol's inputs/,
  )
})

test('two anyNode stay two in a Set, as keys and in a text', async () => {
  const any = () => anyNode('server')
  const keeper = setup({
    types: { context: {} as { size: number }, events: {} as { type: 'group'; members: ReadonlySet<string> } },
  }).createMachine({
    context: { size: 0 },
    on: { group: { actions: assign({ size: ({ event }) => event.members.size }) } },
  })
  const grouping = () =>
    protocol({
      name: 'Groups',
      nodes: { server: { machine: keeper, count: 3 } },
      properties: ({ always }) => ({ alone: always(({ server }) => server.every(({ context }) => context.size < 2)) }),
    }).with({ inputs: { server: [{ event: { type: 'group', members: new Set([any(), any()]) }, max: 1 }] } })
  for (const options of [{}, { reductions }]) assert.equal((await check(grouping(), options)).verdict, 'violated')
  const [one, other] = [grouping(), grouping()]
  assert.deepEqual([one.identity, one.inputs], [other.identity, other.inputs])
  assert.deepEqual(eventsFor({ [any()]: 1, [any()]: 2 }, { server: ids })[1], { server1: 1, server2: 2 })
  assert.equal(eventsFor(`${any()}/${any()}`, { server: ids })[1], 'server1/server2')
})

test('anyNode in an instance of a class is refused', () => {
  class Heir {
    readonly id = anyNode('server')
  }
  assert.throws(() => handing([new Heir() as never]), /Put it in a plain object/)
})

test('anyNode in a machine is refused', async () => {
  const picker = setup({}).createMachine({ after: { 1: { actions: assign({ heir: () => anyNode('server') }) } } })
  await assert.rejects(check(protocol({ name: 'Picking', nodes: { server: { machine: picker } } })), /use choose\(\)/)
})
