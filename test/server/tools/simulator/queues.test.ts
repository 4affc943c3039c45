/**
 * Compares queues with queueing theory: M/M/1, M/M/c, M/D/1 and Little's law, with fixed seeds and confidence
 * intervals.
 */
import assert from 'node:assert/strict'
import { assign, setup } from 'xstate'
import {
  constant,
  exponential,
  invoke,
  type Message,
  type NodeOptions,
  poisson,
  protocol,
  reply,
  respond,
  type Script,
  seconds,
  send,
  workload,
} from '../../../../protocols/model/index.js'
import type { Interval } from '../../../../server/common/report/simulation/simulation.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'
import { longTest, test } from '../../../effort.js'
import { station } from '../../../models/servedJobs.js'
import { sent } from './links.js'

/** Metrics of 20 runs with different seeds, in which jobs arrive independently at the given rate. */
async function measured(perSecond: number, server: NodeOptions, duration = seconds(2000)) {
  const { metrics } = await simulate(station, {
    duration,
    warmUp: seconds(100),
    runs: 20,
    workload: workload.open({ to: 'server', arrivals: poisson(perSecond), event: { type: 'job' } }),
    nodes: { server },
  })
  return metrics
}

/**
 * The 95% confidence interval of 20 runs, made twice as wide, must contain the theoretical value, and must be narrow.
 * (Of a hundred 95% intervals, five miss the value. Of a thousand intervals of double width, fewer than one does.)
 */
function agrees({ mean, low, high }: Interval, theory: number, within: number): void {
  const half = high - low
  assert.ok(Math.abs(mean - theory) <= half, `${mean} ± ${half} does not contain ${theory}`)
  assert.ok(half / theory <= within, `± ${half} says little of ${theory}`)
}

/**
 * Probability that a job has to wait in an M/M/c queue (Erlang 1917).
 *
 * @param load offered load, in servers
 */
function erlangC(servers: number, load: number): number {
  let blocked = 1
  for (let n = 1; n <= servers; n++) blocked = (load * blocked) / (n + load * blocked)
  return blocked / (1 - (load / servers) * (1 - blocked))
}

longTest('M/M/1: time in the system is 1 / (mu - lambda)', async () => {
  const metrics = await measured(8, { service: exponential(100) })
  agrees(metrics['time at server1'], 1000 / (10 - 8), 0.15)
  agrees(metrics['busy at server1'], 0.8, 0.05)
  agrees(metrics['queue of server1'], 0.8 ** 2 / (1 - 0.8), 0.2)
})

longTest('M/M/3: waiting follows the formula of Erlang', async () => {
  const metrics = await measured(24, { service: exponential(100), concurrency: 3 })
  const waits = (erlangC(3, 2.4) * 1000) / (30 - 24)
  agrees(metrics['time in queue of server1'], waits, 0.2)
  agrees(metrics['time at server1'], waits + 100, 0.1)
  agrees(metrics['busy at server1'], 2.4, 0.05)
})

longTest('M/D/1: constant service halves the waiting (Pollaczek and Khinchine)', async () => {
  const metrics = await measured(8, { service: constant(100) })
  agrees(metrics['time in queue of server1'], (0.8 * 100) / (2 * (1 - 0.8)), 0.15)
})

longTest('M/M/1/2: a full queue turns away (blocking formula)', async () => {
  const metrics = await measured(10, { service: exponential(100), queue: 1 })
  // With load 1 and two places in all, each of the three states is equally likely.
  const offered = metrics['turned away'].mean + metrics.inputs.mean
  assert.ok(Math.abs(metrics['turned away'].mean / offered - 1 / 3) < 0.01)
})

longTest("Little's law: who is in the queue is the rate times the time in it", async () => {
  const duration = seconds(2000)
  const metrics = await measured(7, { service: exponential(100) }, duration)
  const rate = metrics.inputs.mean / 1900
  const inSystem = metrics['queue of server1'].mean + metrics['busy at server1'].mean
  const ratio = inSystem / (rate * (metrics['time at server1'].mean / 1000))
  assert.ok(Math.abs(ratio - 1) < 0.005, `L / (lambda W) is ${ratio}`)
})

test('messages in flight: the time that each is, after the warm-up and before the end, whatever becomes of it', async () => {
  const window = { duration: 200, warmUp: 100 }
  const measured = async (times: readonly number[], network: object = {}) => {
    return (await sent(times, () => [], { ...window, network: { latency: 10, ...network } })).run.metrics
  }
  // Each message takes 10 ms. Of these five messages, 0, 5, 10, 10 and 5 ms lie between the end of the warm-up and the
  // end of the run.
  const five = await measured([50, 95, 100, 150, 195])
  assert.equal(five['messages in flight'], (5 + 10 + 10 + 5) / 100)
  assert.deepEqual([five['messages sent'], five['data sent'], five['messages delivered']], [3, 3, 3])
  const copied = await measured([95, 150, 195], { duplication: 1 })
  assert.equal(copied['messages in flight'], (2 * (5 + 10 + 5)) / 100)
  const lost = await measured([95, 150, 195], { loss: 1 })
  assert.deepEqual([lost['messages in flight'], lost['messages lost'], lost['data undelivered']], [0, 2, 2])
  const crash = ({ at }: Script<'sender' | 'receiver', never>) => [at(155).crash('receiver1')]
  const late = (await sent([150], crash as never, { ...window, network: { latency: 10, unreachable: 'lose' } })).run
    .metrics
  assert.deepEqual([late['messages in flight'], late['messages lost']], [0.1, 1])
})

test('many servers are told of together, few of them one by one, too', async () => {
  const of = async (count: number) => {
    const { metrics, histograms } = await simulate(station.with({ nodes: { server: { count } } }), {
      duration: seconds(100),
      workload: workload.open({ to: 'server', arrivals: poisson(4 * count), event: { type: 'job' } }),
      nodes: { server: { service: exponential(100) } },
    })
    return { metrics, times: histograms.find(({ name }) => name === 'time at a server') }
  }
  const few = await of(2)
  const busy = (few.metrics['busy at server1'].mean + few.metrics['busy at server2'].mean) / 2
  assert.ok(Math.abs(few.metrics['busy at a server'].mean - busy) < 1e-9)
  assert.equal(few.times?.count, few.metrics.inputs.mean)
  const many = await of(33)
  assert.ok(Math.abs(many.metrics['busy at a server'].mean - 0.4) < 0.02)
  assert.ok(!('busy at server1' in many.metrics))
})

test('a full queue turns away the newest or the oldest message; some types are handled beside the others', async () => {
  const arrived = async (receiver: NodeOptions) => {
    const times = [100, 101, 102, 103]
    return (await sent(times, () => [], { nodes: { receiver: { service: 50, ...receiver } } })).arrived
  }
  // Each message arrives after 10 ms, and takes 50 ms.
  assert.deepEqual(await arrived({ queue: 1 }), [160, 210, undefined, undefined])
  assert.deepEqual(await arrived({ queue: 1, shed: 'oldest' }), [160, undefined, undefined, 210])
  assert.deepEqual(await arrived({ queue: 0, shed: 'oldest' }), [160, undefined, undefined, undefined])
  assert.deepEqual(await arrived({ queue: 0, beside: ['data'] }), [160, 161, 162, 163])
})

/** Clients that ask a server. It works on one job at a time, and can refuse a job. */
const shop = (unhandled: 'keep' | 'consume') => {
  const client = setup({
    types: { events: {} as { type: 'ask' } | Message<{ type: 'done' } | { type: 'busy' }> },
  }).createMachine({
    on: { ask: { actions: [invoke('job'), send('server1', { type: 'job' })] }, done: { actions: respond() }, busy: {} },
  })
  const server = setup({
    types: { context: {} as { client: string }, events: {} as Message<{ type: 'job' } | { type: 'full' }> },
    delays: { work: 5 },
  }).createMachine({
    context: { client: '' },
    initial: 'free',
    on: { full: { actions: reply({ type: 'busy' }) } },
    states: {
      free: { on: { job: { target: 'working', actions: assign({ client: ({ event }) => event.from }) } } },
      working: {
        after: { work: { target: 'free', actions: send(({ context }) => context.client, { type: 'done' }) } },
      },
    },
  })
  return protocol({
    name: 'Shop',
    nodes: { client: { machine: client, count: 4 }, server: { machine: server } },
    network: { unhandled },
  })
}

test('a machine can refuse what its full queue turns away', async () => {
  const asks = ({ at }: Script<'client' | 'server', never>) => [at(0).input('client', { type: 'ask' })]
  const options = { duration: 1000, sample: 100, workload: [], network: { latency: 1 }, timeline: asks as never }
  const { run } = await simulate(shop('consume'), {
    ...options,
    nodes: { server: { service: 20, queue: 1, refuse: 'full' } },
  })
  assert.deepEqual([run.metrics['turned away'], run.metrics['busy sent'], run.metrics['done sent']], [2, 2, 2])
  assert.equal(run.metrics['turned away at server1'], 2)
  // Over time, too: the server refuses two jobs at once, and does the others within 45 ms.
  const types = run.series.filter(({ name }) => /^(busy|done|job) sent$/.test(name))
  assert.deepEqual(
    types.map(({ name, values }) => [name, values[0], values[1]]),
    [
      ['busy sent', 20, 0],
      ['done sent', 20, 0],
      ['job sent', 40, 0],
    ],
  )
})

test('a message that waits until its node has a use for it takes the time of the node only once', async () => {
  const { run } = await simulate(shop('keep'), {
    duration: seconds(10),
    network: { latency: 0 },
    nodes: { server: { service: 20 } },
    workload: workload.closed({ to: 'client', event: { type: 'ask' } }),
  })
  // Each job takes 20 ms of service, and then 5 ms in the state \`working\`.
  assert.ok(Math.abs(run.metrics['operations answered'] - 400) <= 2, `${run.metrics['operations answered']}`)
})
