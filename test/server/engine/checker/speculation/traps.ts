/** Protocols whose code is right in every run, but throws or never ends in states that no run reaches. */

import { assign, createMachine, raise } from 'xstate'
import {
  broadcast,
  type Protocol,
  protocol,
  readClock,
  reply,
  send,
  synchronous,
} from '../../../../../protocols/model/index.js'
import { election, voter } from '../../../strategies/messageSets/proofs/election.js'

export const ways = ['throws', 'loops'] as const

/** Stands for code that relies on an invariant of its protocol. */
export class Trap {
  /** In a buffer, because a check undoes the writes of a machine to other outside data. */
  readonly count = new Int32Array(1)

  constructor(readonly way: (typeof ways)[number] | 'allocates') {}

  /** Shows that a test has reached the code that it is about. */
  get sprung(): number {
    return this.count[0]
  }

  readonly unless = (invariant: boolean): true => {
    if (invariant) return true
    this.count[0]++
    if (this.way === 'throws') throw new Error('unreachable')
    const held: object[] = []
    for (;;) if (this.way === 'allocates') held.push({})
  }
}

/** The leader only gets answers about entries that it has sent. */
export function log(trap: Trap, writes = 3): Protocol {
  const leader = createMachine({
    context: { length: 0, seen: 0 },
    on: {
      write: {
        actions: [
          assign({ length: ({ context }) => context.length + 1 }),
          broadcast(({ context }) => ({ type: 'append', id: context.length }), { to: 'follower' }),
        ],
      },
      stored: {
        guard: ({ context, event }) => trap.unless(event.id <= context.length),
        actions: assign({ seen: ({ context, event }) => Math.max(context.seen, event.id) }),
      },
    },
  })
  const passingOn = (type: string, to: string) =>
    createMachine({ on: { [type]: { actions: send(to, ({ event }) => ({ type: 'stored', id: event.id })) } } })
  return protocol({
    name: 'A log',
    nodes: {
      leader: { machine: leader },
      follower: { machine: passingOn('append', 'relay1'), count: 3 },
      relay: { machine: passingOn('stored', 'leader1') },
    },
    inputs: { leader: [{ event: { type: 'write' }, max: writes }] },
    properties: ({ always }) => ({ safe: always(({ leader: [{ context }] }) => context.seen <= context.length) }),
  }) as Protocol
}

/** Commit indices arrive in order, and only once. */
export function commits(trap: Trap, followers: number, writes: number): Protocol {
  const leader = createMachine({
    context: { index: 0 },
    on: {
      write: {
        actions: [
          assign({ index: ({ context }) => context.index + 1 }),
          broadcast(({ context }) => ({ type: 'commit', index: context.index }), { to: 'follower' }),
        ],
      },
    },
  })
  const follower = createMachine({
    context: { applied: 0 },
    on: {
      commit: {
        guard: ({ context, event }) => trap.unless(context.applied < event.index),
        actions: assign({ applied: ({ event }) => event.index }),
      },
    },
  })
  return protocol({
    name: 'Commit indices',
    nodes: { leader: { machine: leader }, follower: { machine: follower, count: followers } },
    network: { order: 'fifo' },
    inputs: { leader: [{ event: { type: 'write' }, max: writes }] },
    properties: ({ always }) => ({
      safe: always(({ leader, follower }) =>
        follower.every(({ context }) => context.applied <= leader[0].context.index),
      ),
    }),
  }) as Protocol
}

/** The one job is done once, beside pings that only a bound on messages keeps finite. */
export function oneJob(trap: Trap): Protocol {
  const client = createMachine({
    entry: send('worker1', { type: 'job' }),
    on: { ping: { actions: send('worker1', { type: 'ping' }) } },
  })
  const worker = createMachine({
    context: { done: 0 },
    on: { job: { guard: ({ context }) => trap.unless(context.done === 0), actions: assign({ done: 1 }) }, ping: {} },
  })
  return protocol({
    name: 'One job',
    nodes: { client: { machine: client }, worker: { machine: worker } },
    inputs: { client: [{ event: { type: 'ping' }, max: 'unbounded' }] },
    within: ({ messages }) => messages.length <= 3,
    properties: ({ always }) => ({ safe: always(({ worker }) => worker[0].context.done <= 1) }),
  }) as Protocol
}

/** Two leaders never meet, which takes a proof: pairs of local states and messages do not show it. */
export const oneLeader = (trap: Trap): Protocol =>
  election(7, voter.provide({ actions: { clash: assign(() => trap.unless(false) && {}) } })) as Protocol

/** The property relies on `within`. */
export function counter(trap: Trap): Protocol {
  const machine = createMachine({
    context: { count: 0 },
    on: { add: { actions: assign({ count: ({ context }) => context.count + 1 }) } },
  })
  return protocol({
    name: 'A counter',
    nodes: { counter: { machine } },
    inputs: { counter: [{ event: { type: 'add' }, max: 'unbounded' }] },
    within: ({ counter }) => counter[0].context.count <= 2,
    properties: ({ always }) => ({
      safe: always(({ counter }) => trap.unless(counter[0].context.count <= 2)),
      small: always(({ counter }) => counter[0].context.count <= 2),
    }),
  }) as Protocol
}

/** Pings are repeated until one is answered, but the greeting is sent only once. */
export function lossyPings(trap: Trap): Protocol {
  // Links take so many copies for any number.
  const greetings = 4
  const client = createMachine({
    entry: Array(greetings).fill(send('worker1', { type: 'hello' })),
    initial: 'asking',
    states: {
      asking: {
        entry: send('worker1', { type: 'ping' }),
        after: { 100: { target: 'asking', reenter: true } },
        on: { pong: 'done' },
      },
      done: {},
    },
  })
  const worker = createMachine({
    context: { greeted: 0 },
    on: {
      hello: {
        guard: ({ context }) => trap.unless(context.greeted < greetings),
        actions: assign({ greeted: ({ context }) => context.greeted + 1 }),
      },
      ping: { actions: reply({ type: 'pong' }) },
    },
  })
  return protocol({
    name: 'Pings',
    nodes: { client: { machine: client }, worker: { machine: worker } },
    network: { loss: 'unbounded' },
    fairness: { deliveries: 'strong' },
    within: ({ messages }) => messages.length <= greetings + 2,
    properties: ({ eventually }) => ({ answered: eventually(({ client }) => client[0].matches('done')) }),
  }) as Protocol
}

/** It reads its clock once, soon after its start. */
export function earlyReader(trap: Trap): Protocol {
  const machine = createMachine({
    context: { startedAt: 0 },
    entry: [assign({ startedAt: () => readClock() }), raise({ type: 'look' }, { delay: 100 })],
    initial: 'waiting',
    states: {
      waiting: { on: { look: { guard: () => trap.unless(readClock() < 1e12 + 1000), target: 'done' } } },
      done: {},
    },
  })
  return protocol({
    name: 'An early reader',
    nodes: { reader: { machine } },
    timing: synchronous({ delta: 100, skew: 0 }),
    properties: ({ always }) => ({ safe: always(({ reader }) => reader[0].status === 'active') }),
  }) as Protocol
}

/** It relies on the budget of its input. */
export function fewTerms(trap: Trap): Protocol {
  const machine = createMachine({
    context: { term: 1 },
    on: {
      next: {
        guard: ({ context }) => trap.unless(context.term <= 2),
        actions: assign({ term: ({ context }) => context.term + 1 }),
      },
    },
  })
  return protocol({
    name: 'Few terms',
    nodes: { node: { machine } },
    inputs: { node: [{ event: { type: 'next' }, max: 2 }] },
    growing: { keys: ['term'] },
    properties: ({ always }) => ({ safe: always(({ node }) => node[0].status === 'active') }),
  }) as Protocol
}

/** Its two counters are always equal, unless an explanation tries one with a value from another moment. */
export function inStep(trap: Trap): Protocol {
  const machine = createMachine({
    context: { left: 0, right: 0 },
    on: {
      add: {
        guard: ({ context }) => trap.unless(context.left === context.right),
        actions: assign(({ context }) => ({ left: context.left + 1, right: context.right + 1 })),
      },
    },
  })
  return protocol({
    name: 'In step',
    nodes: { node: { machine } },
    inputs: { node: [{ event: { type: 'add' }, max: 3 }] },
    properties: ({ always }) => ({
      low: always(({ node: [{ context }] }) => trap.unless(context.left === context.right) && context.left < 3),
    }),
  }) as Protocol
}
