/** The server and the client of the notebooks on primary-backup replication and on follower reads. */

import {
  broadcast,
  invoke,
  type Message,
  type NodeId,
  type NodeInput,
  protocol,
  register,
  reply,
  respond,
  send,
} from 'protocol-notebook'
import { assign, setup } from 'xstate'

export type Operation = { readonly id: string; readonly write?: number }

interface Server {
  readonly id: NodeId
  readonly peers: readonly NodeId[]
  readonly value: number
  /** Ids of the writes that are in `value`, so that none is done twice. */
  readonly done: readonly string[]
  /** What the primary is going to do, and the backups that have not answered yet. */
  readonly next: { readonly operation: Operation; readonly client: NodeId; readonly missing: readonly NodeId[] } | null
}

const operationOf = ({ id, write }: Operation): Operation => (write === undefined ? { id } : { id, write })

const performed = ({ done }: Server, { id, write }: Operation) =>
  write === undefined ? {} : { value: write, done: [...done, id].sort() }

export const server = setup({
  types: {
    context: {} as Server,
    events: {} as
      | Message<{ type: 'request' | 'prepare' } & Operation>
      | Message<{ type: 'prepared' | 'heartbeat'; id: string }>,
    input: {} as NodeInput,
  },
  delays: { silence: 1000, heartbeat: 300 },
  guards: {
    isFirst: ({ context }) => context.id === 'server1',
    isDone: ({ context, event }) => context.done.includes(event.id),
    isLastAnswer: ({ context: { next }, event }) =>
      next?.operation.id === event.id && next.missing.every((peer) => peer === event.from),
    isAwaited: ({ context, event }) => context.next?.operation.id === event.id,
    sendsHeartbeats: () => true,
    // The wrong variants replace these three:
    asksBackup: () => true,
    backupMayAnswer: () => false,
    isUnfenced: () => false,
  },
  actions: {
    perform: assign(({ context, event }) => performed(context, event)),
    performNext: assign(({ context }) => (context.next ? performed(context, context.next.operation) : {})),
    forgetNext: assign({ next: null }),
    remember: assign(({ context: { peers }, event }) =>
      event.type === 'request' ? { next: { operation: operationOf(event), client: event.from, missing: peers } } : {},
    ),
    noteAnswer: assign({
      next: ({ context: { next }, event }) =>
        next && { ...next, missing: next.missing.filter((peer) => peer !== event.from) },
    }),
    prepare: broadcast(({ event }) => ({ ...operationOf(event), type: 'prepare' })),
    prepareAgain: broadcast(({ context }) => ({ ...context.next?.operation, type: 'prepare' })),
    beat: broadcast(() => ({ type: 'heartbeat', id: 'beat' })),
    agree: reply(({ event }) => ({ type: 'prepared', id: event.id })),
    answer: reply(({ context, event }) => ({ type: 'answer', id: event.id, value: context.value })),
    answerNext: send(
      ({ context }) => context.next?.client ?? '',
      ({ context }) => ({ type: 'answer', id: context.next?.operation.id, value: context.value }),
    ),
  },
}).createMachine({
  context: ({ input: { id, peers } }) => ({ id, peers, value: 0, done: [], next: null }),
  initial: 'starting',
  states: {
    starting: { always: [{ guard: 'isFirst', target: 'primary' }, { target: 'backup' }] },
    primary: {
      after: { heartbeat: { guard: 'sendsHeartbeats', target: 'primary', reenter: true, actions: 'beat' } },
      on: {
        prepared: {},
        request: [
          { guard: 'isDone', actions: 'answer' },
          { guard: 'asksBackup', target: 'waiting', actions: ['remember', 'prepare'] },
          { actions: ['perform', 'prepare', 'answer'] },
        ],
      },
    },
    waiting: {
      // The request serves as the heartbeat here, so a lost one is made up for.
      after: { heartbeat: { guard: 'sendsHeartbeats', target: 'waiting', reenter: true, actions: 'prepareAgain' } },
      on: {
        prepared: [
          { guard: 'isLastAnswer', target: 'primary', actions: ['performNext', 'answerNext', 'forgetNext'] },
          { guard: 'isAwaited', actions: 'noteAnswer' },
          {},
        ],
      },
    },
    backup: {
      after: { silence: 'alone' },
      on: {
        // Entering the state again restarts its timer.
        prepare: [
          { guard: 'isDone', target: 'backup', reenter: true, actions: 'agree' },
          { target: 'backup', reenter: true, actions: ['perform', 'agree'] },
        ],
        heartbeat: { target: 'backup', reenter: true },
        request: { guard: 'backupMayAnswer', actions: 'answer' },
      },
    },
    alone: {
      on: {
        request: [{ guard: 'isDone', actions: 'answer' }, { actions: ['perform', 'answer'] }],
        prepare: [{ guard: 'isUnfenced', actions: 'agree' }, {}],
        heartbeat: {},
      },
    },
  },
})

/**
 * For checks without clocks. There `silence` may end at any moment, whether or not heartbeats come, and they would
 * only pile up in the network.
 */
export const noHeartbeats = { guards: { sendsHeartbeats: () => false } }

export const client = setup({
  types: {
    context: {} as { readonly id: NodeId; readonly number: number },
    events: {} as Message<{ type: 'answer'; id: string; value: number }>,
    input: {} as NodeInput,
  },
  delays: { patience: 500 },
  guards: {
    isOfWrite: ({ context, event }) => event.id === `${context.id} writes`,
    isOfRead: ({ context, event }) => event.id === `${context.id} reads`,
  },
  actions: {
    askToWrite: send('server1', ({ context }) => ({
      type: 'request',
      id: `${context.id} writes`,
      write: context.number,
    })),
    askAgainToWrite: send('server2', ({ context }) => ({
      type: 'request',
      id: `${context.id} writes`,
      write: context.number,
    })),
    askToRead: send('server1', ({ context }) => ({ type: 'request', id: `${context.id} reads` })),
    askAgainToRead: send('server2', ({ context }) => ({ type: 'request', id: `${context.id} reads` })),
  },
}).createMachine({
  context: ({ input: { id } }) => ({ id, number: Number(id.slice(-1)) }),
  initial: 'writing',
  states: {
    writing: {
      entry: [invoke(({ context }) => ({ type: 'write', value: context.number })), 'askToWrite'],
      initial: 'patient',
      states: { patient: { after: { patience: { target: 'impatient', actions: 'askAgainToWrite' } } }, impatient: {} },
      on: { answer: { guard: 'isOfWrite', target: 'reading', actions: respond() } },
    },
    reading: {
      entry: [invoke({ type: 'read' }), 'askToRead'],
      initial: 'patient',
      states: { patient: { after: { patience: { target: 'impatient', actions: 'askAgainToRead' } } }, impatient: {} },
      on: { answer: { guard: 'isOfRead', target: 'content', actions: respond(({ event }) => event.value) } },
    },
    content: {},
  },
})

export const quiet = server.provide(noHeartbeats)

/** Two servers, either of which may crash, and two clients. */
export const replicated = protocol({
  name: 'Synchronous replication',
  nodes: { server: { machine: quiet, count: 2 }, client: { machine: client, count: 2 } },
  network: { unhandled: 'keep' },
  faults: { crash: { max: 1, nodes: ['server'], restart: false } },
  properties: ({ linearizable, reachable }) => ({
    'as one server': linearizable(register(0)),
    'survives a crash': reachable(
      ({ server, client }) => !server[0].up && client.every((node) => node.matches('content')),
    ),
  }),
})
