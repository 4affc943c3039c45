/**
 * Leader election on a ring with links in one direction that keep the order (Dolev, Klawe, Rodeh, "An O(n log n)
 * unidirectional distributed algorithm for extrema finding in a circle", 1982). In each round, an active node learns the
 * values of the two active nodes before it. It stays active, with the nearer value, if that is the largest of the three.
 */
import { assign, setup } from 'xstate'
import { type Message, type NodeId, protocol, send } from '../../protocols/model/index.js'

interface Member {
  readonly identity: number
  readonly successor: NodeId
  /** Value for which the node stands. */
  readonly value: number
  /** Value of the nearest active node before it; 0 until the first one is known. */
  readonly nearest: number
}

type Heard = Message<{ type: 'nearest' | 'second' | 'elected'; value: number }>

const member = setup({
  types: {
    context: {} as Member,
    events: {} as Heard,
    input: {} as Pick<Member, 'identity' | 'successor'>,
  },
  guards: {
    isOwnValue: ({ context, event }) => event.value === context.value,
    isNearestLargest: ({ context, event }) => context.nearest > Math.max(context.value, event.value),
    isElected: ({ context, event }) => event.value === context.identity,
  },
  actions: {
    stand: send(
      ({ context }) => context.successor,
      ({ context }) => ({ type: 'nearest', value: context.value }),
    ),
    passOn: send(
      ({ context }) => context.successor,
      ({ event: { type, value } }) => ({ type, value }),
    ),
    passOnAsSecond: send(
      ({ context }) => context.successor,
      ({ event: { value } }) => ({ type: 'second', value }),
    ),
    announce: send(
      ({ context }) => context.successor,
      ({ event: { value } }) => ({ type: 'elected', value }),
    ),
  },
}).createMachine({
  context: ({ input }) => ({ ...input, value: input.identity, nearest: 0 }),
  initial: 'active',
  states: {
    active: {
      entry: 'stand',
      on: {
        nearest: [
          { guard: 'isOwnValue', target: 'announcing', actions: 'announce' },
          { actions: ['passOnAsSecond', assign({ nearest: ({ event }) => event.value })] },
        ],
        second: [
          {
            guard: 'isNearestLargest',
            target: 'active',
            reenter: true,
            actions: assign({ value: ({ context }) => context.nearest }),
          },
          { target: 'passive' },
        ],
      },
    },
    passive: {
      on: {
        nearest: { actions: 'passOn' },
        second: { actions: 'passOn' },
        elected: [
          { guard: 'isElected', target: 'leader', actions: 'passOn' },
          { target: 'follower', actions: 'passOn' },
        ],
      },
    },
    announcing: { on: { elected: [{ guard: 'isElected', target: 'leader' }, { target: 'follower' }] } },
    leader: {},
    follower: {},
  },
})

/** A ring whose identities fall from node to node, with the smallest at the third one. */
export const dolevKlaweRodeh = (size: number) =>
  protocol({
    name: 'Dolev-Klawe-Rodeh ring',
    nodes: {
      member: {
        machine: member,
        count: size,
        input: (id, _peers, nodes) => {
          const index = nodes.member.indexOf(id)
          return { identity: ((size + 2 - index) % size) + 1, successor: nodes.member[(index + 1) % size] }
        },
      },
    },
    network: { order: 'fifo' },
    properties: ({ always, quiescent }) => ({
      'one leader at most': always(({ member: ring }) => ring.filter((node) => node.matches('leader')).length <= 1),
      'the largest identity wins': quiescent(({ member: ring }) =>
        ring.every((node) => node.matches(node.context.identity === size ? 'leader' : 'follower')),
      ),
    }),
  })
