/** Traps for the identity of states and values, and for the fast path, which replays the code of earlier steps. */
import { assign, createMachine, enqueueActions, raise, sendTo } from 'xstate'
import { send } from '../../../../../protocols/model/index.js'
import {
  type Actions,
  type Condition,
  type Config,
  events,
  hears,
  isIn,
  node,
  recorder,
  trap,
} from '../../../../trap.js'

/** A node keeps one of two values, which `show` tells apart. */
function keepsApart(title: string, one: () => unknown, other: () => unknown, show: (value: never) => unknown): void {
  const shows = (make: () => unknown): Condition => {
    const expected = show(make() as never)
    return ({ a: [a] }) => a.matches('chosen') && show(a.context.value as never) === expected
  }
  const choosing = (value: () => unknown) => ({ target: 'chosen', actions: assign({ value: () => value() }) })
  trap(title, {
    nodes: {
      a: node({
        context: { value: 'none' },
        initial: 'idle',
        states: { idle: { on: { one: choosing(one), other: choosing(other) } }, chosen: {} },
      }),
    },
    inputs: { a: events(1, 'one', 'other') },
    possible: [shows(one), shows(other)],
  })
}

class Left {}
class Right {}
const log = (first: number) => () => Array.from({ length: 20 }, (_, at) => (at === 0 ? first : at))

keepsApart(
  '0 is not -0',
  () => 0,
  () => -0,
  (value) => 1 / value,
)
keepsApart(
  'null is not undefined',
  () => null,
  () => undefined,
  String,
)
keepsApart(
  'a key without a value is not a missing key',
  () => ({}),
  () => ({ x: undefined }),
  (value) => 'x' in value,
)
keepsApart(
  'objects differ by the order of their keys',
  () => ({ x: 1, y: 1 }),
  () => ({ y: 1, x: 1 }),
  (value) => Object.keys(value)[0],
)
keepsApart(
  'Sets differ by the order of their items',
  () => new Set([1, 2]),
  () => new Set([2, 1]),
  ([first]: Set<number>) => first,
)
keepsApart(
  'Maps differ by the order of their keys',
  () => new Map().set(1, 0).set(2, 0),
  () => new Map().set(2, 0).set(1, 0),
  ([[first]]: Map<number, number>) => first,
)
keepsApart('long lists differ by their first items', log(1), log(2), ([first]: number[]) => first)
keepsApart(
  'instances differ by their classes',
  () => new Left(),
  () => new Right(),
  (value: object) => value instanceof Left,
)
keepsApart(
  'dates differ by their times',
  () => new Date(1),
  () => new Date(2),
  (value: Date) => value.getTime(),
)

trap('equal states of a machine differ by their history', {
  nodes: {
    a: node({
      initial: 'on',
      states: {
        on: {
          initial: 'first',
          states: { first: { on: { next: 'second' } }, second: {}, last: { type: 'history' } },
          on: { pause: 'off' },
        },
        off: { on: { resume: 'on.last' } },
      },
    }),
  },
  inputs: { a: events('unbounded', 'pause', 'resume', 'next') },
  violated: ({ step }) => step((before, after) => !(isIn('off')(before) && isIn('on.second')(after))),
})

const child = createMachine({
  initial: 'idle',
  states: { idle: { on: { go: 'half' } }, half: { on: { go: 'done' } }, done: { type: 'final' } },
})

trap('equal states of a machine differ by their children', {
  nodes: {
    a: node({
      initial: 'busy',
      states: {
        busy: {
          invoke: { id: 'child', src: child, onDone: 'done' },
          on: { go: { actions: sendTo('child', { type: 'go' }) } },
        },
        done: {},
      },
    }),
  },
  inputs: { a: events(2, 'go') },
  possible: isIn('done'),
})

/** The fast path begins after 50 steps, so something new has to happen later than that. */
const late = 60
const isLate = ({ context }: { context: Record<string, unknown> }): boolean => context.n === late
const increment: Actions = assign({ n: ({ context }) => Math.min(context.n + 1, late + 1) })
const counter = (on: NonNullable<Config['on']>) =>
  node({ context: { n: 0 }, initial: 'counting', states: { counting: { on }, done: {} } })
const counting = { a: events('unbounded', 'up') }

trap('a guard that has always been false may become true', {
  nodes: { a: counter({ up: [{ guard: isLate, target: 'done' }, { actions: increment }] }) },
  inputs: counting,
  possible: isIn('done'),
})

trap('a step that has never sent anything may do so', {
  nodes: {
    a: counter({
      up: { actions: [enqueueActions((args) => isLate(args) && args.enqueue(send('b1', { type: 'x' }))), increment] },
    }),
    b: recorder(),
  },
  inputs: counting,
  possible: hears('x'),
})

trap('a step that has never changed anything may do so', {
  nodes: {
    a: counter({
      up: { actions: increment },
      jump: { actions: enqueueActions((args) => isLate(args) && args.enqueue.assign({ n: -1 })) },
    }),
  },
  inputs: { a: events('unbounded', 'up', 'jump') },
  possible: ({ a: [a] }) => a.context.n < 0,
})

trap('a step that has never set a timer may do so', {
  nodes: {
    a: counter({
      up: {
        actions: [
          enqueueActions((args) => isLate(args) && args.enqueue.raise({ type: 'ring' }, { delay: 10 })),
          increment,
        ],
      },
      ring: 'done',
    }),
  },
  inputs: counting,
  possible: isIn('done'),
})

trap('the event of a timer is computed in each step', {
  nodes: {
    a: node({
      context: { n: 0 },
      initial: 'idle',
      states: {
        idle: {
          on: {
            up: {
              target: 'waiting',
              actions: raise(({ context }) => ({ type: 'ring', n: context.n + 1 }), { delay: 10 }),
            },
          },
        },
        waiting: { on: { ring: { target: 'idle', actions: assign({ n: ({ event }) => event.n }) } } },
      },
    }),
  },
  inputs: counting,
  possible: ({ a: [a] }) => isLate(a),
})
