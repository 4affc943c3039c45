/** Two generals who send any number of messengers. `two-generals-advanced.protocol.md` explains this machine. */

import { type Message, type NodeId, protocol, reply, send } from 'protocol-notebook'
import { assign, enqueueActions, setup } from 'xstate'

export interface General {
  readonly other: NodeId
  readonly knows: string
  readonly last: number
  /** Number of the last messenger that comes to this general. */
  readonly expects: number
  readonly received: number
}

export const general = setup({
  types: {
    context: {} as General,
    input: {} as General,
    events: {} as Message<{ type: 'messenger'; number: number; knows: string }>,
  },
  guards: {
    madeThePlan: ({ context }) => context.knows === 'the plan',
    isConvinced: ({ context }) => context.knows !== 'nothing' && context.received >= context.expects,
    isLast: ({ context, event }) => event.number === context.last,
  },
  actions: {
    dispatch: send(({ context }) => context.other, { type: 'messenger', number: 1, knows: 'the plan' }),
    listen: assign({
      received: ({ event }) => event.number,
      knows: ({ event }) => `that ${event.from} knows ${event.knows}`,
    }),
    answer: reply(({ context, event }) => ({ type: 'messenger', number: event.number + 1, knows: context.knows })),
  },
}).createMachine({
  context: ({ input }) => input,
  initial: 'planning',
  states: {
    planning: { always: [{ guard: 'madeThePlan', target: 'waiting', actions: 'dispatch' }, 'waiting'] },
    waiting: { always: { guard: 'isConvinced', target: 'attacking' } },
    attacking: {},
  },
  on: { messenger: [{ guard: 'isLast', actions: 'listen' }, { actions: ['listen', 'answer'] }] },
})

/** Two generals, and the messengers that each of them expects. */
const armies = (last: number) => ({
  general: {
    machine: general,
    count: 2,
    input: (id: NodeId, [other]: readonly NodeId[]): General => {
      const isFirst = id === 'general1'
      // Odd messengers go to the second general, even ones to the first, who expects nobody if there is only one.
      const expects = last % 2 === (isFirst ? 0 : 1) ? last : last - 1
      return { other, knows: isFirst ? 'the plan' : 'nothing', last, expects, received: 0 }
    },
  },
})

export const oneMessenger = protocol({
  name: 'One messenger',
  nodes: armies(1),
  network: { loss: 'unbounded' },
  properties: ({ quiescent, reachable }) => ({
    'nobody attacks alone': quiescent(
      ({ general: [first, second] }) => first.matches('attacking') === second.matches('attacking'),
    ),
    'both can attack': reachable(({ general }) => general.every((each) => each.matches('attacking'))),
  }),
})

/** Each messenger confirms that the one before him has arrived. */
export const generals = (last: number) =>
  oneMessenger.with({ name: last === 1 ? 'One messenger' : `${last} messengers`, nodes: armies(last) })

/** The first general sends copies of the plan, and attacks. The second attacks as soon as one copy has arrived. */
export const copies = (count: number) =>
  oneMessenger.with({
    name: count === 1 ? 'One copy' : `${count} copies`,
    nodes: {
      general: {
        machine: general.provide({
          guards: { isConvinced: ({ context }) => context.knows !== 'nothing' },
          actions: {
            dispatch: enqueueActions(({ context, enqueue }) => {
              for (let copy = 0; copy < count; copy++) {
                enqueue(send(context.other, { type: 'messenger', number: 1, knows: 'the plan' }))
              }
            }),
          },
        }),
      },
    },
  })
