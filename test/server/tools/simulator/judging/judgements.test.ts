/**
 * Judgement of each property after a simulation: of runs to the end, of expected violations, and of properties that no
 * run judged.
 */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, setup } from 'xstate'
import { protocol, seconds, within } from '../../../../../protocols/model/index.js'
import type { SimulationProgress } from '../../../../../server/common/report/simulation/simulation.js'
import { simulationText } from '../../../../../server/common/text/index.js'
import { simulatingText } from '../../../../../server/common/wording/progress.js'
import { codeOfSimulation } from '../../../../../server/frontends/terminal/result.js'
import { simulate } from '../../../../../server/tools/simulator/simulate.js'

/** A candle that burns down by one each second, from 5 to 0, and then goes out. */
const candle = protocol({
  name: 'A candle',
  nodes: {
    candle: {
      machine: setup({ types: { context: {} as { left: number } } }).createMachine({
        context: { left: 5 },
        initial: 'burning',
        states: {
          burning: {
            always: { guard: ({ context }) => context.left === 0, target: 'out' },
            after: {
              1000: { target: 'burning', reenter: true, actions: assign({ left: ({ context }) => context.left - 1 }) },
            },
          },
          out: {},
        },
      }),
    },
  },
  properties: ({ always, eventually, leadsTo }) => ({
    'more than half': always(({ candle }) => candle[0].context.left > 2),
    'some is left': always(({ candle }) => candle[0].context.left > 0),
    'it goes out': eventually(({ candle }) => candle[0].matches('out')),
    'it is lit again': leadsTo(
      ({ candle }) => candle[0].matches('out'),
      ({ candle }) => candle[0].matches('burning'),
    ),
  }),
})

const judgementsOf = (report: Awaited<ReturnType<typeof simulate<never, string>>>) =>
  Object.fromEntries(Object.entries(report.properties).map(([name, { judgement }]) => [name, judgement]))

test('a run goes on past a violation: others are found, and its metrics are those of all of it', async () => {
  const report = await simulate(candle, {
    duration: seconds(10),
    runs: 2,
    expect: { 'more than half': 'violated', 'some is left': 'violated' },
    liveness: { 'it is lit again': seconds(1) },
  })
  assert.deepEqual(judgementsOf(report as never), {
    'more than half': 'violated',
    'some is left': 'violated',
    'it goes out': 'not violated',
    'it is lit again': 'violated',
  })
  assert.deepEqual([report.run.time, report.metrics['timers fired'].mean, report.endedEarly], [10_000, 5, undefined])
  assert.equal(report.properties['some is left'].text, 'It became false after 5 s (seed 1). In 2 of 2 runs.')
})

test('a run that is to end at its first violation says how far it came, and judges nothing else', async () => {
  const report = await simulate(candle, { duration: seconds(10), stop: true })
  assert.deepEqual(judgementsOf(report as never), {
    'more than half': 'violated',
    'some is left': 'not judged',
    'it goes out': 'not judged',
    'it is lit again': 'not judged',
  })
  assert.equal(report.endedEarly, 1)
  assert.match(
    simulationText(report),
    /^✗ “more than half” is violated · A candle · in 3 of 10 s (.*\? not judged){3}/s,
  )
})

test('such a run goes on after a violation that is expected', async () => {
  const { 'more than half': half, 'it goes out': goesOut } = candle.properties
  const two = { ...candle, properties: { 'more than half': half, 'it goes out': goesOut } } as typeof candle
  const report = await simulate(two, { duration: seconds(10), stop: true, expect: { 'more than half': 'violated' } })
  assert.deepEqual(judgementsOf(report as never), { 'more than half': 'violated', 'it goes out': 'not violated' })
  assert.deepEqual([codeOfSimulation(report), report.run.time], [0, 5000])
})

test('what has no deadline is judged if it came about, else it has a question mark and is not as expected', async () => {
  const { 'it goes out': goesOut, 'it is lit again': again } = candle.properties
  const calm = { ...candle, properties: { 'it goes out': goesOut, 'it is lit again': again } } as typeof candle
  const [short, long] = await Promise.all([3, 120].map((time) => simulate(calm, { duration: seconds(time) })))
  assert.deepEqual(
    [short, long].map((report) => judgementsOf(report as never)['it goes out']),
    ['not judged', 'not violated'],
  )
  assert.match(simulationText(long), /\? not judged +it is lit again +Not judged: "leadsTo" has no deadline/)
  assert.match(long.properties['it is lit again'].text, /this run ends after 2 min\./)
  assert.deepEqual([long.asExpected, codeOfSimulation(long), long.properties['it is lit again'].judged], [false, 3, 0])
  const expected = await simulate(calm, { duration: seconds(6), expect: { 'it is lit again': 'not judged' } })
  assert.deepEqual([expected.asExpected, codeOfSimulation(expected)], [true, 0])
})

test('after a violation that nobody expected, a run goes on until all is decided', async () => {
  const report = await simulate(candle, {
    duration: seconds(10),
    deadlines: { 'out in time': within(seconds(4), ({ candle }) => candle[0].matches('out')) },
  })
  assert.deepEqual([report.properties['out in time'].judgement, report.run.time], ['violated', 5000])
})

test('whoever stops a simulation sees the violation that was found, with its steps', async () => {
  const stop = new AbortController()
  const told: SimulationProgress[] = []
  const report = await simulate(candle, {
    duration: seconds(1e8),
    expect: { 'more than half': 'violated', 'it is lit again': 'not judged' },
    timeline: ({ every }) => [every(seconds(1)).slow('candle1', 1)],
    signal: stop.signal,
    progress: (progress) => {
      told.push(progress)
      if (progress.violated) stop.abort()
    },
  })
  assert.deepEqual(told.find(({ violated }) => violated)?.violated, { property: 'more than half', at: 3000 })
  const [cause] = report.properties['more than half'].causes
  assert.deepEqual([cause.at, cause.trace?.steps.at(-1)?.time], [3000, 3000])
  assert.equal(report.run.ended, 'cancelled')
})

test('progress says what was found, and what is done about it', () => {
  const progress = { protocol: 'P', run: 1, runs: 1, time: 3210, duration: 10_000, eventsPerSecond: 310_000 }
  const violated = { property: 'safe', at: 341.6 }
  const shrinking = (how: object) => ({ ...progress, violated, shrinking: { property: 'safe', ...how } })
  assert.deepEqual(
    [
      progress,
      { ...progress, violated },
      shrinking({ steps: 808 }),
      shrinking({ searched: 12_000 }),
      { ...progress, run: 3, runs: 20, violating: 1, violated },
    ].map(simulatingText),
    [
      '3.21 of 10 s, 310 k events/s',
      'violated at 0.34 s; 3.21 of 10 s, 310 k events/s',
      'violated at 0.34 s; looking for a smaller counterexample, 808 steps so far',
      'violated at 0.34 s; looking for a shorter run, 12,000 states so far',
      'run 3 of 20, 1 with a violation, 310 k events/s',
    ],
  )
})
