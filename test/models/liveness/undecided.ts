/**
 * Consensus among three nodes in an asynchronous system in which one node may crash. The rounds are those of Ben-Or
 * ("Another advantage of free choice", PODC 1983), but a node that sees no majority takes the first value that it
 * received, where Ben-Or tosses a coin. Agreement always holds, and a decision can be reached. But there is a fair run
 * that never decides, even without a crash, because the messages arrive in an order that keeps the values divided.
 * Fischer, Lynch and Paterson proved that every such protocol has one ("Impossibility of distributed consensus with one
 * faulty process", J. ACM 32, 1985).
 *
 * In each round every node reports its value, and waits for the report of one other node (two of three, because the
 * third may have crashed). If the two reports agree, the node proposes their value. Then it waits for the proposal of
 * one other node. Two equal proposals decide.
 *
 * Links are fifo, so messages need no round numbers: the k-th message of a sender belongs to the sender's k-th half
 * round. So no number grows forever, and a loop here is a run of the protocol with round numbers. A node can still get
 * ahead of another without limit. `within` bounds the lead, and a lasso inside of the bound is a run of the protocol.
 */
import { assign, enqueueActions, setup } from 'xstate'
import { broadcast, type Message, type NodeId, type NodeInput, protocol } from '../../../protocols/model/index.js'

type Value = 0 | 1
type Said = Value | 'nothing'

interface Member {
  readonly peers: readonly NodeId[]
  readonly value: Value
  readonly half: 'report' | 'proposal'
  /** Value that the node has sent in this half round. */
  readonly said: Said
  /** First value that another node has reported in this round. */
  readonly heard: Value
  readonly decision: Value | 'none'
  /** By peer: its values for half rounds that this node has not reached yet. */
  readonly early: readonly (readonly Said[])[]
  /** By peer: the number of its messages that are still to come and belong to half rounds that are over. */
  readonly late: readonly number[]
}

/**
 * State of the member in its next half round, which the message of one peer starts; `undefined` if there is no message
 * yet.
 */
function next(member: Member): Member | undefined {
  const from = member.early.findIndex((said) => said.length > 0)
  if (from < 0) return undefined
  const other = 1 - from
  const theirs = member.early[from]![0]!
  const known = {
    early: member.early.map((said) => said.slice(1)),
    late: member.early[other]!.length > 0 ? member.late : member.late.with(other, member.late[other]! + 1),
  }
  if (member.half === 'report') {
    const said = theirs === member.said ? theirs : 'nothing'
    return { ...member, ...known, half: 'proposal', said, heard: theirs as Value }
  }
  const proposed = member.said === 'nothing' ? theirs : member.said
  const value = proposed === 'nothing' ? member.heard : proposed
  const decision = theirs === member.said && theirs !== 'nothing' ? theirs : member.decision
  return { ...member, ...known, half: 'report', value, said: value, heard: 0, decision }
}

const member = setup({
  types: {
    context: {} as Member,
    events: {} as Message<{ type: 'say'; said: Said }>,
    input: {} as NodeInput & { value: Value },
  },
}).createMachine({
  context: ({ input: { peers, value } }) => ({
    peers,
    value,
    half: 'report',
    said: value,
    heard: 0,
    decision: 'none',
    early: peers.map(() => []),
    late: peers.map(() => 0),
  }),
  entry: broadcast(({ context }) => ({ type: 'say', said: context.said })),
  on: {
    say: {
      actions: enqueueActions(({ context, event, enqueue }) => {
        const from = context.peers.indexOf(event.from)
        if (context.late[from]! > 0) {
          enqueue(assign({ late: context.late.with(from, context.late[from]! - 1) }))
          return
        }
        let now: Member | undefined = {
          ...context,
          early: context.early.with(from, [...context.early[from]!, event.said]),
        }
        while (now) {
          const reached: Member = now
          enqueue(assign(() => reached))
          now = next(reached)
          if (now) {
            const { said } = now
            enqueue(broadcast({ type: 'say', said }))
          }
        }
      }),
    },
  },
})

/**
 * Three members that start with the values 0, 0 and 1.
 *
 * @param ahead limit on the half rounds that one member may be ahead of another
 * @param inFlight limit on the messages in flight
 */
export const undecided = (ahead: number, inFlight: number) =>
  protocol({
    name: 'Consensus among three, one of whom may crash',
    nodes: {
      member: {
        machine: member,
        count: 3,
        input: (id, peers, nodes) => ({ id, peers, nodes, value: (id === 'member3' ? 1 : 0) as Value }),
      },
    },
    network: { order: 'fifo' },
    faults: { crash: { max: 1, restart: false } },
    within: ({ member: all, messages }) =>
      messages.length <= inFlight &&
      all.every(
        ({ context }) =>
          context.early.every((said) => said.length <= ahead) && context.late.every((count) => count <= ahead),
      ),
    properties: ({ always, eventually, reachable }) => ({
      agreement: always(
        ({ member: all }) => new Set(all.map(({ context }) => context.decision).filter((d) => d !== 'none')).size <= 1,
      ),
      'a decision can be reached': reachable(({ member: all }) =>
        all.some(({ context }) => context.decision !== 'none'),
      ),
      'somebody decides': eventually(({ member: all }) => all.some(({ context }) => context.decision !== 'none')),
    }),
  })
