/** Traps for the messages that crashes and partitions lose, and for each condition under which a check omits that. */
import { assign } from 'xstate'
import { boot, send, synchronous } from '../../../../../protocols/model/index.js'
import {
  type Claim,
  type Condition,
  events,
  hears,
  hearsOnly,
  node,
  recorder,
  sender,
  type Trap,
  trap,
} from '../../../../trap.js'

const b = { ...recorder(), durable: ['heard'] }
const fifo = { order: 'fifo' } as const
const recovers = { restarts: 'weak', heals: 'weak' } as const
const arrives: Claim = ({ eventually }) => eventually(hears('x'))
const losesNothing: Claim = ({ step }) => step((_before, _after, action) => action.type !== 'lose')

/** Sends these messages to `b1` at its only input, so not again after a restart. */
const once = (...types: string[]) =>
  node(
    {
      context: { sent: false },
      on: { go: { actions: [assign({ sent: true }), ...types.map((type) => send('b1', { type }))] } },
    },
    { durable: ['sent'] },
  )
const inputs = { a: events(1, 'go') }
const hasSent: Condition = ({ a: [a] }) => a.context.sent
const arrivesOnceSent: Claim = ({ leadsTo }) => leadsTo(hasSent, hears('x'))

const causes = (losesMessages?: boolean): Record<string, Trap['faults']> => ({
  'a crash of the receiver': { crash: { max: 1, nodes: ['b'], losesMessages } },
  'a crash of the sender': { crash: { max: 1, nodes: ['a'], losesMessages } },
  'a partition': { partition: { max: 1, losesMessages } },
})

for (const order of ['unordered', 'fifo'] as const) {
  const model = { nodes: { a: once('x'), b }, inputs, network: { order }, fairness: recovers }
  for (const [cause, faults] of Object.entries(causes()))
    trap(`${cause} may lose a message, ${order}`, { ...model, faults, violated: arrivesOnceSent })
  for (const [cause, faults] of Object.entries(causes(false)))
    trap(`${cause} keeps a message with \`losesMessages: false\`, ${order}`, {
      ...model,
      faults,
      holds: [arrivesOnceSent, losesNothing],
    })
}

trap('the option of a crash says nothing about a partition', {
  nodes: { a: sender('x'), b },
  faults: { crash: { max: 1, nodes: ['b'], losesMessages: false }, partition: { max: 1 } },
  fairness: recovers,
  violated: arrives,
})

trap('a partition loses only the messages of the direction that it cuts', {
  nodes: { a: recorder(send('b1', { type: 'x' })), b: recorder(send('a1', { type: 'y' })) },
  faults: { partition: { max: 1, shape: 'one-way' } },
  possible: hearsOnly(''),
  impossible: (state) => hearsOnly('')(state) && state.a[0].context.heard === '',
})

trap('a partition of a one-way link loses its messages', {
  nodes: { a: sender('x'), b },
  network: { links: [{ from: 'a', to: 'b' }] },
  faults: { partition: { max: 1 } },
  possible: hearsOnly(''),
})

trap('a crash of the sender loses a suffix of a FIFO link', {
  nodes: { a: once('x', 'y'), b },
  inputs,
  network: fifo,
  faults: { crash: { max: 1, nodes: ['a'] } },
  possible: [hearsOnly('x'), (state) => hasSent(state) && hearsOnly('')(state)],
  impossible: hears('y'),
})

trap('the suffix is that of a link, and not of all messages to the receiver', {
  nodes: {
    a: node({ entry: [send('b1', { type: 'x' }), send('c1', { type: 'go' })] }),
    b,
    c: node({ on: { go: { actions: send('b1', { type: 'y' }) } } }),
  },
  network: fifo,
  faults: { crash: { max: 1, nodes: ['a'], restart: false } },
  violated: ({ step }) =>
    step(
      ({ messages }, _after, action) =>
        action.type !== 'lose' || action.message.type !== 'x' || messages.every(({ message }) => message.type !== 'y'),
    ),
})

trap('a crash of the sender loses any message of an unordered network', {
  nodes: { a: once('x', 'y'), b },
  inputs,
  faults: { crash: { max: 1, nodes: ['a'] } },
  possible: [hearsOnly('x'), hearsOnly('y')],
})

trap('a loss that a fault allows leaves the budget of losses alone', {
  nodes: { a: sender('x'), b, c: node({ on: { go: { actions: send('d1', { type: 'y' }) } } }), d: node() },
  inputs: { c: events(1, 'go') },
  network: { loss: { max: 1 } },
  faults: { crash: { max: 1, nodes: ['b'] } },
  violated: ({ step }) =>
    step(
      (before, _after, action) =>
        !(action.type === 'lose' && action.to === 'd1' && hears('')(before) && before.messages.length === 1),
    ),
})

trap('a crash of the receiver does not lose the order that starts it', {
  nodes: { a: node({ entry: boot('b1') }), b },
  faults: { crash: { max: 1, nodes: ['b'], restart: false } },
  membership: {},
  holds: losesNothing,
})

trap('a partition loses nothing on a connection', {
  nodes: { a: sender('x'), b },
  network: { ...fifo, connections: {} },
  faults: { partition: { max: 1 } },
  fairness: recovers,
  holds: [arrives, losesNothing],
})

trap('a crash loses messages beside the connections of other nodes', {
  nodes: { a: sender('x'), b, c: node() },
  network: { ...fifo, connections: { between: [['b', 'c']] } },
  faults: { crash: { max: 1, nodes: ['b'] } },
  fairness: recovers,
  violated: arrives,
})

trap('a loss is not progress', {
  nodes: { a: sender('x'), b },
  faults: { crash: { max: 1, nodes: ['b'], restart: false } },
  violated: ({ quiescent }) => quiescent(({ messages }) => messages.length === 0),
})

trap('a loss is never owed', {
  nodes: { a: sender('x'), b },
  faults: { crash: { max: 1, nodes: ['b'], restart: false } },
  violated: ({ eventually }) => eventually(({ messages }) => messages.length === 0),
})

// Each of the following traps has just one thing that can tell a lost message from a late one.

const crashOfReceiver = { crash: { max: 1, nodes: ['b'] } }
const lone = { nodes: { a: sender('x'), b }, faults: crashOfReceiver }
const isQuiet: Condition = ({ messages }) => messages.length === 0

trap('a FIFO link tells a lost message from a late one', {
  nodes: { a: sender('x', 'y'), b },
  network: fifo,
  faults: crashOfReceiver,
  possible: hears('y'),
})

trap('a deadline tells a lost message from a late one', {
  nodes: {
    a: once('x'),
    b: node({
      initial: 'waiting',
      states: { waiting: { on: { x: 'served' }, after: { 30: 'late' } }, served: {}, late: {} },
    }),
    c: node({ entry: send('a1', { type: 'go' }) }),
  },
  timing: synchronous({ delta: 10 }),
  faults: { crash: { max: 1, nodes: ['a'], restart: false } },
  possible: (state) => hasSent(state) && state.b[0].matches('late'),
})

trap('a property of steps tells a lost message from a late one', { ...lone, violated: losesNothing })

trap('a deadlock tells a lost message from a late one', {
  ...lone,
  violated: ({ quiescent }) => quiescent(hears('x')),
})

trap('a dead end tells a lost message from a late one', {
  ...lone,
  violated: ({ alwaysPossible }) => alwaysPossible(hears('x')),
})

trap('an invariant that reads `messages` tells a lost message from a late one', { ...lone, possible: hearsOnly('') })

trap('a late read of `messages` tells a lost message from a late one', {
  nodes: {
    a: sender('x'),
    b,
    c: node({ initial: 'one', states: { one: { after: { 1: 'two' } }, two: { after: { 1: 'three' } }, three: {} } }),
  },
  faults: crashOfReceiver,
  possible: (state) => state.c[0].matches('three') && hearsOnly('')(state),
})

trap('the condition of an input tells a lost message from a late one', {
  ...lone,
  inputs: { b: [{ event: { type: 'go' }, max: 1, when: isQuiet }] },
  possible: hears('g'),
})

trap('a bound on the contents of messages tells a lost message from a late one', {
  nodes: { a: node({ entry: send('b1', { type: 'x' }), on: { go: { actions: send('c1', { type: 'y' }) } } }), b, c: b },
  inputs,
  faults: crashOfReceiver,
  within: ({ messages }) => new Set(messages.map(({ message }) => message.type)).size < 2,
  possible: (state) => hears('')(state) && state.c[0].context.heard === 'y',
})

const stopped = {
  nodes: { a: sender('x'), b },
  network: fifo,
  faults: { crash: { max: 1, nodes: ['b'], restart: false } },
}

trap('a property of steps sees the loss of a message to a node that stays down', { ...stopped, violated: losesNothing })

trap('a read of `messages` sees the loss of a message to a node that stays down', {
  ...stopped,
  possible: hearsOnly(''),
})

trap('a node that `boot` starts again misses what it has lost', {
  ...stopped,
  nodes: { a: sender('x', 'y'), b, c: node({ entry: boot('b1') }) },
  membership: {},
  possible: hears('y'),
})

trap('a sender that stays down still loses what it has sent', {
  ...stopped,
  faults: { crash: { max: 1, nodes: ['a'], restart: false } },
  violated: arrives,
})

trap('`growing.apart` tells a lost message from a late one', {
  nodes: {
    a: node({
      context: { term: 1, age: '' },
      entry: send('b1', ({ context }) => ({ type: 'x', term: context.term })),
      on: { go: { actions: assign(({ context }) => ({ term: context.term + 1, age: `${context.age}.` })) } },
    }),
    b,
  },
  inputs: { a: events(2, 'go') },
  faults: crashOfReceiver,
  growing: { keys: ['term'], apart: 1 },
  possible: (state) => state.a[0].context.age === '..' && hears('')(state),
})
