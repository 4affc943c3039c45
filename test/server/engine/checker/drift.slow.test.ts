/** Clocks that drift: checks and simulations mean the same by them. */
import assert from 'node:assert/strict'
import { assign, createMachine } from 'xstate'
import {
  type Protocol,
  protocol,
  readClock,
  send,
  synchronous,
  type Timing,
} from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import { simulate } from '../../../../server/tools/simulator/simulate.js'
import { longTest, test } from '../../../effort.js'

const verdictOf = async (of: unknown) => Object.values((await check(of as Protocol)).properties)[0].verdict

const judgementOf = async (of: unknown, duration: number) => {
  const report = await simulate(of as Protocol, { duration, runs: 50, shrink: 0, shortest: 0 })
  return Object.values(report.properties)[0].judgement
}

const alarm = (delay: number) =>
  createMachine({ initial: 'waiting', states: { waiting: { after: { [delay]: 'rung' } }, rung: {} } })

/** Does the alarm of `first` ring before that of `second`? */
const race = (first: number, second: number, timing: Timing) =>
  protocol({
    name: 'Race',
    nodes: { first: { machine: alarm(first) }, second: { machine: alarm(second) } },
    timing,
    properties: ({ always }) => ({
      'in order': always(({ first, second }) => first[0].matches('rung') || second[0].matches('waiting')),
    }),
  })

test('on a clock that is 50% slow, 100 ms take 200 ms', async () => {
  const timing = synchronous({ delta: 10 })
  const slow = (second: number) =>
    race(100, second, timing).with({ faults: { clockSkew: { drift: 0.5, nodes: ['first'] } } })
  assert.deepEqual([await verdictOf(slow(170)), await judgementOf(slow(170), 300)], ['violated', 'violated'])
  assert.deepEqual([await verdictOf(slow(210)), await judgementOf(slow(210), 300)], ['holds', 'not violated'])
})

test('on a clock that is 50% fast, 150 ms take 100 ms', async () => {
  const timing = synchronous({ delta: 10 })
  const fast = (first: number) =>
    race(first, 150, timing).with({ faults: { clockSkew: { drift: 0.5, nodes: ['second'] } } })
  assert.deepEqual([await verdictOf(fast(90)), await verdictOf(fast(110))], ['holds', 'violated'])
})

test('the fault clockSkew does not make a clock better', async () => {
  const drifting = race(100, 110, synchronous({ delta: 10, drift: 0.2 }))
  assert.equal(await verdictOf(drifting.with({ faults: { clockSkew: { drift: 0 } } })), 'violated')
})

longTest('timers drift with clocks that can be read, and no further than the skew', async () => {
  // A slow clock shows 30 when a fast one has gone on by 50.
  const timing = (skew: number) => synchronous({ delta: 0, drift: 0.25, skew, tick: 10 })
  const { verdict, text } = (await check(race(30, 50, timing(20)))).properties['in order']
  assert.equal(verdict, 'violated')
  assert.match(text, /Times are rounded to 0\.5 ms where a timer or a message is due between two ticks\./)
  assert.equal(await verdictOf(race(30, 50, timing(0))), 'holds')
})

longTest('a timer is exact on the clock of its node', async () => {
  const machine = createMachine({
    context: { since: 0 },
    initial: 'waiting',
    states: {
      waiting: {
        entry: assign({ since: () => readClock() }),
        after: {
          20: [
            { guard: ({ context }) => readClock() - context.since === 20, target: 'waiting', reenter: true },
            { target: 'wrong' },
          ],
        },
      },
      wrong: {},
    },
  })
  const own = protocol({
    name: 'One clock',
    nodes: { node: { machine } },
    timing: synchronous({ delta: 10, skew: 10, drift: 0.1, tick: 10 }),
    properties: ({ always }) => ({ exact: always(({ node }) => !node[0].matches('wrong')) }),
  })
  assert.equal(await verdictOf(own), 'holds')
  assert.equal(await judgementOf(own.with({ nodes: { node: { count: 2 } } }), 4000), 'not violated')
})

/** A node that remembers when it started. */
const stopwatch = createMachine({ context: { since: 0 }, entry: assign({ since: () => readClock() }) })

/** Can two stopwatches show a pair of times, before one of them shows `end`? */
const watches = (drift: number, end: number, isWanted: (one: number, other: number) => boolean) =>
  protocol({
    name: 'Stopwatches',
    nodes: { node: { machine: stopwatch, count: 2 } },
    timing: synchronous({ delta: 0, skew: 10, drift, tick: 10 }),
    initially: ({ node: [one, other] }) => one.clock === other.clock,
    within: ({ node }) => node.every(({ clock, context }) => clock - context.since < end),
    properties: ({ always }) => ({
      never: always(
        ({ node: [one, other] }) => !isWanted(one.clock - one.context.since, other.clock - other.context.since),
      ),
    }),
  })

test('more drift keeps the paces of less', async () => {
  for (const drift of [0.1, 0.2, 0.5]) {
    assert.equal(await verdictOf(watches(drift, 20, (one, other) => one === 9 && other === 11)), 'violated', `${drift}`)
  }
})

longTest('clocks are compared between two ticks, too', async () => {
  // Only from 63.6 to 66.7 ms.
  assert.equal(await verdictOf(watches(0.1, 80, (one, other) => one <= 60 && other >= 70)), 'violated')
})

longTest('a message arrives within delta, however often a timer ends a tick', async () => {
  const ticking = createMachine({
    entry: send('waiter1', { type: 'hello' }),
    initial: 'on',
    states: { on: { after: { 10: { target: 'on', reenter: true } } } },
  })
  const waiter = (delay: number) =>
    createMachine({
      initial: 'waiting',
      states: { waiting: { on: { hello: 'greeted' }, after: { [delay]: 'alone' } }, greeted: {}, alone: {} },
    })
  const waiting = (delta: number, delay: number) =>
    protocol({
      name: 'Greeting',
      nodes: { sender: { machine: ticking }, waiter: { machine: waiter(delay) } },
      timing: synchronous({ delta, skew: 0, drift: 0.2, tick: 10 }),
      properties: ({ always }) => ({ greeted: always(({ waiter }) => !waiter[0].matches('alone')) }),
    })
  // On a fast clock, 30 ms take 25 ms, and 60 ms take 50 ms.
  assert.deepEqual([await verdictOf(waiting(10, 30)), await verdictOf(waiting(50, 60))], ['holds', 'violated'])
})

longTest('clocks need not drift, so their drift is neither progress nor sure to happen', async () => {
  const idle = protocol({
    name: 'Idle',
    nodes: { node: { machine: alarm(10), count: 2 } },
    timing: synchronous({ delta: 10, drift: 0.2, skew: 10 }),
    initially: ({ node: [one, two] }) => one.clock === two.clock,
    properties: ({ noDeadlock, quiescent, eventually }) => ({
      alive: noDeadlock(),
      'ends waiting': quiescent(({ node }) => node[0].matches('waiting')),
      'ends rung': quiescent(({ node }) => node[0].matches('rung')),
      apart: eventually(({ node: [one, two] }) => one.clock !== two.clock),
    }),
  })
  const { properties } = await check(idle)
  assert.deepEqual(
    Object.values(properties).map(({ verdict }) => verdict),
    ['violated', 'violated', 'holds', 'violated'],
  )
})
