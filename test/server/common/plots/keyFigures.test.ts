import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, setup } from 'xstate'
import { invoke, protocol, respond, simulate, sweep, workload } from '../../../../server/api.js'
import { keyFigures, keyNotes } from '../../../../server/common/plots/keyFigures.js'
import type { SimulationReport } from '../../../../server/common/report/simulation/simulation.js'
import { plain, simulationText, sweepText } from '../../../../server/common/text/index.js'

/** Each operation takes 100 ms, and every fourth fails. */
const client = setup({ types: { context: {} as { turn: number }, events: {} as { type: 'ask' } } }).createMachine({
  context: { turn: 0 },
  initial: 'idle',
  states: {
    idle: {
      on: {
        ask: {
          target: 'waiting',
          actions: [invoke({ type: 'read' }), assign({ turn: ({ context }) => (context.turn + 1) % 4 })],
        },
      },
    },
    waiting: {
      after: {
        100: [
          { guard: ({ context }) => context.turn === 0, target: 'idle', actions: respond(null, { failed: true }) },
          { target: 'idle', actions: respond(1) },
        ],
      },
    },
  },
})
const flaky = protocol({
  name: 'Flaky',
  nodes: { client: { machine: client } },
  properties: ({ eventually }) => ({ stops: eventually(({ client }) => !client[0].up) }),
})
const load = { duration: 20_050, workload: workload.closed({ to: 'client', event: { type: 'ask' } }) } as const
const report = await simulate(flaky, load)

const figuresOf = (of: SimulationReport) => Object.fromEntries(keyFigures(of).map(({ label, value }) => [label, value]))

function withMetrics(means: Record<string, number>): SimulationReport {
  const metrics = Object.entries(means).map(([name, mean]) => [name, { mean, low: mean, high: mean, count: 1 }])
  return { ...report, availabilityRule: undefined, metrics: Object.fromEntries(metrics) }
}

test('a report begins with its key figures, also if plots follow', () => {
  for (const isPlotted of [false, true]) {
    const head = simulationText(report, { style: plain, width: 400 }, isPlotted).split('\n\n')[1]
    assert.deepEqual(head.split('\n'), [
      '  throughput    7.481 ops/s',
      '  latency p50   100 ms',
      '  latency p99   100 ms',
      '  failed        24.9%',
      '  availability  100%',
      '  201 operations: 150 answered, 50 failed, 1 pending at the end.',
      `  ${report.availabilityRule}`,
    ])
  }
})

test('outcomes are summed over the runs, and too few answers give no p99', async () => {
  const short = await simulate(flaky, { ...load, duration: 450, runs: 3 })
  assert.equal(keyNotes(short)[0], '15 operations in all 3 runs: 9 answered, 3 failed, 3 pending at the end.')
  assert.deepEqual(Object.keys(figuresOf(short)).slice(1, 3), ['latency p50', 'latency max'])
})

test('requests and operations that were lost have figures of their own', () => {
  const lossy = withMetrics({
    'requests offered': 100,
    'requests taken': 30,
    'requests queued': 10,
    'requests refused': 1,
    'requests without a receiver': 69,
    'operations invoked': 20,
    'operations answered': 15,
    'operations abandoned': 5,
  })
  const figures = figuresOf(lossy)
  assert.deepEqual([figures.failed, figures.abandoned, figures['requests not taken']], ['0%', '25%', '70%'])
  assert.deepEqual(keyNotes(lossy), [
    '100 requests: 30 taken (10 still queued), 1 refused, 69 without a receiver.',
    '20 operations: 15 answered, 5 abandoned.',
  ])
})

test('availability is never rounded up to 100%', () => {
  const shown = [0, 0.55, 0.9996, 0.999996, 1].map(
    (availability) => figuresOf(withMetrics({ availability })).availability,
  )
  assert.deepEqual(shown, ['0%', '55%', '99.96%', '99.9996%', '100%'])
})

test('a report of an earlier version keeps its numbers, and claims no share of failures', () => {
  const earlier = withMetrics({ 'operations answered': 200, 'operations per second': 10 })
  assert.deepEqual([...keyFigures(earlier), ...keyNotes(earlier)], [])
  assert.match(simulationText(earlier), /operations per second +10$/m)
})

test('a sweep says what it did not judge', async () => {
  const swept = await sweep(flaky, {
    ...load,
    runs: 1,
    parameter: 'duration',
    values: [200, 400],
    at: (duration) => ({ options: { duration } }),
  })
  assert.match(sweepText(swept), /“stops” violated +not judged +not judged/)
})

test('a large share of pending operations has a figure of its own', () => {
  const lossy = withMetrics({ 'operations invoked': 100, 'operations answered': 60, 'operations pending': 40 })
  assert.equal(figuresOf(lossy)['still pending'], '40%')
})

test('a system that answers nothing has no availability at all', async () => {
  const machine = setup({}).createMachine({
    initial: 'idle',
    states: { idle: { on: { ask: { target: 'waiting', actions: invoke({ type: 'read' }) } } }, waiting: {} },
  })
  const dead = await simulate(protocol({ name: 'Dead', nodes: { client: { machine } } }), load)
  assert.equal(figuresOf(dead).availability, '0%')
})

test('a report names its warm-up', async () => {
  const warm = await simulate(flaky, { ...load, warmUp: 2000 })
  assert.match(simulationText(warm, { style: plain, width: 400 }), /measured after 2 s/)
})
