/** Explores all runs with 0, 1, 2 ... deviations of given kinds, each up to a horizon. */
import type { DeviationCounts, Horizon } from '../../../common/report/established.js'
import { isHeld, ListInterner, never, waitLimits } from '../../../engine/search/agenda.js'
import { faultFreeStep } from '../../../engine/search/faultFree/schedule.js'
import { pairOf } from '../../../engine/search/vectorPairs.js'
import { type Disturbance, type DisturbanceKind, disturbancesOf } from './disturbances.js'
import type { Moment, Moments, Trail } from './moments.js'
import type { StuckRuns } from './stuckRuns.js'

/** Each extra deviation multiplies the runs, so the two searches with fewer kinds get deeper than the one with all. */
const kindsByCount: Readonly<Record<keyof DeviationCounts, readonly DisturbanceKind[]>> = {
  mishaps: ['fault', 'timing'],
  faults: ['fault'],
  cuts: ['cut'],
}

/** A prime larger than any level. Stepping by it visits a level's entries in a scattered order. */
const stride = 15_485_863

/** Only a model that barely branches gets this deep, and any other search covers such a model sooner. */
const maxDeviations = 1000

type Age = readonly [waits: number, milliseconds: number]
const newborn: Age = [0, 0]

/**
 * Explores the runs level by level, numbering run states in the order of discovery. A run is truncated at a certain
 * **age**, which counts from its last disturbance, or from its start if the search has a `duration`.
 */
export class IterativeDeepening {
  /** The longest time, in ms, that any timer or deadline had left at a quiet point. */
  longestTimer = 0
  /** The same for deadlines alone: timestamps that nodes compare with their clocks. */
  longestDeadline = 0
  readonly moments: Moments
  readonly #keys = new ListInterner()
  /** By run state id, from 1: the first path to it, and the least age at which it was reached, in waits and in ms. */
  readonly #trails: (Trail | undefined)[] = [undefined]
  readonly #waits: number[] = [0]
  readonly #milliseconds: number[] = [0]
  readonly #isWaiting: boolean[] = [false]
  /** The quiet run states of this level at which the horizon truncated a run. */
  readonly #cutOff = new Set<number>()
  #reach = Number.POSITIVE_INFINITY
  /** By node, shared within a role: the names of timers that were pending at a truncation, and of those that fired. */
  readonly #timers: readonly Record<'pending' | 'expired', Set<string>>[]
  /** The run states to which the next level applies its disturbances. */
  #level = new Set<number>()
  #unexpanded: { readonly moment: Moment; readonly id: number }[] = []

  /** @param duration of each run, in milliseconds. Default: a run ends a few waits after its last disturbance. */
  constructor(
    readonly stuck: StuckRuns,
    readonly counted: keyof DeviationCounts,
    readonly duration = 0,
  ) {
    this.moments = stuck.moments
    const byRole = new Map(
      this.moments.model.nodes.map(({ role }) => [role, { pending: new Set<string>(), expired: new Set<string>() }]),
    )
    this.#timers = this.moments.model.nodes.map(({ role }) => byRole.get(role)!)
  }

  get hasCutOffRuns(): boolean {
    return this.#cutOff.size > 0 || Number.isFinite(this.#reach)
  }

  get bytes(): number {
    return (
      this.#keys.bytes +
      120 * this.#trails.length +
      30 * (this.#cutOff.size + this.#level.size) +
      300 * this.#unexpanded.length
    )
  }

  /**
   * Deepens until one more deviation reaches nothing new, or up to {@link maxDeviations}. Yields often.
   *
   * @param onComplete called after each level, without a horizon if every run has looped or come to rest
   */
  *climb(onComplete: (count: number, horizon: Horizon | undefined) => void): Generator<void, void> {
    const { moments } = this
    for (const start of moments.search.successors.starts) {
      const first = moments.first(start)
      if (first) this.#visit(first, newborn)
      yield* this.#goOn()
    }
    for (let count = 0; this.#level.size > 0; count++) {
      onComplete(count, yield* this.#horizon())
      if (count === maxDeviations) return
      const level = [...this.#level]
      const ages = this.duration > 0 ? level.map((id) => this.#ageAfterDisturbing(id)) : []
      this.#level = new Set()
      // Messages pile up around an isolated node, so its runs outnumber all others.
      yield* this.#disturb(level, ages, ({ sort }) => sort !== 'isolation')
      if (this.counted === 'mishaps') yield* this.#disturb(level, ages, ({ sort }) => sort === 'isolation')
    }
  }

  *#disturb(
    level: readonly number[],
    ages: readonly Age[],
    isWanted: (each: Disturbance) => boolean,
  ): Generator<void, void> {
    const { moments } = this
    // Scatter the order, so that an unfinished level is still an even sample.
    for (let index = 0; index < level.length; index++) {
      const at = (index * stride) % level.length
      const moment = this.#momentOf(level[at])
      const good = faultFreeStep(moments, moment)
      const all = kindsByCount[this.counted].flatMap((kind) => disturbancesOf(kind, moments, moment, good))
      for (const { take } of all.filter(isWanted)) {
        moments.load(moment)
        for (const next of take()) this.#visit(next, ages[at] ?? newborn)
        yield
      }
      yield* this.#goOn()
    }
  }

  /**
   * A run's age never exceeds its length, so all runs are covered up to the least age at which one was truncated.
   * Earlier levels still count: a run that needed a deviation to get past their end has spent that deviation.
   */
  *#horizon(): Generator<void, Horizon | undefined> {
    const { model, search, agenda } = this.moments
    for (const id of this.#cutOff) {
      const { trail, dues } = this.#momentOf(id)
      const { configuration } = pairOf(search, trail.state)
      this.#reach = Math.min(this.#reach, this.#milliseconds[id])
      for (const [node, { pending }] of this.#timers.entries())
        for (const [place, { name, outcome }] of model.localStates.all[configuration[node]].timers.entries())
          if (!outcome && agenda.timesLeft(dues, node)[place] < never) pending.add(name)
      yield
    }
    this.#cutOff.clear()
    const timers = new Set(
      this.#timers.flatMap(({ pending, expired }) => [...pending].filter((name) => !expired.has(name))),
    )
    return this.hasCutOffRuns ? { milliseconds: this.#reach, timers: [...timers].sort() } : undefined
  }

  /** Explores everything that is reachable without another deviation. */
  *#goOn(): Generator<void, void> {
    const { moments } = this
    do {
      const visits = this.#unexpanded
      this.#unexpanded = []
      for (const { moment, id } of visits) {
        this.#isWaiting[id] = false
        const [good, age] = [faultFreeStep(moments, moment), this.#ageOf(id)]
        if (good?.timer) this.#timers[good.node].expired.add(good.timer)
        if (good) for (const next of good.next) this.#visit(next, age)
        else yield* this.#expandQuiet(moment, id)
        yield
      }
      yield
    } while (this.#unexpanded.length > 0)
  }

  *#expandQuiet(moment: Moment, id: number): Generator<void, void> {
    const { moments } = this
    this.stuck.judgeDeadlock(moment)
    this.longestDeadline = Math.max(this.longestDeadline, this.#deadlineIn(moment))
    this.longestTimer = Math.max(this.longestTimer, moments.agenda.msToLastTimer(moment.dues), this.longestDeadline)
    for (const { take } of disturbancesOf('free', moments, moment, undefined))
      for (const next of take()) this.#visit(next, this.#ageAfterDisturbing(id))
    const [[waits, milliseconds], later] = [this.#ageOf(id), moments.wait(moment)]
    this.#cutOff.delete(id)
    const isOld =
      this.duration > 0 ? milliseconds >= this.duration || waits >= waitLimits.most : waits >= waitLimits.few
    if (later && isOld) this.#cutOff.add(id)
    else if (later) this.#visit(later, [waits + 1, milliseconds + later.now - moment.now])
    // A recovery phase begins by ending all delays. That is a free event, so a later run state covers this one.
    if (moment.cut === 0 && !moment.queue.some(isHeld)) yield* this.stuck.seekAfter(moment)
  }

  /** The farthest deadline, in ms. A node may store a lease's start instead; then `horizon` bounds its duration. */
  #deadlineIn({ trail }: Moment): number {
    const { model, search } = this.moments
    if (!model.times) return 0
    const state = pairOf(search, trail.state)
    const ahead = Math.max(...model.times.parts.ofState(state)) - model.times.now(state)
    return Math.max(ahead, model.clock!.timing.horizon ?? 0)
  }

  #ageOf(id: number): Age {
    return [this.#waits[id], this.#milliseconds[id]]
  }

  #ageAfterDisturbing(id: number): Age {
    return this.duration > 0 ? this.#ageOf(id) : newborn
  }

  #visit(moment: Moment, [waits, milliseconds]: Age): void {
    const { trail, cut, burst, inputs, pending, dues, queue } = moment
    const id = this.#keys.idOf([trail.state, cut, burst, inputs, pending.length], pending, dues, queue)
    const isNew = id === this.#trails.length
    if (isNew) this.#trails.push(trail)
    else if (this.#waits[id] <= waits && this.#milliseconds[id] <= milliseconds) return
    // Reaching a run state earlier leaves more time after the next deviation, so it must be disturbed again.
    if (isNew || this.duration > 0) this.#level.add(id)
    this.#waits[id] = Math.min(this.#waits[id] ?? waits, waits)
    this.#milliseconds[id] = Math.min(this.#milliseconds[id] ?? milliseconds, milliseconds)
    if (!this.#isWaiting[id]) this.#unexpanded.push({ moment, id })
    this.#isWaiting[id] = true
  }

  #momentOf(id: number): Moment {
    const [, cut, burst, inputs, goals, ...queue] = this.#keys.listOf(id)
    const pending = queue.splice(0, goals)
    const dues = queue.splice(0, this.moments.model.nodes.length)
    return { trail: this.#trails[id]!, queue, dues, now: 0, pending, cut, burst, inputs }
  }
}
