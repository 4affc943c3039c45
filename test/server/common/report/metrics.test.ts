/** Names of metrics in reports, each with the row of the table that it belongs to. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  formsOf,
  type Metric,
  metricOf,
  metrics,
  nameOf,
  unitOfNumber,
} from '../../../../server/common/report/simulation/metrics.js'
import { titleOf } from '../../../../server/common/wording/metrics.js'

test('the name of each measurement of the simulator leads back to its metric', () => {
  for (const metric of Object.keys(metrics) as Metric[]) {
    if (formsOf(metric).own) continue
    const places = metric.match(/<\w+>/g) ?? []
    const names = places.map((_, index) => `name${index}`)
    const name = nameOf((names.length > 0 ? [metric, ...names] : metric) as Parameters<typeof nameOf>[0])
    assert.doesNotMatch(name, /[<>]/)
    assert.deepEqual(metricOf(name), { metric, names })
  }
})

test('a name that an author chose is none of the simulator', () => {
  const metricsOf = (...names: string[]): Metric[] => names.map((name) => metricOf(name).metric)
  assert.deepEqual(metricsOf('batches', 'latency of disks (mean)', 'jobs of node1 (mean)', 'jobs (mean)'), [
    '<counter>',
    '<gauge> of <node> (mean)',
    '<gauge> of <node> (mean)',
    '<measure> (mean)',
  ])
  assert.equal(unitOfNumber('time per batch (mean)'), '')
})

test('units and titles follow from the table', () => {
  assert.deepEqual(
    ['latency p99', 'busy at server1', 'operations per second', 'bytes sent', 'crashes'].map(unitOfNumber),
    ['ms', 'share', 'operations/s', 'bytes', ''],
  )
  assert.deepEqual(['busy at a instance', 'share of processs in idle', 'queue of server1'].map(titleOf), [
    'busy at an instance',
    'share of process nodes in idle',
    'queue of server1',
  ])
})
