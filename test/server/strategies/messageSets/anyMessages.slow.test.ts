import assert from 'node:assert/strict'
import { assign, setup } from 'xstate'
import { type Message, type Protocol, protocol, reply, send } from '../../../../protocols/model/index.js'
import { reportText } from '../../../../server/common/text/report.js'
import { thresholds } from '../../../../server/engine/checker/attempts/thresholds.js'
import { checkWith } from '../../../../server/engine/checker/check.js'
import { check } from '../../../../server/engine/checker/index.js'
import { startThreadsAfter } from '../../../../server/engine/search/options.js'
import { longTest, test } from '../../../effort.js'
import { ccfPreVote } from '../../../models/bugs/ccfPreVote.js'
import { replay } from '../../../oracles/reference/replay.js'

/** Asks until it gets an answer. Then it pays, once, and says goodbye. */
const client = setup({ types: { events: {} as Message<{ type: 'offer' }> } }).createMachine({
  initial: 'asking',
  states: {
    asking: {
      after: { 10: { target: 'asking', reenter: true, actions: send('shop1', { type: 'ask' }) } },
      on: { offer: { target: 'done', actions: [send('shop1', { type: 'pay' }), send('shop1', { type: 'bye' })] } },
    },
    done: {},
  },
})

const shop = setup({
  types: { context: {} as { paid: number }, events: {} as Message<{ type: 'ask' } | { type: 'pay' }> },
}).createMachine({
  context: { paid: 0 },
  on: {
    ask: { actions: reply({ type: 'offer' }) },
    pay: { actions: assign({ paid: ({ context }) => context.paid + 1 }) },
  },
})

const market = protocol({
  name: 'market',
  nodes: { client: { machine: client, count: 2 }, shop: { machine: shop } },
  network: { loss: { max: 1 } },
  properties: ({ always, step, reachable, quiescent, eventually }) => ({
    'paid once': always(({ shop }) => shop[0].context.paid <= 2),
    'no refund': step((before, after) => after.shop[0].context.paid >= before.shop[0].context.paid),
    'one unpaid': always(({ shop }) => shop[0].context.paid < 2),
    overpaid: reachable(({ shop }) => shop[0].context.paid === 3),
    'few messages': always(({ messages }) => messages.length < 100),
    'no lost payment': step((_, __, action) => action.type !== 'lose' || action.message.type !== 'pay'),
    'ends done': quiescent(({ client }) => client.every((each) => each.matches('done'))),
    'gets paid': eventually(({ shop }) => shop[0].context.paid >= 0),
  }),
})
const narrow = market.with({ within: ({ messages }) => messages.length <= 1 })
const threads = 1

test('safety holds with any number of messages in a network that grows, although a duplicate would violate it', async () => {
  const report = await check(market, { threads, only: ['paid once', 'no refund', 'one unpaid', 'overpaid'] })
  assert.deepEqual(
    Object.values(report.properties).map(({ verdict, anyMessages }) => [verdict, anyMessages]),
    [
      ['holds', true],
      ['holds', true],
      ['violated', undefined],
      ['violated', true],
    ],
  )
  assert.ok(report.properties['one unpaid'].trace?.shortest)
  assert.deepEqual(report.statistics.reductions, { messageSets: { counted: ['pay'] } })
  assert.deepEqual([report.statistics.complete, report.limits, report.impossibleFaults], [true, [], undefined])
  assert.match(reportText(report), /It holds with any number of retries and messages in flight/)
})

test('a random search stays a random search in a network that grows', async () => {
  const { verdict, statistics } = await check(market, { order: 'hunt', states: 400, only: ['paid once'] })
  assert.deepEqual([verdict, statistics.reductions?.messageSets, statistics.hunt?.seed], ['unknown', undefined, 1])
})

test('the number of threads changes no verdict, run or count', async () => {
  // The first check ends with the sets. In the second, the other search goes on until its threads have started.
  for (const last of ['overpaid', 'few messages'] as const) {
    const resultWith = async (threads: number) => {
      const only = ['paid once', 'one unpaid', last] as const
      const { properties, statistics } = await check(market, { threads, only, states: 2 * startThreadsAfter.states })
      assert.equal(properties['paid once'].anyMessages, true)
      return [properties['paid once'], properties['one unpaid'], properties[last].verdict, statistics.distinct]
    }
    assert.deepEqual(await resultWith(2), await resultWith(1))
  }
})

longTest('sets are tried if retries add nothing to a network with unbounded duplication', async () => {
  const entry = Array.from({ length: 22 }, (_, number) => send('sink1', { type: 'part', number }))
  const sender = setup({}).createMachine({
    initial: 'sending',
    states: { sending: { entry, after: { 10: { target: 'sending', reenter: true } } } },
  })
  const sink = setup({}).createMachine({
    on: { part: { actions: reply(({ event }) => ({ type: 'got', number: event.number })) } },
  })
  const upload = protocol({
    name: 'upload',
    nodes: { sender: { machine: sender }, sink: { machine: sink } },
    network: { duplication: 'unbounded' },
    properties: ({ always }) => ({ sends: always(({ sender }) => sender[0].matches('sending')) }),
  })
  const { verdict, anyMessages } = (await check(upload, { threads, states: 700_000 })).properties.sends
  assert.deepEqual([verdict, anyMessages], ['holds', true])
})

test('properties that sets cannot judge are left to the search of all states', async () => {
  const { properties, limits } = await check(market, { threads, states: 3000 })
  const names = ['paid once', 'few messages', 'no lost payment', 'ends done', 'gets paid'] as const
  assert.deepEqual(
    names.map((name) => properties[name].verdict),
    ['holds', 'unknown', 'violated', 'holds', 'holds'],
  )
  assert.equal(limits[0].limit, 'states')
})

longTest(
  'a bound on the number of messages hides no violation, and the run is one of the declared network',
  async () => {
    for (const [max, symmetry] of [
      [0, false],
      [1, false],
      [1, true],
    ] as const) {
      const network = { duplication: { max } }
      const only = ['paid once', 'one unpaid', 'few messages', 'no lost payment'] as const
      const options = { threads, only, reductions: { symmetry }, states: 3000 }
      const { properties } = await check(narrow.with({ network }), options)
      assert.deepEqual(
        only.map((name) => [properties[name].verdict, properties[name].anyMessages]),
        [
          [max ? 'violated' : 'holds', true],
          ['violated', true],
          // The bound lets no client pay, and without it the states are endless.
          ['unknown', undefined],
          ['violated', true],
        ],
      )
      for (const { trace } of Object.values(properties))
        if (trace) replay(market.with({ network }) as unknown as Protocol, trace)
    }
  },
)

test('the bound is also lifted for the messages that wait in the middle of a step', async () => {
  const faults = { crash: { max: 1, midStep: true, restart: false } }
  const { properties } = await check(narrow.with({ faults }), { threads, only: ['paid once', 'one unpaid'] })
  assert.deepEqual(
    Object.values(properties).map(({ verdict, anyMessages }) => [verdict, anyMessages]),
    [
      ['holds', true],
      ['violated', true],
    ],
  )
})

test('a check does not hold while the sets can neither show nor rule out an unhandled error', async () => {
  const fragile = setup({ types: { context: {} as { sum: number } } }).createMachine({
    context: { sum: 0 },
    on: {
      add: {
        actions: assign(({ context, event }) => {
          if (context.sum >= 30) throw new Error('overflow')
          return { sum: context.sum + event.amount }
        }),
      },
    },
  })
  // Sets take two copies for any number, so the first error that they find is not real. The one after many inputs is.
  const add = send('till1', { type: 'add', amount: 6 })
  const overflowing = protocol({
    name: 'overflowing',
    nodes: {
      client: { machine: client, count: 2 },
      shop: { machine: setup({}).createMachine({ entry: [add, add] }) },
      till: { machine: fragile },
    },
    inputs: { till: [{ event: { type: 'add', amount: 1 }, max: 19 }] },
    properties: ({ always }) => ({ positive: always(({ till }) => till[0].context.sum >= 0) }),
  })
  const options = { threads, states: 2500 }
  const withoutLinks = { thresholds: { ...thresholds, idle: ['links'] } }
  assert.equal((await checkWith(withoutLinks, overflowing, options)).verdict, 'unknown')
  // The links run out of work too, and the error lies deeper than these states reach.
  const cut = await checkWith({ thresholds: { ...thresholds, portion: 4000 } }, overflowing, options)
  assert.deepEqual([cut.verdict, cut.limits.map(({ limit }) => limit)], ['unknown', ['states']])
  assert.match(cut.limits[0].advice, /No message sets: that search did not end within its share of the work/)
  const { verdict, properties } = await check(overflowing, { threads, states: 5000 })
  assert.equal(verdict, 'violated')
  // Both messages and 18 inputs make 30, and the last input throws.
  assert.match(
    properties['no unhandled error'].text,
    /^till1 stops with an unhandled error: Error: overflow.* 21 steps/,
  )
})

test('the rest of `within` stays in force', async () => {
  const options = { threads, only: ['one unpaid'] } as const
  const capped = market.with({ within: ({ messages, shop }) => messages.length <= 1 && shop[0].context.paid <= 1 })
  assert.match(
    (await check(capped, options)).properties['one unpaid'].text,
    /It also holds with any number of messages/,
  )
  const banned = market.with({
    within: ({ messages }) => messages.length <= 1 && messages.every(({ message }) => message.type !== 'pay'),
  })
  const demanding = market.with({
    within: ({ messages, client }) =>
      client.some((each) => each.matches('done')) ? messages.length === 1 : messages.length <= 1,
  })
  for (const each of [banned, demanding]) {
    const { verdict, anyMessages } = (await check(each, options)).properties['one unpaid']
    assert.deepEqual([verdict, anyMessages], ['holds', undefined])
  }
})

test('a verdict stays within the bound if sets are endless, or if a condition reads the messages', async () => {
  const roomy = market.with({ within: ({ messages }) => messages.length <= 2 })
  const withoutLinks = { thresholds: { ...thresholds, idle: ['links'] } }
  const endless = await checkWith(withoutLinks, roomy, { threads, only: ['no refund'] })
  const tipped = roomy.with({
    inputs: { shop: [{ event: { type: 'pay' } as never, max: 3, when: ({ messages }) => messages.length > 5 }] },
  })
  for (const { properties } of [endless, await check(tipped, { threads, only: ['paid once'] })])
    assert.deepEqual(
      Object.values(properties).map(({ verdict, anyMessages }) => [verdict, anyMessages]),
      [['holds', undefined]],
    )
})

longTest(
  'if states multiply and differ mostly in their messages, the sets decide before there are a million',
  async () => {
    let visited = 0
    const { properties } = await check(ccfPreVote(true), {
      threads: 1,
      progress: ({ distinct }) => {
        visited = Math.max(visited, distinct)
      },
    })
    assert.equal(properties['one leader in a term'].verdict, 'holds')
    assert.ok(visited < 1_000_000, `${visited} states`)
  },
)
