/** With `crash.midStep`, the order of a broadcast tells its receivers apart: the first may be the only one to get it. */
import type { Protocol } from '../../../protocols/model/index.js'
import { heldIn, type Model } from '../../semantics/index.js'
import type { CheckOptions } from '../options.js'
import { ReductionRefused } from './refusal.js'

export class SendOrderMatters extends ReductionRefused {}

/**
 * May a check allow every order of sending? Timed models order the waiting messages by their turns. Checkpoints and
 * hunting threads know only the declared model.
 */
export const mayReorderSends = ({ timing }: Protocol, { checkpoint, order }: CheckOptions): boolean =>
  timing.kind === 'asynchronous' && checkpoint === undefined && order !== 'hunt'

/** @throws SendOrderMatters if two local states of a node are about to send to the same nodes, but in another order */
export function refuseSendOrder({ localStates, nodes }: Model, local: number, other: number): void {
  const { id, sendsInAnyOrder } = nodes[localStates.all[local].node]
  const [one, two] = [local, other].map((each) => heldIn(localStates.all[each].timers).map(({ to }) => to))
  if (sendsInAnyOrder || `${one}` === `${two}` || `${one.toSorted()}` !== `${two.toSorted()}`) return
  throw new SendOrderMatters(
    'symmetry',
    `${id} sends to ${one.join(', then ')}, and with \`faults.crash.midStep\` this order tells them apart. ` +
      'Such a protocol needs `reductions: { symmetry: true }`, asynchronous timing, no checkpoint and no hunt.',
  )
}
