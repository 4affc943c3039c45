/** Faults, inputs and messages that have no effect. */
import assert from 'node:assert/strict'
import { assign, createMachine, fromCallback } from 'xstate'
import {
  broadcast,
  type NodeInput,
  oneOf,
  partiallySynchronous,
  send,
  sync,
  synchronous,
} from '../../../../protocols/model/index.js'
import { longTest, test } from '../../../effort.js'
import { greeter, isUp, type Kinds, lineOf, linesOf, machine, pay, untriedIn, vacuous } from './shop.js'

test('a fault that cannot happen, or that meets no message, is named in the line', async () => {
  assert.match(await lineOf(isUp, { network: { loss: { max: 1 } } }), /^✓ .* · the fault “loss” never happens$/)
  const faults = { partition: { max: 1 } }
  assert.match(
    await lineOf(isUp, { nodes: { buyer: { machine, count: 2 } }, faults }),
    /^✓ .* · no partition stops a message$/,
  )
  const talking = createMachine({
    context: ({ input }) => ({ peers: (input as NodeInput).peers }),
    on: { pay: { actions: broadcast({ type: 'paid' }) as never }, paid: {} },
  })
  assert.match(await lineOf(isUp, { nodes: { buyer: { machine: talking, count: 2 } }, faults }), /^✓ .* states$/)
})

test('an input that its machine does not know is named', async () => {
  const inputs = { buyer: [...pay, { event: { type: 'payment' }, max: 1 }] }
  assert.match(await lineOf(({ buyer }) => buyer[0].up, { inputs }), /^\? .* · the input “payment” never happens$/)
})

test('a timer that never changes or sends anything takes the check mark', async () => {
  const entry = send('buyer1', { type: 'pay' })
  const lineWith = (waiting: object, more = {}) => {
    const client = createMachine({ context: { tries: 0 }, entry, initial: 'waiting', states: { waiting, done: {} } })
    return lineOf(isUp, { nodes: { buyer: { machine }, client: { machine: client } }, ...more })
  }
  const count = assign({ tries: 1 })
  const again = { target: 'waiting', reenter: true }
  const timed = { timing: synchronous({ delta: 0 }) }
  for (const more of [{}, timed]) {
    for (const retry of ['waiting', { target: 'waiting', actions: count }])
      assert.match(await lineWith({ entry, after: { 10: retry } }, more), /^\? .* “waiting after 10” never retries$/)
    assert.match(
      await lineWith({ entry, after: { 10: { reenter: true } } }, more),
      /^\? .* “waiting after 10” has no effect$/,
    )
    assert.match(await lineWith({ after: { 10: again } }, more), /^✓/)
  }
  for (const right of [
    again,
    'done',
    { actions: count },
    { actions: () => {} },
    [{ guard: () => true }, { target: 'done' }],
  ])
    assert.match(await lineWith({ entry, after: { 10: right } }, timed), /^✓/)
  const child = createMachine({ initial: 'early', states: { early: { after: { 10: 'late' } }, late: {} } })
  assert.match(await lineWith({ invoke: { src: child } }), /^✓/)
})

test('a `oneOf` inside an input is refused', async () => {
  const input = () => ({ votes: [oneOf(true, false)] })
  await assert.rejects(
    lineOf(() => true, { nodes: { buyer: { machine, input } } }),
    /stands for a whole input/,
  )
})

test('a role that is rightly left alone is not vacuous', async () => {
  const cautious = createMachine({
    context: ({ input }) => ({ peers: (input as NodeInput).peers }),
    after: { 10: { actions: broadcast({ type: 'ping' }) as never } },
    on: {
      pay: {},
      ping: { guard: ({ context }) => context.peers.length > 1, actions: send('guard1', { type: 'pay' }) as never },
    },
  })
  const nodes = { buyer: { machine: cautious, count: 2 }, guard: { machine } }
  assert.match(await lineOf(({ guard }) => guard[0].up, { nodes }), /^✓/)
})

longTest('a role that takes no part, and a fast clock that `skew` ties to the others, are named', async () => {
  const context = ({ input }: { input: unknown }) => ({ peers: (input as NodeInput).peers })
  const talking = createMachine({
    context,
    after: { 10: { actions: broadcast({ type: 'pay' }) as never } },
    on: { pay: {} },
  })
  const nodes = { buyer: { machine: talking, count: 2 }, guard: { machine } }
  assert.match(await lineOf(({ guard }) => guard[0].up, { nodes }), /^\? .* · no message to or from guard$/)
  assert.match(await lineOf(({ guard, buyer }) => guard[0].up && buyer[0].up, { nodes }), /^✓/)
  const faults = { clockSkew: { drift: 0.5, nodes: ['buyer1'] } }
  const withSkew = (skew: number) =>
    lineOf(isUp, { nodes: { buyer: nodes.buyer }, faults, timing: synchronous({ delta: 10, skew }) })
  assert.match(await withSkew(0), /^✓ .* · the fault “clockSkew” never happens/)
  assert.match(await withSkew(10), /^✓ .* states · other dates only probed$/)
})

longTest('a message without a link or a taker, and a connection without a message, are named', async () => {
  const sending = (type: string) => createMachine({ entry: send('buyer1', { type }) as never })
  const withShop = (type: string, network = {}) =>
    lineOf(isUp, { nodes: { buyer: { machine, count: 2 }, shop: { machine: sending(type) } }, network })
  assert.match(await withShop('pay'), /^✓ .* states$/)
  assert.match(await withShop('pey'), /^✓ .* · “pey” never reaches a machine that takes it$/)
  assert.match(await withShop('pay', { links: [{ from: 'buyer', to: 'shop' }] }), /“pay” never reaches/)
  const connections = { between: [['buyer', 'buyer']], breaks: { max: 1 } }
  assert.match(await withShop('pay', { order: 'fifo', connections }), /· no message uses a connection$/)
})

longTest('nodes and actors that do nothing are named', async () => {
  const nodes = { buyer: { machine, count: 2 } }
  assert.match(await lineOf(isUp, { nodes, membership: { absent: ['buyer2'] } }), /· buyer2 never runs its machine$/)
  assert.match(await lineOf(isUp, { membership: { storage: 'new' } }), /· no node gets new storage$/)
  const faults = { byzantine: { nodes: ['shop'], messages: [{ type: 'pay' }] } }
  const liar = await lineOf(({ shop }) => shop[0].up, { nodes: { buyer: { machine }, shop: { machine } }, faults })
  assert.match(liar, /· shop never runs its machine/)
  const retrying = createMachine(
    { invoke: { src: 'ticker' }, on: { pay: {}, retry: {} } },
    { actors: { ticker: fromCallback(({ sendBack }) => sendBack({ type: 'retry' })) } },
  )
  assert.match(await untriedIn({ nodes: { buyer: { machine: retrying } } }), /“ticker” never sends anything/)
})

test('a write that its own step syncs tears only with `midStep`', async () => {
  const actions = [assign({ paid: 1, shipped: 1 }), sync()] as never
  const buyer = {
    machine: createMachine({ context: { paid: 0, shipped: 0 }, on: { pay: { actions } } }),
    durable: ['paid', 'shipped'],
  }
  const withCrash = (midStep: boolean) =>
    lineOf(({ buyer: [{ context }] }) => context.paid <= 1, {
      nodes: { buyer },
      faults: { crash: { max: 1, midStep }, storage: { sync: 'explicit', torn: true } },
    })
  assert.match(await withCrash(false), /· the fault “torn” never happens$/)
  assert.doesNotMatch(await withCrash(true), /torn/)
})

longTest('a broadcast without receivers, and what is assumed of clocks, are named', async () => {
  const alone = createMachine({
    context: { peers: [], paid: 0 },
    on: { pay: { actions: broadcast({ type: 'paid' }) as never }, paid: { actions: assign({ paid: 1 }) } },
  })
  const line = await lineOf(({ buyer }) => buyer[0].context.paid <= 1, { nodes: { buyer: { machine: alone } } })
  assert.match(line, /^\? .* · “paid” never changes$/)
  const timing = partiallySynchronous({ delta: 10, skew: 0, drift: 0.5 })
  assert.match(await lineOf(isUp, { timing }), /states · no clock drifts from another · other dates only probed/)
})

test('a property about duplicates gets no tick where no step is one', async () => {
  const properties = ({ step }: Kinds) => ({ safe: step((_before, _after, { type }) => type !== 'duplicate') })
  const nodes = { buyer: { machine }, shop: { machine: greeter } }
  assert.deepEqual(await linesOf({ nodes, network: { duplication: 'unbounded' }, properties }), [
    `${vacuous}every copy is a “deliver”`,
  ])
})
