/** Delays that are drawn from a range that depends on the context: a backoff with jitter. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assign, createActor, SimulatedClock, setup } from 'xstate'
import {
  constant,
  type Distribution,
  empirical,
  exponential,
  logNormal,
  normal,
  pareto,
  protocol,
  randomDelay,
  seconds,
  synchronous,
  uniform,
} from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/index.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'
import { type Claim, node, type State, trap } from '../../../trap.js'

/** A client that tries four times. It waits between the given shares of 100, 200, 400 and 800 ms. */
const retrying = (least: number, most: number) => {
  const machine = setup({
    types: { context: {} as { attempts: number } },
    delays: {
      retry: randomDelay(({ context }) => {
        const longest = 100 * 2 ** context.attempts
        return uniform(least * longest, most * longest)
      }),
    },
  }).createMachine({
    context: { attempts: 0 },
    initial: 'trying',
    states: {
      trying: {
        always: { guard: ({ context }) => context.attempts === 4, target: 'over' },
        after: {
          retry: {
            target: 'trying',
            reenter: true,
            actions: assign({ attempts: ({ context }) => context.attempts + 1 }),
          },
        },
      },
      over: {},
    },
  })
  const tries = protocol({
    name: 'Tries',
    nodes: { client: { machine } },
    properties: ({ reachable }) =>
      Object.fromEntries(
        [1, 2, 3, 4].map((count) => [count, reachable(({ client }) => client[0].context.attempts === count)]),
      ),
  })
  return { machine, tries }
}

test('each wait is drawn from the range of its attempt', async () => {
  const exact = await simulate(retrying(1, 1).tries, { duration: seconds(5) })
  assert.deepEqual(exact.run.reached, { 1: 100, 2: 300, 3: 700, 4: 1500 })

  const runs = 400
  const { metrics } = await simulate(retrying(0, 1).tries, { duration: seconds(5), runs })
  // Sums of independent uniform times: half of each longest wait, with a variance of its square / 12.
  for (const [count, waits] of [
    [1, [100]],
    [4, [100, 200, 400, 800]],
  ] as const) {
    const mean = waits.reduce((sum, wait) => sum + wait / 2, 0)
    const deviation = Math.sqrt(waits.reduce((sum, wait) => sum + wait ** 2 / 12, 0) / runs)
    const measured = metrics[`time to ${count}`].mean
    assert.ok(Math.abs(measured - mean) < 4 * deviation, `${measured}, not ${mean}`)
  }
})

test('a timed check tries every time in the range', async () => {
  const bell = setup({}).createMachine({ initial: 'silent', states: { silent: { after: { 75: 'rung' } }, rung: {} } })
  const verdicts = async (least: number) => {
    const race = protocol({
      name: 'Race',
      nodes: { client: { machine: retrying(least, 1).machine }, bell: { machine: bell } },
      timing: synchronous({ delta: 25 }),
      properties: ({ reachable }) => ({
        'before the bell': reachable(({ client, bell }) => client[0].context.attempts > 0 && bell[0].matches('silent')),
        'after the bell': reachable(({ client, bell }) => client[0].context.attempts === 0 && bell[0].matches('rung')),
      }),
    })
    const { properties } = await check(race)
    return [properties['before the bell'].verdict, properties['after the bell'].verdict]
  }
  // The first wait is 50 to 100 ms, or exactly 100 ms.
  assert.deepEqual(await verdicts(0.5), ['holds', 'holds'])
  assert.deepEqual(await verdicts(1), ['violated', 'holds'])
})

test('a range may be longer than a day', async () => {
  const hour = 3_600_000
  const item = setup({ delays: { life: randomDelay(uniform(24 * hour, 26 * hour)) } }).createMachine({
    initial: 'stored',
    states: { stored: { after: { life: 'deleted' } }, deleted: {} },
  })
  const ringing = (at: number) =>
    protocol({
      name: 'A day',
      nodes: {
        item: { machine: item },
        bell: {
          machine: setup({}).createMachine({
            initial: 'silent',
            states: { silent: { after: { [at * hour]: 'rung' } }, rung: {} },
          }),
        },
      },
      timing: synchronous({ delta: hour }),
      properties: ({ reachable }) => ({
        early: reachable(({ item, bell }) => item[0].matches('deleted') && bell[0].matches('silent')),
        late: reachable(({ item, bell }) => item[0].matches('stored') && bell[0].matches('rung')),
      }),
    })
  const verdictsAt = async (at: number) =>
    Object.values((await check(ringing(at))).properties).map(({ verdict }) => verdict)
  assert.deepEqual(await verdictsAt(23), ['violated', 'holds'])
  assert.deepEqual(await verdictsAt(25), ['holds', 'holds'])
  assert.deepEqual(await verdictsAt(27), ['holds', 'violated'])
  const { metrics } = await simulate(ringing(27), { duration: 30 * hour, runs: 100 })
  assert.ok(Math.abs(metrics['time to early'].mean - 25 * hour) < hour / 4)
})

test('under createActor the machine draws a time itself', () => {
  const clock = new SimulatedClock()
  const actor = createActor(retrying(0.5, 1).machine, { clock }).start()
  clock.increment(49)
  assert.equal(actor.getSnapshot().context.attempts, 0)
  clock.increment(51)
  assert.equal(actor.getSnapshot().context.attempts, 1)
})

const waiting = (delay: Exclude<Distribution, number> | (() => Distribution)) =>
  setup({ delays: { wait: randomDelay(delay) } }).createMachine({
    initial: 'waiting',
    states: { waiting: { after: { wait: 'over' } }, over: {} },
  })

const periods = ['early', 'middle', 'late', 'last']
const clock = node({
  initial: 'early',
  states: {
    early: { after: { 20: 'middle' } },
    middle: { after: { 20: 'late' } },
    late: { after: { 400: 'last' } },
    last: {},
  },
})
const isOver = ({ a }: State) => a[0].matches('over')

for (const [delay, mean, possible] of [
  [constant(30), 30, ['middle']],
  [normal(30, 0), 30, ['middle']],
  [uniform(30, 50), 40, ['middle', 'late']],
  [empirical([10, 50]), 30, ['early', 'late']],
  [empirical([10, 50], { interpolate: true }), 30, ['early', 'middle', 'late']],
  [pareto(30, 7), 35, ['middle', 'late', 'last']],
  [exponential(5), 5, periods],
  [normal(30, 1), 30, periods],
  [logNormal(30, { sigma: 0.01 }), 30, periods],
] as [Exclude<Distribution, number>, number, string[]][]) {
  const neverIn =
    (period: string): Claim =>
    ({ step }) =>
      step((before, after) => isOver(before) || !isOver(after) || !after.clock[0].matches(period))
  trap(`a check tries exactly the times of ${JSON.stringify(delay)}`, {
    nodes: { a: { machine: waiting(delay) }, clock },
    timing: synchronous({ delta: 10 }),
    violated: possible.map(neverIn),
    holds: [({ eventually }) => eventually(isOver), ...periods.filter((each) => !possible.includes(each)).map(neverIn)],
  })

  test(`simulations and createActor draw from ${JSON.stringify(delay)}`, async () => {
    const machine = waiting(() => delay)
    const waits = protocol({
      name: 'Waits',
      nodes: { a: { machine } },
      properties: ({ reachable }) => ({ over: reachable(({ a }) => a[0].matches('over')) }),
    })
    const { metrics } = await simulate(waits, { duration: seconds(1), runs: 100, threads: 1 })
    assert.ok(Math.abs(metrics['time to over'].mean / mean - 1) < 0.25, `${metrics['time to over'].mean}`)
    const time = new SimulatedClock()
    const actor = createActor(machine, { clock: time }).start()
    assert.ok(actor.getSnapshot().matches('waiting'))
    time.increment(seconds(10))
    assert.ok(actor.getSnapshot().matches('over'))
  })
}

test('a random delay that is no distribution is explained', async () => {
  assert.throws(() => randomDelay(uniform(5, 1)), /The argument of randomDelay\(\).*smaller/)
  assert.throws(() => waiting([1, 5] as never), /a number or a distribution/)
  assert.throws(() => Reflect.apply(randomDelay, undefined, [150, 300]), /randomDelay\(uniform\(150, 300\)\)/)
  const nodes = { a: { machine: waiting(() => exponential(-5)) } }
  await assert.rejects(check(protocol({ name: 'p', nodes })), /the delay "wait" needs a mean of 0 or more/)
})
