/** An obligation belongs to one timer or one message. It ends with them, and only with them. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type AnyStateMachine, cancel, createMachine, raise } from 'xstate'
import { type Protocol, protocol, reply, send, synchronous } from '../../../../../protocols/model/index.js'
import { recordedSteps } from '../../../../../server/common/exchange/recorded.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { replay } from '../../../../../server/tools/replay/replayRun.js'
import { agree } from '../../../../oracles/reference/agreement.js'

/** A protocol in which the node `a` should come to the state `done`. */
const pair = (a: AnyStateMachine, b: AnyStateMachine, more: object = {}) =>
  protocol({
    name: 'pair',
    nodes: { a: { machine: a }, b: { machine: b } },
    properties: ({ eventually }) => ({ done: eventually(({ a: [node] }) => node.matches('done')) }),
    ...more,
  }) as unknown as Protocol

/** Verdicts on which the checker and the reference agree. */
const verdictsOf = async (subject: Protocol) =>
  Object.values((await agree(subject, 50, 2000))!.answer.properties)
    .map(({ verdict }) => verdict)
    .join()

const idle = createMachine({})
const ack = reply({ type: 'ack' }) as never
const beating = createMachine({
  entry: send('a1', { type: 'beat' }),
  on: { ack: { actions: reply({ type: 'beat' }) as never } },
})
const timeout = (id?: string) => raise({ type: 'timeout' }, { delay: 30, ...(id && { id }) })
const waiting = (state: object) =>
  createMachine({ initial: 'waiting', on: { timeout: '.done' }, states: { waiting: state, done: {} } })

test('a timer that is set again forever need not fire, whatever its fairness is', async () => {
  const followers = [
    waiting({ after: { 30: 'done' }, on: { beat: { target: 'waiting', reenter: true, actions: ack } } }),
    waiting({ entry: timeout('t'), on: { beat: { actions: [cancel('t'), timeout('t'), ack] } } }),
  ]
  for (const follower of followers) {
    for (const more of [{}, { fairness: { timers: 'strong' } }, { timing: synchronous({ delta: 10, tick: 10 }) }]) {
      assert.equal(await verdictsOf(pair(follower, beating, more)), 'violated', JSON.stringify(more))
    }
  }
})

test('a timer that stays must fire, while another one is set again forever', async () => {
  const other = raise({ type: 'other' }, { delay: 30, id: 'other' })
  for (const id of ['t', undefined]) {
    const follower = waiting({ entry: timeout(id), on: { beat: { actions: [cancel('other'), other, ack] } } })
    assert.equal(await verdictsOf(pair(follower, beating)), 'holds')
  }
})

test('a report does not call timers strongly fair', async () => {
  const { assumptions } = await check(pair(waiting({ entry: timeout() }), idle, { fairness: { timers: 'strong' } }))
  assert.ok(assumptions.includes('weakly fair: deliveries, timers'), assumptions.join('\n'))
})

test('a duplicate is neither owed nor progress', async () => {
  const worker = createMachine({
    initial: 'starting',
    states: { starting: { after: { 10: 'ready' } }, ready: { on: { job: 'done' } }, done: {} },
  })
  const early = protocol({
    name: 'early',
    nodes: { a: { machine: worker }, b: { machine: createMachine({ entry: send('a1', { type: 'job' }) }) } },
    properties: ({ eventually, quiescent, noDeadlock }) => ({
      done: eventually(({ a: [node] }) => node.matches('done')),
      rests: quiescent(({ a: [node] }) => node.matches('done')),
      moves: noDeadlock(),
    }),
  })
  for (const duplication of [{ max: 2 }, 'unbounded'] as const) {
    for (const order of ['unordered', 'fifo'] as const) {
      for (const timed of [{}, { timing: synchronous({ delta: 20, tick: 10 }) }]) {
        const subject = early.with({ network: { duplication, order }, ...timed })
        assert.equal(await verdictsOf(subject as never), 'violated,violated,violated')
      }
    }
  }
  const { properties } = await check(early.with({ network: { duplication: 'unbounded' } }), { only: ['rests'] })
  assert.equal(properties.rests.verdict, 'violated')
})

test('a message that is sent again after its delivery is owed again', async () => {
  const twice = createMachine({
    initial: 'first',
    states: { first: { on: { beat: { target: 'second', actions: ack } } }, second: { on: { beat: 'done' } }, done: {} },
  })
  assert.equal(await verdictsOf(pair(twice, beating, { network: { duplication: 'unbounded' } })), 'holds')
})

test('in a timed set, a duplicate waits for its receiver as any other message does', async () => {
  const pausing = createMachine({
    initial: 'first',
    states: {
      first: { on: { job: 'pause' } },
      pause: { after: { 30: 'last' } },
      last: { on: { job: 'done' } },
      done: {},
    },
  })
  for (const duplication of [{ max: 1 }, 'unbounded'] as const) {
    const again = protocol({
      name: 'again',
      nodes: { a: { machine: pausing }, b: { machine: createMachine({ entry: send('a1', { type: 'job' }) }) } },
      network: { duplication, unhandled: 'keep' },
      timing: synchronous({ delta: 10, tick: 10 }),
      properties: ({ always }) => ({ once: always(({ a: [node] }) => !node.matches('done')) }),
    })
    assert.equal(await verdictsOf(again as never), 'violated')
  }
})

/** Sends messages every 10 ms. */
const repeating = (...types: string[]) =>
  createMachine({
    initial: 'sending',
    states: {
      sending: {
        entry: types.map((type) => send('a1', { type })),
        after: { 10: { target: 'sending', reenter: true } },
      },
    },
  })
const inFlight = (most: number) => (state: { messages: readonly unknown[] }) => state.messages.length <= most

test('equal messages that are all lost owe nothing, even if one of them is always in flight', async () => {
  const overlapping = {
    network: { loss: 'unbounded' },
    within: (state: { messages: readonly unknown[] }) => state.messages.length > 0 && inFlight(2)(state),
  }
  assert.equal(await verdictsOf(pair(waiting({}), repeating('timeout'), overlapping)), 'violated')
})

test('under strong fairness a message does not starve behind others in a lossy queue', async () => {
  const lossy = { network: { order: 'fifo', loss: 'unbounded' }, within: inFlight(2) }
  const sender = repeating('noise', 'timeout')
  assert.equal(await verdictsOf(pair(waiting({}), sender, lossy)), 'violated')
  assert.equal(await verdictsOf(pair(waiting({}), sender, { ...lossy, fairness: { deliveries: 'strong' } })), 'unknown')
})

test('strong fairness does not ask for a delivery before the message is due', async () => {
  const late = createMachine({
    initial: 'waiting',
    states: {
      waiting: { after: { 10: 'ready' }, on: { beat: 'done' } },
      ready: { on: { beat: 'waiting' } },
      done: {},
    },
  })
  const timed = { timing: synchronous({ delta: 10, tick: 10 }), fairness: { deliveries: { beat: 'strong' } } }
  assert.equal(await verdictsOf(pair(late, repeating('beat'), timed)), 'violated')
})

test('what is due happens even if it is not fair, because time goes on', async () => {
  const timed = { timing: synchronous({ delta: 10, tick: 10 }), fairness: { deliveries: 'none' } }
  assert.equal(await verdictsOf(pair(waiting({ entry: timeout() }), beating, timed)), 'holds')
})

test('a loop that takes no time does not keep a timer from firing', async () => {
  const timing = synchronous({ delta: 0, tick: 10 })
  const answering = { on: { beat: { actions: ack } } }
  assert.equal(await verdictsOf(pair(waiting({ ...answering, entry: timeout() }), beating, { timing })), 'unknown')
  assert.equal(await verdictsOf(pair(waiting(answering), beating, { timing })), 'violated')
})

test('the steps of a counterexample in a set of messages can be replayed', async () => {
  const subject = pair(waiting({ on: { beat: { actions: ack } } }), beating, { network: { duplication: 'unbounded' } })
  const { trace } = (await check(subject)).properties.done!
  assert.equal((await replay(subject, recordedSteps(trace!) as never)).verdict, 'holds')
})

test('the middle of a step does not interrupt fairness', async () => {
  const pinging = { entry: send('b1', { type: 'ping' }), on: { pong: { target: 'waiting', reenter: true } } }
  const answering = { on: { ping: { actions: reply({ type: 'pong' }) as never } } }
  const midStep = {
    faults: { crash: { max: 1, nodes: ['a'], midStep: true, losesMessages: false } },
    fairness: { restarts: 'weak' },
  }
  const byMessage = pair(
    waiting(pinging),
    createMachine({ ...answering, entry: send('a1', { type: 'timeout' }) }),
    midStep,
  )
  const byTimer = pair(
    createMachine({ initial: 'waiting', after: { 10: '.done' }, states: { waiting: pinging, done: {} } }),
    createMachine(answering),
    midStep,
  )
  const byInput = pair(waiting(pinging), createMachine(answering), {
    ...midStep,
    inputs: { a: [{ event: { type: 'timeout' }, max: 1 }] },
    fairness: { restarts: 'weak', inputs: 'weak' },
  })
  for (const subject of [byMessage, byTimer, byInput]) assert.equal((await check(subject)).verdict, 'holds')
})
