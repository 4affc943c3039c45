/**
 * Runs the faulty version of a protocol with the same seeds as the random search of its fix, and counts the violations.
 * "No violation in 10,000 runs" means little unless those runs often hit the old bug.
 */
import type { Protocol } from '../../../protocols/model/index.js'
import type { Hint } from '../../common/report/hints.js'
import { traitsOf } from '../../common/report/propertyKinds.js'
import type { CheckReport } from '../../common/report/report.js'
import type { Trace } from '../../common/report/trace/trace.js'
import { sumOf } from '../../common/util/collections.js'
import { type Attempt, withOnlyProperties } from '../../engine/checker/attempts/attempt.js'
import type { EarlierBugs } from '../../engine/checker/attempts/earlierBugs.js'
import { isIgnorableError } from '../../engine/checker/attempts/ignorableErrors.js'
import {
  type CheckStatus,
  type KnownResults,
  type LastTurns,
  Strategy,
} from '../../engine/checker/attempts/portfolio/strategy.js'
import { inTask, restartFor } from '../../engine/confinement/index.js'
import { declaredNames } from '../../engine/properties/index.js'
import { assertPrepared } from '../../engine/search/incidents.js'
import { incidentsOf, prepared } from '../../engine/search/index.js'
import { type ProposedRun, type RunGenerator, stepWork } from '../../engine/search/runs/runs.js'
import { Batch } from './batch.js'
import { LostWork } from './lostWork.js'
import { createRunGenerator } from './random/statelessWalker.js'
import { areRunsRuledOut, hasTinyStateLimit, shiftsStates } from './shared.js'

/**
 * Sampling stops at `many` violations, or at `few` once `portions` portions of work are done. It gives up after `most`
 * portions, or after `afterLimit` portions if the full search has hit a limit.
 */
const stopThresholds = { many: 100, few: 5, portions: 10, most: 500, afterLimit: 150 }

/** After this many violations of a property fail to replay, no more runs are taken for that property. */
const maxUnconfirmedViolations = 3

interface ViolationCount {
  runs: number
  violating: number
  /** Whether the reference semantics has confirmed one of the violations. */
  isConfirmed: boolean
  unconfirmed: number
}

export class FaultyVersionRuns extends Strategy {
  override readonly turns: Batch[] = []
  readonly #earlier: EarlierBugs
  readonly #faulty: Protocol
  readonly #runCounts = new Map<string, ViolationCount>()
  #protocol: Protocol
  /** The work done by each batch of runs. As in the random search, each batch starts afresh with the next seed. */
  readonly #batches: { work: number }[] = []
  #faultyRuns: RunGenerator | undefined
  readonly #lostWork: LostWork
  /** Generates runs of the fixed version for {@link LostWork}, which cannot watch runs on other threads. */
  #runsOfFix: RunGenerator | undefined
  #fixed: Protocol
  /** Runs that seem to violate a property, and await confirmation. */
  readonly #unconfirmedRuns: ProposedRun[] = []
  #hasFailed = false

  static override isRuledOut(attempt: Attempt): boolean {
    return areRunsRuledOut(attempt) || attempt.options.from !== undefined || sampledProperties(attempt).length === 0
  }

  constructor(attempt: Attempt) {
    super(attempt)
    const earlier = (this.#earlier = attempt.earlier!)
    const names = sampledProperties(attempt)
    this.#faulty = earlier.versionOf(names[0])!
    const own = names.filter((name) => earlier.versionOf(name) === this.#faulty)
    for (const name of own) this.#runCounts.set(name, { runs: 0, violating: 0, isConfirmed: false, unconfirmed: 0 })
    this.#protocol = prepared(withOnlyProperties(this.#faulty, own), this.#faulty, incidentsOf(attempt.protocol))
    this.#fixed = prepared(withOnlyProperties(attempt.declared, own), attempt.declared, incidentsOf(attempt.protocol))
    this.#lostWork = new LostWork(attempt.declared)
  }

  override get work(): number {
    return super.work + this.#samplingWork
  }

  get #samplingWork(): number {
    return sumOf(this.#batches, ({ work }) => work)
  }

  /** Whether a violating run awaits confirmation. No count is reported for its property until then. */
  get #isConfirming(): boolean {
    return this.#unconfirmedRuns.length > 0
  }

  appliesTo({ awaits }: CheckStatus): boolean {
    return !hasTinyStateLimit(this.attempt) && awaits(this.#propertiesToSample)
  }

  get #propertiesToSample(): readonly string[] {
    const isOver =
      this.#hasFailed ||
      (this.#samplingWork >= stopThresholds.most * this.attempt.thresholds.portion && !this.#isConfirming)
    return isOver ? [] : this.#lostWork.needsMoreRuns ? [...this.#runCounts.keys()] : this.#propertiesNeedingRuns
  }

  get #propertiesNeedingRuns(): string[] {
    const portions = this.#samplingWork / this.attempt.thresholds.portion
    const isDone = ({ violating, isConfirmed, unconfirmed }: ViolationCount) =>
      unconfirmed >= maxUnconfirmedViolations ||
      (isConfirmed && violating >= (portions < stopThresholds.portions ? stopThresholds.many : stopThresholds.few))
    return [...this.#runCounts].flatMap(([name, count]) => (isDone(count) ? [] : name))
  }

  override hintsOn(name: string): Hint[] {
    const count = this.#runCounts.get(name)
    const isReal = count && (count.isConfirmed || count.violating + count.unconfirmed === 0)
    const hasTriedSome = this.#samplingWork >= stopThresholds.portions * this.attempt.thresholds.portion
    if (!isReal || !(hasTriedSome || count.violating >= stopThresholds.few)) return []
    const of = this.#earlier.isNamed && { of: this.#faulty.name }
    const { lost } = this.#lostWork
    return [{ kind: 'sampled', runs: count.runs, violating: count.violating, ...of, ...(lost.length > 0 && { lost }) }]
  }

  async step({ isOpen }: KnownResults): Promise<void> {
    if (this.#unconfirmedRuns.length > 0) return this.#confirmViolation(this.#unconfirmedRuns[0])
    try {
      const run = () => this.#takeRuns(this.#propertiesNeedingRuns.filter(isOpen))
      await this.attempt.clock.runProbe({ bytes: 0, isSpeculative: true, run })
    } catch (error) {
      const incidents = restartFor(error, 'incident')?.incidents
      if (!incidents && !isIgnorableError(error)) throw error
      this.#hasFailed = !incidents
      // Random runs need no finite state space, so they can generate fresh ids instead of reusing old ids.
      const preparedFor = (version: Protocol) =>
        prepared(withOnlyProperties(version, [...this.#runCounts.keys()]), version, [...(incidents ?? []), 'freshIds'])
      this.#protocol = preparedFor(this.#faulty)
      this.#fixed = preparedFor(this.attempt.declared)
      this.#faultyRuns = this.#runsOfFix = undefined
    }
  }

  override lastTurns({ properties, limits }: CheckReport): LastTurns | undefined {
    if (!limits.some(({ limit }) => limit === 'states' || limit === 'memory')) return undefined
    const isOpen = (name: string) => properties[name]?.verdict === 'unknown'
    const maxWork =
      (this.#isConfirming ? stopThresholds.most : stopThresholds.afterLimit) * this.attempt.thresholds.portion
    return { maxWork, isOpen, isWanted: () => this.#propertiesToSample.some(isOpen) }
  }

  /** Takes random runs for one portion of work, or until a violation has to be confirmed. Yields often. */
  *#takeRuns(names: readonly string[]): Generator<void, void> {
    const { thresholds, options } = this.attempt
    if (!this.#faultyRuns || this.#batches.at(-1)!.work >= thresholds.batch) {
      this.#faultyRuns = createRunGenerator(this.#protocol, (options.seed ?? 1) + this.#batches.length, options)
      this.#batches.push({ work: 0 })
    }
    const [runs, batch] = [this.#faultyRuns, this.#batches.at(-1)!]
    runs.watch.ignored = Object.keys(this.#protocol.properties).filter((name) => !names.includes(name))
    for (const end = batch.work + thresholds.portion; batch.work < end && !this.#isConfirming;) {
      const work = names.length > 0 ? yield* this.#runFaultyVersion(runs, names) : 0
      const workOfFix = this.#lostWork.needsMoreRuns ? yield* this.#runFixedVersion() : 0
      if (work + workOfFix === 0) return
      batch.work += work + workOfFix
    }
  }

  /** Takes one run of the faulty version. Yields often. @returns the work that the run cost */
  *#runFaultyVersion(runs: RunGenerator, names: readonly string[]): Generator<void, number> {
    const { work } = runs.world
    const claims = yield* this.#lostWork.watchFaultyRun(runs, runs.nextRunForAllProperties())
    assertPrepared(runs.model)
    for (const name of names) this.#runCounts.get(name)!.runs++
    for (const claim of claims) {
      const count = this.#runCounts.get(claim.property!)
      if (count) count.violating++
      if (count && !count.isConfirmed) this.#unconfirmedRuns.push(yield* runs.shrink(claim))
    }
    return Math.max(1, stepWork * (runs.world.work - work))
  }

  /** Takes one run of the fixed version. Yields often. @returns the work that the run cost */
  *#runFixedVersion(): Generator<void, number> {
    const { options } = this.attempt
    const runs = (this.#runsOfFix ??= createRunGenerator(this.#fixed, options.seed ?? 1, options))
    const { work } = runs.world
    yield* this.#lostWork.watchFixedRun(runs)
    assertPrepared(runs.model)
    return Math.max(1, stepWork * (runs.world.work - work))
  }

  /** Confirms an apparent violation by replaying its run at the start of a batch, which also produces a trace. */
  async #confirmViolation(claim: ProposedRun): Promise<void> {
    const name = claim.property!
    if (shiftsStates(this.#protocol)) return this.#recordConfirmation(name, undefined)
    if (this.turns.every(({ hasEnded }) => hasEnded)) {
      const plan = { protocol: this.#protocol, names: [name], suspected: [], seed: 1, member: 'randomRuns' } as const
      this.turns.push(
        new Batch({ ...this.attempt, declared: this.#faulty }, { ...plan, firstRuns: [claim] }, isIgnorableError),
      )
    }
    const batch = this.turns.at(-1)!
    await batch.runTurn()
    if (batch.isConcluding) return
    await batch.stop()
    await this.#recordConfirmation(name, batch.report?.properties[name].trace)
  }

  /** Records whether the oldest apparent violation is real. @param trace its trace; `undefined` if the replay failed */
  async #recordConfirmation(name: string, trace: Trace | undefined): Promise<void> {
    const count = this.#runCounts.get(name)!
    this.#unconfirmedRuns.shift()
    if (!trace) Object.assign(count, { violating: 0, unconfirmed: count.unconfirmed + 1 })
    count.isConfirmed = trace !== undefined
    if (trace && this.#earlier.isNamed) await inTask(() => this.#earlier.replay(trace))
  }
}

/** The properties that a random run can violate, and for which a faulty version of the protocol is known. */
function sampledProperties({ protocol, earlier }: Attempt): string[] {
  const isViolable = (name: string) => {
    const { isGoal, demand } = traitsOf(protocol.properties[name].kind)
    return !isGoal && demand !== 'possible'
  }
  return declaredNames(protocol).filter((name) => isViolable(name) && earlier?.versionOf(name))
}
