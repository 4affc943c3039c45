/** Protocols for the conditions of macro steps that random ones seldom need. Each loses a value without its condition. */
import { assign, createMachine, emit } from 'xstate'
import { broadcast, type Protocol, protocol, reply, send } from '../../../../protocols/model/index.js'
import type { Comparison } from './macroSearches.js'
import { lastEmitted } from './macroTables.js'

interface Seen {
  readonly up: boolean
  readonly context: Record<string, unknown>
  matches(state: string): boolean
}
type View = Record<string, readonly Seen[]>

const machineOf = (states: object) =>
  createMachine({ context: { x: 0, y: 0 }, initial: 's0', states: { ...states, bad: {}, end: {} } } as never)
const later = (target: string, ...actions: unknown[]) => ({ after: { 10: { target, actions } } })
const valuesIn = ({ p, q }: View) => String([p!, q!].map((all) => all.some((node) => node.matches('bad'))))

/** The roles are `p` and `q`, and the invariant reads whether a node of each is in the state `bad`. */
function trap(p: object, q: object, more: object = {}, own: Partial<Comparison> = {}): Comparison {
  const { symmetry = [] } = own
  const declared = protocol({
    name: 'Trap',
    nodes: { p: { machine: machineOf(p), count: 1 + symmetry.length, durable: ['x'] }, q: { machine: machineOf(q) } },
    properties: ({ always, monitor }: Record<string, (argument: unknown) => unknown>) => ({
      reads: always!((view: View) => valuesIn(view) !== ''),
      emitted: monitor!(lastEmitted(undefined)),
    }),
    ...more,
  } as never) as unknown as Protocol
  return { protocol: declared, symmetry, valuesIn, patience: 20, ...own }
}

const withProperty = (comparison: Comparison, kind: string, predicate: unknown): Comparison => ({
  ...comparison,
  protocol: {
    ...comparison.protocol,
    properties: { ...comparison.protocol.properties, own: { kind, predicate } },
  } as never,
})

const [e, f] = ['e', 'f'].map((type) => emit({ type }))
const idle = { s0: {} }
const once = { inputs: { p: [{ event: { type: 'go' }, max: 1 }] } }
const symmetric = { symmetry: ['p'], patience: 0 }
/** A single walk is unlikely to go to the target. */
const seldom = (target: string) => ({
  after: Object.fromEntries(Array.from({ length: 20 }, (_, at) => [1 + at, at === 0 ? target : 'end'])),
})
const sendsLater = { s0: { on: { go: 's1' } }, s1: seldom('s2'), s2: later('end', send('q1', { type: 'a' })) }
const isFrom =
  (id: string) =>
  ({ event }: { event: { from: string } }) =>
    event.from === id

export const traps: Record<string, Comparison> = {
  'only a lazy step covers a macro step': trap(
    {
      s0: { after: { 10: { target: 's2', actions: e }, 20: 's1' } },
      s1: later('s3', e),
      s2: later('s3', f),
      s3: later('end', e),
    },
    idle,
  ),
  'an input with a condition is not lazy': trap({ s0: { on: { go: 's1' } }, s1: later('bad') }, idle, {
    inputs: { p: [{ event: { type: 'go' }, max: 'unbounded', when: ({ q }: View) => q![0]!.matches('bad') }] },
  }),
  'under fifo, a node that waits can ignore a message to get at the next': trap(
    { s0: later('s1', send('q1', { type: 'c' })), s1: later('s2'), s2: { on: { a: 'end', b: 'bad' } } },
    { s0: { on: { c: { actions: [reply({ type: 'a' }), reply({ type: 'b' })] } } } },
    { network: { order: 'fifo' } },
  ),
  'under fifo, so it can with messages that it has not asked for': trap(
    { s0: later('s1', send('q1', { type: 'c' })), s1: later('s2'), s2: { on: { a: 'end', b: 'bad' } } },
    { s0: { on: { c: 's1' } }, s1: later('end', send('p1', { type: 'a' }), send('p1', { type: 'b' })) },
    { network: { order: 'fifo' } },
  ),
  'under fifo, a message does not wait behind that of another sender': trap(idle, idle, {
    network: { order: 'fifo' },
    nodes: {
      p: {
        machine: machineOf({
          s0: later('s1', send('q1', { type: 'c' }), send('r1', { type: 'c' })),
          s1: { on: { d: 'end', a: 'bad' } },
        }),
      },
      q: { machine: machineOf({ s0: { on: { c: 's1' } }, s1: later('end', e, send('p1', { type: 'a' })) }) },
      r: { machine: machineOf({ s0: { on: { c: { actions: reply({ type: 'd' }) } } } }) },
    },
  }),
  'without fifo, it does not wait behind another one of its sender': trap(
    { s0: later('s1', send('q1', { type: 'c' })), s1: { on: { d: 'end', a: 'bad' } } },
    { s0: { on: { c: { target: 's1', actions: reply({ type: 'd' }) } } }, s1: later('end', send('p1', { type: 'a' })) },
  ),
  'a message that the walks have not met makes a step not eager': trap(
    { s0: later('s1', send('q1', { type: 'c' })), s1: { ...later('end'), on: { a: 'bad' } } },
    {
      s0: { on: { c: 's1' } },
      s1: seldom('s2'),
      s2: later('end', send('p1', { type: 'a' })),
    },
    {},
    { patience: 0 },
  ),
  'with maxDown, a node may crash as soon as another is back': trap(
    {
      s0: {
        always: { guard: ({ context }: Seen) => context.x === 1, target: 'bad' },
        on: { go: { target: 's1', actions: assign({ x: 1 }) } },
      },
      s1: later('end', assign({ x: 2 })),
    },
    idle,
    {
      inputs: { p: [{ event: { type: 'go' }, max: 1, when: ({ q }: View) => !q![0]!.up }] },
      faults: { crash: { max: 2, maxDown: 1 } },
    },
  ),
  'a step property reads more in a step that changes something': withProperty(
    trap({ s0: later('end', assign({ x: 1 })) }, { s0: later('end', assign({ y: 1 })) }),
    'step',
    (before: View, after: View) => before.p![0]!.context.x === after.p![0]!.context.x || before.q![0]!.context.y === 0,
  ),
  'the steps of a node are known, although it is renamed after each': withProperty(
    trap(
      {
        s0: { on: { go: 's1' } },
        ...Object.fromEntries(Array.from({ length: 20 }, (_, at) => [`s${at + 1}`, later(`s${at + 2}`, e)])),
        s21: { ...seldom('end'), on: { b: 'bad' } },
      },
      { s0: { entry: broadcast({ type: 'b' }, { to: 'p' }) } },
      // Under a bound, no local state is expanded before it is renamed.
      { ...once, within: () => true },
      symmetric,
    ),
    'always',
    // The late read makes a second round necessary.
    ({ p }: View) => p!.every((node) => !node.matches('bad') || node.context.y === 0),
  ),
  ...Object.fromEntries(
    ['p1', 'p2'].flatMap((id, index) => [
      [
        `a machine treats ${id} differently`,
        trap(sendsLater, { s0: { on: { a: [{ guard: isFrom(id), target: 'bad' }, 'end'] } } }, once, symmetric),
      ],
      [
        `a machine ignores all but ${id}`,
        trap(sendsLater, { s0: { on: { a: { guard: isFrom(id), target: 'bad' } } } }, once, symmetric),
      ],
      [
        `a property reads more of ${id}`,
        withProperty(
          trap(
            { s0: { on: { go: 's1' } }, s1: { after: { 10: 's2', 20: 'end' } }, s2: { entry: assign({ y: 1 }) } },
            idle,
            once,
            symmetric,
          ),
          'always',
          ({ p }: View) => p![index]!.matches('s0') || p![index]!.context.y === 0,
        ),
      ],
    ]),
  ),
}
