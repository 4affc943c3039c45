/**
 * Collects the verdicts that are already final while a check is running, for its progress reports. Building a trace
 * computes steps, which would disturb the search's ids and work counts. So a counterexample is first copied to a new
 * model, which gives a provisional trace, and later a second search finds it again to shorten and explain it.
 */

import { mapValues, omit } from 'es-toolkit'
import type { Hint } from '../../../common/report/hints.js'
import { traitsOf } from '../../../common/report/propertyKinds.js'
import type { CheckProgress, CheckReport, PropertyReport } from '../../../common/report/report.js'
import type { Trace } from '../../../common/report/trace/trace.js'
import { now } from '../../confinement/index.js'
import { awaitedNames, declaredNames, type Finding } from '../../properties/index.js'
import {
  defaultMemory,
  type FairViolation,
  type Search,
  type SearchRunner,
  unprepared,
  workOf,
} from '../../search/index.js'
import { isUnexplained } from '../../traces/index.js'
import type { Draft, DraftVerdict } from '../gate/draft.js'
import { type Attempt, forProtocol, unlessTimedOut, withOnlyProperties } from './attempt.js'
import { areTracesFinal, isAbsenceFinal } from './finality.js'
import { isIgnorableError } from './ignorableErrors.js'
import type { LivenessPasses } from './livenessPasses.js'
import type { Portfolio } from './portfolio/portfolio.js'
import { isFound } from './portfolio/profile.js'
import { isUnknownIn } from './reports.js'

/** A search is repeated only once the check has done this multiple of its work, which keeps the overhead small. */
const workFactorBeforeRepeat = 3
/** Minimum work, in multiples of `thresholds.portion`, before verdicts are published. Shorter checks are quick. */
const minTurnsBeforePublishing = 5
/** Traces with more steps appear only in the final report, because resending them with each update takes seconds. */
const maxEarlyTraceSteps = 2000

/** The search that the user asked for, or its replacement after a restart. */
export interface MainSearch {
  readonly attempt: Attempt
  readonly runner: SearchRunner
  readonly paths: LivenessPasses
  readonly portfolio: Portfolio
}

/** The work and depth of the main search at the time it found a counterexample or witness. */
interface ProgressAtFinding {
  readonly work: number
  readonly levels: number
  isRepeated?: true
}

export class EarlyVerdicts {
  readonly #startedAtMs = now()
  readonly #verdicts: Record<string, PropertyReport> = {}
  readonly #provisionalVerdicts: Record<string, PropertyReport> = {}
  /** The properties for which a provisional trace has been tried. */
  readonly #triedNames = new Set<string>()
  #isPublishing = false
  #suspectedStalls: Portfolio['suspicions'] = []
  #progressAtFinding = new Map<string, ProgressAtFinding>()
  #mainSearch: MainSearch | undefined
  #hasDoneMinimumWork = false
  /** The properties to which a main search has given a verdict, which may still be provisional. */
  readonly #namesWithVerdict = new Set<string>()
  #portfolio: Portfolio | undefined

  /** @param repeat runs an attempt in isolation from the check's other searches */
  constructor(
    readonly first: Attempt,
    readonly repeat: (attempt: Attempt) => Promise<CheckReport>,
  ) {}

  /** The verdicts for a progress report. */
  get progress(): Pick<CheckProgress, 'verdicts' | 'suspicions' | 'provisional'> {
    const published = this.#published
    const provisional = Object.entries(this.#provisionalVerdicts)
      .filter(([name]) => !published.verdicts?.[name]?.trace)
      .map(([name, found]) => [name, { ...found, isProvisional: true }])
    return provisional.length > 0 ? { ...published, provisional: Object.fromEntries(provisional) } : published
  }

  /** A young check has no verdicts, unless a counterexample is explained already. */
  get #published(): Pick<CheckProgress, 'verdicts' | 'suspicions'> {
    const suspicions = this.#suspectedStalls.filter(({ property }) => !this.#hasVerdictOn(property!))
    const hasCounterexample = Object.values(this.#verdicts).some(
      ({ verdict, trace }) => verdict === 'violated' && trace,
    )
    this.#isPublishing ||=
      this.#isLongRunning ||
      (hasCounterexample &&
        this.#hasDoneMinimumWork &&
        this.open.size > 0 &&
        Number.isFinite(this.first.thresholds.earlySeconds))
    if (!this.#isPublishing || Object.keys(this.#verdicts).length + suspicions.length === 0) return {}
    const isShort = ({ trace }: PropertyReport) => !trace || trace.steps.length <= maxEarlyTraceSteps
    return {
      verdicts: mapValues(this.#verdicts, (found) => (isShort(found) ? found : omit(found, ['trace']))),
      ...(suspicions.length > 0 && { suspicions }),
    }
  }

  /** The properties that have no verdict yet, each with hints on what has been checked so far. */
  get open(): Map<string, Hint[]> {
    const { protocol, options } = this.first
    const search = this.#mainSearch?.runner.search
    const isSample = options.order !== undefined && !options.order.endsWith('-first')
    const isOpen = (name: string) =>
      !this.#hasVerdictOn(name) &&
      !this.#namesWithVerdict.has(name) &&
      !this.#portfolio?.hasVerdictOn(name) &&
      !(search && isFound(search, name))
    const hintsOn = (name: string): Hint[] => {
      if (isSample) return [{ kind: 'walks' }]
      const isOfPaths = traitsOf(protocol.properties[name].kind).decidedBy === 'path'
      const judged: Hint[] = isOfPaths
        ? [{ kind: 'partlyJudged', states: this.#mainSearch?.paths.judgedStates ?? 0 }]
        : []
      return [...judged, ...(this.#portfolio?.hintsOn(name) ?? [])]
    }
    return new Map(
      declaredNames(protocol)
        .filter(isOpen)
        .map((name) => [name, hintsOn(name)]),
    )
  }

  #hasVerdictOn(name: string): boolean {
    return Object.hasOwn(this.#verdicts, name) || Object.hasOwn(this.#provisionalVerdicts, name)
  }

  get #seconds(): number {
    return (now() - this.#startedAtMs) / 1000
  }

  get #isLongRunning(): boolean {
    return this.#hasDoneMinimumWork && this.#seconds >= this.first.thresholds.earlySeconds
  }

  /** Tracks the main search. @param main `undefined` once it has ended, to release its states */
  track(main: MainSearch | undefined): void {
    // A search without the declared `within` may find runs that lie outside the bound.
    const isDeclared = main && unprepared(main.attempt.protocol).within === unprepared(this.first.protocol).within
    this.#mainSearch = isDeclared ? main : undefined
    this.#portfolio = main?.portfolio ?? this.#portfolio
    this.#progressAtFinding = new Map()
    if (main) this.#namesWithVerdict.clear()
  }

  /** Collects the verdicts that have become final. Call this only between time slices, while no search runs. */
  async update(): Promise<void> {
    const main = this.#mainSearch
    if (!main) return
    const { attempt, runner, paths, portfolio } = main
    const { search } = runner
    const work = workOf(search.countsNow())
    this.#hasDoneMinimumWork ||= work + portfolio.work >= minTurnsBeforePublishing * attempt.thresholds.portion
    if (!areTracesFinal(attempt, search)) return
    this.#suspectedStalls = portfolio.suspicions.filter(({ steps }) => steps.length <= maxEarlyTraceSteps)
    this.#recordVerdicts(portfolio.finalVerdicts)
    for (const [name, found] of Object.entries(paths.violations))
      if (!(await attempt.gate.faultOf(found.trace!, attempt.protocol))) this.#recordVerdicts({ [name]: found })
    for (const { property } of search.findings) {
      const position = this.#progressAtFinding.get(property) ?? { work, levels: search.levelEnds.length }
      this.#progressAtFinding.set(property, position)
      if (this.#isLongRunning) await this.#addFinding(main, property, position, work + portfolio.work)
    }
  }

  /**
   * Passes a counterexample through the gate as it was found. Call this only while no search runs.
   *
   * @returns true if there is a new trace to show
   */
  async addProvisionalRun(attempt: Attempt, search: Search, found: Finding | FairViolation): Promise<boolean> {
    const { property: name } = found
    if (!this.#isDueProvisionalRun(attempt, search, found)) return false
    this.#triedNames.add(name)
    const { provisionalTraceOf } = await import('./provisionalRuns.js')
    let trace: Trace | undefined
    function* run() {
      trace = yield* provisionalTraceOf(search, found)
    }
    try {
      // It also tries steps beside the run, which its search may never have taken.
      await unlessTimedOut(attempt.clock.runProbe({ bytes: 0, isSpeculative: true, run }))
    } catch (error) {
      if (!isIgnorableError(error)) throw error
    }
    if (!trace || (await attempt.gate.faultOf(trace, attempt.protocol))) return false
    const { kind } = attempt.protocol.properties[name]
    this.#provisionalVerdicts[name] = this.#withExpectation(name, {
      kind,
      verdict: 'violated',
      text: trace.text,
      trace,
    })
    return true
  }

  #isDueProvisionalRun(attempt: Attempt, search: Search, found: Finding | FairViolation): boolean {
    const { property: name } = found
    const { declared, protocol, options, thresholds } = this.first
    const main = this.#mainSearch
    const isKnown = this.#triedNames.has(name) || this.#verdicts[name]?.trace !== undefined
    if (!main || isKnown || this.#seconds < thresholds.provisionalSeconds) return false
    // The report need not take over the runs of other searches, such as those of a trial under a bound.
    const isOwn = attempt.declared === declared && (attempt.isMain === true || attempt.options.takesTurns === true)
    const isSought = awaitedNames(protocol).includes(name) && !traitsOf(protocol.properties[name].kind).isGoal
    const rising = 'loop' in found ? found.recurrence?.rising : undefined
    const isConjecture = rising && main.portfolio.mayRefuteRisingLoop(rising.rounds)
    const isSeen = !isUnexplained(protocol) && !options.signal?.aborted
    return isOwn && isSought && isSeen && !isConjecture && areTracesFinal(attempt, search)
  }

  /** Records the final verdicts of the main search, because the post-processing that follows may be slow. */
  conclude({ properties }: CheckReport): void {
    for (const [name, { verdict }] of Object.entries(properties))
      if (verdict !== 'unknown') this.#namesWithVerdict.add(name)
    if (!this.#mainSearch) return
    const { attempt, runner } = this.#mainSearch
    const isFinal = ([, found]: [string, PropertyReport]) =>
      found.trace
        ? areTracesFinal(attempt, runner.search)
        : found.verdict !== 'unknown' && isAbsenceFinal(attempt, found)
    this.#recordVerdicts(Object.fromEntries(Object.entries(properties).filter(isFinal)))
  }

  /** Copies the traces published so far into the report of an interrupted check, which could not rebuild them. */
  restore(report: CheckReport): Draft {
    const isBetter = (name: string, known: Trace) => {
      const { trace } = report.properties[name] ?? {}
      return isUnknownIn(report, name) || (trace && !trace.cone && known.cone)
    }
    const lost = [this.#provisionalVerdicts, this.#verdicts].flatMap((verdicts) =>
      Object.entries(verdicts).filter(([name, { trace }]) => trace && isBetter(name, trace)),
    )
    if (!this.first.options.signal?.aborted) return report
    return { ...report, properties: { ...report.properties, ...Object.fromEntries(lost) } }
  }

  async #addFinding(
    { attempt, runner }: MainSearch,
    name: string,
    position: ProgressAtFinding,
    work: number,
  ): Promise<void> {
    const { search } = runner
    // If the search ends in the current BFS level, its report omits findings for properties outside `awaitedNames`.
    const isInDoubt = !awaitedNames(attempt.protocol).includes(name) && search.levelEnds.length === position.levels
    if (isInDoubt || this.#verdicts[name]?.trace) return
    const { kind } = attempt.protocol.properties[name]
    const { isGoal } = traitsOf(kind)
    // A run through merged states may be spurious until a replay confirms it.
    const isReal = !search.reductions && !search.isRelative
    const isDue = !position.isRepeated && work >= workFactorBeforeRepeat * position.work && !search.sampled
    if (isDue && !(isReal && (isGoal || position.levels > maxEarlyTraceSteps))) {
      position.isRepeated = true
      this.#recordVerdicts(await this.#searchAgainForTrace(attempt, search, name))
    }
    if (isReal) this.#recordVerdicts({ [name]: { kind, verdict: isGoal ? 'holds' : 'violated', text: '' } })
  }

  /** Repeats the search to build a property's trace. If the repeat fails, the result is empty, not an error. */
  async #searchAgainForTrace(attempt: Attempt, search: Search, name: string): Promise<CheckReport['properties']> {
    const { signal, threads, order, depth, inFlight, reductions, isDirect, memory = defaultMemory } = attempt.options
    const protocol = withOnlyProperties(attempt.protocol, [name])
    const options = { signal, threads, order, depth, inFlight, isDirect, memory: memory / 2, storage: 'exact' } as const
    const reduced = typeof reductions === 'object' && { reductions }
    const again: Attempt = {
      ...attempt,
      ...forProtocol(protocol),
      options: { ...options, ...reduced, states: 2 * search.states.size, seconds: attempt.clock.secondsLeft },
      audits: [],
      isSpeculative: true,
    }
    try {
      const { [name]: found } = (await this.repeat(again)).properties
      return found.trace ? { [name]: found } : {}
    } catch (error) {
      if (!isIgnorableError(error)) throw error
      return {}
    }
  }

  /** Records verdicts. A published verdict never changes, except to gain its trace. */
  #recordVerdicts(verdicts: Readonly<Record<string, DraftVerdict>>): void {
    for (const [name, found] of Object.entries(verdicts)) {
      const { verdict, trace } = found
      const known = this.#verdicts[name]
      const isImplied = !(name in this.first.declared.properties)
      if ((known && (known.trace || !trace)) || (isImplied && verdict === 'holds')) continue
      this.#verdicts[name] = this.#withExpectation(name, found)
    }
  }

  #withExpectation(name: string, { kind, verdict, text, trace }: DraftVerdict): PropertyReport {
    const expected = this.first.options.expect?.[name]
    // A `holds` may yet turn out to be vacuous or unknown.
    const asExpected = (verdict === 'violated') === (expected === 'violated')
    return { kind, verdict, text, ...(expected && { expected }), asExpected, ...(trace && { trace }) }
  }
}
