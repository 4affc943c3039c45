/** Messages and timers keep their obligations when a stored state stands for states with other numbers. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type AnyStateMachine, assign, createMachine, raise } from 'xstate'
import { type Protocol, protocol, readClock, reply, send, synchronous } from '../../../../../protocols/model/index.js'
import { check } from '../../../../../server/engine/checker/check.js'
import { followed } from '../../../../oracles/reference/replay.js'

type Numbered = { readonly context: { readonly term: number } }

const withTerm = ({ context }: Numbered) => ({ type: 'ask', term: context.term })
const ask = send('voter1', withTerm as never) as never
const next = assign({ term: ({ context }: Numbered) => context.term + 1 }) as never
const voter = createMachine({ initial: 'waiting', states: { waiting: { on: { ask: 'asked' } }, asked: {} } })
const growing = { growing: { keys: ['term'] } }

const asking = (candidate: AnyStateMachine, more: object, other: AnyStateMachine = voter) =>
  protocol({
    name: 'asking',
    nodes: { candidate: { machine: candidate }, voter: { machine: other } },
    properties: ({ eventually }) => ({
      asked: eventually(({ candidate, voter }) => [...candidate, ...voter].some((node) => node.matches('asked'))),
    }),
    ...more,
  }) as unknown as Protocol

const verdictOf = async (subject: Protocol) => (await check(subject)).verdict

/** Comes to `ping` with the term 1, or to `pong` with the term 2, and then goes back and forth. */
const twoWays = (first: unknown, again: unknown = []) =>
  createMachine({
    context: { term: 1 },
    initial: 'start',
    on: { ask: '.asked' },
    states: {
      start: { after: { 10: { target: 'ping', actions: first }, 20: { target: 'pong', actions: [next, first] } } },
      ping: { after: { 10: { target: 'pong', actions: again } } },
      pong: { after: { 10: 'ping' } },
      asked: {},
    },
  } as never)

test('a message or timer that has other numbers in two stored states is still owed', async () => {
  assert.equal(await verdictOf(asking(twoWays(ask), growing)), 'holds')
  assert.equal(await verdictOf(asking(twoWays(raise(withTerm as never, { delay: 5 })), growing)), 'holds')
})

const lossy = { network: { loss: 'unbounded', duplication: 'unbounded' }, fairness: { deliveries: 'strong' } }

test('under strong fairness, a message that is sent again with the same number arrives', async () => {
  assert.equal(await verdictOf(asking(twoWays([], ask), { ...lossy, ...growing })), 'holds')
})

test('messages with ever higher numbers may all be lost, and the loop raises the numbers', async () => {
  const candidate = createMachine({
    context: { term: 1 },
    initial: 'asking',
    states: { asking: { entry: ask, after: { 10: { target: 'asking', reenter: true, actions: next } } } },
  })
  const subject = asking(candidate, { ...lossy, growing: { keys: ['term'], apart: 1 } })
  const { verdict, trace } = (await check(subject)).properties.asked!
  assert.equal(verdict, 'violated')
  const loop = trace!.steps.slice(trace!.loop)
  assert.deepEqual(loop.map(({ action }) => action.type).sort(), ['lose', 'timer'])
  followed(subject, trace!)
})

test('a loop closes although the messages in flight have higher numbers at its end', async () => {
  const candidate = createMachine({ context: { term: 1 }, entry: ask, on: { no: { actions: [next, ask] } } })
  const refusing = createMachine({ on: { ask: { actions: reply({ type: 'no' }) as never } } })
  const subject = asking(candidate, growing, refusing)
  const { verdict, trace } = (await check(subject)).properties.asked!
  assert.deepEqual([verdict, trace!.loop, trace!.steps.length], ['violated', 0, 2])
  followed(subject, trace!)
})

test('with clocks, a message with an old time is the same message, and one with a new time is another', async () => {
  const stamping = (stamp: (context: { first: number }) => number) =>
    createMachine({
      context: { first: 0 },
      entry: assign({ first: () => readClock() }),
      initial: 'asking',
      states: {
        asking: {
          entry: send('voter1', ({ context }) => ({ type: 'ask', at: stamp(context as never) })) as never,
          after: { 20: { target: 'asking', reenter: true } },
        },
      },
    })
  const timed = { ...lossy, network: { loss: 'unbounded' }, timing: synchronous({ delta: 10, skew: 0, horizon: 40 }) }
  assert.equal(
    await verdictOf(
      asking(
        stamping(({ first }) => first),
        timed,
      ),
    ),
    'holds',
  )
  assert.equal(
    await verdictOf(
      asking(
        stamping(() => readClock()),
        timed,
      ),
    ),
    'violated',
  )
})
