/** Explores all runs with 0, 1, 2 ... deviations of given kinds, each up to a horizon. */
import type { DeviationCounts, Horizon } from '../../../common/report/established.js'
import { isHeld, ListInterner, never, waitLimits } from '../../../engine/search/agenda.js'
import { faultFreeStep } from '../../../engine/search/faultFree/schedule.js'
import { pairOf } from '../../../engine/search/vectorPairs.js'
import { type Disturbance, type DisturbanceKind, disturbancesOf } from './disturbances.js'
import type { RunPath, RunState, RunStepper } from './runStepper.js'
import type { StuckRuns } from './stuckRuns.js'

/** Each extra deviation multiplies the runs, so the two searches with fewer kinds get deeper than the one with all. */
const kindsByCount: Readonly<Record<keyof DeviationCounts, readonly DisturbanceKind[]>> = {
  mishaps: ['fault', 'timing'],
  faults: ['fault'],
  cuts: ['cut'],
}

/** A prime larger than any level. Stepping by it visits a level's entries in a scattered order. */
const scatterStride = 15_485_863

/** Only a model that barely branches gets this deep, and any other search covers such a model sooner. */
const maxDeviations = 1000

type Age = readonly [waits: number, milliseconds: number]
const zeroAge: Age = [0, 0]

/**
 * Explores the runs level by level, numbering run states in the order of discovery. A run is truncated at a certain
 * **age**, which counts from its last disturbance, or from its start if the search has a `durationMs`.
 */
export class IterativeDeepening {
  /** The longest time, in ms, that any timer or deadline had left at a quiet point. */
  longestTimerMs = 0
  /** The same for deadlines alone: timestamps that nodes compare with their clocks. */
  longestDeadlineMs = 0
  readonly stepper: RunStepper
  readonly #keys = new ListInterner()
  /** By run state id, from 1: the first path to it, and the least age at which it was reached, in waits and in ms. */
  readonly #paths: (RunPath | undefined)[] = [undefined]
  readonly #waits: number[] = [0]
  readonly #milliseconds: number[] = [0]
  readonly #isQueued: boolean[] = [false]
  /** The quiet run states of this level at which the horizon truncated a run. */
  readonly #truncated = new Set<number>()
  #horizonMs = Number.POSITIVE_INFINITY
  /** By node, shared within a role: the names of timers that were pending at a truncation, and of those that fired. */
  readonly #timers: readonly Record<'pending' | 'expired', Set<string>>[]
  /** The run states to which the next level applies its disturbances. */
  #level = new Set<number>()
  #unexpanded: { readonly point: RunState; readonly id: number }[] = []

  /** @param durationMs of each run, in milliseconds. Default: a run ends a few waits after its last disturbance. */
  constructor(
    readonly stuck: StuckRuns,
    readonly counted: keyof DeviationCounts,
    readonly durationMs = 0,
  ) {
    this.stepper = stuck.stepper
    const byRole = new Map(
      this.stepper.model.nodes.map(({ role }) => [role, { pending: new Set<string>(), expired: new Set<string>() }]),
    )
    this.#timers = this.stepper.model.nodes.map(({ role }) => byRole.get(role)!)
  }

  get hasTruncatedRuns(): boolean {
    return this.#truncated.size > 0 || Number.isFinite(this.#horizonMs)
  }

  get bytes(): number {
    return (
      this.#keys.bytes +
      120 * this.#paths.length +
      30 * (this.#truncated.size + this.#level.size) +
      300 * this.#unexpanded.length
    )
  }

  /**
   * Deepens until one more deviation reaches nothing new, or up to {@link maxDeviations}. Yields often.
   *
   * @param onComplete called after each level, without a horizon if every run has looped or come to rest
   */
  *deepen(onComplete: (count: number, horizon: Horizon | undefined) => void): Generator<void, void> {
    const { stepper } = this
    for (const start of stepper.search.successors.starts) {
      const first = stepper.first(start)
      if (first) this.#visit(first, zeroAge)
      yield* this.#exploreLevel()
    }
    for (let count = 0; this.#level.size > 0; count++) {
      onComplete(count, yield* this.#horizon())
      if (count === maxDeviations) return
      const level = [...this.#level]
      const ages = this.durationMs > 0 ? level.map((id) => this.#ageAfterDisturbing(id)) : []
      this.#level = new Set()
      // Messages accumulate around an isolated node, so its runs outnumber all others.
      yield* this.#disturb(level, ages, ({ sort }) => sort !== 'isolation')
      if (this.counted === 'mishaps') yield* this.#disturb(level, ages, ({ sort }) => sort === 'isolation')
    }
  }

  *#disturb(
    level: readonly number[],
    ages: readonly Age[],
    isWanted: (each: Disturbance) => boolean,
  ): Generator<void, void> {
    const { stepper } = this
    // Scatter the order, so that an unfinished level is still an even sample.
    for (let index = 0; index < level.length; index++) {
      const at = (index * scatterStride) % level.length
      const point = this.#runStateOf(level[at])
      const scheduled = faultFreeStep(stepper, point)
      const all = kindsByCount[this.counted].flatMap((kind) => disturbancesOf(kind, stepper, point, scheduled))
      for (const { take } of all.filter(isWanted)) {
        stepper.load(point)
        for (const next of take()) this.#visit(next, ages[at] ?? zeroAge)
        yield
      }
      yield* this.#exploreLevel()
    }
  }

  /**
   * A run's age never exceeds its length, so all runs are covered up to the least age at which one was truncated.
   * Earlier levels still count: a run that needed a deviation to get past their end has spent that deviation.
   */
  *#horizon(): Generator<void, Horizon | undefined> {
    const { model, search, agenda } = this.stepper
    for (const id of this.#truncated) {
      const { trail, dues } = this.#runStateOf(id)
      const { configuration } = pairOf(search, trail.state)
      this.#horizonMs = Math.min(this.#horizonMs, this.#milliseconds[id])
      for (const [node, { pending }] of this.#timers.entries())
        for (const [place, { name, outcome }] of model.localStates.all[configuration[node]].timers.entries())
          if (!outcome && agenda.timesLeft(dues, node)[place] < never) pending.add(name)
      yield
    }
    this.#truncated.clear()
    const timers = new Set(
      this.#timers.flatMap(({ pending, expired }) => [...pending].filter((name) => !expired.has(name))),
    )
    return this.hasTruncatedRuns ? { milliseconds: this.#horizonMs, timers: [...timers].sort() } : undefined
  }

  /** Explores everything that is reachable without another deviation. */
  *#exploreLevel(): Generator<void, void> {
    const { stepper } = this
    do {
      const visits = this.#unexpanded
      this.#unexpanded = []
      for (const { point, id } of visits) {
        this.#isQueued[id] = false
        const [scheduled, age] = [faultFreeStep(stepper, point), this.#ageOf(id)]
        if (scheduled?.timer) this.#timers[scheduled.node].expired.add(scheduled.timer)
        if (scheduled) for (const next of scheduled.next) this.#visit(next, age)
        else yield* this.#expandQuiet(point, id)
        yield
      }
      yield
    } while (this.#unexpanded.length > 0)
  }

  *#expandQuiet(point: RunState, id: number): Generator<void, void> {
    const { stepper } = this
    this.stuck.judgeDeadlock(point)
    this.longestDeadlineMs = Math.max(this.longestDeadlineMs, this.#deadlineIn(point))
    this.longestTimerMs = Math.max(
      this.longestTimerMs,
      stepper.agenda.msToLastTimer(point.dues),
      this.longestDeadlineMs,
    )
    for (const { take } of disturbancesOf('free', stepper, point, undefined))
      for (const next of take()) this.#visit(next, this.#ageAfterDisturbing(id))
    const [[waits, milliseconds], later] = [this.#ageOf(id), stepper.wait(point)]
    this.#truncated.delete(id)
    const isOld =
      this.durationMs > 0 ? milliseconds >= this.durationMs || waits >= waitLimits.most : waits >= waitLimits.few
    if (later && isOld) this.#truncated.add(id)
    else if (later) this.#visit(later, [waits + 1, milliseconds + later.now - point.now])
    // A recovery phase begins by ending all delays. That is a free event, so a later run state covers this one.
    if (point.cut === 0 && !point.queue.some(isHeld)) yield* this.stuck.checkRecoveryFrom(point)
  }

  /** The farthest deadline, in ms. A node may store a lease's start instead; then `horizon` bounds its duration. */
  #deadlineIn({ trail }: RunState): number {
    const { model, search } = this.stepper
    if (!model.times) return 0
    const state = pairOf(search, trail.state)
    const ahead = Math.max(...model.times.parts.ofState(state)) - model.times.now(state)
    return Math.max(ahead, model.clock!.timing.horizon ?? 0)
  }

  #ageOf(id: number): Age {
    return [this.#waits[id], this.#milliseconds[id]]
  }

  #ageAfterDisturbing(id: number): Age {
    return this.durationMs > 0 ? this.#ageOf(id) : zeroAge
  }

  #visit(point: RunState, [waits, milliseconds]: Age): void {
    const { trail, cut, burst, freeInputs, pending, dues, queue } = point
    const id = this.#keys.idOf([trail.state, cut, burst, freeInputs, pending.length], pending, dues, queue)
    const isNew = id === this.#paths.length
    if (isNew) this.#paths.push(trail)
    else if (this.#waits[id] <= waits && this.#milliseconds[id] <= milliseconds) return
    // Reaching a run state earlier leaves more time after the next deviation, so it must be disturbed again.
    if (isNew || this.durationMs > 0) this.#level.add(id)
    this.#waits[id] = Math.min(this.#waits[id] ?? waits, waits)
    this.#milliseconds[id] = Math.min(this.#milliseconds[id] ?? milliseconds, milliseconds)
    if (!this.#isQueued[id]) this.#unexpanded.push({ point, id })
    this.#isQueued[id] = true
  }

  #runStateOf(id: number): RunState {
    const [, cut, burst, freeInputs, goals, ...queue] = this.#keys.listOf(id)
    const pending = queue.splice(0, goals)
    const dues = queue.splice(0, this.stepper.model.nodes.length)
    return { trail: this.#paths[id]!, queue, dues, now: 0, pending, cut, burst, freeInputs }
  }
}
