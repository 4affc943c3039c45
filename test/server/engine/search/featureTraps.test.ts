/** Each violation needs one feature of the model. A reduction has to keep that feature, or else refuse it. */
import { synchronous } from '../../../../protocols/model/index.js'
import {
  bystander,
  fifo,
  inBothOrders,
  later,
  never,
  oneOf,
  sending,
  setX,
  tell,
  testTrapsEverywhere,
  to,
  xIs,
} from './traps.js'

/** Under fifo, `b` arrives first only if `a` is lost. */
const missingA = { s0: { on: { a: to('end', setX(1)), b: { guard: xIs(0), target: 'bad' } } } }
const badAtSecondStart = { s0: { always: [{ guard: xIs(1), target: 'bad' }, to('end', setX(1))] } }

testTrapsEverywhere(
  {},
  {
    'a violation needs a message to be slow': {
      p: { s0: { on: { a: 's1' } }, s1: later('s2'), s2: later('end') },
      q: { s0: { entry: tell('p1', 'a'), after: { 25: 'end' } } },
      r: sending('q1', 'c'),
      model: { timing: synchronous({ delta: 10, tick: 5 }) },
      property: never(({ p, q }) => p[0].matches('s2') && q[0].matches('end')),
    },
    'a violation needs a message to be lost while its receiver is down': {
      p: missingA,
      q: { s0: later('end', tell('p1', 'a'), tell('p1', 'b')) },
      model: { ...fifo, faults: { crash: { max: 1, nodes: ['p'], losesMessages: true } } },
      ...bystander,
    },
    'a violation needs a connection to break': {
      p: { s0: { on: { a: 'end', disconnected: 'bad' } } },
      q: { s0: later('end', tell('p1', 'a')) },
      model: { network: { order: 'fifo', connections: { between: [['p', 'q']], breaks: { max: 1 } } } },
      ...bystander,
    },
    'a violation needs a crash between two messages of one step': {
      p: missingA,
      q: {
        s0: {
          always: { guard: xIs(1), ...to('end', tell('p1', 'b')) },
          ...later('end', setX(1), tell('r1', 'c'), tell('p1', 'a')),
        },
      },
      r: { s0: {} },
      model: { ...fifo, faults: { crash: { max: 1, nodes: ['q'], midStep: true } } },
    },
    'a violation needs a message that waits until it is handled': {
      p: { s0: { on: { b: 's1' } }, s1: { on: { a: 'bad' } } },
      q: { s0: later('s1', tell('p1', 'a')), s1: later('end', tell('p1', 'b')) },
      model: { network: { unhandled: 'keep' } },
    },
    'a violation needs the third copy of a message': {
      p: { s0: { on: { a: 's1' } }, s1: { on: { a: 's2' } }, s2: { on: { a: 'bad' } } },
      q: sending('p1', 'a'),
      model: { network: { duplication: 'unbounded' } },
    },
    'a violation needs the only timeout that the nodes share': inBothOrders<object>(
      later('end'),
      later('s1'),
      (p, q) => ({
        p: { s0: p, s1: { on: { a: 'bad' } } },
        q: { s0: q, s1: { on: { a: 'bad' } } },
        r: { s0: { entry: [tell('p1', 'a'), tell('q1', 'a')] } },
        model: { timers: { '*': { max: 1 } } },
      }),
    ),
    'a violation needs a node to leave early': {
      p: { s0: later('s1', setX(1)), s1: later('end', setX(2)) },
      q: { s0: later('s1'), s1: later('end') },
      model: { membership: { leave: { max: 1, nodes: ['p'] } } },
      property: never(({ p: [node] }) => !node.up && node.context.x === 1),
    },
    'a violation needs a queue to be full': {
      p: { s0: { on: { full: 'bad' } } },
      q: { s0: later('s1', tell('p1', 'a')), s1: later('end', tell('p1', 'a')) },
      model: { capacity: { p: { queue: 0, refuse: 'full' } } },
      ...bystander,
    },
    'a violation needs the only join': ['p', 'q'].map((role) => ({
      p: { s0: later('bad') },
      q: { s0: later('bad') },
      model: { membership: { absent: ['p', 'q'], join: { max: 1 } } },
      property: never((view) => view[role as 'p' | 'q'][0].matches('bad')),
    })),
    'a violation needs the only crash': inBothOrders<object>(badAtSecondStart, { s0: oneOf('end') }, (p, q) => ({
      p,
      q,
      model: { faults: { crash: { max: 1 } } },
    })),
    'a violation needs a message that a partition has held up': {
      p: { s0: { ...later('end'), on: { a: 'bad' } } },
      q: sending('p1', 'a'),
      model: { faults: { partition: { max: 1 } } },
    },
  },
)
