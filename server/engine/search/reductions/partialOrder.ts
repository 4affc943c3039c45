/** Protocol features that rule out partial-order reduction. A separate module, so hints need not load the search. */
import type { Faults } from '../../../../protocols/model/index.js'
import type { Model } from '../../semantics/index.js'
import { maxNodes, ReductionRefused } from './refusal.js'

/** Why a fault rules out the reduction; `false` if persistent sets support it. */
const refusedFaults: Record<keyof Faults, string | false> = {
  crash: false,
  partition: false,
  storage: false,
  clockSkew: false,
  byzantine: 'byzantine nodes may send at any time and to anyone, so no node is independent.',
}

export const lossesMatter = 'whether a crash or a partition may lose a message depends on when it is sent'

export function refusePartialOrder({ protocol, clock, nodes, mailboxes }: Model): void {
  const refuse = (why: string): never => {
    throw new ReductionRefused('partialOrder', why)
  }
  if (clock) refuse('in a protocol with timing, a tick of the clock depends on every node and every message.')
  for (const [fault, why] of Object.entries(refusedFaults))
    if (why && protocol.faults[fault as keyof Faults]) refuse(why)
  if (protocol.membership) refuse('nodes join and leave, and share the limits on that.')
  if (mailboxes.marksArrivals)
    refuse("with `duplication: 'unbounded'`, a deadlock or a fair path depends on the order of sending and delivering.")
  if (nodes.length > maxNodes) refuse(`it works with at most ${maxNodes} nodes.`)
}
