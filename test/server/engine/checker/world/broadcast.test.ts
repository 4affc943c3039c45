/** Broadcasts to named receivers: in a protocol, and among plain XState actors. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createActor, createMachine, setup } from 'xstate'
import { broadcast, type Message, type NodeId, protocol } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'

type Call = Message<{ type: 'call' }>

const caller = (to: string | readonly string[]) =>
  setup({ types: { events: {} as Call | { type: 'begin' } } }).createMachine({
    on: { begin: { actions: broadcast({ type: 'call' }, { to }) }, call: {} },
  })

const callee = setup({ types: { context: {} as { from: ReadonlySet<NodeId> }, events: {} as Call } }).createMachine({
  context: { from: new Set() },
  on: { call: { actions: assign({ from: ({ context, event }) => new Set(context.from).add(event.from) }) } },
})

const calls = (to: string | readonly string[]) =>
  protocol({
    name: 'Calls',
    nodes: {
      caller: { machine: caller(to), count: 2 },
      bank: { machine: callee, count: 3 },
      shop: { machine: callee },
    },
    inputs: { caller: [{ event: { type: 'begin' }, max: 1 }] },
    properties: ({ always, reachable }) => ({
      'all are called': reachable(({ bank, shop }) =>
        [...bank, ...shop].every(({ context }) => context.from.size === 1),
      ),
      'nobody calls the second bank': always(({ messages }) => messages.every((message) => message.to !== 'bank2')),
      'nobody calls itself': always(({ messages }) => messages.every(({ from, to }) => from !== to)),
    }),
  })

test('a broadcast reaches the roles and nodes that it names, but not its sender', async () => {
  const verdicts = async (to: string | readonly string[]) =>
    Object.values((await check(calls(to))).properties).map(({ verdict }) => verdict)
  assert.deepEqual(await verdicts(['bank', 'shop', 'caller']), ['holds', 'violated', 'holds'])
  assert.deepEqual(await verdicts('bank'), ['violated', 'violated', 'holds'])
  assert.deepEqual(await verdicts(['bank1', 'shop1']), ['violated', 'holds', 'holds'])
  await assert.rejects(check(calls('banks')), /There is no node or role "banks" to send to/)
})

test('nodes stay interchangeable under a broadcast to roles', async () => {
  const to = calls(['caller', 'bank']).with({
    properties: ({ always }) => ({ quiet: always(({ messages }) => messages.length <= 4) }),
  })
  const all = await check(to, { complete: true })
  const orbits = await check(to, { complete: true, reductions: { symmetry: true } })
  assert.equal(orbits.verdict, 'holds')
  assert.ok(orbits.statistics.distinct < all.statistics.distinct / 3)
})

test('the same machines broadcast as plain actors', () => {
  const nodes = { caller1: caller(['caller', 'bank']), caller2: caller('bank'), bank1: callee, bank2: callee }
  const world = createMachine({
    invoke: Object.entries(nodes).map(([id, src]) => ({ id, systemId: id, src })),
  })
  const { system } = createActor(world).start()
  system.get('caller1').send({ type: 'begin' })
  for (const id of ['bank1', 'bank2']) {
    assert.deepEqual([...system.get(id).getSnapshot().context.from], ['caller1'])
  }
})
