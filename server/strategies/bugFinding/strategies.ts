/** The strategies that look for runs, and prove nothing: random runs, and the delay-bounded search. */

import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { traitsOf } from '../../common/report/propertyKinds.js'
import type { CheckReport } from '../../common/report/report.js'
import type { Trace } from '../../common/report/trace/trace.js'
import type { Attempt } from '../../engine/checker/attempts/attempt.js'
import { isDistributed } from '../../engine/checker/attempts/portfolio/profile.js'
import {
  type CheckStatus,
  type KnownResults,
  type LastTurns,
  type Measurements,
  Strategy,
  type StrategyCoverage,
} from '../../engine/checker/attempts/portfolio/strategy.js'
import { verdictsWithTrace } from '../../engine/checker/attempts/reports.js'
import { unfinishedOrNewTurns } from '../../engine/checker/attempts/turns.js'
import { type Evidence, runsOf } from '../../engine/checker/gate/evidence.js'
import { type Incident, restartFor } from '../../engine/confinement/index.js'
import { awaitedNames, propertiesOf } from '../../engine/properties/index.js'
import { loopRoundsToRun, mayHaveLimit } from '../../engine/search/growth/limits.js'
import { doValuesRise, incidentsOf, prepared, unprepared } from '../../engine/search/index.js'
import { Batch, type BatchPlan } from './batch.js'
import { areRunsRuledOut, hasTinyStateLimit, shiftsStates } from './shared.js'
import { BatchesAhead } from './threads/batchesAhead.js'

/** The notes with which a report explains what the delay-bounded search has covered. */
const deviationNotes = [
  'A deviation is a declared fault, a late message, an isolated node, a premature timeout or an untimely input. A cut splits the network in two.',
  'Horizon: unless a time is given, each run was followed until it repeated itself or came to rest. A pending goal is awaited for three times the longest timer, and at least 200 timeouts.',
  'Not varied: the oldest message arrives first, random delays are spread over their range, and clocks do not drift. Of the inputs without a low `max`, only two are free. All bounds apply.',
]

/** The total work, in portions, that a bug search may reach after the full search hits a limit; more for a fix. */
const portionsAfterLimit = { usual: 5, ofFix: 200 }

/** The work that a bug search gets per state, where a limit on states stands for a limit on time. */
const workPerState = 10

/** Once the full search is `levels` deep, it covers runs of usual length, so bug finding stops after `portions`. */
const deepSearch = { levels: 1000, portions: 32 }

abstract class BugSearch extends Strategy {
  /** The batches so far. A batch ends at its first violation or witness, and the next checks the other properties. */
  override readonly turns: Batch[] = []
  /** The protocol for new batches; set only if a batch hit an `Incident` that the check's protocol does not support. */
  #preparedProtocol: Protocol | undefined
  #hasFailed = false
  readonly #replayedCounterexamples = new Set<object>()
  #batchesAhead: BatchesAhead | undefined
  abstract readonly member: BatchPlan['member']

  static override isRuledOut(attempt: Attempt): boolean {
    return areRunsRuledOut(attempt)
  }

  /** Shrinking or confirming a run takes priority over all other strategies. */
  override get isUrgent(): boolean {
    return this.turns.at(-1)?.isConcluding || this.#pendingCounterexamples.length > 0
  }

  protected get runsCovered(): StrategyCoverage {
    return {
      established: this.turns.flatMap(({ established }) => established ?? []),
      suspicions: this.#suspicions,
    }
  }

  get #suspicions(): StrategyCoverage['suspicions'] {
    return this.turns.flatMap(({ report }) => report?.suspicions ?? [])
  }

  override get evidence(): Evidence[] {
    return this.turns.flatMap(runsOf).map((run) => {
      const { protocol } = this.attempt
      const { raised, steps, loop } = run.found.trace!
      if (!raised) return run
      const rounds = loop === undefined ? 0 : loopRoundsToRun(protocol, raised, steps.length - loop)
      return { ...run, isGuess: mayHaveLimit(protocol, raised), rounds }
    })
  }

  #hasRunFor(name: string): boolean {
    return this.turns.some(({ report }) => report?.properties[name]?.trace)
  }

  appliesTo({ profile, awaits }: CheckStatus): boolean {
    const { levels, states, isSample } = profile
    const { protocol, thresholds } = this.attempt
    // A full search that hardly branches is one long run already, so a bug search adds only liveness loops.
    const isOneRun = states < 2 * levels && propertiesOf(protocol).every(([, { decidedBy }]) => decidedBy !== 'path')
    const isSpent = levels > deepSearch.levels && (isOneRun || this.work >= deepSearch.portions * thresholds.portion)
    // Wait until the full search is past its initial states, because each bug search has to recompute them.
    const isUseful = (isSample || levels > 1) && !isSpent && this.work < this.#maxWork
    if (this.isUrgent || !hasTinyStateLimit(this.attempt))
      return (isUseful || this.isUrgent) && awaits(this.#checkableProperties)
    // Whatever its limit, the full search cannot close a loop that leaves more messages or larger values behind.
    const missesLoops = profile.network === 'piling' || profile.hasDeadLetters || doValuesRise(profile)
    const isLiveness = (name: string) => traitsOf(protocol.properties[name].kind).decidedBy === 'path'
    const isBrief = this.work < portionsAfterLimit.usual * thresholds.portion
    return isUseful && missesLoops && isBrief && awaits(this.#checkableProperties.filter(isLiveness))
  }

  /** A tool that runs many checks limits each by its states, and needs no coverage from runs that find nothing. */
  get #maxWork(): number {
    const { untilViolation, order, states } = this.attempt.options
    return untilViolation && order !== 'hunt' && states ? workPerState * states : Number.POSITIVE_INFINITY
  }

  /** The properties that a single run can violate or witness; liveness properties only if this search finds loops. */
  get #checkableProperties(): readonly string[] {
    const isOver = this.turns.some((search) => search.report && !hasRun(search.report) && !search.hasUsedBudget)
    if (isOver || this.#hasFailed) return []
    const findsLoops = this.member === 'randomRuns' || this.member === 'deviations'
    return propertiesOf(this.attempt.protocol).flatMap(([name, { demand, decidedBy }]) =>
      demand === 'possible' || (decidedBy === 'path' && !findsLoops) ? [] : name,
    )
  }

  async step({ isOpen, profile }: KnownResults): Promise<void> {
    const firstRuns = this.#pendingCounterexamples.filter(({ property }) => isOpen(property))
    for (const run of this.#pendingCounterexamples) this.#replayedCounterexamples.add(run)
    const last = this.turns.at(-1)
    if (firstRuns.length > 0 && last && !last.hasEnded) {
      await last.stop()
      last.hasUsedBudget = true
    }
    const begin = () => this.#startBatch({ ...this.#nextBatchPlan(isOpen), ...(firstRuns.length > 0 && { firstRuns }) })
    const batch = unfinishedOrNewTurns(this.turns, begin)
    await batch.takeTurn()
    // A batch that ended at a finding or an error may not have replayed all old counterexamples, so requeue them.
    if (batch.hasEnded && !batch.hasUsedBudget)
      for (const run of batch.plan.firstRuns ?? []) this.#replayedCounterexamples.delete(run)
    // Use extra threads only if the model seems infinite: otherwise the full search makes better use of them.
    const isEndless = profile && (profile.isSample || doValuesRise(profile) || profile.network === 'piling')
    // Start threads only near the end of the first batch: most checks finish earlier, and would waste their work.
    const isWorthThreads = isEndless && this.work > 0.75 * this.attempt.thresholds.batch
    const { pool } = this.attempt
    if (pool && isWorthThreads && this.member === 'randomRuns')
      (this.#batchesAhead ??= new BatchesAhead(this.attempt, pool as BatchesAhead['pool'])).prepare(
        this.#nextBatchPlan(isOpen),
      )
  }

  /** After the full search hits a state or memory limit, extra turns give each `unknown` property some coverage. */
  override lastTurns({ properties, limits, statistics }: CheckReport): LastTurns | undefined {
    const { options, thresholds, observations } = this.attempt
    const hitSizeLimit = limits.some(({ limit }) => limit === 'states' || limit === 'memory')
    const { model } = observations.borders
    if (!model || !hitSizeLimit || options.untilViolation) return undefined
    // Coverage comes from the deviation search in a distributed model, else from random runs, which also test a fix.
    const checksFix = this.member === 'randomRuns' && this.attempt.earlier !== undefined
    const givesScope = this.member === (isDistributed(model) ? 'deviations' : 'randomRuns')
    const isRandomOnly = options.order === 'hunt'
    if (!checksFix && !isRandomOnly && (!givesScope || statistics.distinct < thresholds.few)) return undefined
    const isOpen = (name: string) => properties[name]?.verdict === 'unknown' && !this.#hasRunFor(name)
    const isWanted = () =>
      this.#checkableProperties.some((name) => isOpen(name) && awaitedNames(this.attempt.protocol).includes(name))
    const usualWork = isRandomOnly ? workPerState * statistics.distinct : portionsAfterLimit.usual * thresholds.portion
    return { maxWork: checksFix ? portionsAfterLimit.ofFix * thresholds.portion : usualWork, isOpen, isWanted }
  }

  override finish(): Measurements {
    this.#batchesAhead?.end()
    return { samples: this.turns.flatMap(({ covered }) => covered ?? []), threads: this.#batchesAhead?.threads }
  }

  get #pendingCounterexamples(): Trace[] {
    const all = (this.member === 'randomRuns' && this.attempt.earlier?.suspectRuns) || []
    return all.filter((run) => !this.#replayedCounterexamples.has(run) && !this.#hasRunFor(run.property))
  }

  #nextBatchPlan(isOpen: KnownResults['isOpen']): BatchPlan {
    const { protocol, options } = this.attempt
    return {
      protocol: this.#preparedProtocol ?? protocol,
      names: this.#checkableProperties.filter(isOpen),
      suspected: [...new Set(this.#suspicions.map(({ property }) => property!))],
      seed: (options.seed ?? 1) + this.turns.length,
      member: this.member,
    }
  }

  #startBatch(plan: BatchPlan): Batch {
    const isHarmless = (error: unknown) => this.#recoverFrom(error)
    return this.#batchesAhead?.take(plan, isHarmless) ?? new Batch(this.attempt, plan, isHarmless)
  }

  /** Handles a batch's error, which long runs may hit though the full search does not. @returns `false` to rethrow */
  #recoverFrom(error: unknown): boolean {
    const { protocol, declared, options } = this.attempt
    // The user asked for a random search explicitly, so its errors are errors of the check.
    if (options.order === 'hunt') return false
    const hitIncidents = restartFor(error, 'incident')?.incidents
    if (!hitIncidents) {
      this.#hasFailed = true
      return error instanceof ProtocolError
    }
    const isNew = (incident: Incident) => hitIncidents.includes(incident) && !incidentsOf(protocol).includes(incident)
    // A random search needs no finite state space, so it can generate fresh ids instead of reusing old ids.
    const incidents: readonly Incident[] = isNew('manyIds') ? [...hitIncidents, 'freshIds'] : hitIncidents
    this.#preparedProtocol = prepared(unprepared(protocol), declared, incidents)
    return !isNew('error')
  }
}

const hasRun = (report: CheckReport): boolean => Object.keys(verdictsWithTrace(report)).length > 0

/** The strategy of stateless random runs, which finds deep bugs that an exhaustive search never reaches. */
export class RandomRuns extends BugSearch {
  /** Where states are shifted between two steps, a run has to go through stored states. */
  readonly member = shiftsStates(this.attempt.protocol) ? 'novelty' : 'randomRuns'

  override coverage(): StrategyCoverage {
    return this.member === 'novelty' ? { established: [], suspicions: [] } : this.runsCovered
  }
}

/** Delay-bounded search. It finds bugs with few deviations, and reports up to how many deviations it found none. */
export class Deviations extends BugSearch {
  readonly member = 'deviations'

  static override isRuledOut(attempt: Attempt): boolean {
    const { depth, inFlight } = attempt.options
    const isBounded = [depth, inFlight, attempt.protocol.prematureTimeouts].some((bound) => bound !== undefined)
    return areRunsRuledOut(attempt) || isBounded
  }

  override appliesTo(status: CheckStatus): boolean {
    return status.profile.isDistributed && super.appliesTo(status)
  }

  override coverage(): StrategyCoverage {
    const covered = this.runsCovered
    return covered.established.some(({ mishaps }) => mishaps !== undefined)
      ? { ...covered, notes: deviationNotes }
      : covered
  }
}

export class ByzantineSearch extends BugSearch {
  readonly member = 'persuasion'

  static override isRuledOut(attempt: Attempt): boolean {
    return areRunsRuledOut(attempt) || shiftsStates(attempt.protocol)
  }

  override appliesTo(status: CheckStatus): boolean {
    return status.search.model.lies.length > 0 && super.appliesTo(status)
  }

  override lastTurns(report: CheckReport): LastTurns | undefined {
    return this.attempt.observations.borders.model?.lies.length ? super.lastTurns(report) : undefined
  }
}
