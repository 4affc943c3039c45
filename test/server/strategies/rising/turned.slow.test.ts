/** Machines that turn their clocks with `adjustClock`. */
import assert from 'node:assert/strict'
import { assign, createActor, SimulatedClock, setup } from 'xstate'
import { adjustClock, protocol, readClock, synchronous } from '../../../../protocols/model/index.js'
import { clockStart } from '../../../../server/common/wording/times.js'
import { check } from '../../../../server/engine/checker/check.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'
import { longTest, scaledTest, test, trials } from '../../../effort.js'
import { checkInOwnTicks } from '../../../oracles/reference/time/ownTicks.js'
import { seedsFrom } from '../../../seeded.js'
import { turnedClocks } from './turnedClocks.js'

/** The clocks of every fourth seed drift. */
const seeds = seedsFrom(3, trials(4))
const driftOf = (seed: number) => (seed % 4 === 0 ? 0.1 : 0)
const random = (seed: number, kept: Parameters<typeof turnedClocks>[1]) =>
  turnedClocks(seed, kept, 10 * (seed % 3), driftOf(seed))

/** Verdicts, and the lengths of the counterexamples. */
const verdicts = ({ properties }: Awaited<ReturnType<typeof check>>) =>
  Object.entries(properties).map(([name, { verdict, trace }]) => [name, verdict, trace?.steps.length])

longTest('a turned clock does the same as an offset in the context', async () => {
  for (const seed of seeds) {
    // Drifting clocks have too many states to visit them all.
    const limits = { complete: true, states: 4000, ...(driftOf(seed) > 0 && { depth: 4 }) }
    const checked = (kept: Parameters<typeof turnedClocks>[1]) => checkInOwnTicks(random(seed, kept) as never, limits)
    const turned = await checked('on the clock')
    assert.deepEqual(verdicts(turned), verdicts(await checked('in the context')), `seed ${seed}`)
    assert.equal(turned.statistics.complete, limits.depth === undefined)
  }
})

scaledTest('states with turned clocks that differ only in their date have the same future', async () => {
  for (const seed of seeds) {
    const limits = { complete: true, depth: driftOf(seed) > 0 ? 4 : 8 }
    const found = random(seed, 'on the clock')
    const dated = found.with({ within: ({ one: [one] }) => one.clock < clockStart + 10_000 })
    assert.deepEqual(verdicts(await check(found, limits)), verdicts(await check(dated, limits)), `seed ${seed}`)
  }
})

/** A clock that is turned by 5 ms on each event `turn`. Every 10 ms the machine looks whether its time is right. */
const watched = (by: Parameters<typeof adjustClock>[0], isRight: (time: number) => boolean) =>
  protocol({
    name: 'watched',
    nodes: {
      node: {
        machine: setup({
          types: { events: {} as { type: 'turn' } },
          actions: { turn: adjustClock(by as number) },
        }).createMachine({
          initial: 'looking',
          states: {
            looking: {
              after: {
                10: [{ guard: () => isRight(readClock()), target: 'looking', reenter: true }, { target: 'wrong' }],
              },
            },
            wrong: {},
          },
          on: { turn: { actions: 'turn' } },
        }),
      },
    },
    inputs: { node: [{ event: { type: 'turn' }, max: 'unbounded' }] },
    timing: synchronous({ delta: 10, skew: 0 }),
    properties: ({ always }) => ({ right: always(({ node: [node] }) => !node.matches('wrong')) }),
  })

test('a rule for times between two ticks is found if machines turn all clocks there', async () => {
  assert.equal((await check(watched(5, (time) => time % 10 !== 5))).properties.right.verdict, 'violated')
  assert.equal((await check(watched(5, (time) => time % 10 !== 7))).properties.right.verdict, 'holds')
})

test('a machine that sets its clock to a fixed date does not do the same on all dates', async () => {
  const fixed = watched((() => clockStart + 1000 - readClock()) as never, (time) => time < clockStart + 1030)
  const { properties, assumptions } = await check(fixed, { depth: 10 })
  assert.equal(properties.right.verdict, 'violated')
  assert.ok(assumptions.some((text) => text.includes('does not only add, subtract and compare times')))
})

test('a clock that is turned too far, or by no number, gets a clear message', async () => {
  await assert.rejects(
    check(watched(-clockStart, () => true)),
    /node1 .* adjusts its clock too far, by -1,000,000,000,000 ms/,
  )
  await assert.rejects(
    check(watched(Number.NaN, () => true)),
    /adjustClock\(\) takes a number of milliseconds, not NaN/,
  )
})

interface Corrected {
  readonly began: number
  readonly isCorrected: boolean
  readonly read: number
}

/** Turns its clock after 10 ms, and is done after 30 ms. */
const corrected = setup({ types: { context: {} as Corrected } }).createMachine({
  context: { began: 0, isCorrected: false, read: 0 },
  initial: 'running',
  entry: assign({ began: () => readClock() }),
  states: {
    running: {
      after: {
        10: {
          guard: ({ context }) => !context.isCorrected,
          actions: [adjustClock(100), assign({ isCorrected: true, read: () => readClock() })],
        },
        30: 'done',
      },
    },
    done: {},
  },
})
const beside = protocol({
  name: 'a corrected clock beside an exact one',
  nodes: {
    server: { machine: corrected, durable: ['isCorrected'] },
    exact: { machine: setup({}).createMachine({}) },
  },
  timing: synchronous({ delta: 10, skew: 0, horizon: 200 }),
  properties: ({ always }) => ({
    'later actions read the new time': always(({ server: [{ context }] }) =>
      [0, context.began + 110].includes(context.read),
    ),
    'the timer takes 30 ms': always(({ server: [server], exact: [exact] }) =>
      server.matches('done') ? exact.clock >= server.context.began + 30 : exact.clock <= server.context.began + 30,
    ),
    'the clock is corrected': always(
      ({ server: [server], exact: [exact] }) => server.clock - exact.clock === (server.context.isCorrected ? 100 : 0),
    ),
    'nothing is corrected': always(({ server: [server], exact: [exact] }) => server.clock - exact.clock < 100),
  }),
})

longTest('a turned clock is read at once, changes no timer, and outlasts a crash', async () => {
  const { properties } = await check(beside)
  assert.deepEqual(
    Object.values(properties).map(({ verdict }) => verdict),
    ['holds', 'holds', 'holds', 'violated'],
  )
  const [turned] = properties['nothing is corrected'].trace?.steps.slice(-1) ?? []
  assert.equal(turned.inCone, true)
  assert.deepEqual(turned.clocks, { server1: 110, exact1: 10 })
  assert.deepEqual(turned.changes.server1.at(-1), { path: 'clock', before: clockStart + 10, after: clockStart + 110 })
  const crashing = await check(beside.with({ faults: { crash: { max: 1, nodes: ['server'] } } }), {
    only: ['the clock is corrected'],
  })
  assert.equal(crashing.properties['the clock is corrected'].verdict, 'holds')
})

test('a simulated clock is turned, too, and outlasts a crash', async () => {
  const { properties } = await simulate(beside, {
    duration: 200,
    timeline: ({ at }) => [at(50).crash('server1').for(20)],
  })
  assert.equal(properties['the clock is corrected'].judgement, 'not violated')
  assert.deepEqual(
    [properties['nothing is corrected'].judgement, properties['nothing is corrected'].at],
    ['violated', 10],
  )
})

test('under createActor a machine turns the clock of its program only', () => {
  const clock = new SimulatedClock()
  const before = Date.now()
  const actor = createActor(corrected, { clock }).start()
  clock.increment(10)
  const { began, read } = actor.getSnapshot().context
  const after = Date.now()
  assert.ok(before <= began && read >= began + 100 && read <= after + 100)
})
