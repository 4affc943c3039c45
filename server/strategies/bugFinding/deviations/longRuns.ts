/** The first fault-free run takes at least this many steps, unless it loops or no step is enabled. */
import { waitLimits } from '../../../engine/search/agenda.js'
import { faultFreeStep } from '../../../engine/search/faultFree/schedule.js'
import { Random } from '../../../engine/search/random.js'
import { disturbancesOf } from './disturbances.js'
import { FaultFreeInterval } from './faultFreeInterval.js'
import type { RunState } from './runStepper.js'
import type { StuckRuns } from './stuckRuns.js'

const minFaultFreeSteps = 250

export class LongRuns {
  readonly #random = new Random(1, 'long runs')
  #firstQuiescentState: RunState | undefined

  constructor(readonly stuck: StuckRuns) {}

  /** Follows the fault-free schedule, adding an input or the like whenever the run settles. Yields often. */
  *faultFree(): Generator<void, void> {
    const { stepper } = this.stuck
    const seen = new Set<number>()
    let point = stepper.first(stepper.search.successors.starts[0])
    while (point && !seen.has(point.trail.state)) {
      seen.add(point.trail.state)
      const quiet: RunState | undefined = yield* this.#followFaultFree(point, true)
      if (!quiet) return
      stepper.load(quiet)
      const events = disturbancesOf('free', stepper, quiet, undefined).flatMap(({ take }) => take())
      point = this.#pickRandomState(events.filter(({ trail }) => !trail.step?.silent))
    }
  }

  /** Takes one long run per fault that is enabled at the start, since a node may need a long time to notice a fault. */
  *afterFaults(): Generator<void, void> {
    const { stepper } = this.stuck
    const quiet = this.#firstQuiescentState
    if (!quiet) return
    stepper.load(quiet)
    for (const next of disturbancesOf('fault', stepper, quiet, undefined).flatMap(({ take }) => take()))
      yield* this.#followFaultFree(next, false)
  }

  /** Follows a run until it is long enough, loops or has no enabled step. @returns its last quiescent state */
  *#followFaultFree(from: RunState, isFirstRun: boolean): Generator<void, RunState | undefined> {
    const { stuck } = this
    const { stepper } = stuck
    const interval = new FaultFreeInterval(stepper.agenda)
    let quiet: RunState | undefined
    for (let point: RunState | undefined = from; point; yield) {
      const scheduled = faultFreeStep(stepper, point)
      if (scheduled) {
        point = this.#pickRandomState(scheduled.next)
        continue
      }
      this.#firstQuiescentState ??= point
      quiet = point
      const { length } = quiet.trail
      interval.record(quiet)
      if (interval.repeats) break
      stuck.judgeDeadlock(quiet)
      const isLongEnough = isFirstRun ? length >= minFaultFreeSteps : interval.waits >= waitLimits.many
      point = isLongEnough && interval.isOver(waitLimits.few) ? undefined : stepper.wait(quiet)
      yield* stuck.checkRecoveryFrom(quiet)
    }
    return quiet
  }

  #pickRandomState(all: readonly RunState[]): RunState | undefined {
    return all.length > 1 ? all[this.#random.below(all.length)] : all[0]
  }
}
