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
import { runsWith } from './random/randomRuns.js'
import { areRunsRuledOut, asksForBrevity, shiftsStates } from './shared.js'

/** Stop at `many` violations, or at `few` after `portions` of work. Give up after `most` portions, or `afterLimit`. */
const enough = { many: 100, few: 5, portions: 10, most: 500, afterLimit: 150 }

/** After this many unconfirmed violations of a property, stop counting runs for it. */
const maxUnconfirmed = 3

interface Tally {
  runs: number
  violating: number
  /** Whether the reference semantics has confirmed one of the violations. */
  isConfirmed: boolean
  unconfirmed: number
}

export class Sample extends Strategy {
  override readonly turns: Batch[] = []
  readonly verdicts = {}
  readonly #earlier: EarlierBugs
  readonly #faulty: Protocol
  readonly #tallies = new Map<string, Tally>()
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
    for (const name of own) this.#tallies.set(name, { runs: 0, violating: 0, isConfirmed: false, unconfirmed: 0 })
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
    return !asksForBrevity(this.attempt) && awaits(this.#scope)
  }

  get #scope(): readonly string[] {
    const isOver =
      this.#hasFailed || (this.#ownWork >= enough.most * this.attempt.thresholds.portion && !this.#isConfirming)
    return isOver ? [] : this.#lostWork.isOpen ? [...this.#tallies.keys()] : this.#uncounted
  }

  /** The properties that need more runs of the faulty version. */
  get #uncounted(): string[] {
    const portions = this.#ownWork / this.attempt.thresholds.portion
    const isDone = ({ violating, isConfirmed, unconfirmed }: Tally) =>
      unconfirmed >= maxUnconfirmed ||
      (isConfirmed && violating >= (portions < enough.portions ? enough.many : enough.few))
    return [...this.#tallies].flatMap(([name, tally]) => (isDone(tally) ? [] : name))
  }

  override hintsOn(name: string): Hint[] {
    const tally = this.#tallies.get(name)
    const isReal = tally && (tally.isConfirmed || tally.violating + tally.unconfirmed === 0)
    const hasTriedSome = this.#ownWork >= enough.portions * this.attempt.thresholds.portion
    if (!isReal || !(hasTriedSome || tally.violating >= enough.few)) return []
    const of = this.#earlier.isNamed && { of: this.#faulty.name }
    const { lost } = this.#lostWork
    return [{ kind: 'sampled', runs: tally.runs, violating: tally.violating, ...of, ...(lost.length > 0 && { lost }) }]
  }

  async step({ isOpen }: KnownResults): Promise<void> {
    if (this.#claims.length > 0) return this.#confirm(this.#claims[0])
    try {
      const run = () => this.#take(this.#uncounted.filter(isOpen))
      await this.attempt.clock.runProbe({ bytes: 0, isSpeculative: true, run })
    } catch (error) {
      const incidents = restartFor(error, 'incident')?.incidents
      if (!incidents && !isIgnorableError(error)) throw error
      this.#hasFailed = !incidents
      // Random runs need no finite state space, so they can use fresh ids.
      const preparedFor = (version: Protocol) =>
        prepared(withOnlyProperties(version, [...this.#tallies.keys()]), version, [...(incidents ?? []), 'freshIds'])
      this.#protocol = preparedFor(this.#faulty)
      this.#fixed = preparedFor(this.attempt.declared)
      this.#runs = this.#runsOfFix = undefined
    }
  }

  override lastTurns({ properties, limits }: CheckReport): LastTurns | undefined {
    if (!limits.some(({ limit }) => limit === 'states' || limit === 'memory')) return undefined
    const isOpen = (name: string) => properties[name]?.verdict === 'unknown'
    const maxWork = (this.#isConfirming ? enough.most : enough.afterLimit) * this.attempt.thresholds.portion
    return { maxWork, isOpen, isWanted: () => this.#scope.some(isOpen) }
  }

  override merge(report: CheckReport): CheckReport {
    return withHints(report, (name) => this.hintsOn(name))
  }

  /** Takes runs for a portion of work, or until one has to be confirmed. Yields often. */
  *#take(names: readonly string[]): Generator<void, void> {
    const { thresholds, options } = this.attempt
    if (!this.#runs || this.#batches.at(-1)!.work >= thresholds.batch) {
      this.#runs = runsWith(this.#protocol, (options.seed ?? 1) + this.#batches.length, options)
      this.#batches.push({ work: 0 })
    }
    const [runs, batch] = [this.#runs, this.#batches.at(-1)!]
    runs.watch.ignored = Object.keys(this.#protocol.properties).filter((name) => !names.includes(name))
    for (const end = batch.work + thresholds.portion; batch.work < end && !this.#isConfirming;) {
      const work = names.length > 0 ? yield* this.#count(runs, names) : 0
      const workOfFix = this.#lostWork.isOpen ? yield* this.#seekLostWork() : 0
      if (work + workOfFix === 0) return
      batch.work += work + workOfFix
    }
  }

  /** Takes one run of the faulty version. Yields often. @returns its work */
  *#count(runs: RunGenerator, names: readonly string[]): Generator<void, number> {
    const { work } = runs.world
    const claims = yield* this.#lostWork.inFaulty(runs, runs.nextForAll())
    assertPrepared(runs.model)
    for (const name of names) this.#tallies.get(name)!.runs++
    for (const claim of claims) {
      const tally = this.#tallies.get(claim.property!)
      if (tally) tally.violating++
      if (tally && !tally.isConfirmed) this.#claims.push(yield* runs.shrink(claim))
    }
    return Math.max(1, stepWork * (runs.world.work - work))
  }

  /** Takes one run of the fix. Yields often. @returns its work */
  *#seekLostWork(): Generator<void, number> {
    const { options } = this.attempt
    const runs = (this.#runsOfFix ??= runsWith(this.#fixed, options.seed ?? 1, options))
    const { work } = runs.world
    yield* this.#lostWork.inFixed(runs)
    assertPrepared(runs.model)
    return Math.max(1, stepWork * (runs.world.work - work))
  }

  /** Confirms a claim by replaying it as the first run of a batch, which also produces its trace. */
  async #confirm(claim: ProposedRun): Promise<void> {
    const name = claim.property!
    if (shiftsStates(this.#protocol)) return this.#settle(name, undefined)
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
    await this.#settle(name, batch.report?.properties[name].trace)
  }

  /** Resolves the oldest claim. @param trace its trace, if it was confirmed */
  async #settle(name: string, trace: Trace | undefined): Promise<void> {
    const tally = this.#tallies.get(name)!
    this.#claims.shift()
    if (!trace) Object.assign(tally, { violating: 0, unconfirmed: tally.unconfirmed + 1 })
    tally.isConfirmed = trace !== undefined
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
