/**
 * Lets the rising values rise once, twice, and so on. Each **rung** is an ordinary check with a `within`, so it assumes
 * nothing new. But we have chosen that bound, and the author has not: so the property stays `unknown`.
 */
import { ProtocolError } from '../../../protocols/model/index.js'
import { unlessThrown } from '../../common/wire/errors.js'
import type { Growing } from '../../common/wire/estimate.js'
import type { Hint } from '../../common/wire/hints.js'
import { traitsOf } from '../../common/wire/propertyKinds.js'
import type { CheckReport } from '../../common/wire/report.js'
import { withHints } from '../../common/wire/withHints.js'
import type { Attempt, Proposals } from '../../engine/checker/attempts/attempt.js'
import { isHarmless } from '../../engine/checker/attempts/extraSearches.js'
import type { Contender, Known, LastTurns, Stage } from '../../engine/checker/attempts/scheduler/strategy.js'
import type { Survey } from '../../engine/checker/attempts/scheduler/survey.js'
import type { Surveying } from '../../engine/checker/attempts/scheduler/surveying.js'
import { Turns } from '../../engine/checker/attempts/scheduler/turns.js'
import { acceptsRuns, trialOf, triedHint, withRunsOf } from '../../engine/checker/attempts/trialRuns.js'
import { isLimitOfSize } from '../../engine/checker/limits.js'
import { declaredNames } from '../../engine/properties/index.js'
import { ValueBounds, withinOf } from '../../engine/search/growth/valueBounds.js'
import { defaultMemory, type Search, workOf } from '../../engine/search/index.js'

/** The rungs, in rises. With terms, each further one multiplies the states. */
const rungs = [1, 2, 3, 4, 5, 7, 10, 20, 50, 100]

/**
 * In portions of work. A rung that takes more than `ofLast` is the last one, since the author will repeat it in each check.
 * After a limit, the ladder may do `afterLimit`, or four times the work of the search, up to `mostAfterLimit`.
 */
const portions = { ofLast: 50, afterLimit: 4, mostAfterLimit: 128, ofSurvey: 4 }

interface Rung {
  readonly rises: number
  readonly bounds: ValueBounds
  readonly code: string
  readonly names: readonly string[]
  readonly turns: Turns
}

export class Ladder implements Contender {
  readonly #rungs: Rung[] = []
  /** By property, the highest rung that has decided it. */
  readonly #reached = new Map<string, Rung>()
  #bounds: ValueBounds | undefined
  /** What has grown in the search itself. */
  #grown: readonly Growing[] = []
  #isOver = false

  constructor(
    readonly attempt: Attempt,
    readonly surveying: Surveying,
  ) {}

  get turns(): Turns[] {
    return this.#rungs.map(({ turns }) => turns)
  }

  /** A bound only cuts runs short, so a counterexample inside it is one of the declared protocol. */
  get verdicts(): CheckReport['properties'] {
    const found = [...this.#violations].map(([name, report]) => [name, report.properties[name]])
    return Object.fromEntries(found)
  }

  get stage(): Stage | undefined {
    if (this.attempt.protocol.timing.kind !== 'asynchronous') return 'timed'
    return this.#names.some((name) => this.#isBelowBug(name)) ? 'belowBug' : undefined
  }

  scopeIn(_: Search, { growing }: Survey): readonly string[] {
    return growing.length > 0 ? this.#names : []
  }

  hintsOn(name: string): Hint[] {
    const rung = this.#reached.get(name)
    if (!rung || this.#violations.has(name)) return []
    const { rises, bounds, code, turns } = rung
    const hint = triedHint(turns.report!, name, code)!
    const { earlier } = this.attempt
    const isOfFix = earlier?.isNamed || earlier?.versionOf(name)
    const needed = bounds.neededBy(earlier?.runsOf(name) ?? [], rises) ?? (isOfFix ? { includesBug: false } : {})
    const { anyMessages } = turns.report!.properties[name]
    const facts = { limits: bounds.limitsAt(rises), ...(anyMessages && { anyMessages }), ...needed }
    return [hint.verdict === 'holds' ? { ...hint, rung: facts } : hint]
  }

  *takeTurn({ isOpen, survey }: Known): Proposals<void> {
    const { portion } = this.attempt.thresholds
    if (!survey) yield* this.surveying.complete(portions.ofSurvey * portion, portion)
    const running = this.#rungs.find(({ turns }) => !turns.hasEnded)
    // A value that the survey has named late may be what keeps the rung from ending.
    const isOutdated = yield* this.#updateBounds()
    if (running && isOutdated) yield* running.turns.stop()
    const rung = running && !isOutdated ? running : this.#begin(isOpen, running?.rises)
    if (!rung) this.#isOver = true
    else yield* this.#give(rung)
  }

  /** A search that has met a limit on its size leaves an `unknown`, which needs a bound. */
  lastTurns({ properties, limits, statistics, growing }: CheckReport): LastTurns | undefined {
    const { thresholds } = this.attempt
    const isCut = growing ? limits.length > 0 : limits.some(isLimitOfSize) && statistics.distinct >= thresholds.first
    if (!isCut) return undefined
    this.#grown = growing ? [growing, ...(growing.others ?? [])] : []
    const isOpen = (name: string) => properties[name]?.verdict === 'unknown'
    const { portion } = thresholds
    // Rounded, because the counts of a cut search depend a little on its threads.
    const done = 2 ** Math.ceil(Math.log2(workOf(statistics) / portion))
    const isOverdue = limits.some(({ limit }) => limit === 'seconds')
    const most =
      isOverdue || this.stage === 'belowBug' ? portions.mostAfterLimit : Math.min(portions.mostAfterLimit, 4 * done)
    const share = portion * Math.max(portions.afterLimit, most)
    return { share, isOpen, hasRun: () => false, isWanted: () => this.#names.some(isOpen) }
  }

  merge(report: CheckReport): CheckReport {
    return withRunsOf(
      withHints(report, (name) => this.hintsOn(name)),
      this.#violations,
    )
  }

  /** The properties for which it may still climb. A bound cuts the very runs that decide liveness. */
  get #names(): string[] {
    const { protocol } = this.attempt
    const isSafety = (name: string) => traitsOf(protocol.properties[name].kind).decidedBy !== 'path'
    const hasRun = (name: string) => this.#reached.get(name)?.turns.report?.properties[name].trace
    return this.#isOver ? [] : declaredNames(protocol).filter((name) => isSafety(name) && !hasRun(name))
  }

  get #violations(): Map<string, CheckReport> {
    const reports = [...this.#reached].map(([name, { turns }]) => [name, turns.report!] as const)
    const isViolated = ([name, { properties }]: (typeof reports)[number]) => properties[name].verdict === 'violated'
    return new Map(acceptsRuns(this.attempt) ? reports.filter(isViolated) : [])
  }

  /** Was an earlier version violated, and does no rung include that bug yet? */
  #isBelowBug(name: string): boolean {
    const { earlier } = this.attempt
    if (!earlier?.versionOf(name)) return false
    const rung = this.#reached.get(name)
    return !rung || rung.bounds.neededBy(earlier.runsOf(name), rung.rises)?.includesBug === false
  }

  /** @returns whether there are more values to bound */
  *#updateBounds(): Proposals<boolean> {
    const { rises } = this.surveying
    const growing = rises.growing.length > 0 ? rises.growing : this.#grown
    const known = this.#bounds
    if (growing.length === 0 || known?.covers(growing, rises.copies)) return false
    const model = yield* this.surveying.tables()
    if (model) this.#bounds = new ValueBounds(model, rises.copies, growing)
    return this.#bounds !== known && this.#bounds!.size > (known?.size ?? 0)
  }

  /** @param again the rises of a rung that has to be repeated */
  #begin(isOpen: Known['isOpen'], again: number | undefined): Rung | undefined {
    const { declared, thresholds, options } = this.attempt
    const [bounds, names] = [this.#bounds, this.#names.filter(isOpen)]
    if (!bounds?.size || names.length === 0) return undefined
    const last = this.#rungs.at(-1)?.rises ?? (bounds.differAtStart ? -1 : 0)
    const rises = again ?? [0, ...rungs].find((each) => each > last)
    const change = rises === undefined ? undefined : withinOf(declared, bounds.conditions(rises))
    const bounded = change && unlessThrown(() => declared.with(change.fields), ProtocolError)
    if (!bounded) return undefined
    const trial = trialOf(this.attempt, bounded, names, { memory: (options.memory ?? defaultMemory) / 2 })
    // A rung is small or hopeless, so it gets the stronger searches at once.
    const { few, some, idle } = thresholds
    const hasty = { ...thresholds, some: few, many: few, large: some, idle: [...idle, 'rising'] }
    const turns = new Turns(this.attempt, { ...trial, thresholds: hasty }, isHarmless)
    this.#rungs.push({ rises: rises!, bounds, code: change.code, names, turns })
    return this.#rungs.at(-1)
  }

  *#give(rung: Rung): Proposals<void> {
    const { turns, names, code } = rung
    yield* turns.give()
    const { report, hasEnded } = turns
    if (!hasEnded) return
    // A short search never pauses, and so has told its turns nothing.
    turns.work = Math.max(turns.work, report ? workOf(report.statistics) : 0)
    for (const name of names) if (report && triedHint(report, name, code)) this.#reached.set(name, rung)
    const isCostly = turns.work > portions.ofLast * this.attempt.thresholds.portion && this.stage !== 'belowBug'
    this.#isOver = !report || report.limits.length > 0 || isCostly
  }
}
