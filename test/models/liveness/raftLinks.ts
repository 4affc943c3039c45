/**
 * Leaders in Raft when links are down: the example of Howard and Abraham, "Raft does not guarantee liveness in the face
 * of network faults" (decentralizedthoughts, 2020). Servers 1, 2 and 3 are linked with each other, server 4 only with
 * 2, and server 5 only with 3. Whichever server leads, 4 or 5 does not hear from it, stands for election, and deposes
 * the leader by its higher term. So no leader lasts. With pre-vote and the quorum check a leader lasts.
 *
 * The model leaves out parts of Raft that do not change the answers:
 * - Logs are empty, so votes depend on terms and earlier votes only.
 * - There is no time. Raft demands that heartbeats are much faster than election timeouts. So all servers that are
 *   linked with a leader hear from it at once, a request and its responses are one action, and a server stands only
 *   while it hears from no leader. (With arbitrary timeouts, no leader would last in any asynchronous protocol.)
 * - Terms grow forever, but Raft only compares them and adds one. So the model stores the difference between each term
 *   and the lowest one: states with equal differences behave alike, and a loop here is a run of Raft. If the
 *   differences can grow too, `within` bounds them, and a lasso inside of the bound is a run of Raft.
 *
 * The cluster is one node, because its actions read several servers. An input makes a server stand for election, and is
 * weakly fair.
 */
import { assign, setup } from 'xstate'
import { protocol } from '../../../protocols/model/index.js'

interface Server {
  readonly term: number
  /** Has the server voted in its term? */
  readonly voted: boolean
  readonly leads: boolean
}

interface Rules {
  /** A server first asks which servers would vote for it. A server that hears from a leader would not. */
  readonly preVote: boolean
  /** A leader that is not linked with a majority steps down. */
  readonly quorumCheck: boolean
}

interface Setting extends Rules {
  /** Pairs of servers. The first server has the number 1. */
  readonly links: readonly (readonly [number, number])[]
  /** Server that leads at the start. */
  readonly leader: number
}

interface Cluster extends Setting {
  readonly servers: readonly Server[]
}

const count = 5
const majority = 3
const all = Array.from({ length: count }, (_, server) => server)

const linked = ({ links }: Setting, a: number, b: number) =>
  links.some(([x, y]) => (x === a + 1 && y === b + 1) || (x === b + 1 && y === a + 1))

const peersOf = (setting: Setting, server: number) => all.filter((other) => linked(setting, server, other))

const hears = (cluster: Cluster, server: number): boolean =>
  peersOf(cluster, server).some(
    (other) => cluster.servers[other]!.leads && cluster.servers[other]!.term === cluster.servers[server]!.term,
  )

const hasMajority = (setting: Setting, server: number): boolean => peersOf(setting, server).length + 1 >= majority

/**
 * Cluster after heartbeats until they change nothing. A server takes over a higher term, and a leader with the lower
 * term steps down.
 */
function settled(cluster: Cluster): Cluster {
  const servers = cluster.servers.map((server) => ({ ...server }))
  for (let changed = true; changed;) {
    changed = false
    for (const leader of all) {
      if (!servers[leader]!.leads) continue
      for (const other of peersOf(cluster, leader)) {
        const [low, high] = [leader, other].sort((a, b) => servers[a]!.term - servers[b]!.term) as [number, number]
        if (servers[low]!.term === servers[high]!.term) continue
        servers[low] = { term: servers[high]!.term, voted: false, leads: false }
        changed = true
      }
      if (cluster.quorumCheck && servers[leader]!.leads && !hasMajority(cluster, leader)) {
        servers[leader] = { ...servers[leader]!, leads: false }
        changed = true
      }
    }
  }
  const lowest = Math.min(...servers.map(({ term }) => term))
  return { ...cluster, servers: servers.map((server) => ({ ...server, term: server.term - lowest })) }
}

function stands(cluster: Cluster, candidate: number): Cluster {
  const servers = [...cluster.servers]
  const { term } = servers[candidate]!
  const peers = peersOf(cluster, candidate)
  const highest = Math.max(...peers.map((peer) => servers[peer]!.term))
  const behind = { term: highest, voted: false, leads: false }
  if (cluster.preVote) {
    const would = peers.filter(
      (peer) => servers[peer]!.term <= term + 1 && !servers[peer]!.leads && !hears(cluster, peer),
    )
    if (would.length + 1 < majority) {
      return settled({ ...cluster, servers: highest > term ? servers.with(candidate, behind) : servers })
    }
  }
  servers[candidate] = { term: term + 1, voted: true, leads: false }
  let votes = 1
  for (const peer of peers) {
    const asked = servers[peer]!
    if (asked.term > term + 1 || (asked.term === term + 1 && asked.voted)) continue
    servers[peer] = { term: term + 1, voted: true, leads: false }
    votes++
  }
  if (highest > term + 1) servers[candidate] = behind
  else if (votes >= majority) servers[candidate] = { term: term + 1, voted: true, leads: true }
  return settled({ ...cluster, servers })
}

type Standing = { type: 'stand1' | 'stand2' | 'stand3' | 'stand4' | 'stand5' }
const candidateOf = ({ type }: Standing) => Number(type.slice(-1)) - 1

const cluster = setup({
  types: { context: {} as Cluster, events: {} as Standing, input: {} as Setting },
  guards: {
    hearsNobody: ({ context, event }) =>
      !context.servers[candidateOf(event)]!.leads && !hears(context, candidateOf(event)),
  },
}).createMachine({
  context: ({ input }) =>
    settled({ ...input, servers: all.map((server) => ({ term: 0, voted: true, leads: server + 1 === input.leader })) }),
  on: {
    '*': { guard: 'hearsNobody', actions: assign(({ context, event }) => stands(context, candidateOf(event))) },
  },
})

export const raftLinks = (setting: Setting) =>
  protocol({
    name: 'Leaders in Raft',
    nodes: { cluster: { machine: cluster, input: () => setting } },
    inputs: {
      cluster: (['stand1', 'stand2', 'stand3', 'stand4', 'stand5'] as const).map((type) => ({
        event: { type },
        max: 'unbounded' as const,
      })),
    },
    fairness: { inputs: 'weak' },
    within: ({ cluster: [{ context }] }) => context.servers.every(({ term }) => term <= 4),
    properties: ({ stabilizes }) => ({
      'a leader lasts': stabilizes(({ cluster: [{ context }] }) =>
        context.servers.some(({ leads }, server) => leads && hasMajority(context, server)),
      ),
    }),
  })
