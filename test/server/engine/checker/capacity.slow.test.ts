/** Nodes with a limited queue: small protocols with known answers, and all orders in which messages may arrive. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { assign, enqueueActions, setup } from 'xstate'
import {
  type Capacity,
  type Message,
  type NodeInput,
  type Protocol,
  protocol,
  reply,
  seconds,
  send,
} from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'
import { effort, scaledTest, test } from '../../../effort.js'
import { agree } from '../../../oracles/reference/agreement.js'
import { Counts, seedOr } from '../../../seeded.js'

const client = setup({
  types: { events: {} as Message<{ type: 'done' } | { type: 'busy' }>, input: {} as NodeInput },
}).createMachine({
  initial: 'waiting',
  states: {
    waiting: { entry: send('worker1', { type: 'job' }), on: { done: 'served', busy: 'refused' } },
    served: {},
    refused: {},
  },
})
const worker = setup({
  types: { context: {} as { refused: number }, events: {} as Message<{ type: 'job' } | { type: 'full' }> },
}).createMachine({
  context: { refused: 0 },
  on: {
    job: { actions: reply({ type: 'done' }) },
    full: { actions: [assign({ refused: ({ context }) => context.refused + 1 }), reply({ type: 'busy' })] },
  },
})
const shop = protocol({
  name: 'A shop',
  nodes: { client: { machine: client, count: 4 }, worker: { machine: worker } },
  properties: ({ reachable }) =>
    Object.fromEntries(
      [1, 2, 3, 4].map((count) => [
        count,
        reachable(({ client }) => client.filter((one) => one.matches('refused')).length === count),
      ]),
    ),
})

/** Largest number of clients that can be refused. */
const refused = async (declared: typeof shop) => {
  const { properties } = await check(declared)
  return Object.values(properties).filter(({ verdict }) => verdict === 'holds').length
}

test('a message is turned away as soon as enough others may wait before it', async () => {
  assert.equal(await refused(shop), 0)
  for (const [queue, concurrency, most] of [
    [0, 1, 3],
    [1, 1, 2],
    [1, 2, 1],
    [3, 1, 0],
  ] as const) {
    const limited = shop.with({ capacity: { worker: { queue, concurrency, refuse: 'full' } } })
    assert.equal(await refused(limited), most, `${queue} ${concurrency}`)
  }
  const beside = shop.with({ capacity: { worker1: { queue: 0, refuse: 'full', beside: ['job'] } } })
  assert.equal(await refused(beside), 0)
})

test('without `refuse` the message is lost, and the trace says why', async () => {
  const lossy = shop.with({
    capacity: { worker: { queue: 2 } },
    properties: ({ eventually, always, step }) => ({
      'everybody hears something': eventually(({ client }) => client.every((one) => !one.matches('waiting'))),
      'nobody is told': always(({ worker: [one] }) => one.context.refused === 0),
      'nothing is lost': step((_before, _after, action) => action.type !== 'lose' || !action.turnedAway),
    }),
  })
  const { properties } = await check(lossy)
  assert.deepEqual(
    Object.values(properties).map(({ verdict }) => verdict),
    ['violated', 'holds', 'violated'],
  )
  const last = properties['nothing is lost'].trace?.steps.at(-1)
  assert.equal(last?.text, 'worker1 turns job from client1 away, because its queue is full')
  assert.deepEqual(last?.action, { type: 'lose', message: 'm1', node: 'worker1' })
})

test('a simulation uses the capacity of the protocol, unless it has its own', async () => {
  const busy = shop.with({ capacity: { worker: { queue: 1, refuse: 'full' } }, properties: () => ({}) })
  const turnedAway = async (queue?: number) => {
    const worker = { service: 100, ...(queue !== undefined && { queue }) }
    const { metrics } = await simulate(busy, { duration: seconds(2), nodes: { worker } })
    return metrics['turned away at worker1']?.mean ?? 0
  }
  assert.deepEqual([await turnedAway(), await turnedAway(0), await turnedAway(5)], [2, 3, 0])
})

/** Clients that send some numbered jobs at once, and a worker that writes down what it handles and refuses. */
const crowd = (jobs: readonly number[], capacity: Capacity, order: 'unordered' | 'fifo', isCut: boolean) =>
  protocol({
    name: 'A crowd',
    nodes: {
      client: {
        machine: setup({ types: { context: {} as { jobs: number }, input: {} as { jobs: number } } }).createMachine({
          context: ({ input }) => input,
          entry: enqueueActions(({ context, enqueue }) => {
            for (let job = 0; job < context.jobs; job++) enqueue(send('worker1', { type: 'job', job }))
          }),
        }),
        count: jobs.length,
        input: (id: string) => ({ jobs: jobs[Number(id.slice(-1)) - 1]! }),
      },
      worker: {
        machine: setup({
          types: { context: {} as { seen: readonly string[] }, events: {} as Message<{ type: 'job' | 'full' }> },
        }).createMachine({
          context: { seen: [] },
          on: { '*': { actions: assign({ seen: ({ context, event }) => [...context.seen, event.type] }) } },
        }),
      },
    },
    network: { order },
    capacity: { worker: capacity },
    ...(isCut && { faults: { partition: { max: 1, shape: 'isolate' as const } } }),
    properties: ({ step }) => ({ 'nothing is lost': step((_before, _after, action) => action.type !== 'lose') }),
  }) as unknown as Protocol

scaledTest('a queue turns away what it does in some order in which the messages may arrive', async () => {
  const counts = new Counts({ compared: effort(3, 12), full: effort(3, 12) })
  const property = fc.property(
    fc.constantFrom([1, 2], [2, 2], [1, 3], [1, 1, 2]),
    fc.record({
      queue: fc.nat(2),
      shed: fc.constantFrom('newest' as const, 'oldest' as const),
      refuse: fc.constantFrom(undefined, 'full'),
    }),
    fc.constantFrom('unordered' as const, 'fifo' as const, 'fifo' as const),
    fc.boolean(),
    async (jobs, capacity, order, isCut) => {
      const expected = await agree(crowd(jobs, capacity, order, isCut), 4, 400)
      counts.add(expected ? 'compared' : 'refused')
      if (expected?.answer.properties['nothing is lost']?.verdict === 'violated') counts.add('full')
    },
  )
  await counts.draw(property, { seed: seedOr(5) })
})
