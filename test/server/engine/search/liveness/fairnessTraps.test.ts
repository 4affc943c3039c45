/** Traps for fairness, and for the paths that each kind of liveness property forbids. */
import { assign, createMachine, emit, fromCallback, fromPromise, raise } from 'xstate'
import { choose, type Fairness, oneOf, send, synchronous } from '../../../../../protocols/model/index.js'
import {
  type Claim,
  type Condition,
  events,
  graph,
  hears,
  isIn,
  node,
  recorder,
  sender,
  trap,
} from '../../../../trap.js'

const b = recorder()
const becomes =
  (goal: Condition, fairness?: Fairness): Claim =>
  ({ eventually }) =>
    eventually(goal, { fairness })
const ends = (fairness?: Fairness): Claim => becomes(isIn('done'), fairness)

trap('only strong fairness takes a way out that comes and goes', {
  ...graph({ first: { turn: 'second', leave: 'done' }, second: { turn: 'first' }, done: {} }),
  holds: ends({ inputs: 'strong' }),
  violated: ends({ inputs: 'weak' }),
})

trap('weak fairness takes a way out that stays, if it is declared for it', {
  ...graph({ first: { turn: 'second', leave: 'done' }, second: { turn: 'first', leave: 'done' }, done: {} }),
  holds: ends({ inputs: 'weak' }),
  violated: [ends(), ends({ inputs: { turn: 'weak', leave: 'none' } })],
})

trap('a loop of three states is fair', {
  ...graph({ first: { turn: 'second', leave: 'done' }, second: { turn: 'third' }, third: { turn: 'first' }, done: {} }),
  violated: ends({ inputs: 'weak' }),
})

const withDetour = graph({
  first: { turn: 'second' },
  second: { turn: 'first', stray: 'third' },
  third: { turn: 'first', leave: 'done' },
  done: {},
})

trap('a loop may avoid the states that owe a strongly fair action', {
  ...withDetour,
  holds: ends({ inputs: 'strong' }),
  violated: ends({ inputs: { turn: 'strong', leave: 'strong' } }),
})

trap('a run may rest in the one state of a loop that owes nothing', {
  ...graph({ first: { turn: 'second' }, second: { turn: 'first', leave: 'done' }, done: {} }),
  violated: ends({ inputs: { leave: 'strong' } }),
})

trap('fairness forces no outcome of a choice', {
  ...graph({ first: { try: [{ guard: () => choose(false, true), target: 'done' }, { target: 'first' }] }, done: {} }),
  violated: ends({ inputs: 'strong' }),
})

trap('an input is fair for each node', {
  nodes: { ...graph({ first: { go: 'done' }, done: {} }).nodes, b },
  inputs: { a: events(1, 'go'), b: events('unbounded', 'go') },
  holds: ends({ inputs: 'weak' }),
})

trap('the fairness of a property changes only the names that it has', {
  nodes: { a: sender('x', 'y'), b },
  fairness: { deliveries: 'none' },
  holds: becomes((state) => !hears('')(state), { deliveries: { y: 'weak' } }),
  violated: becomes(({ messages }) => messages.length === 0, { deliveries: { y: 'weak' } }),
})

trap('a crashed node need not restart', {
  nodes: { a: sender('x'), b },
  faults: { crash: { max: 1, nodes: ['b'], losesMessages: false } },
  holds: becomes(hears('x'), { restarts: 'weak' }),
  violated: becomes(hears('x')),
})

trap('a partition need not heal', {
  nodes: { a: sender('x'), b },
  faults: { partition: { max: 1, losesMessages: false } },
  holds: becomes(hears('x'), { heals: 'weak' }),
  violated: becomes(hears('x')),
})

/** Keeps one or two equal messages in flight. */
const repeating = {
  nodes: { a: node({ entry: send('b1', { type: 'x' }), on: { go: { actions: send('b1', { type: 'x' }) } } }), b },
  inputs: {
    a: [{ event: { type: 'go' }, max: 'unbounded', when: (({ messages }) => messages.length < 2) as Condition }],
  },
  fairness: { inputs: 'weak' },
} as const
const hearsOrLosesAll: Condition = (state) => hears('x')(state) || state.messages.length === 0

trap('only strong fairness delivers one of the messages that are lost again and again', {
  ...repeating,
  network: { loss: 'unbounded' },
  holds: becomes(hears('x'), { deliveries: 'strong' }),
  violated: becomes(hearsOrLosesAll),
})

trap('a full queue may reject messages forever', {
  ...repeating,
  capacity: { b: { queue: 0 } },
  holds: becomes(hears('x'), { rejections: 'finite' }),
  violated: becomes(hears('x')),
})

trap('a duplicate need not come', {
  nodes: { a: sender('x'), b },
  network: { duplication: 'unbounded' },
  holds: becomes(hears('x')),
  violated: becomes(hears('xx')),
})

trap('a message that is sent again is owed again', {
  nodes: { a: repeating.nodes.a, b },
  network: { duplication: 'unbounded' },
  inputs: { a: [{ event: { type: 'go' }, max: 1, when: (state) => !hears('')(state) }] },
  holds: becomes(hears('xx'), { inputs: 'weak' }),
})

const timingOut = (on: object) => ({
  nodes: {
    a: node({
      initial: 'waiting',
      states: { waiting: { after: { 10: 'done' }, on: on as never }, paused: { on: { go: 'waiting' } }, done: {} },
    }),
  },
  inputs: { a: events('unbounded', 'go') },
})

trap('a timer that is reset forever need not fire', {
  ...timingOut({ go: { target: 'waiting', reenter: true } }),
  violated: ends(),
})

trap('a timer that is cancelled again and again need not fire, even if it is strongly fair', {
  ...timingOut({ go: 'paused' }),
  violated: ends({ timers: 'strong', inputs: 'weak' }),
})

trap('a timer fires only if it is fair', { ...timingOut({}), holds: ends(), violated: ends({ timers: 'none' }) })

trap('a timer that is due fires without fairness', {
  ...timingOut({}),
  timing: synchronous({ delta: 10 }),
  holds: ends({ timers: 'none' }),
})

trap('a goal is unknown if steps that take no time keep its timer waiting', {
  nodes: {
    ...timingOut({}).nodes,
    c: node({
      entry: raise({ type: 'spin' }, { delay: 0 }),
      on: { spin: { actions: raise({ type: 'spin' }, { delay: 0 }) } },
    }),
  },
  timing: synchronous({ delta: 10 }),
  unknown: ends(),
})

trap('a promise may hang, if that is declared', {
  nodes: {
    a: node(
      {
        initial: 'busy',
        states: { busy: { invoke: { id: 'job', src: fromPromise(async () => {}), onDone: 'done' } }, done: {} },
      },
      { actors: { job: { rejects: [], hangs: true } } },
    ),
  },
  violated: ends(),
})

trap('a callback need not send its event', {
  nodes: {
    a: node(
      {
        initial: 'busy',
        states: { busy: { invoke: { id: 'socket', src: fromCallback(() => {}) }, on: { x: 'done' } }, done: {} },
      },
      { actors: { socket: { sends: [{ type: 'x' }] } } },
    ),
  },
  violated: ends(),
})

trap('a goal that has been met may be asked for again', {
  ...graph({ first: { go: 'done' }, done: { go: 'last' }, last: {} }),
  fairness: { inputs: 'weak' },
  holds: [ends(), ({ leadsTo }) => leadsTo(isIn('first'), isIn('done'))],
  violated: [
    ({ infinitelyOften }) => infinitelyOften(isIn('done')),
    ({ leadsTo }) => leadsTo(isIn('last'), isIn('done')),
  ],
})

trap('a run that passes the goal on its way to a loop owes nothing', {
  ...graph({ first: { go: 'done' }, done: { go: 'third' }, third: { go: 'fourth' }, fourth: { go: 'third' } }),
  holds: ends({ inputs: 'weak' }),
})

trap('each initial state owes the goal', {
  nodes: { a: node({ context: ({ input }) => ({ n: input }) }, { input: () => oneOf(0, 1) }) },
  violated: becomes(({ a: [a] }) => a.context.n === 0),
})

trap('each loop is judged by what its own states owe', {
  ...graph({
    first: { turn: 'second', leave: 'done' },
    second: { turn: 'first' },
    done: { turn: 'last', leave: 'end' },
    last: { turn: 'done' },
    end: {},
  }),
  violated: ends({ inputs: 'weak' }),
})

trap('the middle of a step interrupts no fairness', {
  nodes: {
    a: node({
      initial: 'first',
      states: { first: { on: { leave: 'done', go: { actions: send('b1', { type: 'x' }) } } }, done: {} },
    }),
    b: node(),
  },
  network: { links: [{ from: 'b', to: 'a' }] },
  faults: { crash: { max: 1, nodes: ['a'], midStep: true } },
  inputs: { a: events('unbounded', 'go', 'leave') },
  holds: ends({ inputs: 'weak', restarts: 'weak', timers: 'none' }),
})

trap('strong fairness owes nothing to messages whose numbers grow', {
  ...repeating,
  nodes: {
    a: node({
      context: { term: 1 },
      on: {
        go: {
          actions: [
            assign({ term: ({ context }) => context.term + 1 }),
            send('b1', ({ context }) => ({ type: 'x', term: context.term })),
          ],
        },
      },
    }),
    b,
  },
  network: { loss: 'unbounded' },
  growing: { keys: ['term'], apart: 2 },
  violated: becomes(hears('x'), { deliveries: 'strong' }),
})

trap('what alternates neither stabilizes, settles nor converges', {
  ...graph({ first: { turn: 'second' }, second: { turn: 'first' } }),
  fairness: { inputs: 'weak' },
  holds: ({ infinitelyOften }) => infinitelyOften(isIn('first')),
  violated: [
    ({ stabilizes }) => stabilizes(isIn('first')),
    ({ settles }) => settles(({ a: [a] }) => a.value),
    ({ settles }) => settles(isIn('none')),
    ({ converges }) => converges(({ a: [a] }) => ['first', 'first', a.value]),
    ({ converges }) => converges(({ a: [a] }) => [['first'], ['first', a.value]]),
    ({ converges }) => converges(({ a: [a] }) => [new Set(['first']), new Set(['first', a.value])]),
  ],
})

trap('a number of messages that alternates does not settle', {
  ...repeating,
  violated: ({ settles }) => settles(({ messages }) => messages.length),
})

const answered: Claim = ({ monitor }) =>
  monitor(
    createMachine({
      initial: 'idle',
      states: { idle: { on: { asked: 'waiting' } }, waiting: { tags: 'pending', on: { answered: 'idle' } } },
    }),
  )

trap('a monitor stays pending if only a duplicate would answer', {
  nodes: {
    a: sender('x'),
    b: node({
      entry: emit({ type: 'asked' }),
      initial: 'first',
      states: { first: { on: { x: 'second' } }, second: { on: { x: { actions: emit({ type: 'answered' }) } } } },
    }),
  },
  network: { duplication: 'unbounded' },
  violated: answered,
})

/** The goal is missed only after two steps. */
const failsLate = {
  ...graph({ first: { go: 'second' }, second: { go: 'third' }, third: {}, done: {} }),
  fairness: { inputs: 'weak' },
} as const

trap('a goal is unknown after a limit', {
  ...failsLate,
  options: { depth: 2, order: 'breadth-first' },
  unknown: ends(),
})

trap('a goal is unknown if a bound cuts a run that owes it', {
  ...failsLate,
  within: (state) => !isIn('third')(state),
  unknown: ends(),
})

trap('a goal is unknown if the budget of a timer cuts a run that owes it', {
  nodes: {
    a: node({
      initial: 'first',
      states: { first: { after: { 10: 'second' } }, second: { after: { 10: 'third' } }, third: {}, done: {} },
    }),
  },
  timers: { '*': { max: 1 } },
  unknown: ends(),
})
