/** A trap for each condition of symmetry, in each search that uses it. */
import { assign } from 'xstate'
import { anyNode, broadcast, choose } from '../../../../protocols/model/index.js'
import { bySets, inMacroSteps, reducedBy } from '../../engine/search/trapSearches.js'
import {
  badIf,
  emits,
  fifo,
  going,
  hasId,
  inBothOrders,
  later,
  never,
  noStep,
  oneOf,
  type Seen,
  setX,
  type Trap,
  tell,
  testTraps,
  to,
  type View,
  watching,
  withId,
  xIs,
} from '../../engine/search/traps.js'

const searches = {
  'symmetry in the core': reducedBy({ symmetry: true }, 'core'),
  'direct symmetry': reducedBy({ symmetry: true }, 'direct'),
  'symmetry and partial order': reducedBy({ symmetry: true, partialOrder: true }, 'core'),
  'symmetric macro steps': inMacroSteps(['p']),
  'symmetric message sets': bySets({ symmetry: true }),
}

/**
 * One of three nodes gets `go`, and enters `s1`. The violation needs that to be a certain one. The representative has
 * the first or the last node in `s1`, or neither, so each of the two gets a trap.
 */
const naming = (trapOf: (id: string, index: number) => Trap): Trap[] =>
  [2, 0].map((index) => {
    const { p, model, ...rest } = trapOf(`p${index + 1}`, index)
    const chosen = { s0: { on: { go: 's1' } }, s1: {}, ...p }
    return { count: 3, context: withId, p: chosen, model: { ...going(1), ...model }, mayRefuse: true, ...rest }
  })

const isFrom =
  (id: string) =>
  ({ event }: { event: { from: string } }) =>
    event.from === id

/** A timer that leads to `end` in all nodes, but has other actions in one of them. */
const differing = (id: string, own: unknown[], usual: unknown[]) =>
  oneOf([{ guard: hasId(id), ...to('end', ...own) }, to('end', ...usual)])

const ids = ['p1', 'p2', 'p3']
const pickOther = assign({ y: ({ context }) => choose(ids.filter((id) => id !== context.id)) })
const pickAny = assign({ y: () => choose(ids) })
const hasEnded = (node: Seen) => node.matches('end')
type Given = { readonly node: { readonly id: string }; readonly event: { readonly to: string } }
const poke = { event: { type: 'poke' }, max: 1 }

testTraps(searches, {
  'a timer treats one node differently': naming((id) => ({
    p: { s1: badIf(hasId(id)) },
  })),
  'a delivery treats one sender differently': naming((id) => ({
    p: { s1: later('end', tell('q1', 'a')) },
    q: { s0: { on: { a: [{ guard: isFrom(id), target: 'bad' }, to('end')] } } },
  })),
  'a node ignores all senders but one': naming((id) => ({
    p: { s1: later('end', tell('q1', 'a')) },
    q: { s0: { on: { a: { guard: isFrom(id), target: 'bad' } } } },
  })),
  'only one node takes an input': naming((id) => ({
    p: { s1: { on: { poke: { guard: hasId(id), target: 'bad' } } } },
    model: { inputs: { p: [...going(1).inputs.p, poke] } },
  })),
  'a restart treats one node differently': naming((id) => ({
    p: {
      s0: {
        always: { guard: (node: Seen) => xIs(1)(node) && hasId(id)(node), target: 'bad' },
        on: { go: to('s1', setX(1)) },
      },
    },
    model: { faults: { crash: { max: 1 } } },
  })),
  'one node sends something else': naming((id) => ({
    p: { s1: differing(id, [tell('q1', 'a')], [tell('q1', 'b')]) },
    q: { s0: { on: { a: 'bad' } } },
  })),
  'under fifo, one node sends in another order': naming((id) => ({
    p: { s1: differing(id, [tell('q1', 'a'), tell('q1', 'b')], [tell('q1', 'b'), tell('q1', 'a')]) },
    q: { s0: { on: { a: 'bad', b: 'end' } } },
    model: fifo,
  })),
  'one node emits something else': naming((id) => ({
    p: { s1: differing(id, [emits('e')], [emits('f')]) },
    property: watching({ s0: { on: { e: 'bad' } } }),
  })),
  'a step that knows no node sends to a fixed one': naming((id) => ({
    p: { s0: { on: { go: to('s1', tell('q1', 'c')) } }, s1: { on: { a: 'bad' } } },
    q: { s0: { on: { c: to('end', tell('r1', 'd')) } } },
    r: { s0: { on: { d: to('end', tell(id, 'a')) } } },
  })),
  'an invariant names a node': naming((_, index) => ({
    property: never(({ p }) => p[index].matches('s1')),
  })),
  'an invariant counts the messages before it looks for a sender': naming((id) => ({
    p: { s1: { entry: tell('q1', 'a') } },
    q: { s0: {} },
    property: never(({ messages }) => messages.length === 1 && messages[0].from === id),
  })),
  'an invariant reads the nodes before it looks for a sender': naming((id) => ({
    p: { s1: later('end', tell('q1', 'a')) },
    q: { s0: {} },
    property: never((view) => view.p.some(hasEnded) && view.messages.some(({ from }) => from === id)),
  })),
  'an invariant names a node only after another role has moved': naming((_, index) => ({
    q: { s0: later('end') },
    property: never(({ p, q }) => hasEnded(q[0]) && p[index].matches('s1')),
  })),
  'a step property names a node': naming((_, index) => ({
    p: { s1: later('end') },
    property: noStep((before, after) => before.p[index].matches('s1') && after.p[index].matches('end')),
  })),
  'the bound names a node': naming((_, index) => ({
    p: { s1: later('s2'), s2: later('bad') },
    model: { within: ({ p }: View) => p.every((node, at) => at === index || !node.matches('s2')) },
  })),
  'the condition of an input names a node': naming((_, index) => ({
    q: { s0: { on: { poke: 'bad' } } },
    model: { inputs: { ...going(1).inputs, q: [{ ...poke, when: ({ p }: View) => p[index].matches('s1') }] } },
  })),
  'the condition of an input names its receiver': naming((id) => ({
    p: { s1: { on: { poke: 'bad' } } },
    model: { inputs: { p: [...going(1).inputs.p, { ...poke, when: (_: View, { node }: Given) => node.id === id }] } },
  })),
  'the condition of an input names the node in its payload': naming((id) => ({
    q: { s0: { on: { poke: 'bad' } } },
    model: {
      inputs: {
        ...going(1).inputs,
        q: [
          {
            event: { type: 'poke', to: anyNode('p') },
            max: 1,
            when: ({ p }: View, { event }: Given) =>
              event.to === id && p.some((node) => Object(node).id === event.to && node.matches('s1')),
          },
        ],
      },
    },
  })),
  'a monitor names a node that emits on a timer': naming((id) => ({
    p: { s1: later('end', emits('e')) },
    property: watching({ s0: { on: { e: { guard: isFrom(id), target: 'bad' } } } }),
  })),
  'a monitor names a node that emits on a delivery': naming((id) => ({
    p: { s0: { on: { go: to('s1', tell('q1', 'c')) } }, s1: { on: { a: to('end', emits('e')) } } },
    q: { s0: { on: { c: to('end', broadcast({ type: 'a' }, { to: 'p' } as never)) } } },
    property: watching({ s0: { on: { e: { guard: isFrom(id), target: 'bad' } } } }),
  })),
  'only one node may crash': naming((id) => ({
    p: { s0: { always: { guard: xIs(1), target: 'bad' }, on: { go: to('s1', setX(1)) } } },
    model: { faults: { crash: { max: 1, nodes: [id] } } },
  })),
  'only one node has a link': naming((id) => ({
    p: { s1: later('end', broadcast({ type: 'a' }, { to: 'q' } as never)) },
    q: { s0: { on: { a: 'bad' } } },
    model: { network: { links: [{ from: id, to: 'q1' }] } },
  })),

  'orbits differ by the budgets that are left': {
    count: 2,
    p: { s0: { ...later('s2'), on: { go: 's1' } }, s2: later('s1'), s1: { on: { go: 'bad' } } },
    model: going(1),
  },
  'orbits differ by the state of a monitor': {
    count: 2,
    p: { s0: oneOf('end', to('end', emits('e'))) },
    property: watching({ s0: { on: { e: 'bad' } } }),
  },
  'orbits differ by the messages in flight': inBothOrders('a', 'b', (first, second) => ({
    count: 2,
    p: { s0: {} },
    q: { s0: oneOf(to('end', tell('r1', first)), to('end', tell('r1', second))) },
    r: { s0: { on: { a: 'bad' } } },
  })),
  'orbits differ by which nodes know each other': [2, 3].map((known) => ({
    count: 3,
    context: withId,
    p: { s0: later('end', pickOther) },
    property: never(({ p }) => p.every(hasEnded) && new Set(p.map(({ context }) => context.y)).size === known),
  })),
  'orbits differ by the node that another role knows': [true, false].map((isKnown) => ({
    count: 3,
    context: withId,
    p: { s0: { on: { go: 'end' } } },
    q: { s0: later('end', pickAny) },
    model: going(1),
    property: never(
      ({ p, q: [q] }) => hasEnded(q) && p.some((node) => hasEnded(node) && hasId(`${q.context.y}`)(node) === isKnown),
    ),
  })),
  'of the messages from interchangeable peers, one is delivered': {
    count: 3,
    p: { s0: { entry: broadcast({ type: 'a' }), on: { a: 'bad' } } },
    context: ({ input }: { input: { peers: string[] } }) => ({ peers: input.peers, x: 0 }),
  },
})
