/** A trap for each condition of message sets. */
import { reply } from '../../../../protocols/model/index.js'
import { bySets } from '../../engine/search/trapSearches.js'
import {
  emits,
  inBothOrders,
  later,
  never,
  noStep,
  oneOf,
  sending,
  tell,
  testTrapsEverywhere,
  to,
  type View,
  watching,
} from '../../engine/search/traps.js'

const [a, b, c] = ['a', 'b', 'c'].map((type) => tell('p1', type))
const replying = (request: string, type: string) => ({ on: { [request]: { actions: reply({ type }) } } })
const repeating = (action: unknown) => ({ target: 's0', reenter: true, actions: action })
const needsTwoCopies = { s0: { on: { c: 's1' } }, s1: { on: { a: 's2' } }, s2: { on: { a: 'bad' } } }
const leavingUnless = (within: (view: View) => boolean) => ({
  p: { s0: later('s1', tell('q1', 'a')), s1: later('bad') },
  q: { s0: {} },
  model: { within },
  mayRefuse: true,
})

testTrapsEverywhere(
  { 'message sets': bySets(), 'message sets that count': bySets({}, ['a', 'b', 'c']) },
  {
    'sets with different live messages are both kept': inBothOrders(a, b, (first, second) => ({
      p: { s0: { on: { a: 'bad', b: 'end' } } },
      q: { s0: oneOf(to('end', first), to('end', second)) },
    })),
    'a message is live if it matters after later steps': inBothOrders([c], [c, a], (first, second) => ({
      p: { s0: { on: { c: 's1' } }, s1: later('s2'), s2: { on: { a: 'bad' } } },
      q: { s0: oneOf(to('end', ...first), to('end', ...second)) },
    })),
    'a message is live if its later reply matters': inBothOrders([c], [c, a], (first, second) => ({
      p: { s0: { on: { c: 's1' } }, s1: replying('a', 'd') },
      q: { s0: oneOf(to('s1', ...first), to('s1', ...second)), s1: { on: { d: 'bad' } } },
    })),
    'a message is live if the reply to its later reply matters': inBothOrders([c], [c, a], (first, second) => ({
      p: { s0: { on: { c: 's1' } }, s1: { on: { ...replying('a', 'd').on, e: 'bad' } } },
      q: { s0: oneOf(to('s1', ...first), to('s1', ...second)), s1: replying('d', 'e') },
    })),

    'a new message gets its reply': {
      p: { s0: replying('a', 'd') },
      q: { s0: later('s1', a), s1: { on: { d: 'bad' } } },
    },
    'an old message gets another reply after a step': {
      p: { s0: { ...later('s1'), ...replying('a', 'e') }, s1: replying('a', 'd') },
      q: { s0: { entry: a, on: { d: 'bad' } } },
    },
    'a timer that only sends is taken': {
      p: { s0: { on: { a: 'bad' } } },
      q: { s0: oneOf(repeating(a)) },
    },
    'a delivery that only emits is a step': {
      p: { s0: { on: { a: { actions: emits('e') } } } },
      q: sending('p1', 'a'),
      property: watching({ s0: { on: { e: 'bad' } } }),
    },

    'a message that is sent twice can be delivered twice': {
      p: needsTwoCopies,
      q: { s0: later('s1', a), s1: later('end', a, c) },
    },
    'a message that a timer has repeated can be delivered twice': {
      p: needsTwoCopies,
      q: { s0: oneOf(repeating(a), to('end', c)) },
    },
    'a counted message is live although it is sent again': inBothOrders([], [a], (first, second) => ({
      p: needsTwoCopies,
      q: { s0: oneOf(to('s1', ...first), to('s1', ...second)), s1: later('end', a, c) },
    })),

    'a step property is violated by a delivery that changes no node': {
      p: { s0: {} },
      q: { s0: later('end', a) },
      property: noStep(({ q }) => q[0].matches('end')),
    },
    'a step property is violated by such a delivery in the initial state': {
      p: { s0: {} },
      q: sending('p1', 'a'),
      property: noStep(({ p }) => p[0].matches('s0')),
    },
    'sets do not show the messages to a property': {
      p: { s0: {} },
      q: { s0: later('end', a) },
      property: never(({ messages }) => messages.length > 0),
      mayRefuse: true,
    },
    'sets do not show the action to a step property': {
      p: { s0: later('end') },
      property: noStep((_before, _after, { type }) => type === 'timer'),
      mayRefuse: true,
    },
    'sets do not show the messages to the condition of an input': {
      p: { s0: { on: { go: 'bad' } } },
      q: { s0: later('end', a) },
      model: { inputs: { p: [{ event: { type: 'go' }, max: 1, when: ({ messages }: View) => messages.length > 0 }] } },
      mayRefuse: true,
    },
    'a bound admits a configuration only with messages': [
      leavingUnless(({ p, messages }) => p[0].matches('s0') || messages.length >= 1),
      leavingUnless(({ p, messages }) => p[0].matches('s0') || 0 < messages.length),
      leavingUnless(({ p, messages }) => p[0].matches('s0') || messages.some(Boolean)),
      leavingUnless(({ p, messages }) => p[0].matches('s0') || !messages.every(({ message }) => message.type === 'b')),
      leavingUnless((view) => view.messages.length <= 5 && (view.p[0].matches('s0') || view.messages.length === 1)),
    ],
  },
)
