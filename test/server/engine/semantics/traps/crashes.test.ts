/** Traps for crashes, storage, membership and partitions. */
import { assign } from 'xstate'
import { boot, oneOf, send, sync } from '../../../../../protocols/model/index.js'
import {
  type Actions,
  type Claim,
  type Condition,
  events,
  hears,
  hearsOnly,
  node,
  recorder,
  sender,
  trap,
} from '../../../../trap.js'

const b = recorder()

/** Counts its starts, up to three, in a durable key and in another. */
const starter = node(
  {
    context: { kept: 0, lost: 0 },
    entry: assign(({ context }) => ({ kept: Math.min(context.kept + 1, 3), lost: Math.min(context.lost + 1, 3) })),
  },
  { durable: ['kept'] },
)
const hasStarted =
  (times: number): Condition =>
  ({ a: [a] }) =>
    a.context.kept === times

trap('a node restarts with only its durable keys', {
  nodes: { a: starter },
  faults: { crash: { max: 1, nodes: ['a'] } },
  possible: ({ a: [a] }) => a.context.kept === 2 && a.context.lost === 1,
  impossible: hasStarted(3),
})

trap('`maxDown` limits the nodes that are down together, and not the crashes', {
  nodes: { a: starter, c: node() },
  faults: { crash: { max: 'unbounded', maxDown: 1, nodes: ['a1', 'c1'] } },
  possible: hasStarted(3),
  impossible: ({ a: [a], c: [c] }) => !a.up && !c.up,
})

trap('a node restarts with the input that it had', {
  nodes: { a: node({ context: ({ input }) => ({ given: input }) }, { input: () => oneOf(0, 1) }) },
  faults: { crash: { max: 1 } },
  holds: ({ step }) => step(({ a: [before] }, { a: [after] }) => before.context.given === after.context.given),
})

const missesMessage: Claim = ({ step }) => step((_before, _after, action) => action.type !== 'lose')

trap('a crash may lose messages, if that is declared', {
  nodes: { a: sender('x'), b },
  faults: { crash: { max: 1, nodes: ['b'], losesMessages: true } },
  violated: missesMessage,
})

trap('a crash that loses no messages lets them wait for the restart', {
  nodes: { a: sender('x'), b },
  faults: { crash: { max: 1, nodes: ['b'], losesMessages: false } },
  holds: missesMessage,
})

const writer = (on: Record<string, Actions>) =>
  node(
    {
      context: { n: 0, m: 0 },
      on: Object.fromEntries(Object.entries(on).map(([type, actions]) => [type, { actions }])),
    },
    { durable: ['n', 'm'] },
  )
const increment: Actions = assign({ n: ({ context }) => context.n + 1 })
const explicit = { crash: { max: 1, nodes: ['a'] }, storage: { sync: 'explicit' } } as const
const neverFalls =
  (from: number, to: number): Claim =>
  ({ step }) =>
    step(({ a: [before] }, { a: [after] }) => before.context.n !== from || after.context.n !== to)

trap('a crash leaves any prefix of the writes', {
  nodes: { a: writer({ write: increment }) },
  faults: explicit,
  inputs: { a: events(2, 'write') },
  violated: [neverFalls(2, 0), neverFalls(2, 1)],
})

trap('a sync saves what comes before it, and no more', {
  nodes: { a: writer({ write: [increment, sync(), increment] }) },
  faults: explicit,
  inputs: { a: events(1, 'write') },
  violated: neverFalls(2, 1),
  holds: neverFalls(2, 0),
})

trap('equal contexts differ by what is on the disk', {
  nodes: { a: writer({ safe: [assign({ n: 1 }), sync()], lazy: assign({ n: 1 }) }) },
  faults: explicit,
  inputs: { a: events(1, 'safe', 'lazy') },
  violated: neverFalls(1, 0),
})

trap('a torn write leaves any of its keys', {
  nodes: { a: writer({ write: assign({ n: 1, m: 1 }) }) },
  faults: { ...explicit, storage: { sync: 'explicit', torn: true } },
  inputs: { a: events(1, 'write') },
  possible: [({ a: [a] }) => a.context.n < a.context.m, ({ a: [a] }) => a.context.n > a.context.m],
})

trap('a write after a sync in its own step tears between the synced value and the new one', {
  nodes: {
    a: node(
      { context: { x: 0, y: 0 }, on: { go: { actions: [assign({ x: 1, y: 1 }), sync(), assign({ x: 2, y: 2 })] } } },
      { durable: ['x', 'y'] },
    ),
  },
  inputs: { a: events(1, 'go') },
  faults: { crash: { max: 1 }, storage: { sync: 'explicit', torn: true } },
  possible: ({ a: [{ context }] }) => context.x === 1 && context.y === 2,
  impossible: ({ a: [{ context }] }) => context.x === 0 && context.y === 2,
})

trap('only a crash shows that the messages of a step leave one by one', {
  nodes: { a: sender('x', 'y'), b },
  faults: { crash: { max: 1, midStep: true, restart: false, losesMessages: false } },
  possible: hearsOnly('x'),
  impossible: [hearsOnly('y'), (state) => state.a[0].up && hearsOnly('x')(state)],
})

trap('a crash may come between a message and the sync of the next event in its step', {
  nodes: {
    a: writer({ write: [send('b1', { type: 'x' }), send('a1', { type: 'save' })], save: [increment, sync()] }),
    b,
  },
  faults: { ...explicit, crash: { max: 1, nodes: ['a'], midStep: true } },
  inputs: { a: events(1, 'write') },
  possible: (state) => hears('x')(state) && state.a[0].context.n === 0,
})

const [setX, setY] = [assign({ x: 1 }), assign({ y: 1 })]
const tell = send('b1', { type: 'told' })

/** A node with explicit storage that takes one step. Its event `next` belongs to the same step. */
const syncing = (go: unknown[], next: unknown[] = [], crash = {}, storage = {}) => ({
  nodes: {
    a: node(
      { context: { x: 0, y: 0 }, on: { go: { actions: go }, next: { actions: next } } as never },
      { durable: ['x', 'y'] },
    ),
    b,
  },
  inputs: { a: events(1, 'go') },
  faults: { crash: { max: 1, nodes: ['a'], ...crash }, storage: { sync: 'explicit', ...storage } } as const,
})
const isHalfSaved: Condition = ({ a: [{ context }] }) => context.x !== context.y
const twoSyncs = [setX, sync(), setY, sync(), tell]

trap('by default, a crash may come between two syncs of a step, before its messages leave', {
  ...syncing(twoSyncs),
  possible: [isHalfSaved, hears('t')],
  impossible: [(state) => isHalfSaved(state) && hears('t')(state), ({ a: [{ context }] }) => context.y > context.x],
})

trap('with `midStep: false`, a step completes all its syncs', {
  ...syncing(twoSyncs, [], { midStep: false }),
  impossible: isHalfSaved,
})

trap('a crash may come between two syncs of a node with connections', {
  ...syncing(twoSyncs),
  network: { order: 'fifo', connections: {} },
  possible: [isHalfSaved, hears('t')],
  impossible: (state) => isHalfSaved(state) && state.b[0].context.heard.includes('t'),
})

trap('a message between two syncs leaves before the second', {
  ...syncing([setX, sync(), tell, send('a1', { type: 'next' })], [setY, sync(), send('b1', { type: 'saved' })]),
  network: { order: 'fifo' },
  possible: [(state) => isHalfSaved(state) && hears('t')(state), hears('ts')],
  impossible: [(state) => isHalfSaved(state) && hears('ts')(state), hears('s')],
})

trap('by default, a crash may tear the write that a sync is saving', {
  ...syncing([setX, setY, sync(), tell], [], {}, { torn: true }),
  possible: ({ a: [{ context }] }) => context.y > context.x,
  impossible: (state) => isHalfSaved(state) && hears('t')(state),
})

trap('a crash may come between two syncs of a step that has run before', {
  nodes: {
    a: node(
      {
        context: { x: 0, y: 0, n: 0 },
        on: {
          go: {
            actions: [
              assign({ n: ({ context }) => context.n + 1, x: ({ context }) => Number(context.n === 80) }),
              sync(),
              assign({ y: ({ context }) => context.x }),
              sync(),
            ],
          },
        },
      },
      { durable: ['x', 'y'] },
    ),
  },
  inputs: { a: events(81, 'go') },
  faults: { ...explicit, crash: { max: 1, restart: false } },
  possible: isHalfSaved,
})

trap('a crash may come between two automatic saves of a step', {
  nodes: { a: writer({ write: [increment, send('a1', { type: 'save' })], save: increment }) },
  faults: { crash: { max: 1, midStep: true } },
  inputs: { a: events(1, 'write') },
  possible: ({ a: [a] }) => a.context.n === 1,
})

trap('a message to an absent node is lost', {
  nodes: { a: sender('x'), b },
  membership: { absent: ['b'], join: { max: 1 } },
  possible: [hearsOnly(''), hears('x')],
})

trap('a node that rejoins with new storage has lost its durable keys', {
  nodes: { a: writer({ write: increment }) },
  membership: { leave: { max: 1 }, join: { max: 1 }, storage: 'new' },
  inputs: { a: events(1, 'write') },
  violated: neverFalls(1, 0),
})

trap('a crashed node may leave', {
  nodes: { a: node() },
  faults: { crash: { max: 1 } },
  membership: { leave: { max: 1 } },
  violated: ({ step }) => step(({ a: [before] }, { a: [after] }) => before.up || !before.present || after.present),
})

trap('`boot` starts a crashed node', {
  nodes: { a: starter, c: node({ entry: boot('a1') }) },
  faults: { crash: { max: 1, nodes: ['a'], restart: false } },
  membership: {},
  possible: hasStarted(2),
})

trap('a node that `boot` has started is no longer down, also if a copy of the order stays', {
  nodes: { a: starter, c: node({ entry: boot('a1') }) },
  network: { duplication: { max: 1 } },
  faults: { crash: { max: 2, maxDown: 1, nodes: ['a'], restart: false } },
  membership: {},
  possible: hasStarted(3),
})

/** No partition cuts just these links, given by the numbers of their ends. */
const neverCuts =
  (...links: string[]): Claim =>
  ({ step }) =>
    step((_before, _after, action) => {
      if (action.type !== 'partition') return true
      const blocked = action.blocked.map(([from, to]) => `${from.at(-1)}${to.at(-1)}`)
      return blocked.sort().join() !== links.join()
    })
const three = { a: node({}, { count: 3 }) }

trap('a partition splits the nodes in every way', {
  nodes: three,
  faults: { partition: { max: 1 } },
  violated: [neverCuts('12', '13', '21', '31'), neverCuts('12', '21', '23', '32'), neverCuts('13', '23', '31', '32')],
})

trap('a partition may cut one direction, or leave a bridge', {
  nodes: three,
  faults: { partition: { max: 1, shape: ['one-way', 'bridge'] } },
  violated: [neverCuts('12'), neverCuts('21'), neverCuts('23', '32')],
})

trap('a single node is isolated from all others', {
  nodes: three,
  faults: { partition: { max: 1, shape: 'isolate', nodes: ['a1'] } },
  violated: neverCuts('12', '13', '21', '31'),
})

trap('a partition holds up the messages of the direction that it cuts', {
  nodes: { a: sender('x'), b },
  network: { links: [{ from: 'a', to: 'b' }] },
  faults: { partition: { max: 1 } },
  violated: ({ eventually }) => eventually(hears('x')),
})
