/** A trap for each condition of partial order, in both engines. */
import { assign } from 'xstate'
import { choose } from '../../../../protocols/model/index.js'
import { searchesOfAnyProtocol } from '../../engine/search/trapSearches.js'
import {
  badIf,
  bystander,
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
  sending,
  setX,
  tell,
  testTrapsEverywhere,
  to,
  type View,
  watching,
  withId,
  xIs,
} from '../../engine/search/traps.js'

const { 'partial order in the core': core, 'direct partial order': direct } = searchesOfAnyProtocol

const passing = { s0: later('s1'), s1: later('end') }

const stepping = (from: number) => ({ guard: xIs(from), target: 's0', reenter: true, actions: setX(from + 1) })
/** Only `x` changes, from 0 over 1 to 2. */
const counting = { s0: { ...oneOf([stepping(0), stepping(1)]), on: { a: { guard: xIs(1), target: 'end' } } } }

/** Ways to ask whether `x` is 1. */
const indirectReads: readonly ((node: Seen) => boolean)[] = [
  (node) => node.can({ type: 'a' }),
  ({ context }) => ({ ...context }).x === 1,
  ({ context }) => JSON.stringify(context).includes('1'),
  ({ context }) => structuredClone(context).x === 1,
  ({ context }) => Object.getOwnPropertyDescriptor(context, 'x')!.value === 1,
]

testTrapsEverywhere(
  { 'partial order in the core': core, 'direct partial order': direct },
  {
    'a loop of invisible steps postpones no other step forever': {
      p: { s0: later('s1'), s1: later('s0') },
      q: { s0: later('bad') },
    },
    'a deadlock that needs one order of deliveries is found': inBothOrders('a', 'b', (first, second) => ({
      p: { s0: { on: { [first]: 'end', [second]: 's1' } }, s1: later('s2'), s2: later('s1') },
      q: sending('p1', 'a', 'b'),
      property: ({ noDeadlock }) => noDeadlock(),
    })),

    'a step that a property sees is not taken alone': {
      p: passing,
      q: passing,
      property: never(({ p, q }) => p[0].matches('s1') && q[0].matches('s1')),
    },
    'a step that the bound sees is not taken alone': {
      p: passing,
      q: { s0: later('s1'), s1: later('bad') },
      model: { within: ({ p, q }: View) => p[0].matches('s0') || !q[0].matches('s0') },
    },
    'a step that a property sees only later is postponed after all': {
      p: { s0: later('end') },
      q: { s0: later('end') },
      property: never(({ p, q }) => q[0].matches('end') && p[0].matches('s0')),
    },
    'a step that the bound sees only later is postponed after all': {
      p: { s0: later('end') },
      q: { s0: later('s1'), s1: later('bad') },
      model: { within: ({ p, q }: View) => !q[0].matches('s1') || p[0].matches('s0') },
    },
    'a property sees a step however it reads the context': indirectReads.map((read) => ({
      p: counting,
      q: counting,
      property: never(({ p, q }) => read(p[0]) && read(q[0])),
    })),
    'a property that counts the messages sees a delivery': {
      p: { s0: {} },
      q: { s0: later('end', tell('p1', 'a')) },
      r: { s0: later('end', tell('p1', 'b')) },
      property: never(({ messages }) => messages.length === 2),
    },
    'a property that compares whole contexts sees each change': {
      p: { s0: { entry: setX(2), ...later('s1', setX(1)) }, s1: later('end', setX(3)) },
      q: { s0: later('s1', setX(1)), s1: later('end', setX(4)) },
      property: never(({ p, q }) => p[0].context === q[0].context),
      mayRefuse: true,
    },
    'a step property sees the order of steps': inBothOrders<'p' | 'q'>('p', 'q', (first, second) => ({
      p: { s0: later('end') },
      q: { s0: later('end') },
      property: noStep((_, after) => after[first][0].matches('end') && after[second][0].matches('s0')),
      mayRefuse: true,
    })),
    'a monitor sees the order of steps': inBothOrders('e', 'f', (first, second) => ({
      p: { s0: later('end', emits('e')) },
      q: { s0: later('end', emits('f')) },
      property: watching({ s0: { on: { [first]: 'bad', [second]: 'end' } } }),
    })),

    'deliveries do not commute if they end in different states': inBothOrders('a', 'b', (first, second) => ({
      p: { s0: { on: { [first]: 's1', [second]: 'end' } }, s1: later('bad') },
      q: sending('p1', 'a', 'b'),
    })),
    'deliveries do not commute if they send different messages': inBothOrders('a', 'b', (first, second) => ({
      p: { s0: { on: { [first]: to('end', tell('r1', 'c')), [second]: to('end', tell('r1', 'd')) } } },
      q: sending('p1', 'a', 'b'),
      r: { s0: { on: { c: 'bad' } } },
    })),
    'under fifo, deliveries do not commute if they send in another order': inBothOrders('c', 'd', (first, second) => ({
      p: { s0: { on: { a: { actions: tell('r1', 'c') }, b: { actions: tell('r1', 'd') } } } },
      q: sending('p1', 'a'),
      r: { s0: { ...sending('p1', 'b').s0, on: { [first]: 'bad', [second]: 'end' } } },
      model: fifo,
    })),
    'deliveries do not commute if one changes what the other emits': {
      p: { s0: { on: { a: 's1', b: { actions: emits('e') } } }, s1: { on: { b: { actions: emits('f') } } } },
      q: sending('p1', 'a', 'b'),
      property: watching({ s0: { on: { e: 'bad' } } }),
    },
    'a crash does not commute with a timer': {
      p: { s0: later('s1', setX(1)), s1: later('end', setX(2)) },
      model: { faults: { crash: { max: 1, restart: false, losesMessages: false } } },
      property: never(({ p }) => !p[0].up && p[0].context.x === 1),
    },
    'inputs that share a budget depend on each other': ['p1', 'p2'].map((id) => ({
      count: 2,
      context: withId,
      p: { s0: { on: { go: 's1' } }, s1: badIf(hasId(id)) },
      model: going(1),
    })),
    'a step depends on a message that is not sent yet': {
      p: { s0: { ...later('end'), on: { a: 'bad' } } },
      q: { s0: later('s1'), s1: later('end', tell('p1', 'a')) },
    },
    'a step depends on a message that is only sent after a crash': {
      p: { s0: { ...later('end'), on: { a: 'bad' } } },
      q: { s0: { always: [{ guard: xIs(1), ...to('end', tell('p1', 'a')) }, to('s1', setX(1))] }, s1: {} },
      model: { faults: { crash: { max: 1, nodes: ['q'], losesMessages: false } } },
    },
    'under fifo, a step depends on a link that is not used yet': {
      p: { s0: { ...later('end'), on: { a: 'bad' } } },
      q: { s0: later('end', tell('p1', 'a')) },
      model: fifo,
      property: never(({ p, q }) => q[0].matches('end') && p[0].matches('bad')),
    },

    'an ample set has the duplicate of its message': {
      p: { s0: { on: { a: 's1' } }, s1: { on: { a: 'bad' } } },
      q: sending('p1', 'a'),
      model: { network: { duplication: { max: 1 } } },
      ...bystander,
    },
    'a loss that another message may need is not taken alone': {
      p: { s0: { on: { a: 'end' } } },
      q: { s0: { entry: [tell('p1', 'a'), tell('r1', 'b'), tell('r1', 'c')] } },
      r: { s0: { on: { b: 'end', c: 'bad' } } },
      model: { network: { order: 'fifo', loss: { max: 1 } } },
      property: never(({ p, r }) => p[0].matches('s0') && r[0].matches('bad')),
    },
    'an ample set loses no outcome of a choice': [1, 2].map((x) => ({
      p: { s0: later('s1', assign({ x: () => choose([1, 2]) })), s1: badIf(xIs(x)) },
      ...bystander,
    })),
    'an ample set for a spent budget does not serve while some is left': {
      p: { s0: { ...later('s2'), on: { go: 's1' } }, s2: later('s1'), s1: { ...later('end'), on: { go: 'bad' } } },
      model: going(1),
      ...bystander,
    },
  },
)
