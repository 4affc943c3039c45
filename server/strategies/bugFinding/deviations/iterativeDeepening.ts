/** Searches all runs with 0, 1, 2 ... mishaps of some kinds, each up to a horizon. */
import type { DeviationCounts, Horizon } from '../../../common/report/established.js'
import { isHeld, ListInterner, never, waitLimits } from '../../../engine/search/agenda.js'
import { faultFreeStep } from '../../../engine/search/faultFree/schedule.js'
import { pairOf } from '../../../engine/search/vectorPairs.js'
import { type Disturbance, type DisturbanceKind, disturbancesOf } from './disturbances.js'
import type { Moment, Moments, Trail } from './moments.js'
import type { StuckRuns } from './stuckRuns.js'

/** Each further mishap multiplies the runs. So two searches with fewer kinds get further than the one with all. */
const kindsByCount: Readonly<Record<keyof DeviationCounts, readonly DisturbanceKind[]>> = {
  mishaps: ['fault', 'timing'],
  faults: ['fault'],
  cuts: ['cut'],
}

/** A prime above the size of any level. Its multiples visit a level in a scattered order. */
const stride = 15_485_863

/** Only a model in which each mishap leads to a few new moments gets so far, and any search follows such a line sooner. */
const maxDeviations = 1000

type Age = readonly [waits: number, milliseconds: number]
const newborn: Age = [0, 0]

/**
 * A ladder numbers the moments in the order in which it meets them. A run is cut off at some **age**, which counts from
 * its last disturbance, or from its start if the ladder has a `duration`.
 */
export class IterativeDeepening {
  /** The most milliseconds that a timer or a deadline has had left at a quiet moment. */
  longestTimer = 0
  /** The same for the deadlines alone, which nodes compare with their clocks. */
  longestDeadline = 0
  readonly moments: Moments
  readonly #keys = new ListInterner()
  /** By the number of a moment, from 1: its first run, and the least age with which it was met, in waits and in time. */
  readonly #trails: (Trail | undefined)[] = [undefined]
  readonly #waits: number[] = [0]
  readonly #milliseconds: number[] = [0]
  readonly #isWaiting: boolean[] = [false]
  /** The quiet moments of this level at which the horizon has ended a run that could go on. */
  readonly #cutOff = new Set<number>()
  #reach = Number.POSITIVE_INFINITY
  /** By node, for its whole role: the names of the timers that were pending where a run was cut off, or have run out. */
  readonly #timers: readonly Record<'pending' | 'expired', Set<string>>[]
  /** The moments that the next level has to disturb. */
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
   * Ends when one more mishap leads to nothing new, or at {@link maxDeviations}. Yields often.
   *
   * @param onComplete gets no horizon if all runs have repeated themselves, or come to rest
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
    // An unfinished level is then an even sample.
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
   * No run is older than it is long, so every run is complete up to the least age at which one was cut off. Earlier
   * levels still count: if a mishap has led beyond their end, that has used it up.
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

  /** Visits all that follows without another mishap. */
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
    // A calm begins by ending the delays. That is a free event, so a later moment gets that calm.
    if (moment.cut === 0 && !moment.queue.some(isHeld)) yield* this.stuck.seekAfter(moment)
  }

  /** A node may keep the end of a lease, or its start. The declared `horizon` is the greatest age that it compares. */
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
    // A moment that is reached sooner leaves more time after the next mishap.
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
