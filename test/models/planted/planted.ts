/** Protocols with a planted mistake that shows only after many steps, in spaces that are too large to finish. */
import { assign } from 'xstate'
import type { Protocol } from '../../../protocols/model/index.js'
import { paxos } from '../paxos.js'
import { quorumRegister } from '../quorumRegister.js'
import { raftOf } from '../raft.js'
import { leaseWithEnd } from './leaseWithEnd.js'

export interface Planted {
  readonly name: string
  readonly protocol: Protocol
  /** Property that the mistake violates. */
  readonly property: string
  /** Does a random search find the mistake in few states? */
  readonly isQuick: boolean
}

const planted = (name: string, protocol: unknown, property: string, isQuick = false): Planted => ({
  name,
  protocol: protocol as Protocol,
  property,
  isQuick,
})

const raft = raftOf(5)
const raftServer = raft.nodes.server.machine
const register = quorumRegister(3, 3)
const acceptors = paxos(3, 3)

export const plantedMistakes: readonly Planted[] = [
  planted(
    'Raft, 5 servers: a crash forgets the vote',
    raft.with({ nodes: { server: { durable: ['term', 'log'] } }, faults: { crash: { max: 1 } } }),
    'election safety',
  ),
  planted(
    'Raft, 3 servers: a crash forgets the vote',
    raftOf(3).with({ nodes: { server: { durable: ['term', 'log'] } }, faults: { crash: { max: 1 } } }),
    'election safety',
  ),
  planted(
    'Raft, 3 servers: the log is not on disk',
    raftOf(3).with({ nodes: { server: { durable: ['term', 'votedFor'] } }, faults: { crash: { max: 1 } } }),
    'leader completeness',
  ),
  planted(
    'Raft, 3 servers: entries of old terms are counted',
    raftOf(3).with({
      nodes: { server: { machine: raftServer.provide({ guards: { ownTermIsStored: () => true } }) } },
      inputs: { server: [{ event: { type: 'propose', value: 'x' }, max: 2 }] },
    }),
    'leader completeness',
  ),
  planted(
    'Paxos: an acceptor takes old ballots',
    acceptors.with({
      nodes: { server: { machine: acceptors.nodes.server.machine.provide({ guards: { isNotLower: () => true } }) } },
    }),
    'linearizable',
    true,
  ),
  planted(
    'Quorum register: an old value replaces a newer one',
    register.with({
      nodes: {
        server: {
          machine: register.nodes.server.machine.provide({
            actions: { keepNewer: assign(({ event }) => (event.type === 'record' ? event.stamped : {})) },
          }),
        },
      },
    }),
    'linearizable',
    true,
  ),
  planted('A lease that ignores how far clocks are apart', leaseWithEnd(4, 10, 30), 'one acts at a time', true),
]
