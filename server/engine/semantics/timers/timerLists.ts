/**
 * Timer lists of local states. Equal timers are one object, and equal lists are one list. Timers that a step does not
 * change cost almost nothing. This matters because a machine may add a timer in every step.
 */

import type { EventObject } from 'xstate'
import { bisect, numberIn } from '../../../common/util/collections.js'
import type { Canonical } from '../../confinement/values/canonical.js'
import type { CanonicalValues } from '../../confinement/values/values.js'
import { SequenceTable } from '../../interning/sequenceTable.js'
import { nextHeld } from '../environment/midStep.js'
import type { Node } from '../locals/nodes.js'
import { timerName } from '../machine/delays.js'
import type { Clock, Left } from './clock.js'
import { hasLooseTies, type LooseLeft, loosened, Ties, withLooseTurns } from './ties.js'
import { isTimeout, type NamedTimer, type Pending, type Timer } from './timers.js'

/** What the clock of a node shows. */
export interface ClockReading {
  /**
   * Time on the clock since the start, in microseconds; in simulations only the time by which the machine has adjusted
   * it. Always 0 if the model has no clocks: see nodeClock.ts.
   */
  readonly clock: number
  /**
   * The part of `clock` that comes from `adjustClock`. It is needed to bound the drift, and is 0 if clocks do not
   * drift.
   */
  readonly turned: number
}

/** The timers of a local state, and its node's clock. */
export interface TimerList extends ClockReading {
  readonly number: number
  /** Sorted by id and event. The order in which timers were set matters only in timed models, and is in `left`. */
  readonly timers: readonly NamedTimer[]
  /** Index of the timer that holds back the next message of an unfinished step; -1 if none does. See midStep.ts. */
  readonly nextHeld: number
}

/** The list without timers. Most local states share it. */
export const noTimers: TimerList = { number: 0, clock: 0, turned: 0, timers: [], nextHeld: -1 }

const isAtStart = ({ clock, turned }: ClockReading): boolean => clock === 0 && turned === 0

/** A timer list, and the origin of its timers. */
export interface Arranged {
  readonly list: TimerList
  /** Pending timers in the order of the list. */
  readonly pending: readonly Pending[]
}

const nothingPending: Arranged = { list: noTimers, pending: [] }

/** An interned timer. */
interface Known {
  readonly timer: NamedTimer
  readonly event: Canonical
  /** The same timer without remaining time; `undefined` if this timer has none itself. */
  readonly content: Known | undefined
  /** Text by which timers are sorted, made on demand. */
  place?: string
}

export class TimerLists {
  readonly ties = new Ties()
  readonly #areTiesLoose: boolean
  readonly #all: Known[] = []
  readonly #byKey = new Map<string, Known>()
  readonly #numbers = new SequenceTable()
  readonly #lists: TimerList[] = [noTimers]
  /** Id of each distinct clock reading. */
  readonly #times = new Map<number | string, number>()
  #scratch = new Int32Array(16)
  /** Total length of all lists. */
  #listed = 0

  constructor(
    readonly values: CanonicalValues,
    /** Converts delays to ticks; `undefined` in an asynchronous model. */
    readonly clock: Clock | undefined,
    /** Do timers that differ only in their delays make states differ, although there is no clock? */
    readonly comparesDelays: boolean,
  ) {
    this.#areTiesLoose = clock !== undefined && hasLooseTies(clock.timing)
  }

  get bytes(): number {
    return this.#numbers.bytes + 8 * this.#listed + 100 * this.#lists.length + 400 * this.#all.length
  }

  /** Has some step set a timeout? */
  get hasTimeouts(): boolean {
    return this.#all.some(({ timer }) => isTimeout(timer))
  }

  /**
   * Timer list of a node.
   *
   * @param pending timers that are pending after a step. New ones do not have `left` yet.
   */
  arranged(node: Node, pending: readonly Pending[], time: ClockReading): Arranged {
    if (pending.length === 0) return isAtStart(time) ? nothingPending : { list: this.#list([], time), pending }
    const timers = pending.map(({ timer }) => this.#known(node, timer))
    if (this.clock) {
      for (let place = 0; place < pending.length; place++) {
        if (!pending[place].timer.left) this.ties.note(node.role, timers[place].timer, pending)
      }
      this.#takeTurns(timers)
    }
    const inOrder = pending.slice()
    sortTimers(timers, byContent, inOrder)
    return { list: this.#list(timers, time), pending: inOrder }
  }

  /**
   * The same list with other remaining times.
   *
   * @param after returns the new remaining time of a timer
   * @returns `undefined` if a timer has less than 0 ticks left, because this timer must fire first
   */
  later(list: TimerList, after: (left: Left) => Left): TimerList | undefined {
    const moved: Known[] = []
    for (const { number, left } of list.timers) {
      const later = after(left as Left)
      if (later.latest < 0) return undefined
      moved.push(this.#timed(this.#all[number].content as Known, later))
    }
    this.#takeTurns(moved)
    sortTimers(moved, byContent)
    return this.#list(moved, list)
  }

  /** The same timers at another time of the clock. */
  at({ timers, turned }: TimerList, clock: number): TimerList {
    return this.#list(
      timers.map(({ number }) => this.#all[number]),
      { clock, turned },
    )
  }

  #list(timers: readonly Known[], time: ClockReading): TimerList {
    const { length } = timers
    if (length >= this.#scratch.length) this.#scratch = new Int32Array(2 * length + 1)
    for (let i = 0; i < length; i++) this.#scratch[i] = timers[i].timer.number
    // Append the clock reading as a negative number, which cannot collide with a timer's id.
    const isEarly = isAtStart(time)
    if (!isEarly) this.#scratch[length] = -1 - this.#numberOfTime(time)
    const number = this.#numbers.intern(this.#scratch, isEarly ? length : length + 1)
    if (!this.#lists[number]) {
      const own = timers.map(({ timer }) => timer)
      this.#lists[number] = { number, clock: time.clock, turned: time.turned, timers: own, nextHeld: nextHeld(own) }
      this.#listed += length
    }
    return this.#lists[number]
  }

  #numberOfTime({ clock, turned }: ClockReading): number {
    const key = turned === 0 ? clock : `${clock} ${turned}`
    return numberIn(this.#times, key)
  }

  #known(node: Node, timer: Timer): Known {
    const known = this.#all[(timer as Partial<NamedTimer>).number ?? -1]
    // A timer from another table also has an id, which is not valid here.
    if (known?.timer === timer) return known
    const { left: _, ...content } = timer
    const { id = null, to = null, forgotten = false, held = -1, owner } = timer
    const event = this.values.of(timer.event, `timer "${timer.event.type}"`)
    const key = JSON.stringify([
      node.role,
      id,
      to,
      event.name,
      forgotten,
      held,
      owner,
      this.comparesDelays && timer.delay,
    ])
    const always =
      this.#byKey.get(key) ??
      this.#add(key, event, undefined, {
        ...content,
        event: event.value as EventObject,
        name: timer.name ?? timerName(timer, node.stepper.machine),
      })
    // Turns would tell apart the messages that leave together after a write.
    const hasNoTurn = timer.outcome !== undefined || (held >= 0 && node.onlyAtSyncs)
    const left = timer.left ?? this.clock?.left(node, always.timer.name, timer.delay, hasNoTurn)
    return left ? this.#timed(always, this.#areTiesLoose && !timer.left ? loosened(left) : left) : always
  }

  #timed(content: Known, left: Left): Known {
    const { earliest, latest, turn, order, span, phase } = left as Partial<LooseLeft>
    const key = `${content.timer.number} ${earliest} ${latest} ${turn}${span === undefined ? '' : ` ${order} ${span} ${phase}`}`
    return this.#byKey.get(key) ?? this.#add(key, content.event, content, { ...content.timer, left })
  }

  #add(key: string, event: Canonical, content: Known | undefined, timer: Omit<NamedTimer, 'number'>): Known {
    const { id, event: of, delay, to, forgotten, held, owner, outcome, left, name } = timer
    // All timers have the same keys in the same order, because V8 reads such objects fastest.
    const own = { id, event: of, delay, to, forgotten, held, owner, outcome, left, name, number: this.#all.length }
    const known: Known = { timer: own, event, content }
    this.#all.push(known)
    this.#byKey.set(key, known)
    return known
  }

  /**
   * Assigns each timer its `turn` among those due at the same moment. New timers come last, in the order of setting.
   */
  #takeTurns(timers: Known[]): void {
    if (this.#areTiesLoose) {
      withLooseTurns(timers.map(({ timer }) => timer.left as Left)).forEach((left, place) => {
        timers[place] = this.#timed(timers[place].content as Known, left)
      })
      return
    }
    const turnOf = (place: number) => timers[place].timer.left?.turn ?? -1
    const taken = new Map<number, number>()
    const inTurn = [...timers.keys()].filter((place) => turnOf(place) >= 0).sort((a, b) => turnOf(a) - turnOf(b))
    for (const place of inTurn) {
      const { timer, content } = timers[place]
      const left = timer.left as Left
      const turn = taken.get(left.latest) ?? 0
      taken.set(left.latest, turn + 1)
      if (turn !== left.turn) timers[place] = this.#timed(content as Known, { ...left, turn })
    }
  }
}

/**
 * Sorts timers, and moves the items of `others` with them. It is fast if only a few timers at the end are out of place,
 * which is the usual case.
 */
export function sortTimers<T>(timers: T[], compare: (one: T, other: T) => number, others?: unknown[]): void {
  for (let i = 1; i < timers.length; i++) {
    const timer = timers[i]
    if (compare(timers[i - 1], timer) <= 0) continue
    const first = bisect(0, i - 1, (place) => compare(timers[place], timer) > 0)
    for (const list of others ? [timers, others] : [timers]) list.splice(first, 0, ...list.splice(i, 1))
  }
}

/** Compares timers by their contents, so that their order is the same in every table. */
function byContent(a: Known, b: Known): number {
  if (a === b) return 0
  const [one, other] = [placeOf(a.content ?? a), placeOf(b.content ?? b)]
  if (one !== other) return one < other ? -1 : 1
  return a.timer.left && b.timer.left ? inTime(a.timer.left, b.timer.left) : 0
}

const placeOf = (known: Known): string => (known.place ??= placeText(known.timer, known.event.key))

/** The text by which a timer is sorted. @param key that of its canonical event */
export const placeText = ({ id, to = '', forgotten, owner = '' }: Timer, key: string): string =>
  `${id ?? `${to}:${key}`}\0${to} ${forgotten} ${key}${owner}`

const inTime = (a: Left, b: Left): number => a.latest - b.latest || a.earliest - b.earliest || orderOf(a) - orderOf(b)

const orderOf = (left: Partial<LooseLeft>): number => left.order ?? left.turn ?? 0
