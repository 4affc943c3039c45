/** Figures of requests and operations, in systems whose true values follow by arithmetic. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type AnyEventObject, type AnyStateMachine, createMachine, raise } from 'xstate'
import {
  exponential,
  invoke,
  measure,
  poisson,
  protocol,
  reply,
  respond,
  type SimulationOptions,
  send,
  steady,
  workload,
} from '../../../../protocols/model/index.js'
import { keyFigures } from '../../../../server/common/plots/keyFigures.js'
import type { SimulationReport } from '../../../../server/common/report/simulation/simulation.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'
import { sweep } from '../../../../server/tools/simulator/sweep.js'

const process = ({ event }: { event: AnyEventObject }) => `request ${event.id}`
const withId =
  (type: string) =>
  ({ event }: { event: AnyEventObject }) => ({ type, id: event.id })
const machineOf = (config: object): AnyStateMachine => createMachine(config)
const get = send('server1', withId('get'))
const echo = machineOf({ on: { get: { actions: [measure('counter', 'served'), reply(withId('got'))] } } })
const pipelined = (of = {}) =>
  machineOf({ on: { ask: { actions: [invoke('get', of), get] }, got: { actions: respond(undefined, of) } } })
const sequential = (after = {}) =>
  machineOf({
    initial: 'idle',
    states: {
      idle: { on: { ask: { target: 'waiting', actions: [invoke('get'), get] } } },
      waiting: { after, on: { got: { target: 'idle', actions: respond() } } },
    },
  })
const serviceOf = (client: AnyStateMachine, server = echo) =>
  protocol({ name: 'A service', nodes: { client: { machine: client }, server: { machine: server } } })

const open = (arrivals = steady(50), to = 'client') =>
  workload.open({ to, arrivals, event: ({ number }) => ({ type: 'ask', id: number }) })
const closed = workload.closed({ to: 'client', event: { type: 'ask' } })
const load = { duration: 10_000, network: { latency: 10 }, threads: 1 }
const run = (client: AnyStateMachine, options: SimulationOptions, server = echo) =>
  simulate(serviceOf(client, server), { ...load, ...(options as object) })

/** `undefined` stands for a figure that must not be shown. */
function assertFigures({ metrics }: SimulationReport, expected: Record<string, number | undefined>): void {
  const found = Object.keys(expected).map((name) => [name, metrics[name] && Number(metrics[name].mean.toFixed(2))])
  assert.deepEqual(Object.fromEntries(found), expected)
}

test('overlapping operations of one process get the answers that they have caused', async () => {
  for (const arrivals of [poisson(40), steady(40)]) {
    const report = await run(pipelined(), { network: { latency: 50 }, workload: open(arrivals) })
    assertFigures(report, {
      'latency mean': 100,
      'latency p99': 100,
      'operations abandoned': undefined,
      unavailable: 0,
    })
    assert.equal(report.warnings, undefined)
  }
})

test('answers that cannot be told apart are counted, but have no latency', async () => {
  const ticking = machineOf({
    initial: 'on',
    states: { on: { after: { 100: { target: 'on', reenter: true, actions: send('client1', { type: 'got' }) } } } },
  })
  const report = await run(pipelined(), { workload: open() }, ticking)
  assertFigures(report, { 'operations answered': 99, 'operations pending': 401, 'latency mean': undefined })
  assert.match(String(report.warnings), /overlap.*`process`/)
  const shown = [...report.histograms, ...report.run.series, report.run.heat]
  assert.ok(!shown.some((each) => each?.name.startsWith('latency')))

  // An answer after the crash may belong to an abandoned operation, or to a later one.
  const crash: SimulationOptions = { workload: open(), timeline: ({ at }) => [at(5010).crash('client1').for(5)] }
  const unknown = { 'operations invoked': 500, 'operations abandoned': undefined, 'operations pending': undefined }
  assertFigures(await run(pipelined(), crash, ticking), unknown)
  const { points } = await sweep(serviceOf(pipelined(), ticking), {
    ...load,
    runs: 1,
    parameter: 'crashes',
    values: [0, 1],
    at: (crashes: number) => ({ options: crashes ? crash : { workload: open() } }),
  } as never)
  assert.deepEqual(
    points.map(({ metrics }) => metrics['operations pending']?.mean),
    [401, undefined],
  )
})

test('a failure is neither throughput nor latency, and ends no outage', async () => {
  const client = sequential({ 100: { target: 'idle', actions: respond(undefined, { failed: true }) } })
  const report = await run(client, { workload: closed, timeline: ({ at }) => [at(0).crash('server1')] })
  assertFigures(report, {
    'operations per second': 0,
    'operations failed': 99,
    'operations pending': 1,
    'latency mean': undefined,
    availability: 0,
  })
})

test('operations that time out are abandoned', async () => {
  const options = { duration: 60_000, network: { latency: 10, loss: 0.3 }, workload: open(steady(5)) }
  assertFigures(await run(sequential({ 100: 'idle' }), options), {
    'operations invoked': 300,
    'operations answered': 160,
    'operations abandoned': 139,
    'operations pending': 1,
    'latency p99': 20,
  })
})

test('requests without a receiver count against availability', async () => {
  const leader = { on: { ask: { actions: [invoke('get'), get] }, got: { actions: respond() } } }
  const client = machineOf({ initial: 'follower', states: { follower: { after: { 2000: 'leader' } }, leader } })
  const report = await run(client, {
    workload: open(steady(10), 'leader'),
    timeline: ({ at }) => [at(4050).crash('leader').for(3000)],
  })
  assertFigures(report, {
    'requests offered': 100,
    'requests taken': 31,
    'requests without a receiver': 69,
    availability: 0.31,
  })
})

test('short outages count, even if all requests are answered afterwards', async () => {
  const report = await run(pipelined({ process }), {
    workload: open(),
    timeline: ({ every }) => [every(1800).crash('server1').for(900)],
  })
  assertFigures(report, { unavailable: 5 * 910, 'longest unavailable': 910 })
})

test('a lost operation is no lasting outage, but a dead server is', async () => {
  const lost = await run(pipelined({ process }), {
    duration: 60_000,
    network: { latency: 10, unreachable: 'lose' },
    workload: open(steady(0.5)),
    timeline: ({ at }) => [at(1990).crash('server1').for(50)],
  })
  assertFigures(lost, { 'operations answered': 28, unavailable: 60 })
  assertFigures(await run(sequential(), { workload: closed, timeline: ({ at }) => [at(4000).crash('server1')] }), {
    availability: 0.4,
  })
})

test('a system in which all clients wait forever is unavailable without any fault', async () => {
  assertFigures(await run(sequential(), { workload: closed }, machineOf({})), { availability: 0 })
})

/** Runs of 100 requests a second, of which the same ones fail in the first, and are lost in the second. */
async function failingAndLosing(isBad: (id: number) => boolean): Promise<SimulationReport[]> {
  const failed = ({ event }: { event: AnyEventObject }) => isBad(event.id)
  const losing = machineOf({ on: { get: [{ guard: failed }, { actions: reply(withId('got')) }] } })
  const options = { workload: open(steady(100)) }
  return [await run(pipelined({ process, failed }), options), await run(pipelined({ process }), options, losing)]
}

test('scattered failures and losses are no outage, and the key figures show them', async () => {
  for (const period of [4, 50]) {
    const [failing, losing] = await failingAndLosing((id) => id % period === 1)
    assertFigures(failing, { unavailable: 0, 'operations failed': 1000 / period })
    assertFigures(losing, { unavailable: 0, 'operations pending': 1000 / period + 2 })
    const showsPending = (report: SimulationReport) => keyFigures(report).some(({ label }) => label === 'still pending')
    assert.deepEqual([failing, losing].map(showsPending), [false, true])
  }
})

test('a server that serves nothing for 300 ms of each second is unavailable from answer to answer', async () => {
  for (const report of await failingAndLosing((id) => id % 100 >= 50 && id % 100 < 80))
    assertFigures(report, { unavailable: 10 * 310, 'longest unavailable': 310 })
})

test('a busy client and a server that sheds load are available', async () => {
  const busy = await run(sequential(), { workload: open(steady(100)), nodes: { server: { service: 5 } } })
  assertFigures(busy, { 'requests refused': 666, unavailable: 0 })
  const server = machineOf({
    on: { get: { actions: reply({ type: 'got' }) }, full: { actions: reply({ type: 'no' }) } },
  })
  const client = machineOf({ on: { ...pipelined().config.on, no: { actions: respond(undefined, { failed: true }) } } })
  const nodes = { server: { service: 50, queue: 1, refuse: 'full' } }
  const shedding = await run(client, { workload: open(steady(100)), nodes }, server)
  assertFigures(shedding, { 'operations answered': 199, 'operations failed': 797, unavailable: 0 })
})

test('a step between two invocations does not tell to which of them an answer belongs', async () => {
  // Each request is acknowledged after 2 ms, and answered by a timer after 52 ms, which is 12 ms after a later request.
  const server = machineOf({
    on: {
      get: { actions: [reply({ type: 'ack' }), raise({ type: 'done' }, { delay: 50 })] },
      done: { actions: send('client1', { type: 'got' }) },
    },
  })
  const client = machineOf({ on: { ...pipelined().config.on, ack: { actions: measure('counter', 'acks') } } })
  const report = await run(client, { workload: open(), network: { latency: 1 } }, server)
  assertFigures(report, { 'operations answered': 497, 'latency mean': undefined, 'operations abandoned': undefined })
  assert.match(String(report.warnings), /overlap.*`process`/)
})

test('a slow system is available', async () => {
  for (const each of [closed, open()])
    assertFigures(await run(pipelined(), { workload: each, network: { latency: 1500 } }), { unavailable: 0 })
})

test('all figures begin after the warm-up', async () => {
  const report = await run(sequential(), { workload: closed, warmUp: 5000, sample: 200, available: () => false })
  assertFigures(report, { served: 250, 'operations answered': 250, unavailable: 5000 })
  for (const name of ['served', 'operations answered', 'get sent'])
    assert.deepEqual(report.run.series.find((each) => each.name === name)?.values, [
      ...Array(25).fill(null),
      ...Array(25).fill(50),
    ])
})

test('a stay that outlasts the warm-up is drawn whole, and measured from its end', async () => {
  const client = machineOf({ initial: 'cold', states: { cold: { after: { 600: 'warm' } }, warm: {} } })
  const report = await run(client, { duration: 1000, warmUp: 500 })
  assertFigures(report, { 'share of clients in cold': 0.2 })
  assert.deepEqual(report.run.states[0], { node: 'client1', state: 'cold', from: 0, to: 600 })
})

test('latency includes the queue and the service time of the node that takes the request', async () => {
  const client = machineOf({ on: { ask: { actions: [invoke('get'), respond()] } } })
  const report = await run(client, {
    duration: 35,
    nodes: { client: { service: 10, queue: 3 } },
    workload: open({ kind: 'trace', times: [1, 1, 1, 1, 1] }),
  })
  assertFigures(report, { 'latency mean': 20, 'requests taken': 4, 'requests queued': 1, 'requests refused': 1 })
})

test('a wait before `invoke` inside the machine is named', async () => {
  const busy = { after: { 5: { target: 'idle', actions: [invoke('get'), respond()] } } }
  const client = machineOf({ initial: 'idle', states: { idle: { on: { ask: 'busy' } }, busy } })
  assert.match(String((await run(client, { workload: open() })).warnings), /Latency leaves out/)
})

test('operations that are too many to remember are still counted', async () => {
  const client = machineOf({ on: { ask: { actions: invoke('get') } } })
  const report = await run(client, {
    workload: workload.open({ to: 'client', arrivals: steady(6000), event: { type: 'ask' } }),
  })
  assertFigures(report, { 'operations invoked': 60_000, availability: 0 })
})

test('a sweep pools latencies as a simulation does, and says what it has not judged', async () => {
  const service = protocol({
    name: 'No deadline',
    nodes: { client: { machine: pipelined({ process }) }, server: { machine: echo } },
    properties: ({ eventually }) => ({ done: eventually(() => false) }),
  })
  const chaos = { crash: { every: exponential(40_000), down: 2000, nodes: ['server'] } }
  const options: object = { ...load, runs: 10, workload: open(), chaos }
  const { metrics, histograms } = await simulate(service, options)
  const { points } = await sweep(service, { ...options, parameter: 'nothing', values: [{}] })
  assert.equal(metrics['latency p99'].mean, histograms[0].percentiles.p99)
  assert.ok(metrics['latency p99'].mean > 1000)
  assert.deepEqual(points[0].metrics, metrics)
  assert.deepEqual(points[0].notJudged, ['done'])
})
