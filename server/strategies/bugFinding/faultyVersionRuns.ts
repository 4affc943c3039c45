/**
 * Runs the faulty version of a protocol with the same seeds as the random search of its fix, and counts the violations.
 * "No violation in 10,000 runs" means little unless those runs often hit the old bug.
 */
import type { Protocol } from '../../../protocols/model/index.js'
import type { Hint } from '../../common/report/hints.js'
import { traitsOf } from '../../common/report/propertyKinds.js'
import type { CheckReport } from '../../common/report/report.js'
import type { Trace } from '../../common/report/trace/trace.js'
import { withHints } from '../../common/report/withHints.js'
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
import { runsWith } from './random/statelessWalker.js'
import { areRunsRuledOut, hasTinyStateLimit, shiftsStates } from './shared.js'

/** Stop at `many` violations, or at `few` after `portions` of work. Give up after `most` portions, or `afterLimit`. */
const stopThresholds = { many: 100, few: 5, portions: 10, most: 500, afterLimit: 150 }

/** After this many unconfirmed violations of a property, stop counting runs for it. */
const maxUnconfirmed = 3

interface ViolationCount {
  runs: number
  violating: number
  /** Whether the reference semantics has confirmed one of the violations. */
  isConfirmed: boolean
  unconfirmed: number
}

export class FaultyVersionRuns extends Strategy {
  override readonly turns: Batch[] = []
  readonly verdicts = {}
  readonly #earlier: EarlierBugs
  readonly #faulty: Protocol
  readonly #counts = new Map<string, ViolationCount>()
  #protocol: Protocol
  /** The work of each batch. As in the random search, each batch starts afresh with the next seed. */
  readonly #batches: { work: number }[] = []
  #runs: RunGenerator | undefined
  readonly #lostWork: LostWork
  /** The runs of the fix that {@link LostWork} watches. Those of the random search may be on other threads. */
  #runsOfFix: RunGenerator | undefined
  #fixed: Protocol
  /** Runs that seem to violate a property, and await confirmation. */
  readonly #claims: ProposedRun[] = []
  #hasFailed = false

  static override isRuledOut(attempt: Attempt): boolean {
    return areRunsRuledOut(attempt) || attempt.options.from !== undefined || sampledIn(attempt).length === 0
  }

  constructor(attempt: Attempt) {
    super(attempt)
    const earlier = (this.#earlier = attempt.earlier!)
    const names = sampledIn(attempt)
    this.#faulty = earlier.versionOf(names[0])!
    const own = names.filter((name) => earlier.versionOf(name) === this.#faulty)
    for (const name of own) this.#counts.set(name, { runs: 0, violating: 0, isConfirmed: false, unconfirmed: 0 })
    this.#protocol = prepared(withOnlyProperties(this.#faulty, own), this.#faulty, incidentsOf(attempt.protocol))
    this.#fixed = prepared(withOnlyProperties(attempt.declared, own), attempt.declared, incidentsOf(attempt.protocol))
    this.#lostWork = new LostWork(attempt.declared)
  }

  override get work(): number {
    return super.work + this.#ownWork
  }

  get #ownWork(): number {
    return sumOf(this.#batches, ({ work }) => work)
  }

  /** Whether a run awaits confirmation. Its property has no count until then. */
  get #isConfirming(): boolean {
    return this.#claims.length > 0
  }

  appliesTo({ awaits }: CheckStatus): boolean {
    return !hasTinyStateLimit(this.attempt) && awaits(this.#scope)
  }

  get #scope(): readonly string[] {
    const isOver =
      this.#hasFailed || (this.#ownWork >= stopThresholds.most * this.attempt.thresholds.portion && !this.#isConfirming)
    return isOver ? [] : this.#lostWork.needsMoreRuns ? [...this.#counts.keys()] : this.#needingMoreRuns
  }

  /** The properties that need more runs of the faulty version. */
  get #needingMoreRuns(): string[] {
    const portions = this.#ownWork / this.attempt.thresholds.portion
    const isDone = ({ violating, isConfirmed, unconfirmed }: ViolationCount) =>
      unconfirmed >= maxUnconfirmed ||
      (isConfirmed && violating >= (portions < stopThresholds.portions ? stopThresholds.many : stopThresholds.few))
    return [...this.#counts].flatMap(([name, count]) => (isDone(count) ? [] : name))
  }

  override hintsOn(name: string): Hint[] {
    const count = this.#counts.get(name)
    const isReal = count && (count.isConfirmed || count.violating + count.unconfirmed === 0)
    const hasTriedSome = this.#ownWork >= stopThresholds.portions * this.attempt.thresholds.portion
    if (!isReal || !(hasTriedSome || count.violating >= stopThresholds.few)) return []
    const of = this.#earlier.isNamed && { of: this.#faulty.name }
    const { lost } = this.#lostWork
    return [{ kind: 'sampled', runs: count.runs, violating: count.violating, ...of, ...(lost.length > 0 && { lost }) }]
  }

  async step({ isOpen }: KnownResults): Promise<void> {
    if (this.#claims.length > 0) return this.#confirm(this.#claims[0])
    try {
      const run = () => this.#takeRuns(this.#needingMoreRuns.filter(isOpen))
      await this.attempt.clock.runProbe({ bytes: 0, isSpeculative: true, run })
    } catch (error) {
      const incidents = restartFor(error, 'incident')?.incidents
      if (!incidents && !isIgnorableError(error)) throw error
      this.#hasFailed = !incidents
      // Random runs need no finite state space, so they can use fresh ids.
      const preparedFor = (version: Protocol) =>
        prepared(withOnlyProperties(version, [...this.#counts.keys()]), version, [...(incidents ?? []), 'freshIds'])
      this.#protocol = preparedFor(this.#faulty)
      this.#fixed = preparedFor(this.attempt.declared)
      this.#runs = this.#runsOfFix = undefined
    }
  }

  override lastTurns({ properties, limits }: CheckReport): LastTurns | undefined {
    if (!limits.some(({ limit }) => limit === 'states' || limit === 'memory')) return undefined
    const isOpen = (name: string) => properties[name]?.verdict === 'unknown'
    const maxWork =
      (this.#isConfirming ? stopThresholds.most : stopThresholds.afterLimit) * this.attempt.thresholds.portion
    return { maxWork, isOpen, isWanted: () => this.#scope.some(isOpen) }
  }

  override merge(report: CheckReport): CheckReport {
    return withHints(report, (name) => this.hintsOn(name))
  }

  /** Takes runs for a portion of work, or until one has to be confirmed. Yields often. */
  *#takeRuns(names: readonly string[]): Generator<void, void> {
    const { thresholds, options } = this.attempt
    if (!this.#runs || this.#batches.at(-1)!.work >= thresholds.batch) {
      this.#runs = runsWith(this.#protocol, (options.seed ?? 1) + this.#batches.length, options)
      this.#batches.push({ work: 0 })
    }
    const [runs, batch] = [this.#runs, this.#batches.at(-1)!]
    runs.watch.ignored = Object.keys(this.#protocol.properties).filter((name) => !names.includes(name))
    for (const end = batch.work + thresholds.portion; batch.work < end && !this.#isConfirming;) {
      const work = names.length > 0 ? yield* this.#runFaulty(runs, names) : 0
      const workOfFix = this.#lostWork.needsMoreRuns ? yield* this.#seekLostWork() : 0
      if (work + workOfFix === 0) return
      batch.work += work + workOfFix
    }
  }

  /** Takes one run of the faulty version. Yields often. @returns its work */
  *#runFaulty(runs: RunGenerator, names: readonly string[]): Generator<void, number> {
    const { work } = runs.world
    const claims = yield* this.#lostWork.watchFaultyRun(runs, runs.nextRunForAllProperties())
    assertPrepared(runs.model)
    for (const name of names) this.#counts.get(name)!.runs++
    for (const claim of claims) {
      const count = this.#counts.get(claim.property!)
      if (count) count.violating++
      if (count && !count.isConfirmed) this.#claims.push(yield* runs.shrink(claim))
    }
    return Math.max(1, stepWork * (runs.world.work - work))
  }

  /** Takes one run of the fix. Yields often. @returns its work */
  *#seekLostWork(): Generator<void, number> {
    const { options } = this.attempt
    const runs = (this.#runsOfFix ??= runsWith(this.#fixed, options.seed ?? 1, options))
    const { work } = runs.world
    yield* this.#lostWork.watchFixedRun(runs)
    assertPrepared(runs.model)
    return Math.max(1, stepWork * (runs.world.work - work))
  }

  /** Confirms a claim by replaying it as the first run of a batch, which also produces its trace. */
  async #confirm(claim: ProposedRun): Promise<void> {
    const name = claim.property!
    if (shiftsStates(this.#protocol)) return this.#resolveClaim(name, undefined)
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
    await this.#resolveClaim(name, batch.report?.properties[name].trace)
  }

  /** Resolves the oldest claim. @param trace its trace, if it was confirmed */
  async #resolveClaim(name: string, trace: Trace | undefined): Promise<void> {
    const count = this.#counts.get(name)!
    this.#claims.shift()
    if (!trace) Object.assign(count, { violating: 0, unconfirmed: count.unconfirmed + 1 })
    count.isConfirmed = trace !== undefined
    if (trace && this.#earlier.isNamed) await inTask(() => this.#earlier.replay(trace))
  }
}

/** The properties that a random run can violate, and of which a faulty version is known. */
function sampledIn({ protocol, earlier }: Attempt): string[] {
  const isViolable = (name: string) => {
    const { isGoal, demand } = traitsOf(protocol.properties[name].kind)
    return !isGoal && demand !== 'possible'
  }
  return declaredNames(protocol).filter((name) => isViolable(name) && earlier?.versionOf(name))
}
