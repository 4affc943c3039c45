/** A check names the part of a protocol that may grow forever, but not a part that stops growing. */
import '../../../../../server/features/handlers/index.js'
import assert from 'node:assert/strict'
import { assign, setup } from 'xstate'
import { fromAsync, service } from '../../../../../protocols/library/index.js'
import { type Message, protocol, reply, send } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { longTest, test } from '../../../../effort.js'
import { twoPhaseCommit } from '../../../../models/twoPhaseCommit.js'

const counting = (most: number) => {
  const machine = setup({ types: { context: {} as { count: number } }, delays: { beat: 10 } }).createMachine({
    context: { count: 0 },
    initial: 'on',
    states: {
      on: {
        after: {
          beat: {
            guard: ({ context }) => context.count < most,
            target: 'on',
            reenter: true,
            actions: assign({ count: ({ context }) => context.count + 1 }),
          },
        },
      },
    },
  })
  return protocol({
    name: 'Counting',
    nodes: { counter: { machine, count: 2 } },
    properties: ({ always }) => ({ fine: always(() => true) }),
  })
}

test('a counter without an end is named, and nobody says when it will end', async () => {
  const { growing, estimate, limits } = await check(counting(Number.POSITIVE_INFINITY), { states: 5000 })
  assert.equal(limits[0].limit, 'states')
  assert.deepEqual([growing?.of, growing?.unit, estimate], ['count of counter', 'value', undefined])
  assert.ok(growing!.largest > 60)
})

test('the history of a long handler is not named, because `maxAwaits` bounds it', async () => {
  const db = service({}, { read: () => 0 })
  const reader = fromAsync(
    { db },
    async ({ db }) => {
      for (let reads = 0; reads < 60; reads++) await db.read()
    },
    { atStart: true },
  )
  const reading = protocol({
    name: 'Reading',
    nodes: { reader: { machine: reader }, db: { machine: db } },
    properties: ({ always }) => ({ fine: always(() => true) }),
  })
  const { growing, limits } = await check(reading, { states: 80 })
  assert.deepEqual([limits[0].limit, growing], ['states', undefined])
})

longTest('a list that grows, and messages that nobody waits for', async () => {
  const sender = setup({ delays: { beat: 10 } }).createMachine({
    initial: 'on',
    states: {
      on: { entry: send('store1', { type: 'put' }), after: { beat: { target: 'on', reenter: true } } },
    },
  })
  const asked = setup({ types: { events: {} as Message<{ type: 'more' }> } }).createMachine({
    entry: send('store1', { type: 'put' }),
    on: { more: { actions: send('store1', { type: 'put' }) } },
  })
  const store = setup({
    types: { context: {} as { kept: { list: number[] } }, events: {} as Message<{ type: 'put' }> },
  }).createMachine({
    context: { kept: { list: [] } },
    on: {
      put: {
        actions: [assign({ kept: ({ context }) => ({ list: [...context.kept.list, 1] }) }), reply({ type: 'more' })],
      },
    },
  })
  const deaf = setup({}).createMachine({})
  const found = async (from: typeof sender | typeof asked, machine: typeof store | typeof deaf) => {
    const model = protocol({
      name: 'Storing',
      nodes: { sender: { machine: from as typeof sender }, store: { machine: machine as typeof store } },
      properties: ({ always }) => ({ fine: always(() => true) }),
    })
    const { growing } = await check(model, { states: 3000, reductions: 'none' })
    return [growing?.of, growing?.unit]
  }
  assert.deepEqual(await found(asked, store), ['kept.list of store', 'entries'])
  assert.deepEqual(await found(sender, deaf), ['store', 'messages'])
})

test('what has an end is not suspected', async () => {
  const bounded = await check(counting(12), { states: 100 })
  assert.deepEqual([bounded.limits[0].limit, bounded.growing], ['states', undefined])
  const commit = await check(twoPhaseCommit(4), { states: 1000 })
  assert.deepEqual([commit.limits[0].limit, commit.growing], ['states', undefined])
})
