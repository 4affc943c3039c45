/**
 * One batch of a bug-finding search. A random search is a sequence of batches, with consecutive seeds and equal work. A
 * batch depends only on its plan, so any thread can run it: see threads/batchesAhead.ts.
 */
import type { Protocol } from '../../../protocols/model/index.js'
import type { Established } from '../../common/report/established.js'
import type { RandomSearchReport } from '../../common/report/randomSearch.js'
import { type Attempt, deriveAttempt, forProtocol, withOnlyProperties } from '../../engine/checker/attempts/attempt.js'
import { Turns } from '../../engine/checker/attempts/turns.js'
import { establishedBy } from '../../engine/checker/stalls.js'
import { defaultMemory, type SearchOptions } from '../../engine/search/index.js'
import { inheritedOptions } from './shared.js'

/** Memory limits for a batch's tables. Random searches seldom reuse cached steps, so they get less memory. */
const maxMemoryBytes = { deviations: 2 ** 29, others: 2 ** 27 }

export interface BatchPlan {
  /** The protocol to check, with support for every `Incident`, such as a node's error, seen so far. */
  readonly protocol: Protocol
  /** The properties to check. */
  readonly names: readonly string[]
  /** The properties for which an earlier batch has already reported a suspected liveness violation. */
  readonly suspected: readonly string[]
  readonly seed: number
  readonly member: NonNullable<SearchOptions['member']>
  readonly firstRuns?: SearchOptions['firstRuns']
}

export class Batch extends Turns {
  /** Whether the batch ended only because of its work or memory limit, or a warning, so that another may follow. */
  hasUsedBudget = false

  constructor(
    attempt: Attempt,
    readonly plan: BatchPlan,
    isHarmless: (error: unknown) => boolean,
  ) {
    const { seed, member, firstRuns } = plan
    const protocol = withOnlyProperties(plan.protocol, plan.names)
    const memory = Math.min(
      maxMemoryBytes[member === 'deviations' ? member : 'others'],
      (attempt.options.memory ?? defaultMemory) / 4,
    )
    // Disable the default time limit, which would also count the turns of other searches. Only work limits a batch.
    const own = { order: 'hunt', takesTurns: true, memory, seed, seconds: Number.POSITIVE_INFINITY } as const
    const changes = { ...forProtocol(protocol), options: { ...own, member, firstRuns }, earlier: undefined }
    const isSpeculative = attempt.isSpeculative || attempt.options.order !== 'hunt'
    super(deriveAttempt(attempt, { ...changes, isSpeculative }, inheritedOptions), isHarmless)
  }

  get established(): Established | undefined {
    return this.search ? establishedBy(this.search) : this.report?.established
  }

  get covered(): RandomSearchReport | undefined {
    return (this.search?.schedule ?? this.report)?.statistics?.hunt
  }

  get isConcluding(): boolean {
    return this.search?.schedule.isConcluding === true
  }

  async takeTurn(): Promise<void> {
    await this.runTurn()
    const { search, report, work, plan } = this
    if (plan.member === 'deviations') return
    const hasWarning = [...(search?.schedule.stuck?.suspicions.keys() ?? [])].some(
      (name) => !plan.suspected.includes(name),
    )
    const { thresholds, options } = this.attempt
    // Each batch has to reach the user's milestones afresh, so its work limit grows with the number of milestones.
    const maxWork = thresholds.batch * (1 + Object.keys(options.milestones ?? {}).length)
    const isDone = search && (work >= maxWork || hasWarning) && !this.isConcluding
    this.hasUsedBudget = Boolean(isDone || (work > 0 && report?.limits.some(({ limit }) => limit === 'memory')))
    if (isDone) await this.stop()
  }
}
