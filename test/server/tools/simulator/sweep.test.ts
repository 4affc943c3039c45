/** Sweeps: the changes of each point, and metrics that only some runs have. */
import assert from 'node:assert/strict'
import { assign, createMachine, setup } from 'xstate'
import {
  type Protocol,
  poisson,
  protocol,
  scenario,
  seconds,
  uniform,
  workload,
} from '../../../../protocols/model/index.js'
import { cdf, percentiles } from '../../../../server/common/plots/distributions.js'
import type { SweepPoint } from '../../../../server/common/report/simulation/simulation.js'
import { simulationText, sweepText } from '../../../../server/common/text/index.js'
import { codeOfReport } from '../../../../server/frontends/terminal/result.js'
import { mergedOptions } from '../../../../server/tools/simulator/setting.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'
import { pointOf, sweep } from '../../../../server/tools/simulator/sweep.js'
import { longTest, test } from '../../../effort.js'
import { raftOf } from '../../../models/raft.js'

test('a point of a sweep changes the delays that it names and leaves the others', () => {
  const { options } = pointOf(
    raftOf(3),
    {
      parameter: 'spread',
      values: [50],
      delays: { heartbeat: 20, electionTimeout: 100 },
      at: (spread) => ({ options: { delays: { electionTimeout: uniform(150, 150 + spread) } } }),
      duration: 1000,
    },
    0,
  )
  assert.deepEqual(options.delays, { heartbeat: 20, electionTimeout: uniform(150, 200) })
  assert.equal(options.duration, 1000)
})

test('options beside a scenario replace what they name, and keep the rest of it', async () => {
  const raft = raftOf(3) as unknown as Protocol
  const calm = {
    delays: { heartbeat: 20, electionTimeout: 100 },
    nodes: { server: { service: 5, concurrency: 4 }, server1: { queue: 3 } },
    network: { latency: 7, loss: 0.1 },
    chaos: { loss: 0.5 },
    liveness: seconds(3),
  }
  const [first, ...others] = Object.keys(raft.properties)
  const options = mergedOptions(raft, {
    scenario: scenario(raft, { name: 'calm', ...calm }),
    delays: { heartbeat: 30 },
    nodes: { server: { service: { vote: 1 } }, server2: { queue: 9 } },
    network: { loss: 0, latency: undefined },
    chaos: {},
    liveness: { [first]: 10 },
  })
  assert.deepEqual(options.delays, { heartbeat: 30, electionTimeout: 100 })
  assert.deepEqual(options.nodes, {
    server: { service: { vote: 1 }, concurrency: 4 },
    server1: { queue: 3 },
    server2: { queue: 9 },
  })
  assert.deepEqual(options.network, { latency: 7, loss: 0 })
  assert.deepEqual(options.chaos, {})
  assert.deepEqual(options.liveness, { [first]: 10, ...Object.fromEntries(others.map((name) => [name, seconds(3)])) })
  const faulty = { scenario: scenario(raft, { name: 'calm', ...calm }), nodes: { server: 5 } }
  await assert.rejects(simulate(raft, faulty as never), /nodes\.server is 5/)
})

test('a sweep leaves out the percentiles for which its runs have too few values', () => {
  const point = (label: string, count: number, mean: number): SweepPoint => {
    const interval = { mean, low: mean, high: mean, count: 2 }
    const histogram = { name: 'latency', unit: 'ms', count, mean, deviation: 0, min: mean, max: mean }
    return {
      ...{ label, runs: 2, violated: {} },
      metrics: { 'latency p50': interval, 'latency p99': interval, 'latency p99.9': interval },
      histograms: [{ ...histogram, percentiles: {}, buckets: [] }],
    }
  }
  const points = [point('few', 60, 5), point('many', 200, 7)]
  const text = sweepText({ type: 'sweep', version: 1, protocol: 'Calls', parameter: 'load', points })
  const rows = text.split('\n').map((row) => row.trim().split(/ {2,}/))
  assert.deepEqual(rows.slice(2), [
    ['latency p50 (ms)', '5', '7'],
    ['latency p99 (ms)', '-', '7'],
  ])
})

longTest(
  'times that some runs never came to: of how many it is told is said, and no percentile is taken among them',
  async () => {
    const machine = setup({ types: { events: {} as { type: 'hit' } } }).createMachine({
      initial: 'whole',
      states: { whole: { on: { hit: 'broken' } }, broken: {}, repaired: {} },
    })
    const glass = protocol({
      name: 'Glass',
      nodes: { glass: { machine } },
      properties: ({ reachable }) => ({
        'the end': reachable(({ glass }) => glass[0].matches('broken')),
        repair: reachable(({ glass }) => glass[0].matches('repaired')),
      }),
    })
    const runs = 200
    const of = (rate: number) => ({
      duration: seconds(1),
      runs,
      workload: workload.open({ to: 'glass', arrivals: poisson(rate), event: { type: 'hit' as const } }),
    })
    const one = await simulate(glass, of(1))
    const [time, never] = ['time to the end', 'time to repair'].map((name) =>
      one.histograms.find((each) => each.name === name),
    )
    // A Poisson process with one event a second has an event within a second in a share of 1 - 1/e of the runs: 126 of
    // 200.
    const { count = 0 } = time ?? {}
    assert.ok(Math.abs(count - 126.4) < 4 * Math.sqrt(200 * 0.632 * 0.368), `${count}`)
    assert.equal(time?.never, runs - count)
    assert.deepEqual(Object.keys(time?.percentiles ?? {}), ['p50'])
    // The median of all runs is ln 2 seconds. The median of only the runs with an event would be 380 ms.
    assert.ok(Math.abs((time?.percentiles.p50 ?? 0) - 693) < 150, JSON.stringify(time?.percentiles))
    assert.deepEqual([never?.count, never?.never, never?.percentiles], [0, runs, {}])
    assert.equal(one.metrics['time to the end'].count, count)
    assert.equal(one.properties.repair.judgement, 'not reached')
    const curve = cdf(one, 'time to the end').curves[0]
    assert.equal(curve.name, `time to the end (${count} of ${runs} runs)`)
    assert.ok(Math.abs((curve.y.at(-1) as number) - (100 * count) / runs) < 1e-9)
    assert.ok(Math.abs((percentiles(one, 'time to the end').curves[0].x.at(-1) as number) - count / runs) < 1e-9)
    assert.match(simulationText(one), new RegExp(`time to the end \\(ms\\): ${count} of ${runs} runs +- +\\d`))

    const rates = [1, 8]
    const report = await sweep(glass, { parameter: 'rate', values: rates, at: (rate) => ({ options: of(rate) }) })
    const curves = cdf(report, 'time to the end').curves.map(({ name }) => name)
    assert.deepEqual(curves, [`rate 1 (${count} of ${runs} runs)`, 'rate 8'])
    assert.deepEqual(
      cdf(report, 'time to repair').curves.map(({ name }) => name),
      rates.map((rate) => `rate ${rate} (0 of ${runs} runs)`),
    )
    // The world that all points share, under the title. Their loads differ.
    assert.deepEqual(report.world, ['1 glass', 'latency 1 to 5 ms'])
    const [, world, , row] = sweepText(report).split('\n')
    assert.equal(world, '  1 glass, latency 1 to 5 ms')
    assert.match(
      row,
      new RegExp(`^ +time from the start to the end \\(ms\\) .* \\(${count} of ${runs}\\) +[\\d.]+ ± [\\d.]+$`),
    )
  },
)

longTest('a sweep fails only if a point contradicts its `expect`', async () => {
  const counter = (step: number) =>
    protocol({
      name: 'Counter',
      nodes: {
        node: { machine: createMachine({ context: { n: 0 }, after: { 1: { actions: assign({ n: step }) } } }) },
      },
      properties: ({ always }) => ({ small: always(({ node }) => node[0].context.n <= 1) }),
    })
  const sweeping = (options: object, ofLarge: object = {}) =>
    sweep(counter(1), {
      ...{ parameter: 'step', values: [1, 2], duration: 10, runs: 1, ...options },
      at: (step) => ({ protocol: counter(step), options: step > 1 ? ofLarge : {} }),
    })
  const expect = { small: 'not violated' }
  const failed = await sweeping({ expect })
  assert.deepEqual([failed.asExpected, codeOfReport('sweep', failed)], [false, 1])
  assert.deepEqual(failed.warnings, ['With step 2, “small” is violated; expected: not violated.'])
  assert.equal(codeOfReport('sweep', await sweeping({ expect }, { expect: { small: 'violated' } })), 0)
  assert.equal(codeOfReport('sweep', await sweeping({})), undefined)
})
