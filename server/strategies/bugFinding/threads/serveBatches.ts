/** The worker side: runs a batch of random search for a check on another thread. */
import type { Protocol } from '../../../../protocols/model/index.js'
import type { CheckReport } from '../../../common/report/report.js'
import type { Handler } from '../../../common/threads/channel.js'
import { type Attempt, withOnlyProperties } from '../../../engine/checker/attempts/attempt.js'
import { checkWith } from '../../../engine/checker/check.js'
import { type CheckOptions, prepared } from '../../../engine/search/index.js'
import { Batch } from '../batch.js'
import type { BatchEnd, BatchState, BatchTask } from './batchTask.js'

/** Creates the worker's handler, which reports the batch's state after each turn. The caller reruns a failed batch. */
export function serveBatches(declared: Protocol, { milestones }: CheckOptions = {}): Handler<BatchTask, BatchEnd> {
  return async ({ names, suspected, seed, checked, incidents, options, thresholds }, { signal, progress }) => {
    let end: BatchEnd | undefined
    async function workerTask(first: Attempt): Promise<CheckReport> {
      const protocol = prepared(withOnlyProperties(declared, checked), declared, incidents)
      const batch = new Batch(first, { protocol, names, suspected, seed, member: 'randomRuns' }, () => false)
      for (await batch.takeTurn(); !batch.hasEnded; await batch.takeTurn()) progress(stateOf(batch))
      const { report, hasUsedBudget, attempt } = batch
      end = { ...stateOf(batch), report: report!, hasUsedBudget, isRounded: attempt.observations.isRounded === true }
      return report!
    }
    const { untilViolation, ...own } = options
    const given = { ...own, milestones, signal, threads: 1 } as CheckOptions
    await checkWith({ workerTask, thresholds, untilViolation, isSpeculative: true }, declared, given)
    return end!
  }
}

function stateOf({ work, established, covered, isConcluding, search }: Batch): BatchState {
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
