/** Traps for what counts as progress, and as a way out. */
import '../../../../../server/features/handlers/index.js'
import { assign, fromCallback, fromObservable } from 'xstate'
import { fromAsync, service } from '../../../../../protocols/library/index.js'
import { synchronous } from '../../../../../protocols/model/index.js'
import { type Claim, type Condition, graph, hears, isIn, node, recorder, sender, trap } from '../../../../trap.js'

const b = recorder()
const neverStuck: Claim = ({ noDeadlock }) => noDeadlock()
const staysPossible =
  (goal: Condition): Claim =>
  ({ alwaysPossible }) =>
    alwaysPossible(goal)
const canEnd = staysPossible(isIn('done'))

trap('a possible crash is no progress', {
  nodes: { a: node() },
  faults: { crash: { max: 'unbounded' } },
  violated: neverStuck,
})

trap('a restart is progress', {
  ...graph({ first: { go: 'first' } }),
  faults: { crash: { max: 1 } },
  holds: neverStuck,
})

trap('a duplicate is no progress', {
  nodes: { a: sender('x'), b },
  network: { duplication: 'unbounded' },
  violated: neverStuck,
})

trap('a tick that changes nothing is no progress', {
  nodes: { a: node() },
  timing: synchronous({ delta: 10 }),
  violated: neverStuck,
})

trap('clocks that go on are no progress', {
  nodes: { a: node() },
  timing: synchronous({ delta: 10, skew: 0 }),
  violated: neverStuck,
})

trap('an input whose budget is spent is no progress', {
  nodes: { b },
  inputs: { b: [{ event: { type: 'x' }, max: 1 }] },
  violated: neverStuck,
})

trap('an event of a callback that nothing takes is no progress', {
  nodes: {
    a: node(
      { invoke: { id: 'socket', src: fromCallback(() => {}) } },
      { actors: { socket: { sends: [{ type: 'x' }] } } },
    ),
  },
  violated: neverStuck,
})

trap('the failure of a stream is neither progress nor a way out', {
  nodes: {
    a: node(
      {
        initial: 'waiting',
        states: {
          waiting: { invoke: { id: 'stream', src: fromObservable(() => undefined as never), onError: 'done' } },
          done: { after: { 10: 'waiting' } },
        },
      },
      { actors: { stream: { resolves: [], rejects: ['broken'] } } },
    ),
  },
  violated: [neverStuck, canEnd],
})

trap('the budget of a timer makes neither a deadlock nor a trap', {
  nodes: {
    a: node({ initial: 'first', states: { first: { after: { 10: 'done' } }, done: { after: { 10: 'first' } } } }),
  },
  timers: { '*': { max: 2 } },
  holds: neverStuck,
  unknown: canEnd,
})

trap('the initial state may be a trap', { ...graph({ first: {}, done: {} }), violated: canEnd })

trap('a loop without a way to the goal is a trap', {
  ...graph({ first: { go: 'done', stray: 'second' }, second: { go: 'third' }, third: { go: 'second' }, done: {} }),
  violated: canEnd,
})

trap('a loop with one way to the goal is no trap', {
  ...graph({
    first: { left: 'second', go: 'last', right: 'third' },
    second: { go: 'first' },
    third: { go: 'first' },
    last: { go: 'done' },
    done: {},
  }),
  holds: canEnd,
})

trap('a crash is no way out of a trap', {
  ...graph({ first: { go: 'done', stray: 'lost' }, lost: {}, done: {} }),
  faults: { crash: { max: 'unbounded' } },
  violated: canEnd,
})

trap('a duplicate is no way out of a trap', {
  nodes: { a: sender('x'), b },
  network: { duplication: 'unbounded' },
  violated: staysPossible(hears('xxxx')),
})

trap('a way out may lie beyond the bound', {
  ...graph({ first: { go: 'second' }, second: { go: 'third' }, third: { go: 'done' }, done: { go: 'first' } }),
  within: (state) => !isIn('third')(state),
  unknown: canEnd,
})

const echo = service({}, { ping() {} })

trap('a failed call is no way out of a trap', {
  nodes: {
    echo: { machine: echo },
    a: {
      machine: fromAsync({ echo }, ({ echo }) => echo.ping().catch(() => 'failed'), { failures: { max: 'unbounded' } }),
    },
  },
  inputs: {
    a: [
      { event: { type: 'go' }, max: 'unbounded', when: (state) => isIn('idle')(state) && state.messages.length === 0 },
    ],
  },
  violated: staysPossible(({ a: [a] }) => a.context.result === 'failed'),
})

const machine = (states: object) => ({
  nodes: { a: node({ initial: 'first', states: { ...states, done: { type: 'final' } } }) },
  inputs: graph({ any: { go: 'any', stray: 'any' } }).inputs,
})

trap('a state that only leads to itself is a dead end', {
  ...machine({ first: { on: { go: 'done', stray: 'lost' } }, lost: { on: { go: { target: 'lost', reenter: true } } } }),
  violated: ({ noDeadEnd }) => noDeadEnd(),
})

trap('a loop of states is a dead end only if the machine has to finish', {
  ...machine({
    first: { on: { go: 'done', stray: 'second' } },
    second: { on: { go: 'third' } },
    third: { on: { go: 'second' } },
  }),
  holds: ({ noDeadEnd }) => noDeadEnd(),
  violated: ({ noDeadEnd }) => noDeadEnd({ finishes: true }),
})

trap('a state that only a step beyond the bound could leave may be a dead end', {
  ...machine({
    first: { on: { go: { actions: assign({ hasTried: true }) }, stray: { guard: () => false, target: 'done' } } },
  }),
  within: ({ a: [a] }) => !a.context.hasTried,
  unknown: ({ noDeadEnd }) => noDeadEnd(),
})

const throwing = (): never => {
  throw new Error('broken')
}

trap('an error is no way out of a dead end', {
  ...machine({ first: { on: { go: { guard: throwing, target: 'done' } } } }),
  holds: ({ noUnhandledError }) => noUnhandledError({ except: () => true }),
  violated: ({ noDeadEnd }) => noDeadEnd(),
})

const line = machine({
  first: { on: { go: 'second' } },
  second: { on: { go: 'third' } },
  third: { on: { go: { guard: () => false, target: 'done' } } },
})

trap('dead ends and unreachable states are unknown after a limit', {
  ...line,
  options: { depth: 2, order: 'breadth-first' },
  unknown: [({ noDeadEnd }) => noDeadEnd(), ({ noUnreachableState }) => noUnreachableState()],
})

trap('a state behind a guard that is never true is unreachable', {
  ...line,
  violated: ({ noUnreachableState }) => noUnreachableState(),
})
