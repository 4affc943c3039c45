/**
 * Machines that set many timers: their states are counted by hand, and the changes of their lists of timers are
 * verified.
 */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { assign, raise, setup } from 'xstate'
import { protocol, synchronous } from '../../../../protocols/model/index.js'
import { check } from '../../../../server/engine/checker/check.js'
import {
  changeTimers,
  type Pending,
  type Timer,
  timerChange,
} from '../../../../server/engine/semantics/timers/timers.js'
import { effort, scaledTest, test } from '../../../effort.js'
import { seedOr } from '../../../seeded.js'

const count = 150

test('to let one of some equal timers fire is one action', async () => {
  const machine = setup({ types: { events: {} as { type: 'set' | 'ring' } } }).createMachine({
    on: { set: { actions: raise({ type: 'ring' }, { delay: 20 }) }, ring: {} },
  })
  const bell = protocol({
    name: 'bell',
    nodes: { bell: { machine } },
    inputs: { bell: [{ event: { type: 'set' }, max: count }] },
  })
  const { distinct, generated } = (await check(bell)).statistics
  // A state is the number of timers set and the number still pending. A timer can be set unless all were, and can fire
  // if one is pending.
  const pairs = (count * (count + 1)) / 2
  assert.deepEqual({ distinct, generated }, { distinct: pairs + count + 1, generated: 1 + 2 * pairs })
})

test('timers that say different things are as many actions, unless their turns are known', async () => {
  type Ring = { type: 'ring'; n: number }
  const machine = setup({ types: { events: {} as Ring, context: {} as { last: number } } }).createMachine({
    context: { last: -1 },
    entry: [0, 1, 2, 3].map((n) => raise({ type: 'ring', n }, { delay: 10 })),
    on: { ring: { actions: assign({ last: ({ event }) => event.n }) } },
  })
  const bells = protocol({ name: 'bells', nodes: { bell: { machine } } })
  // Any subset of the four timers can be pending, and any of the others can have fired last.
  const free = (await check(bells)).statistics
  assert.equal(free.distinct, 1 + 4 * 1 + 6 * 2 + 4 * 3 + 1 * 4)
  // A tick, and then four timers in their order.
  const inTurn = (await check(bells.with({ timing: synchronous({ delta: 10 }) }))).statistics
  assert.deepEqual([inTurn.distinct, inTurn.generated], [6, 6])
})

scaledTest('what a step says of its timers leads from the list before it to the one after it', async () => {
  const delays = fc.uniqueArray(fc.nat(99), { maxLength: 4 })
  const places = fc.nat(12).chain((before) => fc.shuffledSubarray(Array.from({ length: before }, (_, place) => place)))
  await fc.assert(
    fc.property(places, delays, fc.nat(3), fc.iterator(fc.nat(20)), (left, set, more, spots) => {
      const before = Math.max(-1, ...left) + 1 + more
      const after: Pending[] = left.map((from) => ({ from, timer: {} as Timer }))
      set.forEach((delay, order) => {
        const spot = (spots.next().value as number) % (after.length + 1)
        after.splice(spot, 0, { from: -1 - order, timer: { delay } as Timer })
      })
      const list = Array.from({ length: before }, (_, place) => `old ${place}`)
      const inOrder: number[] = []
      const gone = changeTimers(
        list,
        timerChange(before, after),
        (delay) => `set to ${inOrder[inOrder.push(delay) - 1]}`,
      )
      const expected = after.map(({ from, timer }) => (from < 0 ? `set to ${timer.delay}` : `old ${from}`))
      assert.deepEqual(list, expected)
      assert.deepEqual(inOrder, set)
      assert.deepEqual(
        gone.sort(),
        Array.from({ length: before }, (_, place) => `old ${place}`)
          .filter((old) => !expected.includes(old))
          .sort(),
      )
    }),
    { seed: seedOr(1), numRuns: effort(50, 500) },
  )
})
