/** Child machines as parts of a node's state. That their steps are XState's is tested in test/oracles/twin. */
import assert from 'node:assert/strict'
import { assign, forwardTo, sendParent, sendTo, spawnChild, stopChild } from 'xstate'
import { choose, send } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { longTest, test } from '../../../../effort.js'
import { declared, machine, manager, noting, seen, verdicts } from './machines.js'

const given = (...types) => ({ p: types.map((type) => ({ event: { type }, max: 'unbounded' })) })
const idle = machine({ id: 'idle' })

test('properties see children by their ids, at any depth', async () => {
  const model = declared({ nodes: { p: { machine: manager } }, inputs: given('go') })
  const jobs = await seen(model, ({ p: [{ children }] }) => {
    const { job } = children
    return job ? `${job.value} ${job.context.tries} ${job.matches('working')} ${job.children.step?.status}` : 'none'
  })
  assert.deepEqual(jobs, [
    'none',
    'resting 1 false undefined',
    'waiting 0 false undefined',
    'working 1 true active',
    'working 2 true active',
  ])
})

const spawner = (afterSpawn = []) =>
  machine({
    context: { ref: null },
    initial: 'without',
    states: {
      without: {
        on: { add: { target: 'with', actions: [assign({ ref: ({ spawn }) => spawn(idle) }), ...afterSpawn] } },
      },
      with: {
        on: {
          remove: { target: 'without', actions: [stopChild(({ context }) => context.ref), assign({ ref: null })] },
        },
      },
    },
  })

test('a generated id is used again once nothing holds it, so that a loop has few states', async () => {
  const model = declared({ nodes: { p: { machine: spawner() } }, inputs: given('add', 'remove') })
  assert.deepEqual(await seen(model, ({ p }) => `${p[0].context.ref?.id}`), ['undefined', 'x:1'])
})

test('a generated id that has left the node never comes again, not even after a crash', async () => {
  const telling = spawner([send('q1', ({ context }) => ({ type: 'id', id: context.ref.id }))] as never)
  const q = machine({ context: { log: [] }, on: { id: { actions: noting(({ id }) => id) } } })
  const model = declared({
    nodes: { p: { machine: telling }, q: { machine: q } },
    inputs: {
      p: [
        { event: { type: 'add' }, max: 2 },
        { event: { type: 'remove' }, max: 1 },
      ],
    },
    faults: { crash: { max: 1, nodes: ['p'] } },
  })
  assert.deepEqual(await seen(model, ({ q }) => q[0].context.log.toSorted().join()), ['', 'x:1', 'x:1,x:2', 'x:2'])
})

test('a child sends messages as its node, and loses its timers in a crash', async () => {
  const child = machine({ after: { 10: { actions: send('q1', { type: 'hello' }) } } })
  const q = machine({ context: { log: [] }, on: { hello: { actions: noting(({ from }) => from) } } })
  const p = machine({ invoke: { src: child, systemId: 'greeter' } })
  const model = declared({
    nodes: { p: { machine: p }, q: { machine: q } },
    faults: { crash: { max: 1, nodes: ['p'] } },
  })
  assert.deepEqual(await seen(model, ({ q }) => q[0].context.log.join()), ['', 'p1', 'p1,p1'])
})

test('what a node sends to its parent goes where the role says', async () => {
  const p = machine({ entry: sendParent({ type: 'hello' }) })
  const q = { machine: machine({ context: { log: [] }, on: { hello: { actions: noting('heard') } } }) }
  const model = (parent) => declared({ nodes: { p: { machine: p, parent }, q } })
  const heard = ({ q }) => q[0].context.log.join()
  assert.deepEqual(await seen(model('q1'), heard), ['', 'heard'])
  assert.deepEqual(await seen(model('outside'), heard), [''])
  await assert.rejects(check(model(undefined)), /sendParent needs a parent.*parent: 'outside'/s)
})

test('a refusal in a child ends the check, although its parent takes errors', async () => {
  const child = machine({ entry: send('nobody1', { type: 'hello' }) })
  const model = declared({ nodes: { p: { machine: machine({ invoke: { src: child, onError: {} } }) } } })
  await assert.rejects(check(model), /There is no node "nobody1"/)
})

test('so does a refusal on the snapshot of a child', async () => {
  const child = machine({ initial: 'a', states: { a: { after: { 10: 'b' } }, b: {} } })
  const onSnapshot = { guard: ({ event }) => event.snapshot.matches('b'), actions: send('nobody1', { type: 'hello' }) }
  const model = declared({ nodes: { p: { machine: machine({ invoke: { src: child, onSnapshot } }) } } })
  await assert.rejects(check(model), /There is no node "nobody1"/)
})

test('a child that throws is an error that its parent can take', async () => {
  const child = machine({ after: { 10: { actions: () => assert.fail('broken') } } })
  const p = machine({
    context: { log: [] },
    invoke: { src: child, onError: { actions: noting(({ error }) => error.message) } },
  })
  const properties = ({ reachable }) => ({ taken: reachable(({ p }) => p[0].context.log[0] === 'broken') })
  assert.deepEqual(verdicts(await check(declared({ nodes: { p: { machine: p } }, properties }))), { taken: 'holds' })
})

test('a durable key cannot hold a ref', async () => {
  const model = declared({
    nodes: { p: { machine: spawner(), durable: ['ref'] } },
    inputs: given('add'),
    faults: { crash: { max: 1 } },
  })
  await assert.rejects(check(model), /a durable key holds the actor "idle x:1"/)
})

test('a child that tells equal objects apart is refused, as a node is', async () => {
  const child = machine({
    context: () => ({ mine: { n: 1 }, other: { n: 1 } }),
    initial: 'a',
    states: { a: { after: { 10: { guard: ({ context }) => context.mine !== context.other, target: 'b' } } }, b: {} },
  })
  await assert.rejects(check(declared({ nodes: { p: { machine: machine({ invoke: { src: child } }) } } })), /equal/)
})

test('a child that reads the order of a Set gets every order', async () => {
  const child = machine({
    context: () => ({ items: new Set() }),
    on: {
      add: { actions: assign({ items: ({ context, event }) => new Set(context.items).add(event.item) }) },
      tell: { actions: sendParent(({ context }) => ({ type: 'told', text: [...context.items].join('') })) },
    },
  })
  const p = machine({
    context: { text: '' },
    invoke: { id: 'kid', src: child },
    on: { told: { actions: assign({ text: ({ event }) => event.text }) }, '*': { actions: forwardTo('kid') } },
  })
  const events = [{ type: 'add', item: 'a' }, { type: 'add', item: 'b' }, { type: 'tell' }]
  const model = declared({ nodes: { p: { machine: p } }, inputs: { p: events.map((event) => ({ event, max: 1 })) } })
  assert.deepEqual(await seen(model, ({ p }) => p[0].context.text), ['', 'a', 'ab', 'b', 'ba'])
})

longTest('a machine that tells a child and itself the same forever is refused', async () => {
  const again = [sendTo('kid', { type: 'go' }), ({ self }) => self.send({ type: 'go' })]
  const p = machine({ invoke: { id: 'kid', src: idle }, on: { go: { actions: again } } })
  await assert.rejects(check(declared({ nodes: { p: { machine: p } }, inputs: given('go') })), /does not stop/)
})

const refused = {
  'a machine that a step makes': [
    assign({ ref: ({ spawn }) => spawn(machine({ id: 'fresh' })) }),
    /"fresh" is created inside a step/,
  ],
  'a ref in a message': [
    [
      assign({ ref: ({ spawn }) => spawn(idle, { id: 'kid' }) }),
      send('p2', ({ context }) => ({ type: 'ref', ref: context.ref })),
    ],
    /holds the actor "kid", which cannot cross the network/,
  ],
  'a listener on a child': [
    assign({ ref: ({ spawn }) => spawn(idle, { id: 'kid' }).subscribe(() => {}) }),
    /a listener on the actor "kid"/,
  ],
  'a step that spawns forever': [
    [spawnChild(machine({ entry: sendParent({ type: 'go' }) }))],
    /more than 1,000 actors/,
  ],
  'children that answer each other forever': [
    [
      spawnChild(machine({ on: { ping: { actions: sendTo(({ self }) => self, { type: 'ping' }) } } }), { id: 'kid' }),
      sendTo('kid', { type: 'ping' }),
    ],
    /does not stop/,
  ],
} as const
for (const [name, [actions, message]] of Object.entries(refused)) {
  test(`refused: ${name}`, async () => {
    const p = machine({ context: { ref: null }, on: { go: { actions } } })
    const model = declared({
      nodes: { p: { machine: p, count: 2 } },
      inputs: { p: [{ event: { type: 'go' }, max: 1 }] },
    })
    await assert.rejects(check(model), message)
  })
}

test('`system.getAll()` lists actors in the order of their registration', async () => {
  const starting = (id: string) => ({ actions: spawnChild(idle, { id, systemId: id }) })
  const list = assign({ ids: ({ system }) => Object.keys(system.getAll()).slice(1).join('') })
  const pool = machine({ context: { ids: '' }, on: { a: starting('a'), b: starting('b'), list: { actions: list } } })
  const inputs = { p: ['a', 'b', 'list'].map((type) => ({ event: { type }, max: 1 })) }
  const lists = await seen(declared({ nodes: { p: { machine: pool } }, inputs }), ({ p }) => p[0].context.ids)
  assert.deepEqual(lists, ['', 'a', 'ab', 'b', 'ba'])
})

test('what a `context` function draws and hides is drawn anew at each start', async () => {
  const keysOf = (draw: () => unknown) => {
    const attempt = machine({
      context: () => {
        const key = draw()
        return { key: () => key }
      },
      entry: sendParent(({ context }) => ({ type: 'charge', key: context.key() })),
    })
    const invoke = { id: 'attempt', src: attempt }
    const shop = machine({
      context: { log: [] },
      initial: 'first',
      states: { first: { invoke, after: { 10: 'second' } }, second: { invoke } },
      on: { charge: { actions: noting(({ key }) => key) } },
    })
    return seen(declared({ nodes: { p: { machine: shop } } }), ({ p }) => String(new Set(p[0].context.log).size))
  }
  for (const draw of [() => crypto.randomUUID(), () => choose(1, 2)]) assert.deepEqual(await keysOf(draw), ['1', '2'])
})

longTest('an object, a Set and a Map of refs keep the order in which they were filled', async () => {
  const kinds = [
    [{}, (all, ref) => ({ ...all, [ref.id]: ref }), (all) => Object.keys(all)],
    [new Set(), (all, ref) => new Set(all).add(ref), (all) => [...all].map(({ id }) => id)],
    [new Map(), (all, ref) => new Map(all).set(ref.id, ref), (all) => [...all.keys()]],
  ] as const
  const events = [{ type: 'start', id: 'a' }, { type: 'start', id: 'b' }, { type: 'list' }]
  for (const [tasks, add, list] of kinds) {
    const start = assign({ tasks: ({ context, event, spawn }) => add(context.tasks, spawn(idle, { id: event.id })) })
    const master = machine({
      context: { tasks, ids: '' },
      on: {
        start: { actions: start },
        list: { actions: assign({ ids: ({ context }) => list(context.tasks).join('') }) },
      },
    })
    const model = declared({
      nodes: { p: { machine: master } },
      inputs: { p: events.map((event) => ({ event, max: 1 })) },
    })
    assert.deepEqual(await seen(model, ({ p }) => p[0].context.ids), ['', 'a', 'ab', 'b', 'ba'])
  }
})

test('a ref keeps its `src` in later steps', async () => {
  const list = assign({ src: ({ self }) => self.getSnapshot().children.job?.src })
  const parent = machine(
    { context: { src: '' }, invoke: { id: 'job', src: 'idle' }, on: { go: { actions: list } } },
    { idle },
  )
  const model = declared({ nodes: { p: { machine: parent } }, inputs: given('go') })
  assert.deepEqual(await seen(model, ({ p }) => p[0].context.src), ['', 'idle'])
})
