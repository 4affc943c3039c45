/** The side of a thread that runs a leg of the hunt for a check in another thread. */
import type { Protocol } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../common/report/report.js'
import type { Handler } from '../../../common/threads/channel.js'
import { type Attempt, only } from '../../../engine/checker/attempts/attempt.js'
import { checkWith } from '../../../engine/checker/check.js'
import { type CheckOptions, prepared } from '../../../engine/search/index.js'
import { Leg } from '../leg.js'
import type { LegEnd, LegState, LegTask } from './legTask.js'

/** Sends the state after each turn as its progress. Any error is left to the check's own thread, which meets it again. */
export function serveLegs(declared: Protocol, { milestones }: CheckOptions = {}): Handler<LegTask, LegEnd> {
  return async ({ names, suspected, seed, checked, incidents, options, thresholds }, { signal, progress }) => {
    let end: LegEnd | undefined
    async function errand(first: Attempt): Promise<CheckReport> {
      const protocol = prepared(only(declared, checked), declared, incidents)
      const leg = new Leg(first, { protocol, names, suspected, seed, member: 'randomRuns' }, () => false)
      for (await leg.takeTurn(); !leg.hasEnded; await leg.takeTurn()) progress(stateOf(leg))
      const { report, isSpent, attempt } = leg
      end = { ...stateOf(leg), report: report!, isSpent, isRounded: attempt.evidence.isRounded === true }
      return report!
    }
    const { untilViolation, ...own } = options
    const given = { ...own, milestones, signal, threads: 1 } as CheckOptions
    await checkWith({ errand, thresholds, untilViolation, isSpeculative: true }, declared, given)
    return end!
  }
}

function stateOf({ work, established, covered, isConcluding, search }: Leg): LegState {
  const { violations, suspicions } = search?.schedule.stuck ?? {}
  return {
    work,
    established,
    covered,
    isConcluding,
    violated: [...(violations?.keys() ?? [])],
    suspected: [...(suspicions?.keys() ?? [])],
  }
}
