/** Hunts beside the search of all states. They only add runs: no `holds` rests on them. */

import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { foundAssumptions, withAssumptions } from '../../common/wire/assumptions.js'
import { sumOf } from '../../common/wire/collections.js'
import type { Established } from '../../common/wire/established.js'
import type { CheckReport, PropertyReport } from '../../common/wire/report.js'
import type { Trace } from '../../common/wire/trace/trace.js'
import type { Attempt, Proposals } from '../../engine/checker/attempts/attempt.js'
import { mergeVerdicts, shownByRun, withCoverageOf } from '../../engine/checker/attempts/merge.js'
import type { Contender, Known, LastTurns, Stage } from '../../engine/checker/attempts/scheduler/strategy.js'
import { isDistributed } from '../../engine/checker/attempts/scheduler/survey.js'
import { waitingIn } from '../../engine/checker/attempts/scheduler/turns.js'
import { type Incident, restartFor } from '../../engine/confinement/index.js'
import { awaitedNames, propertiesOf } from '../../engine/properties/index.js'
import { mayHaveLimit } from '../../engine/search/growth/limits.js'
import { doValuesRise, incidentsOf, prepared, unprepared } from '../../engine/search/index.js'
import { Leg, type LegPlan } from './leg.js'
import { LegsAhead } from './threads/legsAhead.js'

const notes = [
  'A mishap is a declared fault, a late message, an isolated node, an early timer or an untimely input. A cut splits the network in two.',
  'Horizon: unless a time is given, each run was followed until it repeated itself or came to rest. A pending goal is awaited for three times the longest timer, and at least 200 timeouts.',
  'Not varied: the oldest message arrives first, random delays are spread over their range, and clocks do not drift. Of the inputs without a low `max`, only two are free. All bounds apply.',
]

/** The work that it may have done after a limit. */
const lastPortions = { usual: 5, ofFix: 100 }

export class Hunts implements Contender {
  /** A hunt ends at its first violation or witness. Then the next one looks for the other properties. */
  readonly turns: Leg[] = []
  /** The attempt's protocol, if it had to be prepared for more incidents. */
  #protocol: Protocol | undefined
  #hasFailed = false
  /** The old counterexamples that legs have got. A check that begins again has them all again. */
  readonly #given = new Set<object>()
  readonly #ahead: LegsAhead | undefined

  /** @param countsMishaps does it search all runs with few mishaps, in place of random ones? */
  constructor(
    readonly attempt: Attempt,
    readonly countsMishaps = false,
  ) {
    if (attempt.pool && !countsMishaps) this.#ahead = new LegsAhead(attempt, attempt.pool as LegsAhead['pool'])
  }

  get established(): Established[] {
    return this.turns.flatMap(({ established }) => established ?? [])
  }

  get notes(): readonly string[] {
    return this.established.some(({ mishaps }) => mishaps !== undefined) ? notes : []
  }

  get stage(): Stage | undefined {
    const mishaps = this.established.at(-1)?.mishaps
    if (this.turns.at(-1)?.isConcluding || this.#suspects.length > 0) return 'concluding'
    return mishaps === undefined ? 'goodWeather' : mishaps === 0 ? 'oneMishap' : undefined
  }

  get suspicions(): NonNullable<CheckReport['suspicions']> {
    return this.turns.flatMap(({ report }) => report?.suspicions ?? [])
  }

  get verdicts(): CheckReport['properties'] {
    return Object.assign({}, ...this.turns.map(({ report }) => report && shownByRun(report)))
  }

  doubts({ trace }: PropertyReport): boolean {
    return trace?.raised !== undefined && mayHaveLimit(this.attempt.protocol, trace.raised)
  }

  scopeIn(): readonly string[] {
    const isOver = this.turns.some((hunt) => hunt.report && !hasRun(hunt.report) && !hunt.isSpent)
    return isOver || this.#hasFailed ? [] : huntableIn(this.attempt.protocol)
  }

  *takeTurn({ isOpen, survey }: Known): Proposals<void> {
    const firstRuns = this.#suspects.filter(({ property }) => isOpen(property))
    for (const run of this.#suspects) this.#given.add(run)
    const last = this.turns.at(-1)
    if (firstRuns.length > 0 && last && !last.hasEnded) {
      yield* last.stop()
      last.isSpent = true
    }
    const begin = () => this.#begin({ ...this.#nextPlan(isOpen), ...(firstRuns.length > 0 && { firstRuns }) })
    const leg = waitingIn(this.turns, begin)
    yield* leg.takeTurn()
    // A leg may end at its first counterexample or at an incident, before it has taken all the old ones.
    if (leg.hasEnded && !leg.isSpent) for (const run of leg.plan.firstRuns ?? []) this.#given.delete(run)
    // Elsewhere the search of all states has a better use for the processors.
    const isEndless = survey && (doValuesRise(survey) || survey.network === 'piling')
    const isWorthThreads = isEndless && sumOf(this.turns, ({ work }) => work) > this.attempt.thresholds.leg / 4
    if (this.#ahead && isWorthThreads) yield* this.#ahead.prepare(this.#nextPlan(isOpen))
  }

  /** A search that has met its limit on states or memory leaves an `unknown`, which needs a scope. */
  lastTurns({ properties, limits, statistics }: CheckReport): LastTurns | undefined {
    const { options, thresholds, evidence } = this.attempt
    const isCut = limits.some(({ limit }) => limit === 'states' || limit === 'memory')
    const { model } = evidence.borders
    if (!model || !isCut || options.untilViolation) return undefined
    // Where no mishap can happen, random runs look beyond the limit. They are also the evidence for a fix.
    const isOfFix = !this.countsMishaps && this.attempt.earlier !== undefined
    if (!isOfFix && (this.countsMishaps !== isDistributed(model) || statistics.distinct < thresholds.few))
      return undefined
    const isOpen = (name: string) => properties[name]?.verdict === 'unknown' && !this.verdicts[name]
    const isWanted = () =>
      this.scopeIn().some((name) => isOpen(name) && awaitedNames(this.attempt.protocol).includes(name))
    return {
      share: (isOfFix ? lastPortions.ofFix : lastPortions.usual) * thresholds.portion,
      isOpen,
      hasRun: () => false,
      isWanted,
    }
  }

  merge(report: CheckReport): CheckReport {
    this.#ahead?.end()
    this.attempt.evidence.isRounded ||= this.turns.some(({ proposal }) => proposal.evidence!.isRounded)
    // A loop with counters rests on probes, and a complete search does not.
    const isRefuted = (name: string) =>
      this.verdicts[name].trace!.raised && report.properties[name]?.verdict === 'holds'
    const runs = Object.entries(this.verdicts).filter(([name]) => !report.properties[name]?.trace && !isRefuted(name))
    if (runs.length === 0) return report
    const assumed = this.turns.flatMap((hunt) => (hunt.report ? foundAssumptions(hunt.report) : []))
    const covered = this.turns.flatMap((hunt) => hunt.report ?? []).reduce(withCoverageOf, report)
    const merged = mergeVerdicts(withAssumptions(covered, assumed), Object.fromEntries(runs))
    const isOpen = awaitedNames(this.attempt.protocol).some((name) => merged.properties[name].verdict === 'unknown')
    // The advice about the limits of a search is of no use once its properties are decided.
    return isOpen ? merged : { ...merged, limits: [], estimate: undefined, large: undefined, growing: undefined }
  }

  /** The old counterexamples that no leg has taken yet. */
  get #suspects(): Trace[] {
    const all = (!this.countsMishaps && this.attempt.earlier?.suspects) || []
    return all.filter((run) => !this.#given.has(run) && !this.verdicts[run.property])
  }

  #nextPlan(isOpen: Known['isOpen']): LegPlan {
    const { protocol, options } = this.attempt
    return {
      protocol: this.#protocol ?? protocol,
      names: this.scopeIn().filter(isOpen),
      suspected: [...new Set(this.suspicions.map(({ property }) => property!))],
      seed: (options.seed ?? 1) + this.turns.length,
      countsMishaps: this.countsMishaps,
    }
  }

  #begin(plan: LegPlan): Leg {
    const isHarmless = (error: unknown) => this.#goOnAfter(error)
    return this.#ahead?.take(plan, isHarmless) ?? new Leg(this.attempt, plan, isHarmless)
  }

  /** A long run meets incidents that the search of all states never gets to. @returns `false` if the check has to act */
  #goOnAfter(error: unknown): boolean {
    const { protocol, declared } = this.attempt
    const met = restartFor(error, 'incident')?.incidents
    if (!met) {
      this.#hasFailed = true
      return error instanceof ProtocolError
    }
    const isNew = (incident: Incident) => met.includes(incident) && !incidentsOf(protocol).includes(incident)
    // A hunt need not be finite.
    const incidents: readonly Incident[] = isNew('manyIds') ? [...met, 'freshIds'] : met
    this.#protocol = prepared(unprepared(protocol), declared, incidents)
    return !isNew('error')
  }
}

const hasRun = (report: CheckReport): boolean => Object.keys(shownByRun(report)).length > 0

/** The properties that a single run can decide. */
const huntableIn = (protocol: Protocol): string[] =>
  propertiesOf(protocol).flatMap(([name, { demand }]) => (demand === 'possible' ? [] : name))
