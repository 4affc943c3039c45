/**
 * Finds the steps that a trace needs, by replaying it without the others. Happens-before only proposes what to leave
 * out: it does not know that an input's `when` waits for a crash, or that a queue is full.
 */

import type { Trace } from '../../../common/report/trace/trace.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { isAlmostSure, type KnownProperty } from '../../properties/index.js'
import { isSameState } from '../../semantics/index.js'
import { isFairLoop } from './fairLoop.js'
import { isAboutPaths, violatesFrom } from './forbiddenAmong.js'
import { directlyBefore } from './happensBefore.js'
import { decidedIn, type Replayed, stutter } from './replayed.js'
import { type Variant, Variants } from './variants.js'

/**
 * @param kept indices of the steps that stay in any case
 * @returns indices of steps that are a run with the same verdict: all, or those that a replay has confirmed
 */
export function* neededSteps(
  trace: Trace,
  kept: readonly number[],
  replayed: Replayed,
): Generator<undefined, ReadonlySet<number>> {
  const before = directlyBefore(trace, replayed.model.mailboxes.discipline === 'fifo')
  const past = new Set(kept)
  for (const step of past) for (const earlier of before[step]) past.add(earlier)
  let needed = [...trace.steps.keys()]
  const candidates = needed.filter((step) => !past.has(step))
  if (candidates.length === 0) return past
  const run = new OwnRun(replayed, trace.loop)
  const tryWithout = (removed: Set<number>) => {
    for (const later of needed) if (before[later].some((earlier) => removed.has(earlier))) removed.add(later)
    const rest = needed.filter((other) => !removed.has(other))
    if (run.shows(rest)) needed = rest
    return true
  }
  let goesOn = unlessThrown(() => run.canJudge && tryWithout(new Set(candidates)))
  for (let at = 0; goesOn && at < candidates.length; at++, yield)
    goesOn = !needed.includes(candidates[at]) || unlessThrown(() => tryWithout(new Set([candidates[at]])))
  return new Set(needed)
}

/** Replays a subset of a trace's steps to see whether it is still a counterexample. */
class OwnRun extends Variants {
  readonly #property: KnownProperty

  /** @param loop number of steps before the part that repeats */
  constructor(
    replayed: Replayed,
    readonly loop: number | undefined,
  ) {
    super(replayed)
    this.#property = decidedIn(replayed)!
  }

  /** A replay cannot tell whether a loop needs bad luck, or whether time lets a run rest. */
  get canJudge(): boolean {
    const { model, coded } = this.replayed
    if (this.loop === undefined && !this.test.isAboutDeadlocks) return true
    const repeats = this.loop !== undefined && this.loop < coded.length
    return !model.clock && !(repeats && isAlmostSure(model.protocol, this.#property))
  }

  /** True if these steps alone, in this order, are still a counterexample. */
  shows(steps: readonly number[]): boolean {
    const actions = steps.map((step) => this.replayed.coded[step]).filter((action) => action !== stutter)
    const start = this.loop && steps.filter((step) => step < this.loop!).length
    const isCounterexample = (variant: Variant) => {
      const { path, taken } = variant
      if (taken.length < actions.length) return false
      if (start === undefined) return this.#isDecidedAtEnd(variant)
      const property = this.#property
      const isLoop =
        isAboutPaths(property) &&
        isSameState(path[start], path.at(-1)!) &&
        isFairLoop(this.successors, property, variant, start)
      return isLoop && violatesFrom(path, start, this.test.views, this.replayed.property, property)
    }
    return this.judged(0, actions, isCounterexample) ?? false
  }

  #isDecidedAtEnd(variant: Variant): boolean {
    if (!this.test.isAboutDeadlocks) return this.isDecidedBy(variant, variant.taken.length - 1)
    return this.successors.isStuck() && this.test.isDecidedByDeadlock(this.store.numbered(variant.path.at(-1)!))
  }
}
