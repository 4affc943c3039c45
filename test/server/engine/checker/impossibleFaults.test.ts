/** Faults that are declared but can never happen are named, and those that can happen are not. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine } from 'xstate'
import { type Protocol, protocol, send, synchronous } from '../../../../protocols/model/index.js'
import { reportText } from '../../../../server/common/text/index.js'
import { type CheckOptions, check } from '../../../../server/engine/checker/check.js'
import { frontier } from '../../../../server/features/frontier/frontier.js'

const client = createMachine({
  initial: 'idle',
  states: {
    idle: { after: { 10: 'asking' } },
    asking: { entry: [send('server1', { type: 'ping' }), send('server1', { type: 'ping' })], on: { pong: 'done' } },
    done: {},
  },
})
const server = createMachine({
  context: { a: 0, b: 0 },
  on: { ping: { actions: [assign({ a: 1, b: 1 }), send('client1', { type: 'pong' })] } },
})
const silent = { client: { machine: createMachine({}) }, server: { machine: server, count: 2 } }
const pings = (more: object) =>
  protocol({
    name: 'Pings',
    nodes: { client: { machine: client }, server: { machine: server, count: 2, durable: ['a', 'b'] } },
    properties: ({ always }) => ({ fine: always(() => true) }),
    ...more,
  }) as unknown as Protocol

const named = async (more: object, options: CheckOptions = {}) =>
  (await check(pings(more), options)).impossibleFaults?.map(({ fault, shape }) => shape ?? fault) ?? []

const once = { max: 1 }
const lies = { nodes: ['server2'], messages: [{ type: 'pong' }] }
const timed = synchronous({ delta: 10 })

const cases: [name: string, declared: object, impossible: string[]][] = [
  ['a network with faults', { network: { loss: once, duplication: 'unbounded' } }, []],
  [
    'only an input sends, and its condition is never true',
    {
      nodes: {
        ...silent,
        client: { machine: createMachine({ on: { ask: { actions: send('server1', { type: 'ping' }) } } }) },
      },
      inputs: { client: [{ event: { type: 'ask' }, max: 1, when: () => false }] },
      network: { loss: once, duplication: 'unbounded' },
    },
    ['loss', 'duplication'],
  ],
  ['all messages pass beside the queue', { capacity: { server: { queue: 0, beside: ['ping'] } } }, ['capacity']],
  ['no links', { network: { links: [], loss: once }, faults: { partition: once } }, ['loss', 'halves']],
  ['nothing is sent', { nodes: silent, network: { loss: 'unbounded', duplication: once } }, ['loss', 'duplication']],
  [
    'messages wait forever',
    {
      nodes: { client: { machine: client }, server: silent.client },
      network: { unhandled: 'keep', loss: once, duplication: 'unbounded' },
    },
    ['duplication'],
  ],
  ['budgets of 0', { nodes: silent, network: { loss: { max: 0 } }, faults: { crash: { max: 0, nodes: [] } } }, []],
  ['crashes', { faults: { crash: { max: 1, midStep: true }, storage: { sync: 'explicit', torn: true } } }, []],
  [
    'only a byzantine node may crash',
    { faults: { crash: { max: 1, nodes: ['server2'] }, byzantine: lies } },
    ['crash'],
  ],
  ['only a silent node may crash', { faults: { crash: { max: 1, nodes: ['server2'], midStep: true } } }, ['midStep']],
  ['storage without a crash', { faults: { storage: { sync: 'explicit', torn: true } } }, ['storage', 'torn']],
  ['no durable key', { faults: { crash: { max: 1, nodes: ['client'] }, storage: { sync: 'explicit' } } }, ['storage']],
  ['torn, but automatic', { faults: { crash: once, storage: { sync: 'automatic', torn: true } } }, ['torn']],
  [
    'partitions of one node',
    { faults: { partition: { max: 1, nodes: ['server1'], shape: ['halves', 'isolate', 'one-way'] } } },
    ['halves', 'one-way'],
  ],
  ['a bridge of two nodes', { faults: { partition: { max: 1, nodes: ['server'], shape: 'bridge' } } }, ['bridge']],
  ['nothing to lie about', { faults: { byzantine: { ...lies, messages: [] } } }, ['byzantine']],
  ['skew without clocks', { faults: { clockSkew: { drift: 0.5 } } }, ['clockSkew']],
  ['skew of timers', { timing: timed, faults: { clockSkew: { drift: 0.5 } } }, []],
  ['skew without timers', { timing: timed, faults: { clockSkew: { drift: 0.5, nodes: ['server'] } } }, ['clockSkew']],
  ['nobody is absent', { membership: { join: once } }, ['join']],
  ['a node leaves and joins', { membership: { join: once, leave: once } }, []],
  [
    'a node is never there',
    {
      membership: { absent: ['server2'], leave: { max: 1, nodes: ['server2'] } },
      faults: { crash: { max: 1, nodes: ['server2'] } },
    },
    ['crash', 'leave'],
  ],
  ['a short queue', { capacity: { server: { queue: 0 } } }, []],
  ['a long queue', { capacity: { server: { queue: 1 } } }, ['capacity']],
  [
    'the bound forbids a crash',
    {
      faults: { crash: { max: 1, nodes: ['client'] } },
      within: ({ client }: { client: { up: boolean }[] }) => client[0].up,
    },
    ['crash'],
  ],
]

for (const [name, declared, impossible] of cases) {
  test(name, async () => assert.deepEqual(await named(declared), impossible))
}

test('the order of the search and reductions make no difference', async () => {
  const network = { loss: once }
  const all: CheckOptions[] = [{ order: 'depth-first' }, { reductions: { partialOrder: true } }, { threads: 2 }]
  for (const options of all) {
    assert.deepEqual(await named({ network }, options), [])
    assert.deepEqual(await named({ nodes: silent, network }, options), ['loss'])
  }
})

test('a search that is cut names only what the declaration rules out', async () => {
  assert.deepEqual(await named({ membership: { join: once }, faults: { clockSkew: { drift: 0.1 } } }, { depth: 1 }), [
    'clockSkew',
  ])
})

test('such a fault does not stand among the assumptions as survived', async () => {
  const quiet = pings({ nodes: silent, network: { loss: once } })
  const phrase = 'loss is declared but can never happen (no message is ever in flight)'
  const text = reportText(await check(quiet)).replace(/\s+/g, ' ')
  assert.ok(text.includes(phrase) && !text.includes('at most 1 loss'), text)
  assert.ok((await frontier(quiet)).assumptions.includes(phrase))
})

test('a single node that is isolated is cut off from all others', async () => {
  const { verdict } = await check(
    pings({
      faults: { partition: { max: 1, shape: 'isolate', nodes: ['server1'] } },
      properties: ({ eventually }: { eventually(p: (state: never) => boolean): object }) => ({
        answered: eventually(({ client }: { client: { value: string }[] }) => client[0].value === 'done'),
      }),
    }),
  )
  assert.equal(verdict, 'violated')
})
