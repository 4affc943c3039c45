/**
 * In a timed model, most local states differ only in how long their timers have left. A machine cannot see its timers:
 * it only sets and cancels them. So a step is cached without them, and its changes are applied to other timers, too.
 */

import type { EventObject } from 'xstate'
import { getOrMake } from '../../../common/util/collections.js'
import { aliasingIn } from '../actors/changeable.js'
import type { LocalStep } from '../machine/localStep.js'
import type { Arranged, TimerList } from '../timers/timerLists.js'
import {
  afterFiring,
  cancelTimer,
  forgetTimer,
  type Pending,
  pendingBefore,
  type TimerChange,
  timerChange,
} from '../timers/timers.js'
import type { Source } from './identityChecks.js'
import type { LocalStateTable } from './localStateTable.js'
import { type AllEffects, Step } from './steps.js'

/** What a step does to any timers of its node. Equal ones are one object. */
interface Retiming {
  readonly cancelled: readonly string[]
  /** The ids of all timers that it sets. XState forgets an earlier timer with one of them. */
  readonly replaced: readonly (string | undefined)[]
  /** The new timers that it leaves, in the order of setting. */
  readonly added: readonly Pending[]
  /** By the index of the timer that fires plus 1, and by the timers before the step. */
  readonly results: Map<TimerList, { readonly list: TimerList; readonly change: TimerChange }>[]
}

interface Known {
  readonly step: Step
  readonly retiming: Retiming
}

export class TimelessSteps {
  /** Tests turn it off, to compare the steps. */
  static isOn = true
  /** By node, active states and kind of source; then by context and event. */
  readonly #known = new Map<number, Map<object, Map<EventObject, Known>>>()
  readonly #retimings = new Map<string, Retiming>()
  /** One for each run of the step that is being computed; `undefined` if there is none, or it cannot be cached. */
  #runs: Retiming[] | undefined
  #entries = 0

  constructor(
    readonly table: LocalStateTable,
    readonly effects: AllEffects,
  ) {}

  /** An estimate. */
  get bytes(): number {
    return 150 * this.#entries
  }

  /** The step from a local state, if it has been computed with other timers. Otherwise the caller computes it. */
  find(local: number, event: EventObject, source: Source): Step | undefined {
    const isBlind = this.#isBlind(local)
    const known = isBlind
      ? this.#known.get(this.#keyOf(local, source))?.get(this.table.all[local].context)?.get(event)
      : undefined
    this.#runs = isBlind && !known ? [] : undefined
    return known && this.#retimed(known, local, source)
  }

  /** Notes one run of the step that {@link find} has missed. */
  noteRun(node: number, { cancelled, timersSet, savePoints }: LocalStep, { list, pending }: Arranged): void {
    if (!cancelled || savePoints) this.#runs = undefined
    if (!this.#runs) return
    const replaced = timersSet.map(({ id }) => id)
    const added = pending
      .flatMap(({ timer, from }, at) => (from < 0 ? { timer: { ...timer, event: list.timers[at].event }, from } : []))
      .sort((one, other) => other.from - one.from)
    const texts = added.map(({ timer, from }) => [from, { ...timer, event: this.table.values.of(timer.event).name }])
    const key = JSON.stringify([node, cancelled, replaced, texts])
    this.#runs.push(getOrMake(this.#retimings, key, () => ({ cancelled: cancelled!, replaced, added, results: [] })))
  }

  /** Caches the step that {@link find} has missed. */
  learn(local: number, event: EventObject, source: Source, step: Step): void {
    const [retiming, ...others] = this.#runs ?? []
    this.#runs = undefined
    // Another order of a Set, or a copy of an object, may cancel another timer. That shows only where one is pending.
    if (!retiming || others.some((other) => other !== retiming) || !this.#isBlind(step.next)) return
    const byContext = getOrMake(this.#known, this.#keyOf(local, source), () => new Map())
    getOrMake(byContext, this.table.all[local].context, () => new Map()).set(event, { step, retiming })
    this.#entries += 2
  }

  /** Are the timers of a local state apart from all that a step reads, and from all else that it changes? */
  #isBlind(local: number): boolean {
    const { node, chart, survivors } = this.table.all[local]
    const { stepper, kind, breaksOff } = this.table.nodes[node]
    // The end of a machine stops its timers.
    if (chart?.status !== 'active' || survivors || breaksOff || kind.isGenerated) return false
    // Children take timers, and a generated id must differ from those in their events.
    if (stepper.logics!.areUsed) return false
    // A change in place may reach the event of a timer.
    return !aliasingIn(chart) && stepper.inPlace!.isOn === stepper.inPlace!.recordsAliases
  }

  #keyOf(local: number, source: Source): number {
    const { node, shape } = this.table.all[local]
    return 2 * (shape.timeless * this.table.nodes.length + node) + Number(typeof source === 'number')
  }

  #retimed({ step, retiming }: Known, local: number, source: Source): Step {
    const { node, timers, timerList } = this.table.all[local]
    const fired = typeof source === 'number' ? source : -1
    const { list, change } = getOrMake((retiming.results[fired + 1] ??= new Map()), timerList, () => {
      const left = fired < 0 ? pendingBefore(timers) : afterFiring(timers, fired)
      for (const id of retiming.cancelled) cancelTimer(left, id)
      for (const id of retiming.replaced) forgetTimer(left, id)
      const all = [...left, ...retiming.added]
      const { list, pending } = this.table.timerLists.arranged(this.table.nodes[node], all, timerList)
      this.#entries++
      return { list, change: timerChange(timers.length, pending) }
    })
    const next = this.table.withTimers(step.next, list)
    const silent = next === local && step.sent.length + step.observed.length + retiming.added.length === 0
    return new Step(next, this.effects.of({ ...step.effects, timers: change, silent }))
  }
}
