/** Traps for what may happen to a message, and for where a run may begin. */
import { assign, enqueueActions, raise } from 'xstate'
import { choose, oneOf, send } from '../../../../../protocols/model/index.js'
import { type Claim, events, hears, hearsOnly, isIn, node, recorder, sender, trap } from '../../../../trap.js'

const b = recorder()

trap('messages overtake each other', {
  nodes: { a: node({ on: { go: { actions: send('b1', () => ({ type: choose('x', 'y') })) } } }), c: sender('z'), b },
  inputs: { a: events(1, 'go') },
  possible: [hears('xz'), hears('yz')],
})

trap('equal messages both arrive', {
  nodes: { a: sender('x', 'x'), b },
  possible: hears('xx'),
  impossible: hears('xxx'),
})

trap('fifo keeps the order of each sender, and no other', {
  nodes: { a: sender('x', 'y'), c: sender('z'), b },
  network: { order: 'fifo' },
  possible: [hears('zxy'), hears('xzy'), hears('xyz')],
  impossible: hears('y'),
})

trap('fifo may lose a message that is not the first', {
  nodes: { a: sender('x', 'y'), b },
  network: { order: 'fifo', loss: { max: 1 } },
  possible: ({ messages }) => messages.length === 1 && messages[0].message.type === 'x',
})

trap('a budget allows just so many losses', {
  nodes: { a: sender('x', 'y', 'z'), b },
  network: { loss: { max: 2 } },
  possible: hearsOnly('z'),
  impossible: hearsOnly(''),
})

trap('unbounded loss may take all messages', {
  nodes: { a: sender('x', 'y'), b },
  network: { loss: 'unbounded' },
  possible: hearsOnly(''),
})

trap('fifo repeats a message, but not after the next one', {
  nodes: { a: sender('x', 'y'), b },
  network: { order: 'fifo', duplication: 'unbounded' },
  possible: hears('xxxy'),
  impossible: hears('xyx'),
})

trap('a set delivers a message any number of times', {
  nodes: { a: sender('x'), b },
  network: { duplication: 'unbounded' },
  possible: hears('xxx'),
})

trap('a message that is marked as arrived comes again and again', {
  nodes: { a: sender('x'), b },
  network: { duplication: 'unbounded' },
  possible: hears('xxx'),
  holds: ({ eventually }) => eventually(hears('x')),
})

trap('both deliveries of a duplicated message are answered', {
  nodes: {
    a: node({ entry: send('relay1', { type: 'go' }) }),
    relay: node({
      initial: 'first',
      states: {
        first: { on: { go: { target: 'second', actions: send('b1', { type: 'x' }) } } },
        second: { on: { go: { actions: send('b1', { type: 'y' }) } } },
      },
    }),
    b,
  },
  network: { duplication: { max: 1 } },
  possible: hears('xy'),
})

const inOrder = node({
  initial: 'first',
  states: { first: { on: { x: 'second' } }, second: { on: { y: 'done' } }, done: {} },
})
const endsDone: Claim = ({ quiescent }) => quiescent(({ b: [b] }) => b.matches('done'))

trap('a message that comes too early is consumed', { nodes: { a: sender('x', 'y'), b: inOrder }, violated: endsDone })

trap('a message that comes too early may be kept', {
  nodes: { a: sender('x', 'y'), b: inOrder },
  network: { unhandled: 'keep' },
  holds: endsDone,
})

trap('a message is not kept if one outcome of its step sends something', {
  nodes: {
    a: node({ entry: send('relay1', { type: 'go' }) }),
    relay: node({ on: { go: { guard: () => choose(false, true), actions: send('b1', { type: 'x' }) } } }),
    b,
  },
  network: { unhandled: 'keep' },
  possible: hears('x'),
})

trap('a message takes the way back of a link only if that has both', {
  nodes: { a: sender('x'), c: sender('y'), b },
  network: {
    links: [
      { from: 'b', to: 'a', both: true },
      { from: 'b', to: 'c' },
    ],
  },
  possible: hears('x'),
  impossible: hears('y'),
})

trap('a Byzantine node sends each of its messages at any moment', {
  nodes: { a: node(), b },
  faults: { byzantine: { nodes: ['a'], messages: [{ type: 'x' }, { type: 'y' }] } },
  possible: [hears('xyx'), ({ messages }) => messages.length === 2],
})

const breaking = { order: 'fifo', connections: { breaks: { max: 1 } } } as const

trap('a broken connection loses any suffix of its messages', {
  nodes: { a: sender('x', 'y'), b },
  network: breaking,
  possible: [hearsOnly('d'), hearsOnly('xd'), hearsOnly('xyd')],
  impossible: [hears('dx'), hears('xdy')],
})

trap('each end learns of a break, and what it sends before that is lost', {
  nodes: {
    a: node({
      initial: 'open',
      states: { open: { on: { go: { actions: send('b1', { type: 'x' }) }, disconnected: 'closed' } }, closed: {} },
    }),
    b,
  },
  network: breaking,
  inputs: { a: events(1, 'go') },
  possible: [isIn('closed'), hears('d')],
  impossible: hears('dx'),
})

trap('a crash breaks a connection', {
  nodes: { a: node(), b },
  network: { order: 'fifo', connections: {} },
  faults: { crash: { max: 1, nodes: ['a'] } },
  possible: hears('d'),
})

trap('a full queue rejects the newest message, and tells its node', {
  nodes: { a: sender('x', 'y', 'z'), b },
  network: { order: 'fifo' },
  capacity: { b: { queue: 1, refuse: 'full' } },
  possible: hearsOnly('fxy'),
  impossible: hearsOnly('fxz'),
})

trap('a full queue may shed the oldest message that waits', {
  nodes: { a: sender('x', 'y', 'z'), b },
  network: { order: 'fifo' },
  capacity: { b: { queue: 1, shed: 'oldest' } },
  possible: hearsOnly('xz'),
  impossible: hearsOnly('xy'),
})

trap('each input has a budget of its own', {
  nodes: { b },
  inputs: { b: [...events(1, 'x', 'y'), ...events('unbounded', 'z')] },
  possible: hears('xyzz'),
  impossible: hears('xx'),
})

trap('each input has a condition of its own', {
  nodes: { b },
  inputs: {
    b: [
      { event: { type: 'x' }, max: 1, when: hears('') },
      { event: { type: 'y' }, max: 1, when: hears('x') },
    ],
  },
  possible: hears('xy'),
  impossible: hears('y'),
})

trap('an input without a transition may enable an eventless one', {
  nodes: {
    a: node({
      initial: 'idle',
      states: { idle: { always: { guard: ({ event }) => event.type === 'x', target: 'done' } }, done: {} },
    }),
  },
  inputs: { a: events(1, 'x') },
  possible: isIn('done'),
})

trap('a wildcard also takes the event without a suffix', {
  nodes: { a: sender('x'), b: node({ initial: 'idle', states: { idle: { on: { 'x.*': 'done' } }, done: {} } }) },
  possible: ({ b: [b] }) => b.matches('done'),
})

trap('the step of a timer has each outcome of its choices', {
  nodes: {
    a: node({
      entry: raise({ type: 'go' }, { delay: 10 }),
      on: { go: { actions: enqueueActions(({ enqueue }) => enqueue(send('b1', { type: choose('x', 'y') }))) } },
    }),
    b,
  },
  possible: [hears('x'), hears('y')],
})

trap('a run starts with any inputs and choices that `initially` allows', {
  nodes: {
    a: node(
      { context: ({ input }) => ({ given: input, chosen: 0 }), entry: assign({ chosen: () => choose(0, 1) }) },
      { count: 2, input: () => oneOf(0, 1) },
    ),
  },
  initially: ({ a }) => a.some(({ context }) => context.given === 0),
  possible: [({ a }) => a[0].context.given < a[1].context.given, ({ a }) => a[1].context.chosen === 1],
  impossible: ({ a }) => a.every(({ context }) => context.given === 1),
})
