/**
 * Raft as in figure 2 of its paper, in the way in which students write it: one handler for all events, and no bound on
 * the terms. Each mistake needs several elections and dozens of steps.
 */
import { type AnyStateMachine, assign, enqueueActions, setup } from 'xstate'
import {
  type Message,
  type NodeId,
  type NodeInput,
  type Protocol,
  protocol,
  randomDelay,
  send,
  uniform,
} from '../../../protocols/model/index.js'

export const deepMistakes = [
  /** A voter compares the lengths of the logs, and not their last terms. */
  'length-only',
  /** A leader takes any success for a copy of its whole log. */
  'match-is-length',
  /** A follower accepts an append without entries, whatever its log holds. */
  'heartbeat-unchecked',
] as const
export type DeepMistake = (typeof deepMistakes)[number]

interface Entry {
  readonly term: number
  readonly command: string
}

type Rpc =
  | { type: 'requestVote'; term: number; lastIndex: number; lastTerm: number }
  | { type: 'vote'; term: number; granted: boolean }
  | { type: 'append'; term: number; prevIndex: number; prevTerm: number; entries: Entry[]; commit: number }
  | { type: 'appended'; term: number; success: boolean; match: number }
type Event = Message<Rpc> | { type: 'propose'; command: string } | { type: 'timeout' } | { type: 'beat' }
type Received<Type> = Extract<Event, { type: Type }>
type Applied = { type: 'apply'; index: number; command: string }

interface Server {
  id: NodeId
  peers: readonly NodeId[]
  role: 'follower' | 'candidate' | 'leader'
  term: number
  votedFor: NodeId | null
  log: readonly Entry[]
  commit: number
  applied: number
  votes: readonly NodeId[]
  next: Readonly<Record<NodeId, number>>
  match: Readonly<Record<NodeId, number>>
}

/** What a step does besides changing its server. */
interface World {
  tell(to: NodeId, message: Rpc): void
  emit(event: Applied | { type: 'elected'; term: number }): void
  start(timer: 'timeout' | 'beat'): void
  cancel(timer: 'timeout' | 'beat'): void
}

const termAt = ({ log }: Server, index: number): number => log[index - 1]?.term ?? 0
const isMajority = ({ peers }: Server, count: number): boolean => count > (peers.length + 1) / 2
const forPeers = ({ peers }: Server, value: number) => Object.fromEntries(peers.map((peer) => [peer, value]))

function replicate(server: Server, world: World, peers = server.peers): void {
  const { term, log, commit, next } = server
  for (const peer of peers) {
    const prevIndex = next[peer] - 1
    const entries = log.slice(prevIndex)
    world.tell(peer, { type: 'append', term, prevIndex, prevTerm: termAt(server, prevIndex), entries, commit })
  }
}

function campaign(server: Server, world: World): void {
  Object.assign(server, { role: 'candidate', term: server.term + 1, votedFor: server.id, votes: [server.id] })
  const { term, log, peers } = server
  for (const peer of peers)
    world.tell(peer, { type: 'requestVote', term, lastIndex: log.length, lastTerm: termAt(server, log.length) })
  world.start('timeout')
}

function vote(server: Server, world: World, request: Received<'requestVote'>, mistake?: DeepMistake): void {
  const { term, log, votedFor } = server
  const lead = mistake === 'length-only' ? 0 : request.lastTerm - termAt(server, log.length)
  const isUpToDate = (lead || request.lastIndex - log.length) >= 0
  const granted = request.term === term && (votedFor ?? request.from) === request.from && isUpToDate
  if (granted) {
    server.votedFor = request.from
    world.start('timeout')
  }
  world.tell(request.from, { type: 'vote', term, granted })
}

function count(server: Server, world: World, { term, granted, from }: Received<'vote'>): void {
  if (server.role !== 'candidate' || term !== server.term || !granted || server.votes.includes(from)) return
  server.votes = [...server.votes, from]
  if (!isMajority(server, server.votes.length)) return
  Object.assign(server, { role: 'leader', next: forPeers(server, server.log.length + 1), match: forPeers(server, 0) })
  world.cancel('timeout')
  world.emit({ type: 'elected', term })
  replicate(server, world)
  world.start('beat')
}

function append(server: Server, world: World, message: Received<'append'>, mistake?: DeepMistake): void {
  const { prevIndex, prevTerm, entries } = message
  const isCurrent = message.term === server.term
  const fits = prevIndex <= server.log.length && termAt(server, prevIndex) === prevTerm
  const success = isCurrent && (fits || (mistake === 'heartbeat-unchecked' && entries.length === 0))
  const match = success ? prevIndex + entries.length : 0
  if (isCurrent) {
    server.role = 'follower'
    world.start('timeout')
  }
  if (success && entries.some(({ term }, at) => term !== termAt(server, prevIndex + at + 1)))
    server.log = [...server.log.slice(0, prevIndex), ...entries]
  server.commit = Math.max(server.commit, Math.min(message.commit, match))
  world.tell(message.from, { type: 'appended', term: server.term, success, match })
}

function advance(server: Server, world: World, answer: Received<'appended'>, mistake?: DeepMistake): void {
  const { from, term, success } = answer
  if (server.role !== 'leader' || term !== server.term) return
  if (!success) {
    server.next = { ...server.next, [from]: Math.max(1, server.next[from] - 1) }
    replicate(server, world, [from])
    return
  }
  const match = mistake === 'match-is-length' ? server.log.length : Math.max(server.match[from], answer.match)
  server.match = { ...server.match, [from]: match }
  server.next = { ...server.next, [from]: match + 1 }
  for (let index = server.commit + 1; index <= server.log.length; index++) {
    const copies = 1 + server.peers.filter((peer) => server.match[peer] >= index).length
    if (termAt(server, index) === term && isMajority(server, copies)) server.commit = index
  }
}

function handle(server: Server, world: World, event: Event, mistake?: DeepMistake): void {
  if ('term' in event && event.term > server.term) {
    if (server.role === 'leader') {
      world.cancel('beat')
      world.start('timeout')
    }
    Object.assign(server, { role: 'follower', term: event.term, votedFor: null })
  }
  if (event.type === 'requestVote') vote(server, world, event, mistake)
  else if (event.type === 'vote') count(server, world, event)
  else if (event.type === 'append') append(server, world, event, mistake)
  else if (event.type === 'appended') advance(server, world, event, mistake)
  else if (event.type === 'timeout') campaign(server, world)
  else if (server.role === 'leader') {
    if (event.type === 'beat') world.start('beat')
    else server.log = [...server.log, { term: server.term, command: event.command }]
    replicate(server, world)
  }
  while (server.applied < Math.min(server.commit, server.log.length)) {
    const { command } = server.log[server.applied++]
    world.emit({ type: 'apply', index: server.applied, command })
  }
}

const serverWith = (mistake?: DeepMistake) =>
  setup({
    types: { context: {} as Server, input: {} as NodeInput, events: {} as Event },
    delays: { timeout: randomDelay(() => uniform(150, 300)), beat: 50 },
  }).createMachine({
    context: ({ input: { id, peers } }) => ({
      id,
      peers,
      role: 'follower',
      term: 0,
      votedFor: null,
      log: [],
      commit: 0,
      applied: 0,
      votes: [],
      next: {},
      match: {},
    }),
    entry: enqueueActions(({ enqueue }) => enqueue.raise({ type: 'timeout' }, { id: 'timeout', delay: 'timeout' })),
    on: {
      '*': {
        actions: enqueueActions(({ context, event, enqueue }) => {
          const server = { ...context }
          const world: World = {
            tell: (to, message) => enqueue(send(to, message)),
            emit: (emitted) => enqueue.emit(emitted),
            cancel: (timer) => enqueue.cancel(timer),
            start(timer) {
              enqueue.cancel(timer)
              enqueue.raise({ type: timer }, { id: timer, delay: timer })
            },
          }
          handle(server, world, event, mistake)
          enqueue.assign(server)
        }),
      },
    },
  })

const oneLog = setup({
  types: { context: {} as { commands: Record<number, string> }, events: {} as Applied },
}).createMachine({
  context: { commands: {} },
  initial: 'agreed',
  states: {
    agreed: {
      on: {
        apply: [
          {
            guard: ({ context, event }) => (context.commands[event.index] ?? event.command) !== event.command,
            target: 'diverged',
          },
          {
            actions: assign({
              commands: ({ context, event }) => ({ ...context.commands, [event.index]: event.command }),
            }),
          },
        ],
      },
    },
    diverged: { type: 'final', tags: 'violation' },
  },
})

/** Three servers, four commands and any loss. Without a mistake, all apply the same command at each index. */
export const deepRaft = (mistake?: DeepMistake): Protocol =>
  protocol({
    name: 'Raft',
    nodes: {
      server: { machine: serverWith(mistake) as AnyStateMachine, count: 3, durable: ['term', 'votedFor', 'log'] },
    },
    inputs: { server: [...'abcd'].map((command) => ({ event: { type: 'propose', command }, max: 1 })) },
    network: { loss: 'unbounded' },
    properties: ({ monitor }) => ({ 'one log': monitor(oneLog) }),
  }) as unknown as Protocol
