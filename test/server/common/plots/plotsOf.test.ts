/** The plots that a report chooses, and their order. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { plot } from '../../../../server/common/plots/index.js'
import { contentOf, plotsOf } from '../../../../server/common/plots/plotsOf.js'
import type { RunRecord, Series } from '../../../../server/common/report/simulation/simulation.js'
import { histogramOf, simulationOf, sweepOf } from './samples.js'

const sample = simulationOf([histogramOf('latency', [1, 2, 2, 3])])
const reportWith = (changes: Partial<RunRecord>) => ({ ...sample, run: { ...sample.run, ...changes } })
const firstOf = (changes: Partial<RunRecord>) => plotsOf(reportWith(changes))[0].title

const spans = (count: number) =>
  Array.from({ length: count }, (_, i) => ({
    node: 'server1',
    state: i % 2 ? 'leader' : 'follower',
    from: i,
    to: i + 1,
  }))
const answered: Series = { name: 'operations answered', kind: 'rate', unit: 'operations', values: [5, 2] }
const jobs = (...values: number[]): Series => ({ name: 'jobs', kind: 'gauge', unit: '1', values })

test('after a fault the states come first if they tell a story, otherwise what the clients noticed', () => {
  assert.equal(firstOf({ series: [answered], states: spans(3) }), 'States of nodes')
  assert.equal(firstOf({ series: [answered], states: spans(500) }), 'Operations answered')
  assert.equal(firstOf({ series: [answered] }), 'Operations answered', 'a node that only crashes')
  assert.equal(firstOf({ series: [answered], states: spans(3), faults: [] }), 'Latency at percentiles')
})

test("the author's measure comes first, unless it never changes", () => {
  assert.equal(firstOf({ series: [answered, jobs(1, 4)], states: spans(3) }), 'Jobs')
  assert.equal(firstOf({ series: [answered, jobs(4, 4)], states: spans(3) }), 'States of nodes')
})

test('a plot of one point is left out', () => {
  assert.equal(firstOf({ series: [{ ...answered, values: [5, 0] }] }), 'Latency at percentiles')
  assert.deepEqual(
    plotsOf(simulationOf([histogramOf('latency', [2, 2, 2, 2])])).filter(({ title }) => /latency/i.test(title)),
    [],
  )
})

test('plots over time mark a violation', () => {
  const violations = [{ property: 'safe', at: 2, text: '' }]
  const [{ title, bands }] = plotsOf(reportWith({ states: spans(3), faults: [], violations }))
  assert.equal(title, 'States of nodes')
  assert.deepEqual(bands, [{ fault: 'violation', text: '“safe” is violated', nodes: [], from: 2, to: 2 }])
})

test("a sweep shows violations first, then the author's counter", () => {
  const report = sweepOf('retries', [
    [2, 10],
    [3, 20],
  ])
  assert.deepEqual(
    plotsOf(report).map(({ title }) => title),
    ['Runs that violate “safe” by workers', 'Retries by workers'],
  )
})

test('a plot with another title is the same plot', () => {
  const contents = plotsOf(sample).map(contentOf)
  assert.equal(new Set(contents).size, contents.length)
  assert.ok(contents.includes(contentOf(plot.states(sample, ['server'], { title: 'Who leads' }))))
  assert.ok(!contents.includes(contentOf(plot.series(sample, 'messages lost'))))
})

test('a flat plot of a sweep comes last', () => {
  const flat = sweepOf('longest unavailable', [
    [2, 24],
    [3, 23],
  ])
  const steep = sweepOf('unavailable', [
    [2, 0.1],
    [3, 0.01],
  ])
  const points = flat.points.map((point, at) => ({
    ...point,
    metrics: { ...point.metrics, ...steep.points[at].metrics },
  }))
  const titles = plotsOf({ ...flat, points }).map(({ title }) => title)
  assert.deepEqual(titles.slice(1), ['Unavailable by workers', 'Longest unavailable by workers'])
})
