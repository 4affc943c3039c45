import { heldIn, type Model } from '../../semantics/index.js'
import { ReductionRefused } from '../reductions/refusal.js'

/** With `crash.midStep`, the order of a broadcast breaks symmetry: a crash may let only the first message out. */
export class SendOrderMatters extends ReductionRefused {}

/** @throws SendOrderMatters if two local states of a node are about to send to the same nodes, but in another order */
export function verifySendOrder({ localStates, nodes }: Model, local: number, other: number): void {
  const { id, sendsInAnyOrder } = nodes[localStates.all[local].node]
  const [one, two] = [local, other].map((each) => heldIn(localStates.all[each].timers).map(({ to }) => to))
  if (sendsInAnyOrder || `${one}` === `${two}` || `${one.toSorted()}` !== `${two.toSorted()}`) return
  throw new SendOrderMatters(
    'symmetry',
    `${id} sends to ${one.join(', then ')}, and with \`faults.crash.midStep\` this order tells them apart. ` +
      'Such a protocol needs `reductions: { symmetry: true }`, asynchronous timing, no checkpoint and no random search.',
  )
}
