/** Messages that Byzantine nodes may send. */
import type { EventObject } from 'xstate'
import type { Protocol } from '../../../../protocols/model/index.js'
import type { LocalStates } from '../locals/localStates.js'
import { nothingElse, Step } from '../locals/steps.js'
import type { Envelopes } from './network.js'
import type { Topology } from './topology.js'

/** One message that one Byzantine node may send to one correct node. */
export interface ByzantineMessage {
  readonly node: number
  readonly to: number
  readonly envelope: number
  readonly step: Step
}

/** All messages that the protocol's Byzantine nodes may send, without duplicates, sorted by receiver. */
export function byzantineMessagesOf(
  { faults }: Protocol,
  localStates: LocalStates,
  envelopes: Envelopes,
  topology: Topology,
): ByzantineMessage[] {
  const { nodes } = localStates
  const lies = new Map<number, ByzantineMessage>()
  for (const [to, receiver] of nodes.entries()) {
    if (receiver.byzantine) continue
    for (const [node, { byzantine }] of nodes.entries()) {
      if (!byzantine || !topology.has(node, to)) continue
      const { next } = localStates.initial(node)
      for (const message of faults.byzantine?.messages ?? []) {
        const envelope = envelopes.intern(node, to, message as EventObject)
        const step = new Step(next, { ...nothingElse, sent: [envelope] })
        lies.set(envelope, { node, to, envelope, step })
      }
    }
  }
  return [...lies.values()]
}
