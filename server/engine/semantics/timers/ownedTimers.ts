/** The timers of a node that owns its data. They keep their own events, which a step may change, and are not interned. */
import type { AnyStateMachine, EventObject } from 'xstate'
import { hasSameFields } from '../../confinement/values/isSame.js'
import type { CanonicalValues } from '../../confinement/values/values.js'
import { isFlat } from '../locals/identityChecks.js'
import { timerName } from '../machine/delays.js'
import { placeText, sortTimers } from './timerLists.js'
import type { NamedTimer, Pending, Timer } from './timers.js'

interface OwnedTimer extends NamedTimer {
  /** The text by which it is sorted, and a copy of the flat event for which that is valid. */
  sorted: { readonly place: string; readonly event: EventObject } | undefined
}

const notInterned = -1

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

/** XState forgets a timer, and a child stores its event again, in a copy whose place may differ. */
const isOwned = ({ timer }: Pending): boolean => (timer as NamedTimer).number === notInterned && !timer.forgotten

function placeOf(timer: OwnedTimer, values: CanonicalValues): string {
  const { sorted, event } = timer
  if (sorted && hasSameFields(event, sorted.event)) return sorted.place
  const place = placeText(timer, values.of(event, `timer "${event.type}"`).key)
  if (isFlat(event)) timer.sorted = { place, event: { ...event } }
  return place
}
