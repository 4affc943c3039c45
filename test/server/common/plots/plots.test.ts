/** Plots show the measured values, and name the available ones if a value was not measured. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { plot, plotsOf } from '../../../../server/common/plots/index.js'
import { plotsText } from '../../../../server/common/text/index.js'
import { number } from '../../../../server/common/util/amounts.js'
import { outputOf } from '../../../../server/runtime/execution/kernel/display.js'
import { HdrHistogram } from '../../../../server/tools/simulator/metrics/histogram.js'
import { histogramOf, simulationOf, sweepOf } from './samples.js'

test('a distribution gives the share of values that are not greater than a value', async () => {
  const values = fc.array(fc.integer({ min: 1, max: 300 }), { minLength: 1, maxLength: 200 })
  await fc.assert(
    fc.property(values, fc.integer({ min: 1, max: 300 }), (all, value) => {
      const [{ x, y }] = plot.cdf(simulationOf([histogramOf('latency', all)])).curves
      const percent = y[x.findLastIndex((each) => each <= value)] ?? 0
      const share = all.filter((each) => each <= value).length / all.length
      assert.ok(Math.abs(percent - 100 * share) < 1e-9, `${percent} % up to ${value}`)
    }),
    { seed: 1 },
  )
})

test('the steps of a percentile plot are drawn at the value of the nearest rank', async () => {
  const values = fc.array(fc.integer({ min: 1, max: 30 }), { minLength: 1, maxLength: 200 })
  await fc.assert(
    fc.property(values, (all) => {
      const [{ drawn, x, y }] = plot.percentiles(simulationOf([histogramOf('latency', all)])).curves
      assert.equal(drawn, 'steps')
      const heights = all.map((_, rank) => y[x.findLastIndex((share) => share <= (rank + 0.25) / all.length)])
      assert.deepEqual(
        heights,
        all.toSorted((a, b) => a - b),
      )
    }),
    { seed: 1 },
  )
})

test('the table of a percentile plot has the figures of the report, and only those with enough values', () => {
  const expected = { 30: 2, 99: 2, 100: 3, 999: 3, 1000: 4, 10000: 5 }
  for (const [count, rows] of Object.entries(expected)) {
    const latencies = new HdrHistogram('latency')
    for (let rank = 1; rank <= Number(count); rank++) latencies.add(500 ** (rank / Number(count)))
    const histogram = latencies.toJSON()
    const text = plotsText({ type: 'plots', version: 1, plots: [plot.percentiles(simulationOf([histogram]))] })
    assert.deepEqual(
      [...text.matchAll(/^ +(p[\d.]+) +(\S+)$/gm)].map(([, name, value]) => [name, value]),
      ['p50', 'p90', 'p99', 'p99.9', 'p99.99']
        .slice(0, rows)
        .map((name) => [name, number(histogram.percentiles[name])]),
    )
  }
})

test('the table of a few different values has the share up to which each reaches', () => {
  const plots = [plot.percentiles(simulationOf([histogramOf('latency', [1, 7, 7, 7, 9])]))]
  assert.match(plotsText({ type: 'plots', version: 1, plots }), /p20 +1\n +p80 +7\n +p90 +9$/)
})

test('the line of best trade-offs has exactly the points that no other point beats in both quantities', async () => {
  const points = fc.uniqueArray(fc.tuple(fc.integer({ min: 1, max: 30 }), fc.integer({ min: 1, max: 30 })), {
    minLength: 1,
    maxLength: 12,
    selector: String,
  })
  await fc.assert(
    fc.property(points, (all) => {
      const report = sweepOf(
        'latency p99',
        all.map(([x, y]) => [x, y]),
      )
      const both = {
        ...report,
        points: report.points.map((point, index) => ({
          ...point,
          metrics: { ...point.metrics, gain: { mean: all[index][0], low: 0, high: 0, count: 1 } },
        })),
      }
      const { curves } = plot.scatter(both, { x: 'gain', y: 'latency p99', better: { x: 'more', y: 'less' } })
      const best = all.filter(
        ([x, y]) => !all.some((other) => other[0] >= x && other[1] <= y && (other[0] > x || other[1] < y)),
      )
      const line = curves[0].x.map((x, index) => [x, curves[0].y[index]])
      assert.deepEqual(
        line,
        best.sort(([a], [b]) => a - b),
      )
    }),
    { seed: 1 },
  )
})

test('speed-up is how much less time it takes, or how much more is done, than at the first point', () => {
  const [ideal, time] = plot.scaling(
    sweepOf('time to finish', [
      [1, 80],
      [2, 40],
      [4, 25],
    ]),
    'time to finish',
  ).curves
  assert.deepEqual(time.y, [1, 2, 3.2])
  assert.deepEqual(
    [ideal.x, ideal.y],
    [
      [1, 4],
      [1, 4],
    ],
  )
  // An interval from half to twice the time is an interval from half to twice the speed.
  assert.deepEqual([time.low?.[1], time.high?.[1]], [1, 4])
  const rate = plot.scaling(
    sweepOf('operations per second', [
      [2, 10],
      [4, 15],
    ]),
  )
  assert.deepEqual(rate.curves[1].y, [1, 1.5])
  assert.deepEqual(rate.curves[0].y, [1, 2])
})

test('a property is plotted as the share of runs in which it was violated', () => {
  const [{ y, low, high }] = plot.sweep(
    sweepOf('latency p99', [
      [1, 1],
      [2, 2],
    ]),
    'safe',
  ).curves
  assert.deepEqual(y, [0, 0.25])
  // Wilson's intervals of 5 in 20 and of 0 in 20 (Newcombe 1998, table I, has 0 to 0.1611 for the latter).
  assert.deepEqual(
    [low?.[1], high?.[1], low?.[0], high?.[0]].map((end) => Number(end?.toFixed(4))),
    [0.1119, 0.4687, 0, 0.1611],
  )
})

test('the error of an impossible plot says how to correct it', () => {
  const result = simulationOf()
  assert.throws(
    () => plot.series(result, 'latency'),
    /no time series 'latency'. Use one of 'messages sent', 'messages lost'/,
  )
  assert.throws(
    () => plot.series(result, ['messages sent', 'queue']),
    /'messages sent' is in messages\/s, 'queue of server1' is in messages: draw two plots/,
  )
  assert.throws(() => plot.cdf(result), /no histogram or metric 'latency'. Use one of 'operations per second'/)
  assert.throws(() => plot.sweep({ now: result } as never, 'latency'), /plot.sweep\(\) needs a result of sweep\(\)/)
  const many = Array.from({ length: 30_000 }, (_, x) => [x, x] as const)
  assert.throws(
    () => plot.curves({ title: 'Waits', x: '', y: '', curves: { many, again: { points: many } } }),
    /'Waits' has 60,000 points, but the limit is 50,000\. Leave some out/,
  )
  assert.throws(
    () => plot.curves({ title: '', x: '', y: '', curves: { bad: [[1, Number.NaN]] } }),
    /'bad' has a point that is not a pair of numbers/,
  )
})

test('the plots of a report show its measurements, also as text', () => {
  const result = simulationOf([histogramOf('latency', [1, 2, 2, 3])])
  const plots = plotsOf(result)
  assert.deepEqual(
    plots.map(({ title }) => title),
    ['Latency at percentiles', 'Messages', 'States of nodes', 'Distribution of latency'],
  )
  assert.deepEqual(plots[1].bands, result.run.faults)
  const output = outputOf([...plots])
  assert.equal(output.type, 'plots')
  const text = plotsText({ type: 'plots', version: 1, plots })
  assert.match(text, /server1 {2}f+d+ +$/m)
  assert.match(text, /time \(s\) +messages sent \(messages\/s\) +messages lost \(messages\/s\)\n +1 +4 +0\n/)
  assert.match(text, /server1 is down from 500 to 1,500 ms/)
})

test('a misspelt option of a plot is refused, with the right one', () => {
  const report = simulationOf([histogramOf('latency', [1, 2, 3])])
  const refused = (options: object, message: string) =>
    assert.throws(() => plot.cdf(report, 'latency', options), { name: 'PlotError', message })
  refused({ titel: 'Waiting' }, 'plot.cdf(): titel is unknown; did you mean title? There are title, x, y.')
  refused(
    { y: { lable: 'share' } },
    'plot.cdf(): y.lable is unknown; did you mean label? There are label, unit, scale, from, to.',
  )
  refused({ x: { scale: 'logarithmic' } }, 'plot.cdf(): x.scale is "logarithmic"; it must be linear or log.')
  const curves = { title: 'Waiting', x: 'time', y: 'length', curves: {} }
  assert.throws(() => plot.curves({ ...curves, curve: {} } as typeof curves), /curve is unknown; did you mean curves\?/)
  assert.equal(plot.cdf(report, 'latency', { title: 'Waiting', x: { to: 9 } }).x.to, 9)
})

const exactly = (mean: number) => ({ mean, low: mean, high: mean, count: 1 })

test('a name that several metrics share stands for a bar for each node or type', () => {
  const report = {
    ...simulationOf(),
    metrics: {
      'utilisation of a server': exactly(0.4),
      'utilisation of server1': { mean: 0.5, low: 0.25, high: 0.75, count: 3 },
      'utilisation of server2': exactly(0.3),
      'messages sent': exactly(12),
      'map sent': exactly(8),
      'reduce sent': exactly(4),
    },
  }
  const utilisation = plot.bars(report, 'utilisation')
  assert.deepEqual([utilisation.title, utilisation.x.names], ['Utilisation by node', ['server1', 'server2']])
  assert.deepEqual(
    utilisation.curves.map(({ y, low }) => [y, low]),
    [
      [
        [0.5, 0.3],
        [0.25, 0.3],
      ],
    ],
  )
  const sent = plot.bars({ before: report, after: simulationOf() }, 'sent')
  assert.deepEqual([sent.title, sent.x.names], ['Messages sent by type', ['map', 'reduce']])
  assert.deepEqual(
    sent.curves.map(({ name, y }) => [name, y]),
    [
      ['before', [8, 4]],
      ['after', [null, null]],
    ],
  )
  // One number of several simulations: their names stand below the bars.
  const one = plot.bars({ before: report, after: report }, 'messages sent')
  assert.deepEqual([one.x.names, one.curves.map(({ y }) => y)], [['before', 'after'], [[12, 12]]])
  assert.throws(() => plot.bars(report, 'utilisaton'), /no metric 'utilisaton'/)
  const text = plotsText({ type: 'plots', version: 1, plots: [utilisation] })
  assert.match(text, /^ {2}server1 {2}█{20} 50% \(25 to 75%\)\n {2}server2 {2}█{12} 30%$/m)
})

test('bars of a sweep stand in groups, one for each value of the parameter', () => {
  const sweep = sweepOf('map sent', [
    [1, 10],
    [2, 30],
  ])
  const { title, x, curves } = plot.bars(sweep, 'map sent')
  assert.deepEqual([title, x.label, x.names], ['Map sent by workers', 'workers', ['1', '2']])
  assert.deepEqual(curves[0].y, [10, 30])
})

test('a plot of several sweeps says how many runs they have', () => {
  const withRuns = (runs: number) => {
    const sweep = sweepOf('map sent', [[1, 10]])
    return { ...sweep, points: sweep.points.map((point) => ({ ...point, runs })) }
  }
  const { source } = plot.sweep({ few: withRuns(2), many: withRuns(10) }, 'map sent')
  assert.match(source ?? '', /2 to 10 runs for each value of workers/)
})

test('bars show an own number for each name, alone or in groups', () => {
  const single = plot.bars({ title: 'Keys', y: 'keys', bars: { a: 3, b: -1 } })
  assert.deepEqual([single.x.names, single.curves.map(({ y }) => y), single.y.from], [['a', 'b'], [[3, -1]], undefined])
  const groups = plot.bars({ title: 'Keys', y: 'keys', bars: { ring: { join: 2 }, table: { join: 9, leave: 8 } } })
  assert.deepEqual(
    groups.curves.map(({ name, y }) => [name, y]),
    [
      ['ring', [2, null]],
      ['table', [9, 8]],
    ],
  )
  const bars = (given: object) => () => plot.bars({ title: 'Keys', y: 'keys', bars: given as { a: number } })
  assert.throws(bars({ a: Number.NaN }), /The bar 'a' is NaN; it must be a number/)
  assert.throws(
    bars({ a: 1, ring: { join: 2 } }),
    /The bar 'a' is 1; .* Give all bars a number, or all of them a group/,
  )
})

test('a sweep has any percentile of a histogram, if one value at least lies beyond it', async () => {
  const at = (values: readonly number[], name: string) => {
    const sweep = sweepOf('latency mean', [[1, 1]])
    const points = sweep.points.map((point) => ({ ...point, histograms: [histogramOf('time under way', values)] }))
    return plot.sweep({ ...sweep, points }, name)
  }
  await fc.assert(
    fc.property(
      fc.array(fc.integer({ min: 1, max: 99 }), { minLength: 10 }),
      fc.integer({ min: 10, max: 90 }),
      (all, p) => {
        const sorted = [...all].sort((a, b) => a - b)
        const { curves, y } = at(all, `time under way p${p}`)
        assert.deepEqual([curves[0].y[0], y.unit], [sorted[Math.ceil((p * all.length) / 100) - 1], 'ms'])
      },
    ),
    { seed: 1 },
  )
  assert.throws(
    () => at([1, 2, 3], 'time under way p99.9'),
    /'time under way p99.9' needs at least 1,000 values, and there are 3 for '1'. Simulate more runs/,
  )
  assert.throws(() => at([1, 2, 3], 'time p50'), /There is no metric 'time p50'/)
})

test('time series can have a row each, with the names of their nodes', () => {
  const { run, ...report } = simulationOf()
  const queue = run.series.find(({ node }) => node === 'server1')
  assert.ok(queue)
  const series = [queue, { ...queue, name: 'queue of server2', node: 'server2' }]
  const plotted = plot.series({ ...report, run: { ...run, series } }, 'queue', { rows: true })
  assert.deepEqual([plotted.rows, plotted.curves.map(({ name }) => name)], [true, ['server1', 'server2']])
})

test('whatever counts violations says so', () => {
  const report = sweepOf('latency p99', [
    [1, 10],
    [2, 20],
  ])
  const namesOf = ({ curves }: ReturnType<typeof plot.sweep>) => curves.map(({ name }) => name)
  assert.deepEqual(namesOf(plot.sweep(report, 'safe')), ['violated: safe'])
  assert.deepEqual(namesOf(plot.sweep({ a: report, b: report }, 'safe')), ['a', 'b'])
  assert.equal(plot.sweep({ a: report, b: report }, 'safe').y.label, 'runs that violate “safe”')
  assert.deepEqual(namesOf(plot.bars(report, 'safe')), ['violated: safe'])
  assert.equal(plot.bars(report, 'safe').title, 'Runs that violate “safe” by workers')
  assert.equal(plot.scatter(report, { x: 'latency p99', y: 'safe' }).y.label, 'violated: safe')
  assert.deepEqual(namesOf(plot.sweep(report, 'latency p99')), ['latency p99'])
})

test('a plot names the number of runs that it shows, although a report lists only the first ones', () => {
  const one = simulationOf([histogramOf('latency', [1, 2])])
  const runs = [1, 2].map((seed) => ({ ...one.runs[0], seed, metrics: { sent: seed } }))
  const report = { ...one, runs, count: 30, metrics: { sent: { mean: 1, low: 1, high: 1, count: 30 } } }
  assert.match(plot.cdf(report).source ?? '', /30 runs/)
  assert.match(plot.cdf(report, 'sent').source ?? '', /first 2 runs/)
  assert.match(plot.scatter(report, { x: 'sent', y: 'sent' }).source ?? '', /first 2 runs/)
})
