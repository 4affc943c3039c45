/** The result of `protocol(...)`, and the merging and naming of variants. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setup } from 'xstate'
import {
  asynchronous,
  type Definition,
  isProtocol,
  type Machines,
  type NodeInput,
  nodesOf,
  partiallySynchronous,
  protocol,
  synchronous,
} from '../../protocols/model/index.js'

const machine = setup({
  types: {
    context: {} as { term: number; log: readonly string[] },
    events: {} as { type: 'propose'; value: string },
    input: {} as NodeInput,
  },
}).createMachine({ context: { term: 0, log: [] } })

const raft = protocol({
  name: 'Raft',
  nodes: { server: { machine, count: 3, durable: ['term', 'log'] }, client: { machine } },
  network: { order: 'fifo', loss: { max: 2 } },
  faults: { crash: { max: 1 }, partition: { max: 1, shape: ['halves', 'isolate'] } },
  inputs: { server: [{ event: { type: 'propose', value: 'x' }, max: 2 }] },
  within: ({ server }) => server.every((node) => node.context.term <= 2),
  properties: ({ always, noDeadlock }) => ({ safe: always(() => true), alive: noDeadlock() }),
})

test('what is not said has a default', () => {
  const { network, timing, faults, inputs, within, properties } = protocol({
    name: 'p',
    nodes: { server: { machine } },
  })
  assert.deepEqual(
    { network, timing, faults, inputs, within, properties },
    {
      network: { order: 'unordered', unhandled: 'consume' },
      timing: asynchronous,
      faults: {},
      inputs: {},
      within: undefined,
      properties: {},
    },
  )
})

test('nodes are numbered from 1, role by role in the order of declaration', () => {
  assert.deepEqual(
    nodesOf(raft).map(({ id, role }) => `${id} ${role}`),
    ['server1 server', 'server2 server', 'server3 server', 'client1 client'],
  )
})

test('properties keep their names, order and kinds', () => {
  assert.deepEqual(
    Object.entries(raft.properties).map(([name, { kind }]) => `${name}: ${kind}`),
    ['safe: always', 'alive: noDeadlock'],
  )
})

test('a protocol is recognised, its look-alikes are not', () => {
  assert.ok(isProtocol(raft))
  for (const other of [undefined, null, 'Raft', {}, { ...raft, name: 'copied' }.nodes]) assert.ok(!isProtocol(other))
})

test('a protocol knows the line that declared it', () => {
  assert.match(raft.declaredAt.split('\n')[0], /protocol\.test\.[jt]s/)
})

test('a variant is merged key by key; lists, functions and machines are replaced', () => {
  const provided = machine.provide({})
  const within = () => true
  const variant = raft.with({
    nodes: { server: { machine: provided, durable: ['term'] } },
    network: { loss: 'unbounded' },
    faults: { partition: { shape: 'one-way' } },
    inputs: { client: [{ event: { type: 'propose', value: 'y' }, max: 1 }] },
    within,
  })
  assert.deepEqual(variant.nodes, {
    server: { machine: provided, count: 3, durable: ['term'] },
    client: { machine },
  })
  assert.equal(variant.nodes.server.machine, provided)
  assert.equal(variant.nodes.client.machine, machine)
  assert.deepEqual(variant.network, { order: 'fifo', unhandled: 'consume', loss: 'unbounded' })
  assert.deepEqual(variant.faults, { crash: { max: 1 }, partition: { max: 1, shape: 'one-way' } })
  assert.deepEqual(variant.inputs, { server: raft.inputs.server, client: variant.inputs.client })
  assert.equal(variant.within, within)
  assert.deepEqual(Object.keys(variant.properties), ['safe', 'alive'])
})

test('a variant of a variant has both changes, and the first protocol has none', () => {
  const variant = raft.with({ network: { loss: undefined } }).with({ faults: { crash: { max: 2 } } })
  assert.equal(variant.network.loss, undefined)
  assert.equal(variant.faults.crash?.max, 2)
  assert.deepEqual(raft.network.loss, { max: 2 })
  assert.equal(raft.faults.crash?.max, 1)
  const crashes: number = raft.with({ faults: { crash: { max: 'unbounded' } } }).faults.crash!.max
  assert.match(raft.with({ faults: { crash: { max: crashes + 1 } } }).name, /any number of crashes/)
})

test('the number of crashes in a value of type Definition is a number', () => {
  const definition: Definition<Machines, never> = { name: 'Typed', nodes: raft.nodes, faults: { crash: { max: 1 } } }
  const max = definition.faults!.crash!.max + 1
  assert.equal(protocol({ ...definition, faults: { crash: { max } } }).faults.crash?.max, 2)
})

test('a timing is replaced as a whole', () => {
  const drifting = raft.with({ timing: synchronous({ delta: 10, drift: 0.1 }) })
  assert.deepEqual(drifting.with({ timing: partiallySynchronous({ delta: 20 }) }).timing, {
    kind: 'partially synchronous',
    delta: 20,
  })
})

test('a variant that makes no sense is refused as any protocol', () => {
  assert.throws(() => raft.with({ nodes: { server: { count: -1 } } }), {
    name: 'ProtocolError',
    message: 'Protocol "Raft with -1 server nodes": nodes.server.count is -1; it must be a whole number, at least 0.',
  })
})

test('an empty `faults` is refused where it would keep a fault, and the advice works', () => {
  assert.throws(() => raft.with({ faults: {} }), /every fault would stay\. For none, write faults: undefined\./)
  assert.deepEqual(raft.with({ faults: undefined }).with({ faults: {} }).faults, {})
})

/** The name of a variant says what it changes. */
const names: readonly (readonly [Parameters<typeof raft.with>[0], string])[] = [
  [{ nodes: { server: { durable: ['term'] } } }, 'Raft with term durable at server'],
  [{ nodes: { server: { durable: ['term', 'log'] } } }, 'Raft with term, log durable at server'],
  [{ nodes: { server: { durable: [] } } }, 'Raft with nothing durable at server'],
  [{ nodes: { server: { count: 5 } } }, 'Raft with 5 server nodes'],
  [{ network: {} }, 'Raft'],
  [{ faults: undefined }, 'Raft with no faults'],
  [{ nodes: { server: { machine } } }, 'Raft with another machine at server'],
  [{ network: { loss: undefined } }, 'Raft with no losses'],
  [
    { network: { order: 'unordered', duplication: { max: 1 } } },
    'Raft with messages in any order and at most 1 duplicate',
  ],
  [{ faults: { crash: { max: 2 } } }, 'Raft with at most 2 crashes'],
  [
    { faults: { crash: { max: 1, nodes: ['server'], restart: false } } },
    'Raft with at most 1 crash of server without restart',
  ],
  [{ faults: { partition: { shape: ['one-way'] } } }, 'Raft with partitions (one-way)'],
  [
    { timing: synchronous({ delta: 10, drift: 0.1 }) },
    'Raft with synchronous timing (messages within 10 ms, drift 0.1)',
  ],
  [{ timing: partiallySynchronous({ delta: 10 }) }, 'Raft with partially synchronous timing (messages within 10 ms)'],
  [{ timing: asynchronous }, 'Raft with asynchronous timing'],
  [{ faults: { storage: { sync: 'explicit' } } }, 'Raft with explicit sync'],
  [{ within: () => true }, 'Raft with another bound'],
  [{ network: { loss: 'unbounded' }, name: 'Raft on a bad day' }, 'Raft on a bad day'],
]

for (const [changes, name] of names) {
  test(`the name of a variant: ${name}`, () => assert.equal(raft.with(changes).name, name))
}

test('checkpoints know a variant by its changes as the definition writes them', () => {
  const variant = raft.with({ faults: { crash: { max: 2 } } })
  assert.equal(variant.identity, 'Raft with crash.max: 2')
  assert.equal(
    variant.with({ nodes: { server: { count: 5 } } }).identity,
    'Raft with crash.max: 2 with server.count: 5',
  )
  assert.equal(raft.with({ name: 'Raft, again' }).identity, 'Raft, again')
})
