import assert from 'node:assert/strict'
import { after } from 'node:test'
import { assign, createMachine, emit } from 'xstate'
import { type Protocol, protocol, readClock, synchronous } from '../../../../../protocols/model/index.js'
import { emptyObservations, recordObservations } from '../../../../../server/engine/checker/attempts/observations.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { SearchRunner } from '../../../../../server/engine/search/runner.js'
import { Stopwatch } from '../../../../../server/engine/search/stopwatch.js'
import { extensions } from '../../../../../server/strategies/extensions.js'
import { maxTries } from '../../../../../server/strategies/rising/shiftInvariance.js'
import { longTest, test } from '../../../../effort.js'

const usualTries = { ...maxTries }
after(() => Object.assign(maxTries, usualTries))
// These machines only add and compare times.
Object.assign(maxTries, { steps: 0, functions: 0 })

interface Noted {
  readonly at: number
  readonly noted: number
}

interface Watch {
  readonly clock: number
  readonly context: Noted
}

/** A stopwatch that is read once, within 40 ms of its start. @param note what it notes then, given its start */
const stopwatch = (note: (start: number) => number, isRight: (watch: Watch) => boolean, tick?: number) =>
  protocol({
    name: 'A stopwatch',
    nodes: {
      watch: {
        machine: createMachine({
          types: { context: {} as { at: number; noted: number } },
          context: () => ({ at: readClock(), noted: 0 }),
          initial: 'running',
          after: { 40: { target: '.reset', actions: assign({ at: 0, noted: 0 }) } },
          states: {
            running: {
              on: {
                read: {
                  target: 'read',
                  actions: [
                    assign({ noted: ({ context }) => note(context.at) }),
                    emit(({ context }) => ({ type: 'lap', start: context.at, end: readClock() })),
                  ] as never,
                },
              },
            },
            read: {},
            reset: {},
          },
        }),
      },
    },
    inputs: { watch: [{ event: { type: 'read' }, max: 1 }] },
    timing: synchronous({ delta: 10, skew: 0, tick }),
    properties: ({ always }) => ({ right: always(({ watch: [watch] }) => isRight(watch)) }),
  }) as unknown as Protocol

const age = (start: number) => readClock() - start
const anything = () => true

async function grainOf(declared: Protocol): Promise<number | undefined> {
  const runner = await SearchRunner.begin(extensions, declared, {}, undefined, false, new Stopwatch())
  await runner.run()
  const evidence = emptyObservations(declared)
  const properties = { right: { kind: 'always', verdict: 'holds', text: '', asExpected: true } } as const
  await recordObservations(evidence, runner, { properties })
  return evidence.grain
}

longTest('the grain divides the constants that steps and properties add and compare', async () => {
  const lapMonitor = createMachine({
    initial: 'fine',
    states: {
      fine: { on: { lap: { guard: ({ event }) => event.end - event.start >= 35, target: 'late' } } },
      late: {},
    },
  })
  const grains = {
    none: [stopwatch(age, ({ context }) => context.noted <= 40), 10],
    'none, with a finer tick': [
      stopwatch(age, ({ clock, context }) => clock - context.at - context.noted !== 50, 5),
      10,
    ],
    added: [stopwatch(() => readClock() + 25, anything), 5],
    'compared by a step': [stopwatch((start) => Number(age(start) >= 25), anything), 5],
    'compared by a property': [stopwatch(age, ({ clock, context }) => clock - context.at !== 24), 2],
    'compared with a duration': [stopwatch(age, ({ context }) => context.noted !== 25), 5],
    'compared by a step property': [
      stopwatch(age, anything).with({
        properties: ({ step }) => ({
          right: step((_, { watch: [watch] }) => watch.clock - (watch.context as Noted).at !== 25),
        }),
      }),
      5,
    ],
    'compared by a monitor': [
      stopwatch(age, anything).with({ properties: ({ monitor }) => ({ right: monitor(lapMonitor) }) }),
      5,
    ],
  } as const
  for (const [name, [declared, grain]] of Object.entries(grains)) {
    assert.equal(await grainOf(declared as Protocol), grain, name)
  }
})

test('a violation between two ticks is found, also if the author has chosen the tick', async () => {
  const cases = [
    [stopwatch(age, ({ context }) => context.noted !== 23), 1],
    [stopwatch(age, ({ context }) => context.noted <= 20 || context.noted >= 30, 10), 5],
    [
      stopwatch(
        (start) => Number(age(start) > 21 && age(start) < 24),
        ({ context }) => context.noted === 0,
      ),
      2,
    ],
  ] as const
  for (const [declared, tick] of cases) {
    const { verdict, trace } = (await check(declared)).properties.right
    assert.deepEqual([verdict, trace?.tick], ['violated', tick])
  }
})

test('a chain of strict comparisons is followed', async () => {
  const counter = createMachine({
    types: { context: {} as { first: number; last: number; count: number } },
    context: () => ({ first: readClock(), last: readClock(), count: 0 }),
    after: { 10: { actions: assign({ first: 0, last: 0 }) } },
    on: {
      stamp: {
        guard: ({ context }) => readClock() > context.last && readClock() < context.first + 10,
        actions: assign(({ context }) => ({ last: readClock(), count: context.count + 1 })),
      },
    },
  })
  const { properties } = await check(
    protocol({
      name: 'Stamps',
      nodes: { node: { machine: counter } },
      inputs: { node: [{ event: { type: 'stamp' }, max: 10 }] },
      timing: synchronous({ delta: 10, skew: 0 }),
      properties: ({ reachable }) => ({
        nine: reachable(({ node }) => node[0].context.count === 9),
        ten: reachable(({ node }) => node[0].context.count === 10),
      }),
    }),
  )
  assert.deepEqual([properties.nine.verdict, properties.ten.verdict], ['holds', 'violated'])
  assert.match(properties.ten.text, /Ticks of 1 ms give the same verdict \(\d+ states\)\.$/)
})

longTest('three strict comparisons in a row are found, although half a tick shows nothing new', async () => {
  const machine = createMachine({
    types: { context: {} as { first: number; last: number; laps: number } },
    context: () => ({ first: readClock(), last: readClock(), laps: 0 }),
    after: { 40: { actions: assign({ first: 0, last: 0, laps: 3 }) } },
    on: {
      lap: {
        guard: ({ context }) => context.laps < 2 && readClock() > context.last + 10,
        actions: assign(({ context }) => ({ last: readClock(), laps: context.laps + 1 })),
      },
    },
  })
  const declared = protocol({
    name: 'Laps',
    nodes: { node: { machine } },
    inputs: { node: [{ event: { type: 'lap' }, max: 2 }] },
    timing: synchronous({ delta: 10, skew: 0 }),
    properties: ({ always }) => ({
      slow: always(({ node: [{ clock, context }] }) => context.laps !== 2 || clock >= context.first + 30),
    }),
  })
  assert.equal((await check(declared)).properties.slow.trace?.tick, 2)
  const halved = await check(
    declared.with({ timing: synchronous({ delta: 10, skew: 0, tick: 5 }), properties: () => ({}) }),
  )
  const cut = (await check(declared, { states: halved.statistics.distinct })).properties.slow
  assert.match(cut.text, /^No violation was found in ticks of 5 ms.* Try `tick: 2`/)
})

test('if the tick that a constant needs is too fine for the limits, the verdict is unknown', async () => {
  const declared = stopwatch(age, ({ context }) => context.noted !== 23)
  const { verdict, text } = (await check(declared, { states: 100 })).properties.right
  assert.equal(verdict, 'unknown')
  assert.match(text, /^No violation was found in ticks of 5 ms.* Try `tick: 2` in the timing/)
})

test('a verdict says what was only probed, in either order of search', async () => {
  const declared = stopwatch(age, ({ context }) => context.noted <= 40)
  for (const order of ['breadth-first', 'depth-first'] as const) {
    const { verdict, text } = (await check(declared, { order, states: 100 })).properties.right
    assert.equal(verdict, 'holds')
    assert.match(text, /only add, subtract and compare times, which was probed, not proved/)
    assert.match(text, /Ticks of 5 ms give the same verdict .* This assumes that finer ticks than 5 ms add nothing/)
  }
})

test('if only exact timers read clocks, no constant needs a finer tick', async () => {
  const machine = createMachine({
    types: { context: {} as { at: number; noted: number } },
    context: () => ({ at: readClock(), noted: 0 }),
    after: { 20: { actions: assign(({ context }) => ({ at: 0, noted: Number(age(context.at) === 23) })) } },
    on: { poke: { actions: assign({ noted: 0 }) } },
  })
  const { properties } = await check(
    protocol({
      name: 'An alarm',
      nodes: { node: { machine } },
      inputs: { node: [{ event: { type: 'poke' }, max: 1 }] },
      timing: synchronous({ delta: 10, skew: 0 }),
      properties: ({ always }) => ({ right: always(({ node }) => node[0].context.noted === 0) }),
    }),
  )
  assert.equal(properties.right.verdict, 'holds')
  assert.doesNotMatch(properties.right.text, /tick/i)
})

test('a depth-first search takes states that differ only in their date for one', async () => {
  const lamp = createMachine({
    types: { context: {} as { last: number } },
    context: () => ({ last: readClock() }),
    initial: 'on',
    states: { on: { after: { 20: { target: 'on', reenter: true, actions: assign({ last: () => readClock() }) } } } },
  })
  const blinking = protocol({
    name: 'A lamp',
    nodes: { lamp: { machine: lamp } },
    timing: synchronous({ delta: 10, skew: 0 }),
  })
  const { distinct, complete } = (await check(blinking, { order: 'depth-first', states: 100 })).statistics
  assert.deepEqual({ distinct, complete }, { distinct: 3, complete: true })
})
