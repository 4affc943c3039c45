/** A few single runs that outlast all timers. They cost little beside the search of all runs, and get much further. */
import { waitLimits } from '../../../engine/search/agenda.js'
import { faultFreeStep } from '../../../engine/search/faultFree/schedule.js'
import { Random } from '../../../engine/search/random.js'
import { disturbancesOf } from './disturbances.js'
import type { Moment } from './moments.js'
import { Stretch } from './stretch.js'
import type { StuckRuns } from './stuckRuns.js'

/** Minimum length of the fault-free run. */
const longRunSteps = 250

export class LongRuns {
  readonly #random = new Random(1, 'long runs')
  #firstQuiet: Moment | undefined

  constructor(readonly stuck: StuckRuns) {}

  /** Follows the fault-free schedule, adding a free event whenever the run has nothing new to show. Yields often. */
  *inGoodWeather(): Generator<void, void> {
    const { moments } = this.stuck
    const seen = new Set<number>()
    let moment = moments.first(moments.search.successors.starts[0])
    while (moment && !seen.has(moment.trail.state)) {
      seen.add(moment.trail.state)
      const quiet: Moment | undefined = yield* this.#follow(moment, true)
      if (!quiet) return
      moments.load(quiet)
      const events = disturbancesOf('free', moments, quiet, undefined).flatMap(({ take }) => take())
      moment = this.#oneOf(events.filter(({ trail }) => !trail.step?.silent))
    }
  }

  /** Takes one run for each fault that is enabled at the start. A machine may need many ticks to notice a fault. */
  *afterFaults(): Generator<void, void> {
    const { moments } = this.stuck
    const quiet = this.#firstQuiet
    if (!quiet) return
    moments.load(quiet)
    for (const next of disturbancesOf('fault', moments, quiet, undefined).flatMap(({ take }) => take()))
      yield* this.#follow(next, false)
  }

  /** Follows a run until it is long enough, loops or comes to rest. @returns its last quiet state */
  *#follow(from: Moment, isFirstRun: boolean): Generator<void, Moment | undefined> {
    const { stuck } = this
    const { moments } = stuck
    const stretch = new Stretch(moments.agenda)
    let quiet: Moment | undefined
    for (let moment: Moment | undefined = from; moment; yield) {
      const good = faultFreeStep(moments, moment)
      if (good) {
        moment = this.#oneOf(good.next)
        continue
      }
      this.#firstQuiet ??= moment
      quiet = moment
      const { length } = quiet.trail
      stretch.pass(quiet)
      if (stretch.repeats) break
      stuck.judgeDeadlock(quiet)
      const isLongEnough = isFirstRun ? length >= longRunSteps : stretch.waits >= waitLimits.many
      moment = isLongEnough && stretch.isOver(waitLimits.few) ? undefined : moments.wait(quiet)
      yield* stuck.seekAfter(quiet)
    }
    return quiet
  }

  #oneOf(all: readonly Moment[]): Moment | undefined {
    return all.length > 1 ? all[this.#random.below(all.length)] : all[0]
  }
}
