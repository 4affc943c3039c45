/** Metrics of several nodes, means between two samples, and metrics of events that never happened. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setup } from 'xstate'
import {
  invoke,
  type Measured,
  measure,
  protocol,
  respond,
  seconds,
  steady,
  workload,
} from '../../../../protocols/model/index.js'
import { plot } from '../../../../server/common/plots/index.js'
import type { Series } from '../../../../server/common/report/simulation/simulation.js'
import { Means } from '../../../../server/tools/simulator/campaign/tally.js'
import { HdrHistogram } from '../../../../server/tools/simulator/metrics/histogram.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'
import { sweep } from '../../../../server/tools/simulator/sweep.js'
import { station } from '../../../models/servedJobs.js'

/** Tanks that each report their own level (10, 20, ...) every 100 ms. */
function tanks(count: number, together?: Measured['together']) {
  const tank = setup({
    types: { context: {} as { level: number }, input: {} as { level: number } },
  }).createMachine({
    context: ({ input }) => input,
    initial: 'filled',
    states: {
      filled: {
        after: {
          100: {
            target: 'filled',
            reenter: true,
            actions: measure('gauge', 'level', ({ context }) => context.level, together && { together }),
          },
        },
      },
    },
  })
  return protocol({
    name: 'Tanks',
    nodes: { tank: { machine: tank, count, input: (id) => ({ level: 10 * Number(id.replace('tank', '')) }) } },
  })
}

test('a gauge of several nodes is one for each, with a mean of its own', async () => {
  const report = await simulate(tanks(3), { duration: 1000 })
  const means = Object.entries(report.metrics).filter(([name]) => name.startsWith('level'))
  assert.deepEqual(
    means.map(([name, { mean }]) => [name, mean]),
    [
      ['level (mean)', 20],
      ['level of tank1 (mean)', 10],
      ['level of tank2 (mean)', 20],
      ['level of tank3 (mean)', 30],
    ],
  )
  const { curves } = plot.series(report, 'level')
  assert.deepEqual(
    curves.map(({ name, y }) => [name, y.at(-1)]),
    [
      ['level of tank1', 10],
      ['level of tank2', 20],
      ['level of tank3', 30],
    ],
  )
  // There is no value before the first measurement.
  assert.equal(curves[0].y[0], null)
})

test('the gauge of a single node has its bare name; those of several are one where that is asked for', async () => {
  const alone = await simulate(tanks(1), { duration: 1000 })
  assert.equal(alone.metrics['level (mean)'].mean, 10)
  assert.deepEqual(
    alone.run.series.filter(({ unit }) => unit === '1').map(({ name, node }) => [name, node]),
    [['level', undefined]],
  )
  for (const [together, expected] of [
    ['sum', 60],
    ['average', 20],
  ] as const) {
    const { metrics, run } = await simulate(tanks(3, together), { duration: 1000 })
    assert.equal(metrics['level (mean)'].mean, expected)
    const [one, ...others] = run.series.filter(({ unit }) => unit === '1')
    assert.deepEqual([one.name, one.values.at(-1), others.length], ['level', expected, 0])
  }
})

test('a gauge says nothing of the time in which its node is down', async () => {
  const { run, metrics } = await simulate(tanks(2), {
    duration: 1000,
    sample: 100,
    timeline: ({ at }) => [at(450).crash('tank2').for(300)],
  })
  const second = run.series.find(({ node }) => node === 'tank2')
  assert.deepEqual(second?.values, [null, 20, 20, 20, null, null, null, null, 20, 20])
  assert.equal(metrics['level of tank2 (mean)'].mean, 20)
})

const jobs = (perSecond: number, service: number, concurrency = 1) => ({
  duration: 10_000,
  sample: 1000,
  nodes: { server: { service, concurrency } },
  workload: workload.open({ to: 'server1', arrivals: steady(perSecond), event: { type: 'job' as const } }),
})

test('utilisation, queue and messages over time are means since the sample before, not moments', async () => {
  // A job comes at each full second, when samples are taken. So the server is idle at each of these moments.
  const { run } = await simulate(station, jobs(1, 250))
  const utilisation = run.series.find(({ name }) => name === 'utilisation of server1')
  assert.deepEqual(utilisation?.values.slice(1), Array(9).fill(0.25))
  // Three jobs come at once, so two of them wait: 100 and 200 ms.
  const crowd = workload.open({
    to: 'server1',
    arrivals: { kind: 'trace', times: [1500, 1500, 1500] },
    event: { type: 'job' },
  })
  const crowded = await simulate(station, { ...jobs(1, 100), workload: crowd })
  assert.equal(crowded.run.series.find(({ name }) => name === 'queue of server1')?.values[1], 0.3)
})

test('a node that was there for a part of the time was busy for a share of that part', async () => {
  const away = await simulate(station, {
    ...jobs(2, 250),
    timeline: ({ at }) => [at(100).crash('server1'), at(6100).restart('server1')],
  })
  assert.equal(away.metrics['busy at server1'].mean, (7 * 250) / 4000)
  const utilisation = away.run.series.find(({ name }) => name === 'utilisation of server1')
  assert.deepEqual(utilisation?.values.slice(1, 6), Array(5).fill(null))
})

test('of a node that handles several messages at a time the utilisation is told, too', async () => {
  const { metrics } = await simulate(station, jobs(4, 500, 4))
  assert.ok(Math.abs(metrics['busy at server1'].mean - 2) < 0.1)
  assert.equal(metrics['utilisation of server1'].mean, metrics['busy at server1'].mean / 4)
})

/** Alarms that ring if their limit is below 100. */
const alarm = setup({ types: { context: {} as { limit: number }, input: {} as { limit: number } } }).createMachine({
  context: ({ input }) => input,
  initial: 'quiet',
  states: {
    quiet: {
      after: {
        10: [
          { guard: ({ context }) => context.limit < 100, target: 'loud', actions: measure('counter', 'alarms') },
          { target: 'calm' },
        ],
      },
    },
    calm: {},
    loud: {},
  },
})
const alarms = (limit: number) =>
  protocol({ name: 'An alarm', nodes: { alarm: { machine: alarm, input: () => ({ limit }) } } })

test('a counter that never counted is 0: in metrics, over time, and at each point of a sweep', async () => {
  const quiet = await simulate(alarms(200), { duration: 1000 })
  assert.equal(quiet.metrics.alarms.mean, 0)
  assert.ok(plot.series(quiet, 'alarms').curves[0].y.every((value) => value === 0))
  const report = await sweep(alarms(0), {
    parameter: 'limit',
    values: [200, 50],
    at: (limit) => ({ protocol: alarms(limit) }),
    duration: 1000,
    runs: 3,
  })
  assert.deepEqual(
    report.points.map(({ metrics }) => metrics.alarms),
    [0, 1].map((mean) => ({ mean, low: mean, high: mean, count: 3 })),
  )
  // At a point where no machine reports the metric, it is known from the other points.
  assert.equal(report.points[0].metrics['share of alarms in loud'].mean, 0)
  assert.deepEqual(plot.sweep(report, 'alarms').curves[0].y, [0, 1])
})

test('operations have no rate during the warm-up, in which they do not count', async () => {
  const asking = setup({}).createMachine({
    initial: 'asking',
    states: {
      asking: { entry: invoke('ask'), after: { 10: 'answered' } },
      answered: { entry: respond(), after: { 10: 'asking' } },
    },
  })
  const { run } = await simulate(protocol({ name: 'Questions', nodes: { asker: { machine: asking } } }), {
    duration: seconds(10),
    warmUp: seconds(5),
  })
  const { values } = run.series.find(({ name }) => name === 'operations answered') as Series
  const during = run.times.map((time) => time <= 5000)
  assert.deepEqual(
    values.map((value) => value === null),
    during,
  )
  assert.ok(during.includes(true) && during.includes(false))
})

test('an interval ends where values are impossible: below 0, and above 1 for a share', () => {
  const means = new Means()
  const measured = ['balance (mean)', 'busy at server1', 'busy at server2']
  means.add({ crashes: 0, 'balance (mean)': -1, 'busy at server1': 0.9, 'busy at server2': 0.9 }, measured)
  means.add({ crashes: 3, 'balance (mean)': 2, 'busy at server1': 1, 'busy at server2': 1.2 }, measured)
  const { crashes, 'balance (mean)': balance, ...busy } = means.intervals()
  // The half width is 12.706 standard errors, each of which is half of the distance between the two values.
  assert.deepEqual([crashes.low, crashes.high.toFixed(3)], [0, (1.5 + 12.706 * 1.5).toFixed(3)])
  assert.equal(balance.low.toFixed(3), (0.5 - 12.706 * 1.5).toFixed(3))
  assert.equal(busy['busy at server1'].high, 1)
  assert.ok(busy['busy at server2'].high > 1.2)
})

test('a percentile among equal values is that value, also after histograms are merged', () => {
  const [one, other] = [new HdrHistogram('latency'), new HdrHistogram('latency')]
  for (const value of [100, 100, 100, 535.4]) one.add(value)
  for (const value of [0, 100, 100]) other.add(value)
  other.merge(HdrHistogram.from(one.packed()))
  assert.equal(other.percentile(0.5), 100)
  assert.deepEqual(other.toJSON().buckets, [
    [0, 1],
    [100, 5],
    [535.4, 1],
  ])
})
