/** The timers of a node that owns its data. They keep their own events, which a step may change, and are not interned. */
import type { AnyStateMachine, EventObject } from 'xstate'
import { bisect } from '../../../common/util/collections.js'
import { hasSameFields } from '../../confinement/values/isSame.js'
import type { CanonicalValues } from '../../confinement/values/values.js'
import { isFlat } from '../locals/identityChecks.js'
import { timerName } from '../machine/delays.js'
import { placeText, sortTimers } from './timerLists.js'
import {
  cancelTimer,
  forgetTimer,
  type NamedTimer,
  noChange,
  type Pending,
  type PutTimer,
  type Timer,
  type TimerChange,
} from './timers.js'

interface OwnedTimer extends NamedTimer {
  /** The text by which it is sorted, and a copy of the flat event for which that is valid. */
  sorted: { readonly place: string; readonly event: EventObject } | undefined
}

const notInterned = -1

/** What a step has done to timers, if it has begun without any. */
export interface TimerRecord {
  /** The ids that it has cancelled before it set any timer with them. */
  readonly cancelled?: readonly string[] | undefined
  readonly timersSet: readonly Timer[]
  /** Those of `timersSet` that are still pending. */
  readonly timers: readonly Pending[]
}

/** Such timers are sorted by their ids alone, and no two have the same. */
export const isKeyed = ({ id, forgotten, outcome }: Timer): boolean => id !== undefined && !forgotten && !outcome

/** Index of the first keyed timer whose id is not less. */
const placeFor = (timers: readonly Timer[], id: string): number =>
  bisect(0, timers.length, (at) => timers[at].id! >= id)

export class OwnedTimers {
  readonly #namesOfDelays = new Map<string, string>()

  constructor(readonly machine: AnyStateMachine) {}

  /** Names the new timers, and puts all into the order of an interned list, on which the hash of a run depends. */
  arranged(pending: readonly Pending[], values: CanonicalValues): Pending[] {
    const all = pending.map((each) => (isOwned(each) ? each : { timer: this.#owned(each.timer), from: each.from }))
    sortTimers(all, ({ timer: one }, { timer: other }) => {
      if (one.id !== undefined && other.id !== undefined && one.id !== other.id) return one.id < other.id ? -1 : 1
      const [a, b] = [placeOf(one as OwnedTimer, values), placeOf(other as OwnedTimer, values)]
      return a === b ? 0 : a < b ? -1 : 1
    })
    return all
  }

  /**
   * Applies a step to keyed timers, without looking at those that it leaves alone.
   *
   * @param fired index of the timer that has caused the step
   * @returns `undefined` if some timer would not be keyed afterwards
   */
  changed(
    before: readonly NamedTimer[],
    fired: number | undefined,
    { cancelled = [], timersSet, timers }: TimerRecord,
  ): { readonly timers: readonly NamedTimer[]; readonly change: TimerChange } | undefined {
    if (fired === undefined && cancelled.length + timersSet.length === 0) return { timers: before, change: noChange }
    const taken = fired === undefined ? [] : [fired]
    for (const id of cancelled) {
      const place = placeFor(before, id)
      if (before[place]?.id === id && !taken.includes(place)) taken.push(place)
    }
    if (taken.length + timersSet.length === 0) return { timers: before, change: noChange }
    const after = before.slice()
    if (taken.length > 1) taken.sort((one, other) => one - other)
    for (let at = taken.length - 1; at >= 0; at--) after.splice(taken[at], 1)
    for (const { id } of timersSet) if (id === undefined || after[placeFor(after, id)]?.id === id) return undefined
    const put: PutTimer[] = []
    for (const { timer, from } of timers.length > 1 ? timers.toSorted(byId) : timers) {
      if (!isKeyed(timer)) return undefined
      const place = placeFor(after, timer.id!)
      after.splice(place, 0, this.#owned(timer))
      put.push({ place, from, delay: timer.delay })
    }
    return { timers: after, change: { taken, put } }
  }

  #owned(timer: Timer): OwnedTimer {
    const { id, event, delay, to, forgotten, held, owner, outcome, name = this.#nameOf(timer) } = timer
    return {
      id,
      event,
      delay,
      to,
      forgotten,
      held,
      owner,
      outcome,
      name,
      number: notInterned,
      sorted: undefined,
    } as OwnedTimer
  }

  #nameOf(timer: Timer): string {
    const { type } = timer.event
    if (!type.startsWith('xstate.after.')) return timerName(timer, this.machine)
    if (!this.#namesOfDelays.has(type)) this.#namesOfDelays.set(type, timerName(timer, this.machine))
    return this.#namesOfDelays.get(type)!
  }
}

const byId = ({ timer: one }: Pending, { timer: other }: Pending): number => (one.id! < other.id! ? -1 : 1)

/** XState forgets a timer, and a child stores its event again, in a copy whose place may differ. */
const isOwned = ({ timer }: Pending): boolean => (timer as NamedTimer).number === notInterned && !timer.forgotten

function placeOf(timer: OwnedTimer, values: CanonicalValues): string {
  const { sorted, event } = timer
  if (sorted && hasSameFields(event, sorted.event)) return sorted.place
  const place = placeText(timer, values.of(event, `timer "${event.type}"`).key)
  if (isFlat(event)) timer.sorted = { place, event: { ...event } }
  return place
}

/** The timers after a step that has begun without them. @param pending those that it would have begun with */
export function withRecord(pending: Pending[], { cancelled = [], timersSet, timers }: TimerRecord): Pending[] {
  for (const id of cancelled) cancelTimer(pending, id)
  for (const { id } of timersSet) forgetTimer(pending, id)
  return pending.concat(timers)
}
