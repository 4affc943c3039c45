/** Traps for timers, time and the outcomes of actors. */
import { assign, cancel, fromCallback, fromPromise, raise } from 'xstate'
import { partiallySynchronous, send, synchronous, uniform } from '../../../../../protocols/model/index.js'
import { type Actions, events, hears, isIn, node, recorder, sender, trap } from '../../../../trap.js'

/** Sets a timer whose event the recorder notes as `text`. */
const timer = (text: string, delay: number | string, id?: string): Actions & {} =>
  raise({ type: 'timer', text }, { delay: delay as number, id })
const timers = (...actions: Actions[]) => recorder(actions.flat() as Actions)
const timing = synchronous({ delta: 10 })

trap('without a timing, timers fire in any order', {
  nodes: { b: timers(timer('t', 10), timer('u', 20)) },
  possible: [hears('tu'), hears('ut')],
})

trap('of two timers with one id, `cancel` stops only the later', {
  nodes: { b: timers(timer('t', 10, 'id'), timer('u', 10, 'id'), cancel('id')) },
  possible: hears('t'),
  impossible: hears('u'),
})

trap('equal snapshots differ by their timers', {
  nodes: {
    a: node({
      initial: 'idle',
      states: { idle: { on: { go: { actions: timer('t', 10) }, timer: 'done' } }, done: {} },
    }),
  },
  inputs: { a: events(1, 'go') },
  possible: isIn('done'),
})

trap('a timer fires as often as its own budget allows', {
  nodes: { b: timers(timer('t', 10, 'named'), timer('u', 10, 'other'), timer('v', 10, 'third')) },
  timers: { named: 'unbounded', '*': { max: 1 } },
  possible: hears('tu'),
  impossible: hears('uv'),
})

trap('a message may take all of `delta`, and no more', {
  nodes: { a: sender('x'), b: timers(timer('t', 10), timer('u', 20)) },
  timing,
  possible: hears('tx'),
  impossible: hears('tu'),
})

trap('timers that are due together fire in the order in which they were set', {
  nodes: { b: timers(timer('u', 10), timer('t', 10)) },
  timing,
  possible: hears('ut'),
  impossible: hears('t'),
})

trap('a timer fires anywhere in its range', {
  nodes: { b: timers(timer('t', 'range'), timer('u', 20)) },
  timing,
  delays: { range: uniform(10, 30) },
  possible: [hears('tu'), hears('ut')],
})

trap('with a drift, a slow timer may meet a fast one', {
  nodes: { b: timers(timer('t', 20), timer('u', 60)) },
  timing: synchronous({ delta: 10, tick: 10 }),
  faults: { clockSkew: { drift: 0.5 } },
  possible: hears('ut'),
})

trap('a timer may fire early before the network is stable, and at once afterwards', {
  nodes: { a: sender('x'), b: timers(timer('t', 30)) },
  timing: partiallySynchronous({ delta: 10 }),
  possible: hears('tx'),
  violated: ({ step }) => step((before, after) => !(before.stabilised && hears('')(before) && hears('t')(after))),
})

trap('time passes while a partition holds up a message that is due', {
  nodes: { a: sender('x'), b: timers(timer('t', 10)) },
  timing: synchronous({ delta: 0 }),
  faults: { partition: { max: 1 } },
  possible: hears('tx'),
})

trap('time passes while the receiver of a message that is due is down', {
  nodes: { a: node(), c: node({ entry: send('a1', { type: 'x' }) }), b: timers(timer('t', 10)) },
  timing: synchronous({ delta: 0 }),
  faults: { crash: { max: 1, nodes: ['a'] } },
  possible: (state) => hears('t')(state) && state.messages.length === 1,
})

trap('a duplicate may come until the end of `delta`', {
  nodes: { a: sender('x'), b: timers(timer('t', 10), timer('u', 5), timer('v', 20)) },
  timing,
  network: { duplication: 'unbounded' },
  possible: hears('xutx'),
  holds: ({ step }) =>
    step(({ b: [b] }, _after, action) => action.type !== 'deliver' || !b.context.heard.includes('v')),
})

trap('either clock may be ahead by all of `skew`', {
  nodes: { a: node({}, { count: 2 }) },
  timing: synchronous({ delta: 10, skew: 10 }),
  possible: [({ a }) => a[0].clock - a[1].clock === 10, ({ a }) => a[1].clock - a[0].clock === 10],
  impossible: ({ a }) => a[0].clock - a[1].clock > 10,
})

trap('drifting clocks get as far apart as `skew`, and no further', {
  nodes: { a: node({}, { count: 2 }) },
  timing: synchronous({ delta: 2, skew: 2, drift: 0.5, tick: 2 }),
  initially: ({ a }) => a[0].clock === a[1].clock,
  possible: ({ a }) => a[0].clock - a[1].clock === 2,
  impossible: ({ a }) => a[0].clock - a[1].clock > 2,
})

trap('a message has as much time after a partition as before it', {
  nodes: { a: sender('x'), b: timers(timer('t', 10), timer('u', 20)) },
  timing,
  faults: { partition: { max: 1 } },
  violated: ({ step }) =>
    step((before, _after, action) => action.type !== 'deliver' || !hears('tu')(before) || action.due === true),
})

trap('a promise may reject, unless the protocol says otherwise', {
  nodes: {
    a: node({
      initial: 'busy',
      states: {
        busy: { invoke: { src: fromPromise(async () => {}), onDone: 'done', onError: 'failed' } },
        done: {},
        failed: {},
      },
    }),
  },
  possible: [isIn('done'), isIn('failed')],
})

trap('a callback sends any of its events', {
  nodes: {
    a: node(
      {
        invoke: { id: 'socket', src: fromCallback(() => {}) },
        initial: 'idle',
        states: { idle: { on: { x: 'half' } }, half: { on: { y: 'done' } }, done: {} },
      },
      { actors: { socket: { sends: [{ type: 'x' }, { type: 'y' }] } } },
    ),
  },
  possible: isIn('done'),
})

const adding = (id: string) => assign({ ids: ({ context }) => new Set([...context.ids, id]) })

// The first `stop` finds no timer, so both orders of the Set lead to the same state.
for (const id of ['x', 'y'])
  trap(`the order of a Set decides whether the timer ${id} is cancelled`, {
    nodes: {
      a: node({
        context: { ids: new Set() },
        initial: 'empty',
        states: {
          empty: { on: { x: { target: 'x', actions: adding('x') }, y: { target: 'y', actions: adding('y') } } },
          x: { on: { y: { target: 'full', actions: adding('y') } } },
          y: { on: { x: { target: 'full', actions: adding('x') } } },
          full: {
            on: {
              set: { actions: raise({ type: 'ring' }, { id, delay: 10 }) },
              stop: { target: 'stopped', actions: cancel(({ context }) => [...context.ids][0]) },
            },
          },
          stopped: { on: { ring: 'rung' } },
          rung: {},
        },
      }),
    },
    inputs: { a: events(1, 'x', 'y', 'set', 'stop') },
    timing: synchronous({ delta: 10 }),
    possible: isIn('rung'),
  })
