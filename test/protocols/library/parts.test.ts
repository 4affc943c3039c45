/**
 * Behaviour of the parts beyond the promises that the manual checks: they give up, they come back, and they refuse
 * impossible calls.
 */
import assert from 'node:assert/strict'
import {
  appendOnlyLog,
  atMostOnceServer,
  loadBalancer,
  queueWorker,
  quorumClient,
  quorumReplica,
  register,
  retryingClient,
  workQueue,
} from '../../../protocols/library/index.js'
import {
  type Machines,
  type Protocol,
  protocol,
  type SequentialSpec,
  synchronous,
} from '../../../protocols/model/index.js'
import { check } from '../../../server/engine/checker/index.js'
import { longTest, test } from '../../effort.js'

async function verdictsOf<R extends Machines, P extends string>(
  checked: Protocol<R, P>,
): Promise<Record<string, string>> {
  const { properties } = await check(checked)
  return Object.fromEntries(
    Object.entries<{ verdict: string }>(properties).map(([name, { verdict }]) => [name, verdict]),
  )
}

const asks = <const Operation extends object>(...operations: Operation[]) =>
  operations.map((operation) => ({ event: { type: 'ask' as const, operation }, max: 1 }))

test('a client that gives up is unsure, whether its operation was executed or not', async () => {
  const server = atMostOnceServer(register(0))
  const unsure = protocol({
    name: 'Two tries',
    nodes: { client: { machine: retryingClient({ tries: 2 }) }, server: { machine: server } },
    inputs: { client: asks({ type: 'write', value: 1 }) },
    network: { loss: 'unbounded' },
    properties: ({ always, reachable }) => ({
      executed: reachable(
        ({ client: [client], server: [server] }) => client.matches('unsure') && server.context.state === 1,
      ),
      'not executed': reachable(
        ({ client: [client], server: [server], messages }) =>
          client.matches('unsure') && server.context.state === 0 && messages.length === 0,
      ),
      'two calls at most': always(({ messages }) => messages.length <= 2),
    }),
  })
  assert.deepEqual(await verdictsOf(unsure), {
    executed: 'holds',
    'not executed': 'holds',
    'two calls at most': 'holds',
  })
})

test('a server refuses an object with several outcomes, because it has to choose one', async () => {
  const coin: SequentialSpec<number, { type: 'toss' }, number> = {
    name: 'coin',
    initial: 0,
    apply: () => [0, 1].map((side) => ({ state: side, result: side })),
  }
  const tossing = protocol({
    name: 'Coin',
    nodes: { client: { machine: retryingClient() }, server: { machine: atMostOnceServer(coin) } },
    inputs: { client: asks({ type: 'toss' }) },
    properties: ({ noDeadlock }) => ({ moves: noDeadlock() }),
  })
  await assert.rejects(
    check(tossing),
    /needs an object with one outcome for each operation, but .*toss.* has 2 in a coin/,
  )
})

test('a load balancer sends calls again to a server that was started again', async () => {
  const returning = protocol({
    name: 'A server returns',
    nodes: { balancer: { machine: loadBalancer() }, server: { machine: atMostOnceServer(register(0)) } },
    network: { duplication: 'unbounded' },
    timing: synchronous({ delta: 10 }),
    faults: { crash: { max: 1, nodes: ['server'] } },
    fairness: { restarts: 'weak' },
    properties: ({ reachable, stabilizes }) => ({
      'the server is out': reachable(({ balancer: [{ context }] }) => context.healthy.length === 0),
      'the server is in again': stabilizes(({ balancer: [{ context }] }) => context.healthy.length === 1),
    }),
  })
  assert.deepEqual(await verdictsOf(returning), { 'the server is out': 'holds', 'the server is in again': 'holds' })
})

longTest('two writers of a quorum register never write the same stamp for different values', async () => {
  const writers = protocol({
    name: 'Two writers',
    nodes: { replica: { machine: quorumReplica(0), count: 2 }, client: { machine: quorumClient(0), count: 2 } },
    inputs: { client: asks({ type: 'write', value: 1 }, { type: 'write', value: 2 }) },
    network: { order: 'fifo' },
    properties: ({ always }) => ({
      'one value for each stamp': always(
        ({ replica: [{ context: one }, { context: other }] }) =>
          one.stamp !== other.stamp || one.writer !== other.writer || one.value === other.value,
      ),
    }),
  })
  assert.deepEqual(await verdictsOf(writers), { 'one value for each stamp': 'holds' })
})

longTest('a piece of work is done twice only if it is shown before it is done', async () => {
  const working = (visibility: number) =>
    protocol({
      name: `Shown after ${visibility} ms`,
      nodes: { queue: { machine: workQueue<number>() }, worker: { machine: queueWorker<number>(), count: 2 } },
      inputs: { queue: [{ event: { type: 'add', work: 1 }, max: 1 }] },
      timing: synchronous({ delta: 10 }),
      delays: { visibility },
      properties: ({ always }) => ({
        'nobody does the same': always(
          ({ worker: [one, other] }) => !one.matches('working') || !other.matches('working'),
        ),
      }),
    })
  assert.deepEqual(await verdictsOf(working(30)), { 'nobody does the same': 'violated' })
  assert.deepEqual(await verdictsOf(working(50)), { 'nobody does the same': 'holds' })
})

test('a log numbers its entries from 0, and refuses other operations', () => {
  const { initial, apply } = appendOnlyLog(['a'])
  assert.deepEqual(apply(initial, { type: 'append', entry: 'b' }), { state: ['a', 'b'], result: 1 })
  assert.deepEqual(apply(['a', 'b'], { type: 'read', from: 1 }), { state: ['a', 'b'], result: ['b'] })
  assert.throws(
    () => apply(initial, { type: 'pop' } as never),
    /A log has no operation of type "pop"; it has append, read/,
  )
})
