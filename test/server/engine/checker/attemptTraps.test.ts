/** Traps for the verdicts that a check takes from other attempts: variants of the protocol, and message sets. */
import { assign } from 'xstate'
import { type PropertyKinds, synchronous } from '../../../../protocols/model/index.js'
import { byCheck } from '../search/trapSearches.js'
import { fifo, later, never, noStep, oneOf, type Trap, tell, testTraps, to, type View } from '../search/traps.js'

const [a, b, c] = ['a', 'b', 'c'].map((type) => tell('p1', type))

/** `q` waits for 50 ticks before it sends. So the limit on states ends the search, but not that of an untimed variant. */
const slow = (sent: unknown[], trap: Trap): Trap => ({
  p: { s0: {} },
  q: { s0: { after: { 500: to('end', ...sent) } } },
  mayRefuse: true,
  ...trap,
  model: { timing: synchronous({ delta: 10 }), ...trap.model },
})

const fail = assign(() => {
  throw new Error('Planned failure')
})
const overtaken = { s0: { on: { a: 'end', b: 'bad' } } }

testTraps(
  { 'a check with a limit': byCheck({ states: 20 }) },
  {
    'a violation in a looser model is none of the protocol': slow([a, b], {
      p: overtaken,
      model: fifo,
      verdict: 'holds',
    }),
    'nothing holds by a looser model in which a node fails': slow([a], { p: { s0: { on: { a: { actions: fail } } } } }),
    'a goal that a looser model reaches may be out of reach': slow([a, b], {
      p: overtaken,
      model: fifo,
      property: ({ reachable }) => reachable(({ p }: View) => p[0].matches('bad')),
    }),
    'a looser model may have a way out of a deadlock': slow([b, a], {
      p: { s0: { on: { a: 's1' } }, s1: later('s2'), s2: later('s1') },
      model: { network: { order: 'fifo', unhandled: 'keep' } },
      property: ({ noDeadlock }) => noDeadlock(),
    }),
    'an untimed model has no ticks for a step property': slow([a], {
      property: noStep(({ q }, _after, { type }) => type === 'tick' && q[0].matches('end')),
    }),
    'an untimed model never stabilises': slow([], {
      property: never(({ q, stabilised }) => q[0].matches('end') && stabilised),
    }),
    'a model without fifo lists the messages in another order': slow([a, b, a], {
      model: fifo,
      property: never(({ messages }) => messages.map(({ message }) => message.type).join() === 'a,b,a'),
    }),
    'a looser model that keeps messages in a set has fewer': slow([a, a], {
      model: { network: { order: 'fifo', duplication: 'unbounded' } },
      property: never(({ messages }) => messages.length === 2),
    }),
  },
)

/** The network grows, so message sets get a turn after 1,000 states. The first 22 levels have more. */
const heartbeats = { s0: oneOf(...[a, b, c].map((actions) => ({ target: 's0', reenter: true, actions }))) }

testTraps(
  { 'a check': byCheck({ states: 7000 }) },
  {
    'a property that the sets have abandoned does not hold by them': {
      p: { s0: {} },
      q: heartbeats,
      // The second property keeps the sets going.
      model: {
        properties: ({ always }: PropertyKinds<View>) => ({
          few: always(({ messages }: View) => messages.length <= 22),
          up: always(({ p }: View) => p[0].up),
        }),
      },
    },
    'sets prove nothing if the bound may admit more with other messages': {
      p: { s0: later('s1'), s1: later('bad') },
      q: heartbeats,
      model: { within: ({ p, messages }: View) => p[0].matches('s0') || messages[19] !== undefined },
    },
  },
)
