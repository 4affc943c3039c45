/** `Math.random()` in a simulation: it draws from the seed, and a violation that depends on it can be followed. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createMachine } from 'xstate'
import {
  measure,
  type Protocol,
  poisson,
  protocol,
  type RunStep,
  steady,
  workload,
} from '../../../../protocols/model/index.js'
import type { Trace } from '../../../../server/common/report/trace/trace.js'
import { check } from '../../../../server/engine/checker/index.js'
import { Walk } from '../../../../server/tools/explorer/walk.js'
import { replay } from '../../../../server/tools/replay/index.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'

type Random = 'distinct' | number[] | undefined

const rolls = workload.open({ to: 'die', arrivals: steady(1000), event: { type: 'roll' } })

/** @param isBad judges a roll, which may draw several numbers */
const dice = (isBad: () => boolean, random?: Random): Protocol =>
  protocol({
    name: 'Dice',
    nodes: {
      die: {
        machine: createMachine({
          context: () => ({ first: Math.random(), last: 0 }),
          initial: 'good',
          states: {
            good: { on: { roll: { guard: isBad, target: 'bad', actions: assign({ last: () => Math.random() }) } } },
            bad: {},
          },
        }),
        ...(random && { random }),
      },
    },
    inputs: { die: [{ event: { type: 'roll' }, max: 2 }] },
    properties: ({ always }) => ({ good: always(({ die }) => die[0].matches('good')) }),
  }) as unknown as Protocol

async function traceOf(built: Protocol, arrivals = poisson(1000)): Promise<Trace> {
  const { properties } = await simulate(built, { duration: 10_000, workload: { ...rolls, arrivals } })
  return properties.good.causes[0].trace!
}

test('the numbers are uniform, and depend on the seed alone, unless they are listed', async () => {
  const machine = createMachine({ on: { roll: { actions: measure('histogram', 'roll', () => Math.random()) } } })
  const rolled = (random: Random) =>
    simulate(protocol({ name: 'Rolls', nodes: { die: { machine, ...(random && { random }) } } }), {
      ...{ duration: 300, runs: 3 },
      workload: rolls,
    })
  const [plain, distinct, listed] = [await rolled(undefined), await rolled('distinct'), await rolled([0, 0.99])]
  const { mean, percentiles } = plain.histograms[0]
  assert.ok(Math.abs(mean - 0.5) < 0.04 && Math.abs(percentiles.p90 - 0.9) < 0.04)
  assert.equal(new Set(plain.runs.map(({ hash }) => hash)).size, 3)
  assert.deepEqual(distinct.runs, plain.runs)
  assert.doesNotMatch(distinct.world.join(), /Math\.random/)
  assert.equal(listed.histograms[0].buckets.length, 2)
  assert.match(listed.world.join(), /Math\.random\(\) in die returns 0 or 0\.99/)
})

for (const random of [undefined, 'distinct'] as const) {
  test(`a violation has a trace that the tools can follow, with random: ${random}`, async () => {
    const built = dice(() => Math.abs(Math.random() - 0.5) < 0.1 && Math.random() > 0.7, random)
    const trace = await traceOf(built)
    assert.equal(trace.steps.length, 1)
    const [first, second] = (trace.steps[0].chosen as { random: number }[]).map((each) => each.random)
    assert.ok(Math.abs(first - 0.5) < 0.1 && second > 0.7)
    assert.equal(Walk.following(built, trace).taken, 1)
    const steps = [{ input: 'roll', at: 'die1', chosen: trace.steps[0].chosen }] as RunStep[]
    assert.equal((await replay(built, steps)).properties.good.verdict, 'violated')
    const { run } = await simulate(built, { from: trace, duration: 10, seed: 9, workload: [], shrink: 0, shortest: 0 })
    assert.equal(run.violations[0].at, 0)
  })
}

test('a simulation goes on from the trace of a check with distinct numbers', async () => {
  const built = dice(() => true, 'distinct')
  const { trace } = (await check(built, { threads: 1 })).properties.good
  const { run } = await simulate(built, { from: trace!, duration: 10, workload: [], shrink: 0, shortest: 0 })
  assert.equal(run.violations[0].at, 0)
})

test('a loop may wait for the right number', async () => {
  const built = dice(() => {
    let drawn = 0
    while (drawn < 0.5) drawn = Math.random()
    return drawn > 0.99
  })
  assert.equal((await traceOf(built)).steps.length, 1)
})

test('a run with thousands of draws in one state is shown without time', async () => {
  const { steps, text } = await traceOf(
    dice(() => Math.random() < 0.0005),
    steady(1000),
  )
  assert.equal(steps.length, 1)
  assert.match(text, /This run ignores time/)
})
