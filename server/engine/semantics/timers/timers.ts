/** Pending timers of a node. They follow the rules of XState's scheduler, which remembers one timer for each id. */
import type { EventObject } from 'xstate'
import { type NodeId, uniform } from '../../../../protocols/model/index.js'
import type { Left } from './clock.js'
import { anyTime, numberOfRange } from './randomDelays.js'
import { inPresentPhase, phaseOf } from './ties.js'

/**
 * Possible outcomes of an actor whose body never runs. A promise must end in one of the first three; the others are
 * optional.
 */
export type ActorEnding = 'resolves' | 'rejects' | 'hangs' | 'sends' | 'completes' | 'fails'

export const isFair = (outcome: ActorEnding): boolean => ['resolves', 'rejects', 'hangs'].includes(outcome)

/** The failure of a call or a stream is a fault: it may happen, but it is no progress, and no way out of a trap. */
export const isFailure = (timer: Timer | undefined): boolean => timer?.outcome === 'fails'

/** Is it neither the outcome of an actor, nor a message that waits to leave? */
export const isTimeout = ({ outcome, held }: Timer): boolean => !outcome && held === undefined

/** A pending timer. When it fires its event goes to the node itself, or as a message to `to`. */
export interface Timer {
  /** Id for `cancel`; `undefined` if the timer has none. Several timers may have the same id. */
  readonly id: string | undefined
  /** Name that the user gave the timer. Only timers of local states have it. */
  readonly name?: string
  readonly event: EventObject
  /** Receiver of a delayed `sendTo`. Default: the node itself. */
  readonly to?: NodeId
  /** In milliseconds. Only timed models use it. */
  readonly delay: number
  /** Time that is left, in timed models. `undefined` in the step that sets the timer. */
  readonly left?: Left
  /**
   * True if XState has forgotten the timer, because another timer with the same id was set or has fired. Neither
   * `cancel` nor the end of the machine stops a forgotten timer.
   */
  readonly forgotten?: true
  /** Place in its step, if this timer is a message that waits to leave, or a write. See midStep.ts. */
  readonly held?: number
  /** Path of the child that has set the timer. Default: the node's own machine. */
  readonly owner?: string
  /** Present if the timer stands for an outcome of its owner. See outcomes.ts. */
  readonly outcome?: ActorEnding
}

/** A timer of a local state. */
export interface NamedTimer extends Timer {
  readonly name: string
  /** Interned id of the timer: see timerLists.ts. */
  readonly number: number
}

/** A timer during and after a step. */
export interface Pending {
  readonly timer: Timer
  /** Index in the node's timer list before the step. Timers set during the step have -1, -2, ... in order. */
  readonly from: number
}

/** Change that a step makes to its node's timer list. Timers that it does not name keep their order. */
export interface TimerChange {
  /** Indices, before the step, of timers that are removed or moved. */
  readonly taken: readonly number[]
  /** Timers that are new or moved. */
  readonly put: readonly PutTimer[]
}

export interface PutTimer {
  /** Index of the timer after the step. */
  readonly place: number
  /** Index of the timer before the step; negative for a timer that the step has set. See {@link Pending}. */
  readonly from: number
  /** Delay of a new timer in a simulation, in milliseconds; 0 for a moved timer. */
  readonly delay: number
}

const none: readonly never[] = []

export const noChange: TimerChange = { taken: none, put: none }

/**
 * Change between two timer lists.
 *
 * @param before number of timers before the step
 * @param after timers after the step, in the order of the list
 */
export function timerChange(before: number, after: readonly Pending[]): TimerChange {
  const taken: number[] = []
  const put: PutTimer[] = []
  let next = 0
  const takeUpTo = (end: number) => {
    while (next < end) taken.push(next++)
  }
  for (let place = 0; place < after.length; place++) {
    const { from, timer } = after[place]
    if (from < next)
      put.push({ place, from, delay: from >= 0 ? 0 : timer.outcome ? drawnDelay(after, place) : timer.delay })
    else {
      takeUpTo(from)
      next++
    }
  }
  takeUpTo(before)
  return taken.length + put.length > 0 ? { taken, put } : noChange
}

/** Are two timers mutually exclusive outcomes of one actor: ways to end, or events to send next? */
export const areRivals = (one: Timer, other: Timer): boolean =>
  one.outcome !== undefined &&
  other.outcome !== undefined &&
  one.owner === other.owner &&
  (one.outcome === 'sends') === (other.outcome === 'sends')

/** A simulation draws one time for mutually exclusive outcomes, and then picks one. So only the first has a delay. */
function drawnDelay(after: readonly Pending[], place: number): number {
  const { timer } = after[place]
  if (after.findIndex((other) => areRivals(timer, other.timer)) < place) return anyTime
  if (timer.delay !== anyTime) return timer.delay
  const longest = timer.outcome === 'sends' ? 1000 : isFair(timer.outcome as ActorEnding) ? 100 : 10_000
  return numberOfRange('takes', uniform(0, longest))
}

/**
 * Applies a change of timers to a list that has one item for each timer.
 *
 * @param set makes the item of a new timer. It is called in the order in which the timers were set.
 * @returns items of the removed timers
 */
export function changeTimers<T>(list: T[], { taken, put }: TimerChange, set: (delay: number) => T): T[] {
  if (taken.length === 1 && put.length === 1 && put[0].from < 0) {
    // Fast path for a periodic timer: one timer is removed, and one is new.
    const [{ place, delay }] = put
    const removed = list[taken[0]]
    const coming = set(delay)
    if (place !== taken[0]) {
      list.splice(taken[0], 1)
      list.splice(place, 0, coming)
    } else list[place] = coming
    return [removed]
  }
  if (put.length === 0 && taken.length === 1) return list.splice(taken[0], 1)
  if (taken.length === 0 && put.length === 1) return list.splice(put[0].place, 0, set(put[0].delay))
  const moving = new Map(taken.map((place) => [place, list[place]]))
  for (const place of taken.toReversed()) list.splice(place, 1)
  const fresh = put.filter(({ from }) => from < 0).sort((a, b) => b.from - a.from)
  for (const { from, delay } of fresh) moving.set(from, set(delay))
  for (const { place, from } of put) {
    list.splice(place, 0, moving.get(from) as T)
    moving.delete(from)
  }
  return [...moving.values()]
}

/** Are two timers of a local state equal, except for the order in which they were set? Both then do the same. */
export function areAlike(one: Timer, other: Timer): boolean {
  if (one === other) return true
  const [left, otherLeft] = [one.left, other.left]
  if (left?.turn === undefined || otherLeft?.turn === undefined) return false
  return (
    left.earliest === otherLeft.earliest &&
    left.latest === otherLeft.latest &&
    phaseOf(one) === phaseOf(other) &&
    one.event === other.event &&
    one.id === other.id &&
    one.to === other.to &&
    one.owner === other.owner &&
    one.forgotten === other.forgotten &&
    one.held === other.held
  )
}

/** Wraps a node's timers at the start of a step, tagging each with its index in the node's timer list. */
export const pendingBefore = (timers: readonly Timer[]): Pending[] => timers.map((timer, from) => ({ timer, from }))

/** Timers that are left after one of them fires. @param place its index in `timers` */
export function afterFiring(timers: readonly Timer[], place: number): Pending[] {
  const pending = pendingBefore(timers)
  pending.splice(place, 1)
  // Waiting messages to different receivers may share an id.
  if (timers[place].held === undefined) forgetTimer(pending, timers[place].id)
  const phase = phaseOf(timers[place])
  if (phase === undefined) return pending
  return pending.map((each) => (phaseOf(each.timer) === phase ? { ...each, timer: inPresentPhase(each.timer) } : each))
}

/** Adds a timer. @param order -1 for the first new timer of a step, -2 for the second, ... */
export function setTimer(pending: Pending[], timer: Timer, order: number): void {
  forgetTimer(pending, timer.id)
  pending.push({ timer, from: order })
}

export function cancelTimer(pending: Pending[], id: string): void {
  const place = known(pending, id)
  if (place >= 0) pending.splice(place, 1)
}

/**
 * Timers that survive the end of an actor: those of other actors, and its own delayed messages that XState can no
 * longer cancel (see {@link Timer.forgotten}).
 *
 * @param owner see {@link Timer.owner}
 */
export const afterTheEnd = (pending: readonly Pending[], owner?: string): Pending[] =>
  pending.filter(
    ({ timer }) =>
      timer.owner !== owner || (timer.forgotten && (timer.to !== undefined || timer.event.type === 'xstate.relay')),
  )

/** Index of the timer that XState remembers for an id; -1 if there is none. */
const known = (pending: readonly Pending[], id: string): number =>
  pending.findIndex(({ timer }) => timer.id === id && !timer.forgotten)

export function forgetTimer(pending: Pending[], id: string | undefined): void {
  const place = id === undefined ? -1 : known(pending, id)
  if (place >= 0) pending[place] = { ...pending[place], timer: { ...pending[place].timer, forgotten: true } }
}
