/** Figures whose right values are known by arithmetic: clocks, histograms, availability, and stopped work. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type AnyEventObject, createMachine, enqueueActions, setup } from 'xstate'
import {
  exponential,
  invoke,
  logNormal,
  measure,
  type Protocol,
  poisson,
  protocol,
  randomDelay,
  readClock,
  reply,
  respond,
  send,
  steady,
  toss,
  uniform,
  workload,
} from '../../../../protocols/model/index.js'
import { sweepCurves } from '../../../../server/common/plots/comparisons.js'
import { plotsOf } from '../../../../server/common/plots/plotsOf.js'
import type { Histogram } from '../../../../server/common/report/simulation/simulation.js'
import { simulationText, sweepText } from '../../../../server/common/text/index.js'
import type { Options } from '../../../../server/tools/simulator/setting.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'
import { sweep } from '../../../../server/tools/simulator/sweep.js'

const named = ({ histograms }: { histograms: readonly Histogram[] }, wanted: string): Histogram =>
  histograms.find(({ name }) => name === wanted)!

const near = (actual: number, expected: number, error: number): void =>
  assert.ok(Math.abs(actual - expected) <= error, `${actual} is not ${expected}`)

/** The replica measures how old each copy is by its own clock. */
function lagBy(clock: () => number, options: Options): ReturnType<typeof simulate> {
  const primary = createMachine({ on: { write: { actions: send('replica1', () => ({ type: 'copy', at: clock() })) } } })
  const replica = createMachine({
    on: { copy: { actions: measure('histogram', 'lag', ({ event }) => clock() - event.at) } },
  })
  const pair = protocol({ name: 'Pair', nodes: { primary: { machine: primary }, replica: { machine: replica } } })
  const writes = workload.open({ to: 'primary', arrivals: steady(100), event: { type: 'write' } })
  return simulate(pair as unknown as Protocol, { duration: 2000, workload: writes, ...options })
}

test('a slow node reads the true time, and the report says what else is slow', async () => {
  const report = await lagBy(readClock, {
    network: { latency: 40 },
    nodes: { replica: { service: 4 } },
    timeline: ({ at }) => [at(505).slow('replica1', 2).for(1000)],
  })
  const { min, max } = named(report, 'lag')
  assert.deepEqual([min, max], [44, 48])
  assert.ok(report.world.includes('the messages that a slow node sends also travel that much longer'))
})

test('performance.now() has microseconds, and Date.now() has not', async () => {
  const options = { network: { latency: 0.6 } }
  near(named(await lagBy(() => performance.now(), options), 'lag').mean, 0.6, 0.001)
  assert.equal(named(await lagBy(() => Date.now(), options), 'lag').max, 0)
})

test('a histogram may have negative values', async () => {
  const lagWith = (offset: number) =>
    lagBy(readClock, { network: { latency: uniform(10, 90) }, nodes: { replica: { clock: { offset } } }, runs: 2 })
  const plain = named(await lagWith(0), 'lag')
  for (const offset of [-100, -50]) {
    const report = await lagWith(offset)
    const { min, max, percentiles, buckets } = named(report, 'lag')
    const moved = (value: number): number => value + offset
    assert.deepEqual(
      [min, max, ...Object.values(percentiles)],
      [plain.min, plain.max, ...Object.values(plain.percentiles)].map(moved),
    )
    assert.deepEqual(
      buckets,
      plain.buckets.map(([value, count]) => [moved(value), count]),
    )
    assert.match(simulationText(report), /\n {2}lag +-?\d/)
  }
})

test('a histogram has one mean, over the values of all runs', async () => {
  const node = createMachine({
    entry: enqueueActions(({ enqueue }) => {
      for (const wait of toss() ? [100] : Array(9).fill(10)) enqueue(measure('histogram', 'wait', wait))
    }),
  })
  const report = await simulate(protocol({ name: 'Waits', nodes: { node: { machine: node } } }), {
    duration: 10,
    runs: 20,
  })
  const long = report.runs.filter(({ metrics }) => metrics['wait (mean)'] === 100).length
  near(report.metrics['wait (mean)'].mean, (100 * long + 90 * (20 - long)) / (long + 9 * (20 - long)), 1e-9)
})

test('the report names a delay that is rounded', async () => {
  const worldWith = async (longest: number) => {
    const machine = setup({ delays: { pause: randomDelay(() => uniform(0, longest)) } }).createMachine({
      initial: 'pausing',
      states: { pausing: { after: { pause: 'done' } }, done: {} },
    })
    return (await simulate(protocol({ name: 'Pause', nodes: { node: { machine } } }), { duration: 10 })).world.join()
  }
  assert.match(await worldWith(0.4), /"pause" in node are rounded to whole milliseconds/)
  assert.doesNotMatch(await worldWith(4), /rounded/)
})

const id = ({ event }: { event: AnyEventObject }): string => event.id
const done = { actions: reply(({ event }) => ({ type: 'done', id: event.id })) }
const store = protocol({
  name: 'A store',
  nodes: {
    client: {
      machine: createMachine({
        on: {
          ask: {
            actions: [
              invoke(({ event }) => event.kind, { process: id }),
              send('server1', ({ event }) => ({ type: event.kind, id: event.id })),
            ],
          },
          done: { actions: respond(undefined, { process: id }) },
        },
      }),
    },
    server: { machine: createMachine({ on: { read: done, write: done } }) },
  },
}) as unknown as Protocol

const load: Options = {
  duration: 2000,
  nodes: { server: { service: { read: exponential(1), write: exponential(10) } } },
  workload: workload.open({
    to: 'client',
    arrivals: poisson(50),
    event: ({ number, chance }) => ({ type: 'ask', id: `r${number}`, kind: chance < 0.8 ? 'read' : 'write' }),
  }),
}

test('each type of operation has its latency, and each percentile its interval', async () => {
  const report = await simulate(store, { ...load, runs: 3 })
  assert.match(simulationText(report), /latency of read.*\n.*latency of write|latency of write.*\n.*latency of read/)
  const { low, high } = report.metrics['latency p90']
  assert.deepEqual(named(report, 'latency').intervals?.p90, { low, high })
  const swept = await sweep(store, { ...load, parameter: 'variant', values: { only: {} }, runs: 3 })
  for (const name of ['latency p95', 'latency of write p50', 'time at server1 p90']) {
    const [curve] = sweepCurves(swept, name).curves
    assert.ok(curve.low![0]! < curve.y[0]! && curve.y[0]! < curve.high![0]!, name)
  }
})

test('slow answers are no outage, unless something has gone wrong', async () => {
  const tail = {
    ...load,
    duration: 20_000,
    network: { latency: 0.5 },
    nodes: { server: { service: logNormal(5, { p99: 100 }) } },
  }
  assert.equal((await simulate(store, tail)).metrics.availability.mean, 1)
  const lossy = await simulate(store, { ...tail, network: { latency: 0.5, loss: 0.5 } })
  assert.ok(lossy.metrics.availability.mean < 1)
})

test('a sweep of one value shows its figures', async () => {
  const report = await sweep(store, { ...load, parameter: 'variant', values: { only: {} }, runs: 2 })
  assert.match(sweepText(report), /operations per second +\d+/)
  assert.ok(plotsOf(report).length > 0)
})

test('a stopped sweep has the figures so far, and says how far it came', async () => {
  const stop = new AbortController()
  const report = await sweep(store, {
    ...load,
    parameter: 'duration',
    values: [500, 1e9, 700],
    runs: 2,
    at: (duration) => ({ options: { duration } }),
    signal: stop.signal,
    progress: ({ time }) => time > 1000 && stop.abort(),
  })
  assert.ok(report.points[1].metrics['operations answered'].mean > 10)
  assert.match(sweepText(report), /500: 2 runs, 1000000000: 1 run/)
  assert.match(
    report.warnings!.join(),
    /stopped at duration 1000000000, after .* of its first run\. Not simulated: 700\./,
  )
})

const asker = createMachine({
  initial: 'idle',
  states: {
    idle: { on: { ask: { target: 'waiting', actions: [invoke('get'), send('server1', { type: 'get' })] } } },
    waiting: { on: { done: { target: 'idle', actions: respond() } } },
  },
})
const answer = { actions: reply({ type: 'done' }) }

/** A closed workload, whose first request comes after 10 ms. The server is `warm` once it has got one. */
function asking(onGet: object, options: Options): ReturnType<typeof simulate> {
  const server = createMachine({
    initial: 'cold',
    states: { cold: {}, warm: {} },
    on: { get: { target: '.warm', ...onGet } },
  })
  const model = protocol({
    name: 'Asking',
    nodes: { client: { machine: asker }, server: { machine: server } },
    properties: ({ leadsTo, reachable }) => ({
      warm: reachable(({ server }) => server[0].matches('warm')),
      answered: leadsTo(
        ({ client }) => client[0].matches('waiting'),
        ({ client }) => client[0].matches('idle'),
      ),
    }),
  })
  const load = workload.closed({ to: 'client', think: 10, event: { type: 'ask' } })
  return simulate(model as unknown as Protocol, { duration: 1000, network: { latency: 5 }, workload: load, ...options })
}

test('a first request that is under way at the end is no outage, but one that nobody answers is', async () => {
  const atGoal = await asking(answer, { goal: 'warm' })
  assert.equal(atGoal.run.metrics.availability, 1)
  assert.match(atGoal.properties.answered.text, /this run ends after 0\.015 s/)
  assert.equal((await asking(answer, { duration: 17 })).run.metrics.availability, 1)
  assert.equal((await asking(answer, { duration: 3000, network: { latency: 2000 } })).run.metrics.availability, 1)
  assert.deepEqual((await asking({}, { duration: 500 })).run.unavailable, [{ from: 10, to: 500 }])
})

test('the size of a message must be a number', async () => {
  for (const size of [Number.NaN, undefined, -1, Number.POSITIVE_INFINITY, '40']) {
    const bytes = ({ type }: AnyEventObject) => (type === 'done' ? size : 40) as number
    await assert.rejects(asking(answer, { network: { bytes } }), /The result of `bytes` for "done" must be a number/)
  }
})

test('service times of about a microsecond add up to the true utilisation', async () => {
  const port = createMachine({ on: { packet: { actions: () => {} } } })
  const forwarding = protocol({ name: 'A switch', nodes: { port: { machine: port } } }) as unknown as Protocol
  const packets = workload.open({ to: 'port', arrivals: steady(100_000), event: { type: 'packet' } })
  for (const [service, expected] of [
    [0.0015, 0.15],
    [0.0004, 0.04],
    [() => 0.0004, 0.04],
    [exponential(0.0003), 0.03],
  ] as const) {
    const { run } = await simulate(forwarding, { duration: 50, nodes: { port: { service } }, workload: packets })
    near(run.metrics['utilisation of port1'], expected, 0.001)
  }
})
