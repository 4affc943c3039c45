/**
 * The fault-free schedule is deterministic and fair. It fires the due timers, node by node, and then delivers the
 * oldest message. If there is neither, the state is **quiet**, and time advances until the next timer is due.
 */

import {
  ActionKind,
  areRivals,
  isFailure,
  isKeptOut,
  type Model,
  slot,
  type VectorPair,
} from '../../semantics/index.js'
import { contentOf, isHeld, maxBurst, never } from '../agenda.js'
import { type ActionPattern, type ScheduledState, type Stepper, takeActions } from './stepper.js'

/** The step that the fault-free schedule takes from a state. */
export interface FaultFreeStep<M> {
  /** Index of the node that acts; -1 if the step loses a message. */
  readonly node: number
  /** The name of the timer that fires. */
  readonly timer?: string
  readonly delivery?: Required<ActionPattern>
  /** The successor states, one for each outcome of the step that satisfies the model's bounds. */
  readonly next: readonly M[]
}

/** Whether a network cut separates two nodes. See {@link SchedulerState.cut} for the cut's encoding. */
export const separates = (cut: number, from: number, to: number): boolean =>
  cut < 0 ? (from === -1 - cut) !== (to === -1 - cut) : (((cut >> from) ^ (cut >> to)) & 1) === 1

/** Whether a message must wait for a restart of its receiver, or for the end of a declared partition. */
export function isStranded(model: Model, envelope: number, { configuration }: VectorPair): boolean {
  const message = model.envelopes.all[envelope]
  if (!message.order && !model.localStates.all[configuration[message.to]].isReachable) return true
  return model.losses.isCutOff(message, configuration[model.nodes.length])
}

/** Loads a state and takes its fault-free step. @returns `undefined` if the state is quiet */
export function faultFreeStep<M extends ScheduledState>(stepper: Stepper<M>, moment: M): FaultFreeStep<M> | undefined {
  stepper.load(moment)
  if (moment.burst >= maxBurst(stepper.model)) return undefined
  return fireDueTimer(stepper, moment) ?? oldestMessage(stepper, moment)
}

function fireDueTimer<M extends ScheduledState>(stepper: Stepper<M>, moment: M): FaultFreeStep<M> | undefined {
  const { model, agenda, successors } = stepper
  const { configuration } = successors
  for (let node = 0; node < model.nodes.length; node++) {
    const { timers } = model.localStates.all[configuration[node]]
    const timesLeft = agenda.timesLeft(moment.dues, node)
    for (let place = 0; place < timers.length; place++) {
      const timer = timers[place]
      const isDue = timesLeft[place] === 0 || timer.held !== undefined || (timer.left?.latest === 0 && isTimed(stepper))
      if (!isDue) continue
      // The possible results of an invoked actor are stored as separate timers, but count as outcomes of one step.
      const taken = timers.map((each, b) =>
        (b === place || areRivals(timer, each)) && !isFailure(each)
          ? takeActions(stepper, moment, { kind: ActionKind.timer, a: node, b })
          : undefined,
      )
      if (taken.some(Boolean)) return { node, timer: timer.name, next: taken.flatMap((next) => next ?? []) }
    }
  }
  return undefined
}

/** Delivers the oldest deliverable message of the loaded state, or drops it if it can never arrive. */
export function oldestMessage<M extends ScheduledState>(stepper: Stepper<M>, moment: M): FaultFreeStep<M> | undefined {
  const { model, successors } = stepper
  const { queue, cut } = moment
  for (let entry = 0; entry < queue.length; entry++) {
    if (isHeld(queue[entry])) continue
    const content = contentOf(queue[entry])
    const { from, to } = model.envelopes.all[content]
    const isCut = separates(cut, from, to)
    const isLost =
      (isCut && model.protocol.network.loss === 'unbounded') ||
      isKeptOut(model.losses.causeOf(model.envelopes.all[content], successors.configuration[model.nodes.length], true))
    if (!isLost && (isCut || isStranded(model, content, successors))) continue
    const delivery = deliveryOf(stepper, moment, entry)
    const next = takeActions(stepper, moment, isLost ? { ...delivery, kind: ActionKind.lose } : delivery)
    if (next) return isLost ? { node: -1, next } : { node: to, delivery, next }
  }
  return undefined
}

/** The action that delivers a queue entry of the loaded state, found by locating the message in its mailbox. */
export function deliveryOf<M extends ScheduledState>(
  { model, successors }: Stepper<M>,
  { queue }: M,
  entry: number,
): Required<ActionPattern> {
  const { mailboxes, envelopes } = model
  const content = contentOf(queue[entry])
  const mailbox = successors.network[envelopes.all[content].to]
  const envelopeAt = (position: number) => envelopes.all[mailboxes.at(mailbox, position)]
  const copies: number[] = []
  for (let position = 0; position < mailboxes.count(mailbox); position++)
    if (envelopeAt(position).content === content && !envelopeAt(position).arrived) copies.push(position)
  let [b] = copies
  if (copies.length > 1) {
    if (mailboxes.discipline !== 'fifo') copies.sort((x, y) => (envelopeAt(x).left ?? 0) - (envelopeAt(y).left ?? 0))
    b = copies[queue.filter((each, at) => at < entry && contentOf(each) === content).length]
    // Of several identical messages in a mailbox, only the first can be delivered or lost.
    while (!mailboxes.losable(mailbox, b)) b--
  }
  return { kind: ActionKind.deliver, a: mailboxes.at(mailbox, b), b, entry }
}

const isTimed = <M extends ScheduledState>({ model, successors }: Stepper<M>): boolean =>
  model.clock !== undefined && model.environment.at(successors.configuration[model.nodes.length], slot.stabilise) === 0

/**
 * Advances time from a quiet state, until a timer is due or as far as the timing allows.
 *
 * @returns `undefined` if nothing more can happen
 */
export function advanceTime<M extends ScheduledState>(stepper: Stepper<M>, quiet: M): M | undefined {
  const { model, agenda, successors } = stepper
  const soonest = agenda.msToNextTimer(quiet.dues)
  let moment = quiet
  stepper.load(moment)
  let left = soonest === never ? 1 : soonest
  let ticks: M[] | undefined
  while (left > 0 && (isTimed(stepper) || model.times)) {
    ticks = takeActions(stepper, moment, { kind: ActionKind.tick })
    if (!ticks?.length) break
    moment = ticks[0]
    left -= model.clock!.ways.all[moment.trail.a].length / 1000
    stepper.load(moment)
  }
  // The model omits ticks that change nothing, as when only a promise is pending. Time must still advance.
  const mayPass = () => !isTimed(stepper) || model.nodes.every((_, node) => successors.timeOf(node))
  if (!ticks && soonest !== never && mayPass()) return { ...agenda.advanced(moment, left), burst: 0 }
  return moment.trail !== quiet.trail || quiet.burst >= maxBurst(model) ? { ...moment, burst: 0 } : undefined
}
