/**
 * A counter on top of Raft, with client sessions, reads that bypass the log, and snapshots. `raft-service.protocol.md`
 * tells its story.
 *
 * Its Raft is simpler than that of `raft.ts`, to leave room for the service in a check. There are exactly three
 * servers, so any two are a majority. And a leader always sends its snapshot and all entries after it.
 */
import {
  broadcast,
  type Message,
  type NodeId,
  type NodeInput,
  reply,
  type SequentialSpec,
  send,
} from 'protocol-notebook'
import { and, assign, enqueueActions, setup } from 'xstate'

// THE SERVICE. Both operations return the count, `add` after raising it.

export type Operation = { readonly type: 'add' | 'read' }

const execute = (count: number, { type }: Operation) => (type === 'add' ? count + 1 : count)

export const counter: SequentialSpec<number, Operation, number> = {
  name: 'counter',
  initial: 0,
  apply: (count, operation) => ({ state: execute(count, operation), result: execute(count, operation) }),
}

type Call = { readonly client: NodeId; readonly number: number; readonly operation: Operation }

/** The replicated state machine, after it has applied the entry at `index`, which is of term `term`. */
interface Applied extends Position {
  readonly count: number
  /** For each client, its latest call and the result. */
  readonly sessions: Readonly<Record<NodeId, { readonly number: number; readonly result: number }>>
}

// THE LOG

type Position = { readonly index: number; readonly term: number }
/** An entry without a call is the no-op with which a leader begins its term. */
type Entry = Position & { readonly call?: Call }
type Stored = { readonly snapshot: Applied; readonly log: readonly Entry[] }

function endOf({ snapshot, log }: Stored): Position {
  const { index, term } = log.at(-1) ?? snapshot
  return { index, term }
}

const isAhead = (a: Position, b: Position) => a.term > b.term || (a.term === b.term && a.index > b.index)

// THE SERVER

interface Server extends Stored {
  readonly peers: readonly NodeId[]
  readonly term: number
  readonly hasVoted: boolean
  readonly commit: number
  readonly applied: Applied
  /** The leader puts this on each `append`, and followers echo it. It grows with each read. */
  readonly stamp: number
  /** The largest stamp that a follower has echoed in this term. */
  readonly echoed: number
  /** Reads that wait for the echo of their stamp, the oldest first. */
  readonly reads: readonly { readonly client: NodeId; readonly number: number; readonly stamp: number }[]
  /** When the server last heard a leader. Only leases need it. */
  readonly heardAt: number
}

type Append = Stored & { type: 'append'; term: number; commit: number; stamp: number }
type Messages =
  | Append
  | { type: 'appended'; term: number; index: number; stamp: number }
  | { type: 'requestVote'; term: number; end: Position }
  | { type: 'vote'; term: number }
  | ({ type: 'call' } & Call)

const extended = (server: Server, content: Pick<Entry, 'call'>): Entry[] => [
  ...server.log,
  { index: endOf(server).index + 1, term: server.term, ...content },
]

/** A follower takes the leader's log unless the message is late, and the snapshot only if it has not got that far. */
function stored(server: Server, append: Append): Partial<Server> {
  const { snapshot, log } = append
  const commit = Math.max(server.commit, append.commit)
  if (!isAhead(endOf(append), endOf(server))) return { commit }
  if (snapshot.index > server.commit) return { commit, log, snapshot, applied: snapshot }
  const kept = server.log.filter(({ index }) => index <= server.commit)
  return { commit, log: [...kept, ...log.filter(({ index }) => index > server.commit)] }
}

const nextToApply = ({ log, applied, snapshot }: Server) => log[applied.index - snapshot.index]

const service = setup({
  types: { context: {} as Server, events: {} as Message<Messages> | { type: 'compact' }, input: {} as NodeInput },
  delays: { electionTimeout: 150, heartbeat: 50 },
  guards: {
    newerTerm: ({ context, event }) => 'term' in event && event.term > context.term,
    sameTerm: ({ context, event }) => 'term' in event && event.term === context.term,
    mayVote: ({ context, event }) =>
      event.type === 'requestVote' && !context.hasVoted && !isAhead(endOf(context), event.end),
    isRead: ({ event }) => event.type === 'call' && event.operation.type === 'read',
    isRetry: ({ context }) => {
      const { call } = nextToApply(context)
      return call !== undefined && call.number <= (context.applied.sessions[call.client]?.number ?? 0)
    },
    isBehind: ({ context }) => context.applied.index < context.commit,
    isConfirmed: ({ context: { reads, echoed } }) => reads.length > 0 && reads[0].stamp <= echoed,
    // The notebook replaces these, to read in other ways.
    readsLocally: () => false,
    confirmsReads: () => true,
    honoursLease: () => false,
  },
  actions: {
    replicate: broadcast(({ context: { term, snapshot, log, commit, stamp } }): Append => {
      return { type: 'append', term, snapshot, log, commit, stamp }
    }),
    adoptTerm: assign(({ event }) => ('term' in event ? { term: event.term, hasVoted: false } : {})),
    store: assign(({ context, event }) => (event.type === 'append' ? stored(context, event) : {})),
    newStamp: assign({ stamp: ({ context }) => context.stamp + 1 }),
    takeSnapshot: assign({ snapshot: ({ context }) => context.applied }),
    noteHeartbeat: () => {},
    noteLeader: () => {},
  },
})

// An older XState lacks these helpers, which only add types.
service.enqueueActions ??= enqueueActions
service.createStateConfig ??= (config) => config

/** Applies the next committed entry. The leader that has appended it answers the client. */
const applyNext = (isLeader: boolean) =>
  service.enqueueActions(({ context, enqueue, check }) => {
    const { index, term, call } = nextToApply(context)
    let { count, sessions } = context.applied
    if (call && !check('isRetry')) {
      count = execute(count, call.operation)
      sessions = { ...sessions, [call.client]: { number: call.number, result: count } }
    }
    enqueue.assign({ applied: { index, term, count, sessions } })
    if (call && isLeader && term === context.term)
      enqueue(send(call.client, { type: 'answer', ...sessions[call.client] }))
  })

const leader = service.createStateConfig({
  entry: [assign({ log: ({ context }) => extended(context, {}) }), 'replicate'],
  exit: assign({ stamp: 0, echoed: 0, reads: [] }),
  on: {
    call: [
      {
        guard: and(['isRead', 'readsLocally']),
        actions: reply(({ context, event }) => ({
          type: 'answer',
          number: event.number,
          result: context.applied.count,
        })),
      },
      {
        guard: and(['isRead', 'confirmsReads']),
        actions: [
          'newStamp',
          assign({
            reads: ({ context: { reads, stamp }, event: { client, number } }) => [...reads, { client, number, stamp }],
          }),
          'replicate',
        ],
      },
      {
        actions: [
          assign({
            log: ({ context, event: { client, number, operation } }) =>
              extended(context, { call: { client, number, operation } }),
          }),
          'replicate',
        ],
      },
    ],
    // Each `append` ends with an entry of the leader's own term, so one copy commits it.
    appended: {
      guard: 'sameTerm',
      actions: assign(({ context, event }) => ({
        commit: Math.max(context.commit, event.index),
        echoed: Math.max(context.echoed, event.stamp),
      })),
    },
  },
  always: [
    { guard: 'isBehind', actions: applyNext(true) },
    {
      guard: 'isConfirmed',
      actions: [
        send(
          ({ context }) => context.reads[0].client,
          ({ context }) => ({ type: 'answer', number: context.reads[0].number, result: context.applied.count }),
        ),
        assign({ reads: ({ context }) => context.reads.slice(1) }),
      ],
    },
  ],
  initial: 'leading',
  states: {
    leading: { after: { heartbeat: { target: 'leading', reenter: true, actions: ['noteHeartbeat', 'replicate'] } } },
  },
})

const consider = service.enqueueActions(({ context, event, enqueue, check }) => {
  if (event.type !== 'requestVote' || !check('mayVote') || check('honoursLease')) return
  enqueue.assign({ hasVoted: true })
  enqueue(send(event.from, { type: 'vote', term: context.term }))
})

const echo = ({ event }: { event: Message<Append> }) =>
  ({ type: 'appended', term: event.term, index: endOf(event).index, stamp: event.stamp }) as const

const empty: Applied = { index: 0, term: 0, count: 0, sessions: {} }

export const replica = service.createMachine({
  context: ({ input: { peers } }) => ({
    peers,
    term: 0,
    hasVoted: false,
    snapshot: empty,
    log: [],
    commit: 0,
    applied: empty,
    stamp: 0,
    echoed: 0,
    reads: [],
    heardAt: 0,
  }),
  // After a restart, the state machine begins at the snapshot. The server may have heard a leader just before.
  entry: [assign(({ context: { snapshot } }) => ({ applied: snapshot, commit: snapshot.index })), 'noteLeader'],
  on: {
    requestVote: [
      { guard: 'newerTerm', target: '.follower', actions: ['adoptTerm', consider] },
      { guard: 'sameTerm', actions: consider },
    ],
    append: [
      { guard: 'newerTerm', target: '.follower', actions: ['adoptTerm', 'store', 'noteLeader', reply(echo)] },
      { guard: 'sameTerm', target: '.follower', actions: ['store', 'noteLeader', reply(echo)] },
    ],
    compact: {
      guard: ({ context }) => context.applied.index > context.snapshot.index,
      actions: [
        'takeSnapshot',
        assign({ log: ({ context: { log, snapshot } }) => log.filter(({ index }) => index > snapshot.index) }),
      ],
    },
  },
  initial: 'follower',
  states: {
    follower: { after: { electionTimeout: 'candidate' }, always: { guard: 'isBehind', actions: applyNext(false) } },
    candidate: {
      entry: [
        assign(({ context }) => ({ term: context.term + 1, hasVoted: true })),
        broadcast(({ context }) => ({ type: 'requestVote', term: context.term, end: endOf(context) })),
      ],
      after: { electionTimeout: { target: 'candidate', reenter: true } },
      on: { vote: { guard: 'sameTerm', target: 'leader' } },
    },
    leader,
  },
})
