/** Traps for connections that overlap. */
import { assign } from 'xstate'
import { reply, send } from '../../../../../protocols/model/index.js'
import { type Claim, type Condition, hears, hearsOnly, isIn, node, recorder, trap } from '../../../../trap.js'

const apart = { order: 'fifo', connections: { breaks: { max: 1 } } } as const
const overlapping = { order: 'fifo', connections: { breaks: { max: 1 }, overlap: true } } as const

const to = (...types: string[]) => types.map((type) => send('b1', { type }))
/** Sends `x` on its first connection, and `y` and `z` on each later one. */
const reconnecting = node({ entry: to('x'), on: { disconnected: { actions: to('y', 'z') } } })

trap('without overlap, a new connection waits for the notice', {
  nodes: { a: reconnecting, b: recorder() },
  network: apart,
  possible: hearsOnly('dyz'),
  impossible: [hears('y'), hears('xy')],
})

trap('a new connection overtakes the old one, and each stays in order', {
  nodes: { a: reconnecting, b: recorder() },
  network: overlapping,
  possible: ['xdyz', 'xydz', 'yxzd', 'yzxd', 'ydz', 'yzd'].map(hearsOnly),
  impossible: [hears('z'), hears('ydx'), hearsOnly('yd')],
})

trap('only the named nodes accept a connection early', {
  nodes: { a: reconnecting, b: recorder() },
  network: { order: 'fifo', connections: { breaks: { max: 1 }, overlap: ['a'] } },
  impossible: hears('y'),
})

const joining = node({
  initial: 'joining',
  states: { joining: { entry: to('join'), on: { welcome: 'joined' } }, joined: {} },
  on: { disconnected: '.joining' },
})
const joins: Claim = ({ stabilizes }) => stabilizes(isIn('joined'))
const welcome = reply({ type: 'welcome' })

trap('a node answers on the connection that has replaced the broken one', {
  nodes: { a: joining, b: node({ on: { join: { actions: welcome } } }) },
  network: { ...overlapping, connections: { breaks: { max: 2 }, overlap: true } },
  holds: joins,
})

trap('the notice of a replaced connection need not arrive', {
  nodes: {
    a: joining,
    b: node({
      initial: 'alone',
      states: {
        alone: { on: { join: { target: 'busy', actions: welcome } } },
        busy: { on: { join: 'asked', disconnected: 'alone' } },
        asked: { on: { disconnected: { target: 'busy', actions: welcome } } },
      },
    }),
  },
  network: overlapping,
  violated: [
    joins,
    ({ quiescent }) => quiescent(isIn('joined')),
    ({ alwaysPossible }) => alwaysPossible(isIn('joined')),
  ],
})

const isMember: Condition = ({ a: [a], b: [b] }) => !a.matches('joined') || b.context.isMember
const members = (heeds: (event: Record<string, unknown>) => boolean) =>
  node({
    context: { isMember: false },
    on: {
      join: { actions: [assign({ isMember: true }), welcome] },
      disconnected: { guard: ({ event }) => heeds(event), actions: assign({ isMember: false }) },
    },
  })

trap('a late notice undoes what the new connection has set up', {
  nodes: { a: joining, b: members(() => true) },
  network: overlapping,
  violated: ({ quiescent }) => quiescent(isMember),
})

trap('a late notice says that its connection was replaced', {
  nodes: { a: joining, b: members(({ replaced }) => !replaced) },
  network: overlapping,
  holds: ({ quiescent }) => quiescent(isMember),
})

trap('overtaking never has to happen', {
  nodes: { a: reconnecting, b: recorder() },
  network: overlapping,
  fairness: { deliveries: { disconnected: 'none' } },
  violated: ({ leadsTo }) =>
    leadsTo(
      ({ messages }) => messages.some(({ message }) => message.type === 'y'),
      ({ b: [b] }) => b.context.heard.includes('y'),
    ),
})

trap('a run in which each notice is overtaken is strongly fair', {
  nodes: { a: joining, b: node({ initial: 'a', states: { a: { on: { disconnected: 'told' } }, told: {} } }) },
  network: { order: 'fifo', connections: { breaks: 'unbounded', overlap: true } },
  fairness: { deliveries: 'strong' },
  violated: ({ leadsTo }) =>
    leadsTo(
      ({ messages }) => messages.some(({ message }) => message.type === 'disconnected'),
      ({ b: [b] }) => b.matches('told'),
    ),
})
