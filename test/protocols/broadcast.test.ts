/** The receivers of a broadcast that names none. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createActor, createMachine, SimulatedClock, setup } from 'xstate'
import { broadcast, protocol } from '../../protocols/model/index.js'
import { check } from '../../server/engine/checker/check.js'
import { simulate } from '../../server/tools/simulator/simulate.js'
import { node, trap } from '../trap.js'

const hello = broadcast({ type: 'hello' })
const greeter = setup({ types: { context: {} as { heard: number } } }).createMachine({
  context: { heard: 0 },
  after: { 10: { actions: hello } },
  on: { hello: { actions: assign({ heard: ({ context }) => context.heard + 1 }) } },
})
const hears = { on: { hello: { actions: assign({ heard: 1 }) } } }

test('a broadcast reaches the other nodes of its role, in checks, with symmetry and in simulations', async () => {
  const greetings = protocol({
    name: 'Greetings',
    nodes: { a: { machine: greeter, count: 3 }, b: { machine: greeter } },
    properties: ({ always, reachable }) => ({
      all: reachable(({ a }) => a.every(({ context }) => context.heard === 2)),
      only: always(({ a, b }) => b[0].context.heard === 0 && a.every(({ context }) => context.heard <= 2)),
    }),
  })
  for (const options of [{}, { reductions: { symmetry: ['a'] } }] as const)
    assert.equal((await check(greetings, options)).verdict, 'holds')
  assert.ok((await simulate(greetings, { duration: 1000 })).run.reached.all)
})

trap("a child's broadcast reaches the peers of its node", {
  nodes: { a: node({ context: { heard: 0 }, invoke: { src: greeter }, ...hears }, { count: 2 }) },
  possible: ({ a }) => a.every(({ context }) => context.heard === 1),
})

trap('context.peers replaces the default receivers', {
  nodes: { a: node({ context: { heard: 0, peers: [] }, entry: broadcast({ type: 'hello' }), ...hears }, { count: 2 }) },
  impossible: ({ a }) => a.some(({ context }) => context.heard === 1),
})

test('under createActor, a broadcast finds the peers by their systemIds', () => {
  const ids = ['a1', 'a2', 'a3', 'b1', 'dc21', 'dc22']
  const clock = new SimulatedClock()
  const parent = createMachine({ invoke: ids.map((systemId) => ({ src: greeter, systemId })) })
  const { system } = createActor(parent, { clock }).start()
  clock.increment(10)
  assert.deepEqual(
    ids.map((id) => system.get(id).getSnapshot().context.heard),
    [2, 2, 2, 0, 1, 1],
  )
})
