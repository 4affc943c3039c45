/** The bug-finding searches that take turns with the full search. They only add runs: no `holds` depends on them. */

import { mapValues } from 'es-toolkit'
import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { traitsOf } from '../../common/report/propertyKinds.js'
import { joinRandomSearches } from '../../common/report/randomSearch.js'
import type { CheckReport, PropertyReport } from '../../common/report/report.js'
import type { Trace } from '../../common/report/trace/trace.js'
import { foundAssumptions, withAssumptions } from '../../common/wording/assumptions.js'
import { coveredText } from '../../common/wording/randomSearch.js'
import type { Attempt } from '../../engine/checker/attempts/attempt.js'
import { mergeVerdicts, verdictsWithTrace, withCoverageOf } from '../../engine/checker/attempts/merge.js'
import { isDistributed } from '../../engine/checker/attempts/portfolio/profile.js'
import {
  type CheckStatus,
  type KnownResults,
  type LastTurns,
  Strategy,
  type StrategyCoverage,
} from '../../engine/checker/attempts/portfolio/strategy.js'
import { currentOrNew } from '../../engine/checker/attempts/turns.js'
import { type Incident, restartFor } from '../../engine/confinement/index.js'
import { awaitedNames, propertiesOf } from '../../engine/properties/index.js'
import { mayHaveLimit } from '../../engine/search/growth/limits.js'
import { doValuesRise, incidentsOf, prepared, unprepared } from '../../engine/search/index.js'
import { Batch, type BatchPlan } from './batch.js'
import { areRunsRuledOut, hasTinyStateLimit, shiftsStates } from './shared.js'
import { BatchesAhead } from './threads/batchesAhead.js'

const deviationNotes = [
  'A deviation is a declared fault, a late message, an isolated node, a premature timeout or an untimely input. A cut splits the network in two.',
  'Horizon: unless a time is given, each run was followed until it repeated itself or came to rest. A pending goal is awaited for three times the longest timer, and at least 200 timeouts.',
  'Not varied: the oldest message arrives first, random delays are spread over their range, and clocks do not drift. Of the inputs without a low `max`, only two are free. All bounds apply.',
]

/** Total work, in portions, that a search may reach after the full search hits a limit; more when checking a fix. */
const portionsAfterLimit = { usual: 5, ofFix: 200 }

/** The first random search may use up a low state limit by itself, so each other one gets this much work per state. */
const workPerRandomState = 10

/** A full search deeper than `levels` covers all runs of the usual length, so bug finding stops after `portions`. */
const deepSearch = { levels: 1000, portions: 32 }

abstract class BugSearch extends Strategy {
  /** A batch ends at its first violation or witness, and the next one checks the remaining properties. */
  override readonly turns: Batch[] = []
  /** The attempt's protocol, if it had to be prepared for more incidents. */
  #protocol: Protocol | undefined
  #hasFailed = false
  /** Old counterexamples that have been given to a batch. A restarted check replays them all again. */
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
    return { established: this.turns.flatMap(({ established }) => established ?? []), suspicions: this.#suspicions }
  }

  get #suspicions(): StrategyCoverage['suspicions'] {
    return this.turns.flatMap(({ report }) => report?.suspicions ?? [])
  }

  get verdicts(): CheckReport['properties'] {
    return Object.assign({}, ...this.turns.map(({ report }) => report && verdictsWithTrace(report)))
  }

  override isGuess({ trace }: PropertyReport): boolean {
    return trace?.raised !== undefined && mayHaveLimit(this.attempt.protocol, trace.raised)
  }

  appliesTo({ profile: { levels, states, isSample }, awaits }: CheckStatus): boolean {
    const { protocol, thresholds } = this.attempt
    // A search that hardly branches is itself one long run, but it cannot find a loop in which a counter rises.
    const isOneRun = states < 2 * levels && propertiesOf(protocol).every(([, { decidedBy }]) => decidedBy !== 'path')
    const isSpent = levels > deepSearch.levels && (isOneRun || this.work >= deepSearch.portions * thresholds.portion)
    // Each search recomputes the initial states, so their cost alone is no reason to start another.
    const isUseful = (isSample || levels > 1) && !isSpent && !hasTinyStateLimit(this.attempt)
    return (isUseful || this.isUrgent) && awaits(this.#scope)
  }

  /** The properties that a single run can decide. Only some searches look for loops. */
  get #scope(): readonly string[] {
    const isOver = this.turns.some((search) => search.report && !hasRun(search.report) && !search.hasUsedBudget)
    if (isOver || this.#hasFailed) return []
    return propertiesOf(this.attempt.protocol).flatMap(([name, { demand, decidedBy }]) =>
      demand === 'possible' || (decidedBy === 'path' && !this.coverage) ? [] : name,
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
    const begin = () => this.#begin({ ...this.#nextPlan(isOpen), ...(firstRuns.length > 0 && { firstRuns }) })
    const batch = currentOrNew(this.turns, begin)
    await batch.takeTurn()
    // A batch may end at a counterexample or an incident before it has replayed all the old counterexamples.
    if (batch.hasEnded && !batch.hasUsedBudget)
      for (const run of batch.plan.firstRuns ?? []) this.#replayedCounterexamples.delete(run)
    // In a finite model, the full search makes better use of the processors.
    const isEndless = profile && (profile.isSample || doValuesRise(profile) || profile.network === 'piling')
    // Work on other threads is wasted unless the first batch ends, and most checks finish before that.
    const isWorthThreads = isEndless && this.work > 0.75 * this.attempt.thresholds.batch
    const { pool } = this.attempt
    if (pool && isWorthThreads && this.member === 'randomRuns')
      (this.#batchesAhead ??= new BatchesAhead(this.attempt, pool as BatchesAhead['pool'])).prepare(
        this.#nextPlan(isOpen),
      )
  }

  /** If the full search hit a state or memory limit, extra turns establish what each `unknown` was tested against. */
  override lastTurns({ properties, limits, statistics }: CheckReport): LastTurns | undefined {
    const { options, thresholds, evidence } = this.attempt
    const hitSizeLimit = limits.some(({ limit }) => limit === 'states' || limit === 'memory')
    const { model } = evidence.borders
    if (!model || !hitSizeLimit || options.untilViolation) return undefined
    // If no deviation is possible, random runs look beyond the limit instead. They are also the evidence for a fix.
    const checksFix = this.member === 'randomRuns' && this.attempt.earlier !== undefined
    const givesScope = this.member === (isDistributed(model) ? 'deviations' : 'randomRuns')
    const isRandomOnly = options.order === 'hunt'
    if (!checksFix && !isRandomOnly && (!givesScope || statistics.distinct < thresholds.few)) return undefined
    const isOpen = (name: string) => properties[name]?.verdict === 'unknown' && !this.verdicts[name]
    const isWanted = () =>
      this.#scope.some((name) => isOpen(name) && awaitedNames(this.attempt.protocol).includes(name))
    const usualWork = isRandomOnly
      ? workPerRandomState * statistics.distinct
      : portionsAfterLimit.usual * thresholds.portion
    return { maxWork: checksFix ? portionsAfterLimit.ofFix * thresholds.portion : usualWork, isOpen, isWanted }
  }

  override merge(searched: CheckReport, isDecisive: boolean): CheckReport {
    this.#batchesAhead?.end()
    const report = searched.statistics.hunt ? this.#joinedTo(searched, isDecisive) : searched
    this.attempt.evidence.isRounded ||= this.turns.some(({ attempt }) => attempt.evidence.isRounded)
    // A loop with counters rests on extrapolation, so a complete search overrules it.
    const isRefuted = (name: string) =>
      this.verdicts[name].trace!.raised && report.properties[name]?.verdict === 'holds'
    const runs = Object.entries(this.verdicts).filter(([name]) => !report.properties[name]?.trace && !isRefuted(name))
    if (runs.length === 0) return report
    const merged = mergeVerdicts(this.#withCoverage(report), Object.fromEntries(runs))
    const isOpen = awaitedNames(this.attempt.protocol).some((name) => merged.properties[name].verdict === 'unknown')
    // Advice about the search's limits is useless once all properties are decided.
    return isOpen ? merged : { ...merged, limits: [], estimate: undefined, large: undefined, growing: undefined }
  }

  /** With `order: 'hunt'`, the report counts the runs of all searches. */
  #joinedTo(report: CheckReport, isDecisive: boolean): CheckReport {
    const first = { ...report.statistics.hunt!, ...(this.#batchesAhead && { threads: this.#batchesAhead.threads }) }
    const search = this.turns.flatMap(({ covered }) => covered ?? []).reduce(joinRandomSearches, first)
    const properties = mapValues(report.properties, (found) => {
      const isGoal = traitsOf(found.kind).isGoal === true
      return found.text === coveredText(isGoal, first) ? { ...found, text: coveredText(isGoal, search) } : found
    })
    const limits = isDecisive ? [] : report.limits
    return this.#withCoverage({ ...report, properties, limits, statistics: { ...report.statistics, hunt: search } })
  }

  #withCoverage(report: CheckReport): CheckReport {
    const own = this.turns.flatMap((each) => each.report ?? [])
    return withAssumptions(own.reduce(withCoverageOf, report), own.flatMap(foundAssumptions))
  }

  /** The old counterexamples that no batch has replayed yet. */
  get #pendingCounterexamples(): Trace[] {
    const all = (this.member === 'randomRuns' && this.attempt.earlier?.suspectRuns) || []
    return all.filter((run) => !this.#replayedCounterexamples.has(run) && !this.verdicts[run.property])
  }

  #nextPlan(isOpen: KnownResults['isOpen']): BatchPlan {
    const { protocol, options } = this.attempt
    return {
      protocol: this.#protocol ?? protocol,
      names: this.#scope.filter(isOpen),
      suspected: [...new Set(this.#suspicions.map(({ property }) => property!))],
      seed: (options.seed ?? 1) + this.turns.length,
      member: this.member,
    }
  }

  #begin(plan: BatchPlan): Batch {
    const isHarmless = (error: unknown) => this.#recoverFrom(error)
    return this.#batchesAhead?.take(plan, isHarmless) ?? new Batch(this.attempt, plan, isHarmless)
  }

  /** Handles an error of a batch: long runs hit incidents that the full search misses. @returns `false` to rethrow */
  #recoverFrom(error: unknown): boolean {
    const { protocol, declared, options } = this.attempt
    // The author asked for these runs, so their errors are the check's own.
    if (options.order === 'hunt') return false
    const hitIncidents = restartFor(error, 'incident')?.incidents
    if (!hitIncidents) {
      this.#hasFailed = true
      return error instanceof ProtocolError
    }
    const isNew = (incident: Incident) => hitIncidents.includes(incident) && !incidentsOf(protocol).includes(incident)
    // A random search needs no finite state space, so it can use fresh ids.
    const incidents: readonly Incident[] = isNew('manyIds') ? [...hitIncidents, 'freshIds'] : hitIncidents
    this.#protocol = prepared(unprepared(protocol), declared, incidents)
    return !isNew('error')
  }
}

const hasRun = (report: CheckReport): boolean => Object.keys(verdictsWithTrace(report)).length > 0

/** Finds deep bugs that an exhaustive search never reaches. */
export class RandomRuns extends BugSearch {
  readonly member = 'randomRuns'

  static override isRuledOut(attempt: Attempt): boolean {
    return areRunsRuledOut(attempt) || shiftsStates(attempt.protocol)
  }

  override coverage(): StrategyCoverage {
    return this.runsCovered
  }
}

/** Finds bugs that need a long run but few deviations, and reports how many deviations an `unknown` has survived. */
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

export class QuorumRounds extends BugSearch {
  readonly member = 'rounds'
}

export class NoveltySearch extends BugSearch {
  readonly member = 'novelty'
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
    return this.attempt.evidence.borders.model?.lies.length ? super.lastTurns(report) : undefined
  }
}
