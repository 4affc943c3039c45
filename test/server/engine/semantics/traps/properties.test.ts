/** Traps for what properties read and remember, and for bounds and limits. */
import { assign, createMachine, emit } from 'xstate'
import { choose, oneOf, partiallySynchronous, send } from '../../../../../protocols/model/index.js'
import {
  type Actions,
  type Claim,
  type Condition,
  events,
  hears,
  isIn,
  node,
  recorder,
  sender,
  trap,
} from '../../../../trap.js'

/** The nodes never change, so that all states differ only in their messages. */
const ignoring = { a: sender('x', 'y'), b: node() }

trap('a predicate that counts messages is judged in each state', {
  nodes: ignoring,
  possible: ({ messages }) => messages.length === 0,
})

trap('a predicate that looks at messages is judged in each state', {
  nodes: ignoring,
  possible: ({ messages }) => messages.every(({ message }) => message.type === 'y'),
})

trap('a predicate may list the keys of the messages', {
  nodes: ignoring,
  possible: ({ messages }) => Object.keys(messages).length === 1,
})

trap('a step property that counts messages is judged on each step', {
  nodes: ignoring,
  violated: ({ step }) => step((before) => before.messages.length === 2),
})

const chooser = node({ context: { n: 0 }, on: { go: { actions: assign({ n: () => choose(0, 1) }) } } })

trap('a step property is judged on each outcome of a choice', {
  nodes: { a: chooser },
  inputs: { a: events(1, 'go') },
  violated: ({ step }) => step((_before, { a: [a] }) => a.context.n === 0),
})

trap('a step property is judged on each input', {
  nodes: { b: recorder() },
  inputs: { b: events(1, 'x', 'y') },
  violated: ({ step }) => step((_before, after) => !hears('y')(after)),
})

trap('a step property is judged on a step back to a known state', {
  nodes: { a: node({ initial: 'on', states: { on: { on: { go: 'off' } }, off: { on: { go: 'on' } } } }) },
  inputs: { a: events('unbounded', 'go') },
  violated: ({ step }) => step((before) => isIn('on')(before)),
})

trap('`can` is true if one outcome of a guard takes the event', {
  nodes: {
    a: node({
      initial: 'idle',
      states: { idle: { on: { go: { guard: () => choose(false, true), target: 'done' } } }, done: {} },
    }),
  },
  possible: ({ a: [a] }) => a.can({ type: 'go' }),
})

const waiting = node({ initial: 'idle', states: { idle: { on: { go: 'done' } }, done: {} } })
const goes = (when: Condition) => ({ c: [{ event: { type: 'go' }, max: 1, when }] })
const hasGone: Condition = ({ c: [c] }) => c.matches('done')

trap('the condition of an input is asked again when a node that it reads has changed', {
  nodes: { a: { ...waiting, count: 2 }, c: waiting },
  inputs: { a: events(2, 'go'), ...goes(({ a }) => a[0].matches('done') && a[1].matches('done')) },
  possible: hasGone,
})

trap('the condition of an input is asked again when there are fewer messages', {
  nodes: { ...ignoring, c: waiting },
  inputs: goes(({ messages }) => messages.length === 0),
  possible: hasGone,
})

trap('the condition of an input is asked again when there are other messages', {
  nodes: { ...ignoring, c: waiting },
  inputs: goes(({ messages }) => messages.length === 1 && messages[0].message.type === 'x'),
  possible: hasGone,
})

trap('the condition of an input is asked again when the network is stable', {
  nodes: { c: waiting },
  timing: partiallySynchronous({ delta: 10 }),
  inputs: goes(({ stabilised }) => stabilised),
  possible: hasGone,
})

trap('a bound that looks at messages is asked about each of them', {
  nodes: ignoring,
  within: ({ messages }) => messages.length === 0 || messages.some(({ message }) => message.type === 'x'),
  possible: ({ messages }) => messages.length === 0,
})

const oneByOne = node({
  initial: 'first',
  states: {
    first: { entry: send('b1', { type: 'x' }), on: { go: 'second' } },
    second: { entry: send('b1', { type: 'y' }) },
  },
})

trap('a bound on the number of messages excuses no violation', {
  nodes: { a: oneByOne, b: recorder() },
  inputs: { a: events(1, 'go') },
  within: ({ messages }) => messages.length <= 1,
  possible: hears('yx'),
})

trap('a bound that looks at messages keeps a counterexample inside', {
  nodes: { a: oneByOne, b: recorder() },
  inputs: { a: events(1, 'go') },
  within: ({ messages }) => messages.length <= 1 || messages[0].to !== 'b1',
  impossible: hears('yx'),
})

const long = { nodes: { b: recorder() }, inputs: { b: events('unbounded', 'x') } }
const neverFull: Claim = ({ always }) => always((state) => !hears('xxxx')(state))

trap('a limit on states leaves an invariant unknown', { ...long, options: { states: 3 }, unknown: neverFull })

trap('a limit on depth leaves an invariant unknown', {
  ...long,
  options: { depth: 3, order: 'breadth-first' },
  unknown: neverFull,
})

trap('a limit on messages in flight leaves an invariant unknown', {
  nodes: { a: oneByOne, b: recorder() },
  inputs: { a: events(1, 'go') },
  options: { inFlight: 1 },
  unknown: ({ always }) => always((state) => !hears('yx')(state)),
})

const emitting = (...types: string[]): Actions => types.map((type) => emit({ type }))
const alarm = createMachine({
  initial: 'calm',
  states: { calm: { on: { bad: 'alarmed' } }, alarmed: { tags: 'violation', on: { good: 'calm' } } },
})
const staysCalm: Claim = ({ monitor }) => monitor(alarm)

trap('a monitor stays violated, also within the first step', {
  nodes: { a: node({ entry: emitting('bad', 'good') }) },
  violated: staysCalm,
})

trap('each monitor sees a step that only emits', {
  nodes: { a: sender('x'), b: node({ on: { x: { actions: emitting('bad') } } }) },
  network: { unhandled: 'keep' },
  holds: ({ monitor }) =>
    monitor(
      createMachine({
        initial: 'calm',
        states: { calm: { on: { worse: 'alarmed' } }, alarmed: { tags: 'violation' } },
      }),
    ),
  violated: staysCalm,
})

trap('a monitor tells equal observations of two nodes apart', {
  nodes: { a: node({ on: { go: { actions: emitting('seen') } } }, { count: 2 }) },
  inputs: { a: events(1, 'go') },
  violated: ({ monitor }) =>
    monitor(
      createMachine({
        initial: 'calm',
        states: {
          calm: { on: { seen: { guard: ({ event }) => event.from === 'a2', target: 'alarmed' } } },
          alarmed: { tags: 'violation' },
        },
      }),
    ),
})

trap('a message carries what has happened before it', {
  nodes: {
    a: node({ entry: [emit({ type: 'first' }), send('b1', { type: 'x' })] }),
    b: node({ on: { x: { actions: emitting('second') } } }),
  },
  violated: ({ causally }) => causally((earlier) => earlier.type !== 'first'),
})

const lamp = createMachine({ initial: 'off', states: { off: { on: { press: 'on' } }, on: {} } })
const refining =
  (isOn: (count: number) => boolean): Claim =>
  ({ refines }) =>
    refines(lamp, {
      events: [{ type: 'press' }],
      map: ({ messages }) => ({ value: isOn(messages.length) ? ('on' as const) : ('off' as const) }),
    })

trap('a refinement starts and moves as its abstract machine does', {
  nodes: ignoring,
  holds: refining((count) => count < 2),
  violated: [refining(() => true), refining((count) => count === 1)],
})

trap('a goal beyond the bound is unknown, and so is the whole check', {
  ...long,
  within: (state) => !hears('xx')(state),
  holds: ({ reachable }) => reachable(hears('x')),
  unknown: ({ reachable }) => reachable(hears('xxx')),
})

trap('a state at the limit on depth may be stuck', {
  nodes: { a: sender('x'), b: recorder() },
  options: { depth: 2, order: 'breadth-first' },
  violated: ({ noDeadlock }) => noDeadlock(),
})

const given = node({ context: ({ input }) => ({ n: input }) }, { input: () => oneOf(0, 1, 2) })

trap('an initial state is judged although an earlier one is outside the bound', {
  nodes: { a: given },
  within: ({ a: [a] }) => a.context.n !== 1,
  possible: ({ a: [a] }) => a.context.n === 2,
})

trap('a conditional invariant has to hold where its condition does', {
  nodes: { a: given },
  violated: ({ always }) =>
    always(
      ({ a: [a] }) => a.context.n === 2,
      ({ a: [a] }) => a.context.n < 2,
    ),
})
