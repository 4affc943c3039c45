/** A trap for each part of a proof that its checker trusts: recorded steps, cuts, classes and the formula. */
import { assign } from 'xstate'
import { choose, reply } from '../../../../../protocols/model/index.js'
import { byProofs } from '../../../engine/search/trapSearches.js'
import {
  badIf,
  going,
  inBothOrders,
  later,
  never,
  noStep,
  oneOf,
  type Seen,
  setX,
  tell,
  testTrapsEverywhere,
  to,
  type View,
  xIs,
} from '../../../engine/search/traps.js'

const picking = { s0: oneOf(to('end', setX(1)), to('end', setX(2))) }
const counting = {
  s0: { always: { guard: xIs(12), target: 'end' }, ...later('s1', assign({ x: ({ context }) => context.x + 1 })) },
  s1: { always: 's0' },
}
const hasPicked = ({ context }: Seen) => context.x > 0

testTrapsEverywhere(
  { proofs: byProofs },
  {
    'a table has the steps that only send': {
      p: { s0: later('s1', tell('q1', 'c')), s1: { on: { a: 'bad' } } },
      q: { s0: { on: { c: { actions: reply({ type: 'a' }) } } } },
    },
    'a table has the inputs with a condition': {
      p: { s0: { on: { go: 'bad' } } },
      q: { s0: later('end') },
      model: { inputs: { p: [{ event: { type: 'go' }, max: 1, when: ({ q }: View) => q[0].matches('end') }] } },
    },
    'a table has each start of its node': [1, 2].map((x) => ({
      p: { s0: { entry: assign({ x: () => choose([1, 2]) }), ...badIf(xIs(x)) } },
    })),
    'a table has the messages of a Byzantine node': {
      p: { s0: { on: { a: 'bad' } } },
      q: { s0: {} },
      model: { faults: { byzantine: { nodes: ['q'], messages: [{ type: 'a' }] } } },
    },
    'a table has a crash after the restart of another node': {
      count: 2,
      p: { s0: { always: [{ guard: xIs(1), target: 'bad' }, to('end', setX(1))] } },
      model: { faults: { crash: { max: 2, maxDown: 1 } } },
      property: never(({ p }) => p.every((node) => node.matches('bad'))),
    },
    // The goal gets `maxDown` only after a guess with all three down, which is far from any real violation.
    'a goal keeps the ends at which exactly `maxDown` nodes are down': {
      count: 3,
      p: { s0: {} },
      q: counting,
      r: counting,
      model: { faults: { crash: { max: 'unbounded', maxDown: 1, nodes: ['p'] } } },
      property: never(({ p, q, r }) => {
        const down = p.filter(({ up }) => !up).length
        return down >= (q[0].matches('end') && r[0].matches('end') ? 1 : 3)
      }),
    },
    'a table keeps a local state that the bound admits after a step of another node': {
      p: { s0: later('s1'), s1: later('bad') },
      q: { s0: later('end') },
      model: { within: ({ p, q }: View) => p[0].matches('s0') || q[0].matches('end') },
    },

    'one node may use up a budget': {
      p: { s0: { on: { go: 's1' } }, s1: { on: { go: 'bad' } } },
      model: going(2),
    },
    'several nodes may use up a budget': {
      count: 3,
      p: { s0: { on: { go: 'bad' } }, bad: { on: { go: 'end' } } },
      model: going(3),
      property: never(({ p }) => p.every((node) => node.matches('bad'))),
    },

    'classes differ by the keys that are read': {
      p: picking,
      property: never(({ p }) => p[0].context.x === 2),
    },
    'classes differ if a predicate compares whole contexts': {
      p: picking,
      q: { s0: { entry: setX(2) } },
      property: never(({ p, q }) => p[0].context === q[0].context),
    },
    'a class fits the messages of each of its local states': inBothOrders(
      to('s1', tell('q1', 'a')),
      to('end'),
      (first, second) => ({ p: { s0: oneOf(first, second), s1: {} }, q: { s0: { on: { a: 'bad' } } } }),
    ),
    'a goal about three nodes can be reached in either of two ways': {
      p: picking,
      q: picking,
      r: picking,
      property: never(({ p: [p], q: [q], r: [r] }) => hasPicked(p) && [q, r].every(xIs(p.context.x))),
    },
    'a step property is violated by the step of one node among others': {
      p: picking,
      q: picking,
      property: noStep((before, after) => !hasPicked(before.p[0]) && after.p[0].context.x === 2),
    },
  },
)
