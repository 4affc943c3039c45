/**
 * Good weather is a deterministic, fair scheduler. It fires the timers that are due, node by node, and then delivers the
 * oldest message. If neither is left, the moment is **quiet**, and time passes until the next timer is due.
 */

import { contentOf, isHeld, maxBurst, never } from '../../../engine/search/agenda.js'
import { pairOf } from '../../../engine/search/vectorPairs.js'
import { ActionKind, areRivals, isFailure, type Model, slot, type VectorPair } from '../../../engine/semantics/index.js'
import type { Moment, Moments, Wanted } from './moments.js'

/** The step that good weather takes in a moment. */
export interface GoodStep {
  /** The node that acts; -1 if a message is lost. */
  readonly node: number
  /** Name of the timer that runs out. */
  readonly timer?: string
  readonly delivery?: Required<Wanted>
  /** One for each outcome that stays inside the bound. */
  readonly next: readonly Moment[]
}

/** See {@link Moment.cut}. */
export const separates = (cut: number, from: number, to: number): boolean =>
  cut < 0 ? (from === -1 - cut) !== (to === -1 - cut) : (((cut >> from) ^ (cut >> to)) & 1) === 1

/** Does a message wait for a restart of its receiver, or for the end of a declared partition? */
export function isStranded(model: Model, envelope: number, { configuration }: VectorPair): boolean {
  const { from, to, order, isNotice } = model.envelopes.all[envelope]
  if (!order && !model.localStates.all[configuration[to]].isReachable) return true
  const partition = model.surroundings.at(configuration[model.nodes.length], slot.partition)
  return partition > 0 && !isNotice && model.partitions[partition - 1].blocks(from, to)
}

/** Loads the moment. @returns `undefined` if it is quiet */
export function goodStep(moments: Moments, moment: Moment): GoodStep | undefined {
  moments.load(moment)
  if (moment.burst >= maxBurst(moments.model)) return undefined
  return dueTimer(moments, moment) ?? oldestMessage(moments, moment)
}

function dueTimer(moments: Moments, moment: Moment): GoodStep | undefined {
  const { model, agenda, search } = moments
  const { configuration } = search.successors
  for (let node = 0; node < model.nodes.length; node++) {
    const { timers } = model.localStates.all[configuration[node]]
    const timesLeft = agenda.timesLeft(moment.dues, node)
    for (let place = 0; place < timers.length; place++) {
      const timer = timers[place]
      const isDue = timesLeft[place] === 0 || timer.held !== undefined || (timer.left?.latest === 0 && isTimed(moments))
      if (!isDue) continue
      // The ways in which an actor may end are the outcomes of one step.
      const taken = timers.map((each, b) =>
        (b === place || areRivals(timer, each)) && !isFailure(each)
          ? moments.take(moment, { kind: ActionKind.timer, a: node, b })
          : undefined,
      )
      if (taken.some(Boolean)) return { node, timer: timer.name, next: taken.flatMap((next) => next ?? []) }
    }
  }
  return undefined
}

function oldestMessage(moments: Moments, moment: Moment): GoodStep | undefined {
  const { model, search } = moments
  const { queue, cut } = moment
  for (let entry = 0; entry < queue.length; entry++) {
    if (isHeld(queue[entry])) continue
    const content = contentOf(queue[entry])
    const { from, to } = model.envelopes.all[content]
    const isCut = separates(cut, from, to)
    const isLost =
      (isCut && model.protocol.network.loss === 'unbounded') ||
      model.mayLoseToCrash(content, search.successors.configuration[to])
    if (!isLost && (isCut || isStranded(model, content, search.successors))) continue
    const delivery = deliveryOf(moments, moment, entry)
    const next = moments.take(moment, isLost ? { ...delivery, kind: ActionKind.lose } : delivery)
    if (next) return isLost ? { node: -1, next } : { node: to, delivery, next }
  }
  return undefined
}

/** Finds an entry of the loaded moment's queue in its mailbox. */
export function deliveryOf({ model, search }: Moments, { queue }: Moment, entry: number): Required<Wanted> {
  const { mailboxes, envelopes } = model
  const content = contentOf(queue[entry])
  const mailbox = search.successors.network[envelopes.all[content].to]
  const envelopeAt = (position: number) => envelopes.all[mailboxes.at(mailbox, position)]
  const copies: number[] = []
  for (let position = 0; position < mailboxes.count(mailbox); position++)
    if (envelopeAt(position).content === content && !envelopeAt(position).arrived) copies.push(position)
  let [b] = copies
  if (copies.length > 1) {
    if (mailboxes.discipline !== 'fifo') copies.sort((x, y) => (envelopeAt(x).left ?? 0) - (envelopeAt(y).left ?? 0))
    b = copies[queue.filter((each, at) => at < entry && contentOf(each) === content).length]
    // Only the first of equal messages has actions.
    while (!mailboxes.losable(mailbox, b)) b--
  }
  return { kind: ActionKind.deliver, a: mailboxes.at(mailbox, b), b, entry }
}

const isTimed = ({ model, search }: Moments): boolean =>
  model.clock !== undefined &&
  model.surroundings.at(search.successors.configuration[model.nodes.length], slot.stabilise) === 0

/**
 * Lets time pass after a quiet moment: until a timer is due, or as long as the timing allows.
 *
 * @returns `undefined` if nothing can follow
 */
export function wait(moments: Moments, quiet: Moment): Moment | undefined {
  const { model, agenda, goals, search } = moments
  const soonest = agenda.soonest(quiet.dues)
  const pending = quiet.pending.length > 0 ? goals.afterWaiting(quiet.pending, pairOf(search, quiet.trail.state)) : []
  let moment: Moment = { ...quiet, pending }
  moments.load(moment)
  let left = soonest === never ? 1 : soonest
  let ticks: Moment[] | undefined
  while (left > 0 && (isTimed(moments) || model.times)) {
    ticks = moments.take(moment, { kind: ActionKind.tick })
    if (!ticks?.length) break
    moment = ticks[0]
    left -= model.clock!.ways.all[moment.trail.a].length / 1000
    moments.load(moment)
  }
  // A model has no tick that changes nothing, as when only a promise is pending. Time passes all the same.
  const mayPass = () => !isTimed(moments) || model.nodes.every((_, node) => search.successors.timeOf(node))
  if (!ticks && soonest !== never && mayPass()) return { ...agenda.later(moment, left), burst: 0 }
  return moment.trail !== quiet.trail || quiet.burst >= maxBurst(model) ? { ...moment, burst: 0 } : undefined
}
