/** Written steps that fit several runs. Each run has its own past, also if it ends in the same state as another. */
import assert from 'node:assert/strict'
import { assign, createMachine, emit } from 'xstate'
import { check, choose, protocol, replay, simulate } from '../../../../server/api.js'
import type { PropertyReport } from '../../../../server/common/report/report.js'
import { test } from '../../../effort.js'

type Outcome = 'accepted' | 'declined'

/** Neither the first nor the last of the runs may stand for all. */
const orders: readonly (readonly Outcome[])[] = [
  ['accepted', 'declined'],
  ['declined', 'accepted'],
]

const orderWith = (outcomes: readonly Outcome[]) =>
  createMachine({
    initial: 'open',
    states: {
      open: { on: { pay: [{ guard: () => choose(outcomes) === 'accepted', target: 'accepted' }, 'declined'] } },
      accepted: { entry: emit({ type: 'accepted' }), after: { 10: 'shipped' }, on: { drop: 'dropped' } },
      declined: { on: { drop: 'dropped' } },
      dropped: { after: { 10: { target: 'closed', actions: emit({ type: 'closed' }) } } },
      shipped: {},
      closed: {},
    },
  })

const shopWith = (outcomes: readonly Outcome[], ...inputs: string[]) =>
  protocol({
    name: 'Shop',
    nodes: { order: { machine: orderWith(outcomes) } },
    inputs: { order: inputs.map((type) => ({ event: { type }, max: 1 })) },
  })

const is =
  (...states: string[]) =>
  ({ order }: { order: readonly { value: unknown }[] }) =>
    states.includes(order[0]!.value as string)

const pay = { input: 'pay', at: 'order1' }
const drop = { input: 'drop', at: 'order1' }

/** The verdict, and the outcome with which its trace begins. */
const shown = ({ verdict, trace }: PropertyReport) => [verdict, trace?.steps[0]?.chosen?.[0]]

test('of runs that meet, each keeps its debts, and a counterexample begins with one that owes', async () => {
  for (const outcomes of orders) {
    const shop = shopWith(outcomes, 'pay', 'drop').with({
      properties: ({ leadsTo, eventually }) => ({
        ships: leadsTo(is('accepted'), is('shipped')),
        apologises: leadsTo(is('declined'), is('shipped')),
        accepts: eventually(is('accepted')),
        declines: eventually(is('declined')),
        decides: eventually(is('accepted', 'declined')),
      }),
    })
    const { properties } = await check(shop, { from: [pay, drop] })
    assert.deepEqual(Object.values(properties).map(shown), [
      ['violated', 'accepted'],
      ['violated', 'declined'],
      ['violated', 'declined'],
      ['violated', 'accepted'],
      ['holds', undefined],
    ])
  }
})

test('a run does not owe what another one owes', async () => {
  for (const outcomes of orders) {
    const shop = shopWith(outcomes, 'pay').with({
      properties: ({ leadsTo, eventually }) => ({
        ships: leadsTo(is('accepted'), is('shipped')),
        ends: eventually(is('declined', 'shipped')),
      }),
    })
    assert.equal((await check(shop, { from: [pay] })).verdict, 'holds')
  }
})

test('a run does not owe `eventually` what it has made true, although another one does', async () => {
  const machine = createMachine({
    initial: 'open',
    states: {
      open: { on: { pay: [{ guard: () => choose(true, false), target: 'paid' }, 'late'] } },
      paid: { on: { drop: 'closed' } },
      late: { on: { drop: 'reminded' } },
      reminded: { after: { 10: 'paid' } },
      closed: {},
    },
  })
  const shop = protocol({
    name: 'Reminders',
    nodes: { order: { machine } },
    inputs: { order: ['pay', 'drop'].map((type) => ({ event: { type }, max: 1 })) },
    properties: ({ eventually }) => ({ paid: eventually(is('paid')) }),
  })
  assert.equal((await check(shop, { from: [pay, drop] })).verdict, 'holds')
})

const neverClosedAfterAccepted = createMachine({
  initial: 'free',
  states: { free: { on: { accepted: 'bound' } }, bound: { on: { closed: 'wrong' } }, wrong: { tags: 'violation' } },
})

test('a monitor remembers each of the runs that meet, in a check and in a simulation', async () => {
  for (const outcomes of orders) {
    const shop = shopWith(outcomes, 'pay', 'drop').with({
      properties: ({ monitor }) => ({ kept: monitor(neverClosedAfterAccepted) }),
    })
    const from = [pay, drop]
    assert.deepEqual(shown((await check(shop, { from })).properties.kept), ['violated', 'accepted'])
    assert.equal((await simulate(shop, { from, runs: 10, seed: 1, threads: 1 })).properties.kept.judgement, 'violated')
  }
})

test('runs whose ends differ only in a number that grows keep their debts', async () => {
  for (const outcomes of orders) {
    const machine = createMachine({
      context: { term: 1 },
      initial: 'open',
      states: {
        open: { on: { pay: [{ guard: () => choose(outcomes) === 'accepted', target: 'accepted' }, 'declined'] } },
        accepted: { on: { drop: { target: 'dropped', actions: assign({ term: ({ context }) => context.term + 1 }) } } },
        declined: { on: { drop: 'dropped' } },
        dropped: { after: { 10: { target: 'closed', actions: assign({ term: ({ context }) => context.term + 1 }) } } },
        closed: {},
      },
    })
    const shop = protocol({
      name: 'Terms',
      nodes: { order: { machine } },
      inputs: { order: ['pay', 'drop'].map((type) => ({ event: { type }, max: 1 })) },
      growing: { keys: ['term'] },
      properties: ({ leadsTo }) => ({ ships: leadsTo(is('accepted'), is('shipped')) }),
    })
    const { properties, statistics } = await check(shop, { from: [pay, drop] })
    assert.deepEqual([...shown(properties.ships), statistics.distinct], ['violated', 'accepted', 2])
    assert.deepEqual(properties.ships.trace!.steps.at(-1)!.nodes.order1!.context, { term: 3 })
  }
})

test('`replay` judges each action that fits a step, also if they lead to the same state', async () => {
  for (const outcomes of orders) {
    const shop = protocol({
      name: 'Reports',
      nodes: {
        order: {
          machine: createMachine({ context: { told: false }, on: { report: { actions: assign({ told: true }) } } }),
        },
      },
      inputs: { order: outcomes.map((outcome) => ({ event: { type: 'report', outcome }, max: 'unbounded' })) },
      properties: ({ step }) => ({
        accepted: step(
          (_before, _after, action) => action.type !== 'input' || Object(action.event).outcome !== 'declined',
        ),
      }),
    })
    const { properties } = await replay(shop, [{ input: 'report', at: 'order1' }])
    assert.equal(properties.accepted?.verdict, 'violated')
  }
})
