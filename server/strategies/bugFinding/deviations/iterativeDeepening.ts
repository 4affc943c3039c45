/** Explores all runs with 0, 1, 2 ... deviations of given kinds, following each run for a limited time. */
import type { DeviationCounts, Horizon } from '../../../common/report/established.js'
import { isHeld, ListInterner, never, waitLimits } from '../../../engine/search/agenda.js'
import { faultFreeStep } from '../../../engine/search/faultFree/schedule.js'
import { pairOf } from '../../../engine/search/vectorPairs.js'
import { type Disturbance, type DisturbanceKind, disturbancesOf } from './disturbances.js'
import type { RunPath, RunState, RunStepper } from './runStepper.js'
import type { StuckRuns } from './stuckRuns.js'

/** The disturbances that each search counts as deviations. A search with fewer kinds reaches more deviations. */
const countedDisturbances: Readonly<Record<keyof DeviationCounts, readonly DisturbanceKind[]>> = {
  mishaps: ['fault', 'timing'],
  faults: ['fault'],
  cuts: ['cut'],
}

/** A prime larger than any level. Stepping by it visits a level's entries in a scattered order. */
const scatterStride = 15_485_863

/** The limit on deviations per run. Only a model that barely branches reaches it, and other searches cover those. */
const maxDeviations = 1000

type Age = readonly [waits: number, milliseconds: number]
const zeroAge: Age = [0, 0]

/**
 * Explores the runs level by level, numbering run states in the order of discovery. A run is truncated at a certain
 * **age**, which counts from its last disturbance, or from its start if the search has a `durationMs`.
 */
export class IterativeDeepening {
  /** The longest time, in ms, that any timer or deadline had left in a quiescent state. */
  longestTimerMs = 0
  /** The longest time, in ms, left until a deadline, which is a timestamp that a node compares with its clock. */
  longestDeadlineMs = 0
  readonly stepper: RunStepper
  readonly #runStateIds = new ListInterner()
  /** By run state id, from 1: the first path to that run state. The next two arrays hold its least `RunAge`. */
  readonly #firstPaths: (RunPath | undefined)[] = [undefined]
  readonly #leastAgeInWaits: number[] = [0]
  readonly #leastAgeMs: number[] = [0]
  readonly #isQueued: boolean[] = [false]
  /** The ids of this level's quiescent run states at which a run was truncated for being too long. */
  readonly #truncatedStateIds = new Set<number>()
  #horizonMs = Number.POSITIVE_INFINITY
  /** By node, the names of the timers that were pending when a run was truncated, or that fired. A role shares them. */
  readonly #timerNamesByNode: readonly Record<'pending' | 'expired', Set<string>>[]
  /** The ids of this level's run states, to each of which the next level adds one more deviation. */
  #levelStateIds = new Set<number>()
  #unexpandedStates: { readonly point: RunState; readonly id: number }[] = []

  /** @param durationMs the length of each run. If 0, a run ends a few timeouts after its last disturbance. */
  constructor(
    readonly stuck: StuckRuns,
    readonly counted: keyof DeviationCounts,
    readonly durationMs = 0,
  ) {
    this.stepper = stuck.stepper
    const byRole = new Map(
      this.stepper.model.nodes.map(({ role }) => [role, { pending: new Set<string>(), expired: new Set<string>() }]),
    )
    this.#timerNamesByNode = this.stepper.model.nodes.map(({ role }) => byRole.get(role)!)
  }

  get hasTruncatedRuns(): boolean {
    return this.#truncatedStateIds.size > 0 || Number.isFinite(this.#horizonMs)
  }

  get bytes(): number {
    return (
      this.#runStateIds.bytes +
      120 * this.#firstPaths.length +
      30 * (this.#truncatedStateIds.size + this.#levelStateIds.size) +
      300 * this.#unexpandedStates.length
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
      if (first) this.#enqueueRunState(first, zeroAge)
      yield* this.#exploreLevel()
    }
    for (let count = 0; this.#levelStateIds.size > 0; count++) {
      onComplete(count, yield* this.#computeHorizon())
      if (count === maxDeviations) return
      const level = [...this.#levelStateIds]
      const ages = this.durationMs > 0 ? level.map((id) => this.#ageAfterDisturbing(id)) : []
      this.#levelStateIds = new Set()
      // Isolating a node comes last: messages accumulate around the node, so these runs outnumber all others.
      yield* this.#applyDisturbances(level, ages, ({ sort }) => sort !== 'isolation')
      if (this.counted === 'mishaps') yield* this.#applyDisturbances(level, ages, ({ sort }) => sort === 'isolation')
    }
  }

  *#applyDisturbances(
    level: readonly number[],
    ages: readonly Age[],
    isWanted: (each: Disturbance) => boolean,
  ): Generator<void, void> {
    const { stepper } = this
    // Visit the level's states in a scattered order, so that an unfinished level is still an even sample.
    for (let index = 0; index < level.length; index++) {
      const at = (index * scatterStride) % level.length
      const point = this.#runStateOf(level[at])
      const scheduled = faultFreeStep(stepper, point)
      const all = countedDisturbances[this.counted].flatMap((kind) => disturbancesOf(kind, stepper, point, scheduled))
      for (const { take } of all.filter(isWanted)) {
        stepper.load(point)
        for (const next of take()) this.#enqueueRunState(next, ages[at] ?? zeroAge)
        yield
      }
      yield* this.#exploreLevel()
    }
  }

  /**
   * Computes the time up to which all runs are covered: the least age at which any run was truncated. Earlier levels
   * count too, because a run that gets past their truncation point has spent a deviation to do so.
   */
  *#computeHorizon(): Generator<void, Horizon | undefined> {
    const { model, search, agenda } = this.stepper
    for (const id of this.#truncatedStateIds) {
      const { trail, dues } = this.#runStateOf(id)
      const { configuration } = pairOf(search, trail.state)
      this.#horizonMs = Math.min(this.#horizonMs, this.#leastAgeMs[id])
      for (const [node, { pending }] of this.#timerNamesByNode.entries())
        for (const [place, { name, outcome }] of model.localStates.all[configuration[node]].timers.entries())
          if (!outcome && agenda.timesLeft(dues, node)[place] < never) pending.add(name)
      yield
    }
    this.#truncatedStateIds.clear()
    const timers = new Set(
      this.#timerNamesByNode.flatMap(({ pending, expired }) => [...pending].filter((name) => !expired.has(name))),
    )
    return this.hasTruncatedRuns ? { milliseconds: this.#horizonMs, timers: [...timers].sort() } : undefined
  }

  /** Explores everything that is reachable without another deviation. */
  *#exploreLevel(): Generator<void, void> {
    const { stepper } = this
    do {
      const visits = this.#unexpandedStates
      this.#unexpandedStates = []
      for (const { point, id } of visits) {
        this.#isQueued[id] = false
        const [scheduled, age] = [faultFreeStep(stepper, point), this.#ageOf(id)]
        if (scheduled?.timer) this.#timerNamesByNode[scheduled.node].expired.add(scheduled.timer)
        if (scheduled) for (const next of scheduled.next) this.#enqueueRunState(next, age)
        else yield* this.#expandQuiescentState(point, id)
        yield
      }
      yield
    } while (this.#unexpandedStates.length > 0)
  }

  *#expandQuiescentState(point: RunState, id: number): Generator<void, void> {
    const { stepper } = this
    this.stuck.judgeDeadlock(point)
    this.longestDeadlineMs = Math.max(this.longestDeadlineMs, this.#msToLastDeadline(point))
    this.longestTimerMs = Math.max(
      this.longestTimerMs,
      stepper.agenda.msToLastTimer(point.dues),
      this.longestDeadlineMs,
    )
    for (const { take } of disturbancesOf('free', stepper, point, undefined))
      for (const next of take()) this.#enqueueRunState(next, this.#ageAfterDisturbing(id))
    const [[waits, milliseconds], later] = [this.#ageOf(id), stepper.wait(point)]
    this.#truncatedStateIds.delete(id)
    const isOld =
      this.durationMs > 0 ? milliseconds >= this.durationMs || waits >= waitLimits.most : waits >= waitLimits.few
    if (later && isOld) this.#truncatedStateIds.add(id)
    else if (later) this.#enqueueRunState(later, [waits + 1, milliseconds + later.now - point.now])
    // Skip the recovery check while messages are delayed: it will run from the later state in which the delays end.
    if (point.cut === 0 && !point.queue.some(isHeld)) yield* this.stuck.checkRecoveryFrom(point)
  }

  /** The ms until the farthest deadline; at least `timing.horizon`, as a node may store only a lease's start. */
  #msToLastDeadline({ trail }: RunState): number {
    const { model, search } = this.stepper
    if (!model.times) return 0
    const state = pairOf(search, trail.state)
    const ahead = Math.max(...model.times.parts.ofState(state)) - model.times.now(state)
    return Math.max(ahead, model.clock!.timing.horizon ?? 0)
  }

  #ageOf(id: number): Age {
    return [this.#leastAgeInWaits[id], this.#leastAgeMs[id]]
  }

  #ageAfterDisturbing(id: number): Age {
    return this.durationMs > 0 ? this.#ageOf(id) : zeroAge
  }

  #enqueueRunState(point: RunState, [waits, milliseconds]: Age): void {
    const { trail, cut, burst, freeInputs, pending, dues, queue } = point
    const id = this.#runStateIds.idOf([trail.state, cut, burst, freeInputs, pending.length], pending, dues, queue)
    const isNew = id === this.#firstPaths.length
    if (isNew) this.#firstPaths.push(trail)
    else if (this.#leastAgeInWaits[id] <= waits && this.#leastAgeMs[id] <= milliseconds) return
    // With a fixed duration, reaching a run state earlier leaves more time for deviations, so try them again.
    if (isNew || this.durationMs > 0) this.#levelStateIds.add(id)
    this.#leastAgeInWaits[id] = Math.min(this.#leastAgeInWaits[id] ?? waits, waits)
    this.#leastAgeMs[id] = Math.min(this.#leastAgeMs[id] ?? milliseconds, milliseconds)
    if (!this.#isQueued[id]) this.#unexpandedStates.push({ point, id })
    this.#isQueued[id] = true
  }

  #runStateOf(id: number): RunState {
    const [, cut, burst, freeInputs, goals, ...queue] = this.#runStateIds.listOf(id)
    const pending = queue.splice(0, goals)
    const dues = queue.splice(0, this.stepper.model.nodes.length)
    return { trail: this.#firstPaths[id]!, queue, dues, now: 0, pending, cut, burst, freeInputs }
  }
}
