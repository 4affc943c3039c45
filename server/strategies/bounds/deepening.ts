/**
 * Iterative deepening: checks the protocol under a bound, and then under ever wider ones. Each is an ordinary check, so it
 * assumes nothing new. But we have chosen the bound, and the author has not: so the property stays `unknown`.
 */
import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { type Hint, missesBug, type TriedBound } from '../../common/report/hints.js'
import { traitsOf } from '../../common/report/propertyKinds.js'
import type { CheckReport } from '../../common/report/report.js'
import { withHints } from '../../common/report/withHints.js'
import { unlessThrown } from '../../common/util/errors.js'
import type { Attempt } from '../../engine/checker/attempts/attempt.js'
import {
  type CheckStatus,
  type KnownResults,
  type LastTurns,
  Strategy,
} from '../../engine/checker/attempts/portfolio/strategy.js'
import { portionsOf } from '../../engine/checker/attempts/thresholds.js'
import { acceptsRuns, trialOf, triedHint, withRunsOf } from '../../engine/checker/attempts/trialRuns.js'
import type { Turns } from '../../engine/checker/attempts/turns.js'
import { inTask } from '../../engine/confinement/index.js'
import { baselineOf, declaredNames } from '../../engine/properties/index.js'
import type { BoundedVariant } from '../../engine/search/growth/valueBounds.js'
import { defaultMemory, doValuesRise, type SearchOptions, workOf } from '../../engine/search/index.js'
import { OldBugs } from './oldBugs.js'

export interface Bound extends BoundedVariant {
  readonly facts: TriedBound
  /** What the counterexample of an earlier version needs. Without this, that version is checked under the bound. */
  neededBy?(name: string): Pick<TriedBound, 'needed' | 'includesBug'> | undefined
}

/** The check of the protocol under one bound. */
interface Trial {
  readonly level: number
  readonly bound: Bound
  readonly names: readonly string[]
  readonly turns: Turns
  /** Is it a check of an earlier version? */
  readonly isOfOldBug: boolean
}

/**
 * In portions of work. A bound that takes more than `ofLast` is the last one, since the author will repeat it in each
 * check. After `ofEndless`, a growth probe gets `ofProbe` to show that it has no end. After a limit, a strategy may do `afterLimit`, or four times the work of the search, up to `mostAfterLimit`.
 */
const portions = { ofLast: 50, ofEndless: 8, ofProbe: 4, afterLimit: 4, mostAfterLimit: 128 }

/** The check itself seeks bugs among more runs than a trial has. */
const searchesForBugs = ['mishaps', 'randomRuns', 'rounds', 'novelty', 'persuasion']

export abstract class Deepening extends Strategy {
  /** Is it only for a check in which no other strategy has a bound to offer? */
  protected readonly isFallback: boolean = false
  /** Do its bounds cut runs short? Those runs decide liveness. */
  protected readonly cutsRuns: boolean = false
  readonly #oldBugs = new OldBugs(this.attempt)
  /** By property, the trial with the widest bound that has decided it. */
  readonly #reached = new Map<string, Trial>()
  #running: Trial | undefined
  #level = 0
  #isCostly = false
  #isOver = false
  #hasRun: (name: string) => boolean = () => false

  static override isRuledOut({ declared, options, isSpeculative, isMain }: Attempt): boolean {
    const { from, order = 'breadth-first', untilViolation } = options
    const isSample = order !== 'breadth-first' && order !== 'depth-first'
    // Given steps and serial orders belong to the protocol as it is.
    return !isMain || isSample || Boolean(isSpeculative || untilViolation || from || baselineOf(declared.properties))
  }

  /** Has the model something to bound? @param report that of the full search, once it has ended */
  protected abstract hasBounds(report?: CheckReport): boolean
  /** @param level from 0 @returns `undefined` if there is no wider bound */
  protected abstract boundAt(level: number): Bound | undefined
  /** @returns whether the bounds so far are outdated */
  protected update?(): Promise<boolean>

  /** A bound only removes runs, so a counterexample inside it is one of the declared protocol. */
  get verdicts(): CheckReport['properties'] {
    return Object.fromEntries([...this.#violations].map(([name, report]) => [name, report.properties[name]]))
  }

  /** Whoever asks for all states gets these checks only after a limit, unless that limit leaves no time. */
  appliesTo({ awaits, hintsOn, hasRun }: CheckStatus): boolean {
    const { complete, order, seconds } = this.attempt.options
    const mayTakeTurns = seconds !== undefined || !(complete || order === 'depth-first')
    this.#hasRun = hasRun
    return mayTakeTurns && this.hasBounds() && awaits(this.#wanted(hintsOn))
  }

  override hintsOn(name: string): Hint[] {
    const trial = this.#reached.get(name)
    if (!trial || this.#violations.has(name) || this.#losesRun(trial)) return []
    const { bound, turns } = trial
    const hint = triedHint(turns.report!, name, bound.code)!
    const { anyMessages } = turns.report!.properties[name]
    const { earlier } = this.attempt
    const isOfFix = earlier?.isNamed || earlier?.versionOf(name)
    const needed = this.#neededBy(trial, name) ?? (isOfFix ? { includesBug: false } : {})
    const rung = { ...bound.facts, ...(anyMessages && { anyMessages }), ...needed }
    return [hint.verdict === 'holds' ? { ...hint, rung } : hint]
  }

  async step({ isOpen }: KnownResults): Promise<void> {
    const isOutdated = await this.update?.()
    const isShown = await inTask(() => this.#replaysOldBug())
    if (isOutdated || isShown) await this.#running?.turns.stop()
    if (this.#running?.turns.hasEnded !== false) this.#running = this.#begin(isOpen)
    if (this.#running) await this.#give(this.#running)
    else this.#isOver = true
  }

  /** A search that has met a limit on its size leaves an `unknown`, which needs a bound. */
  override lastTurns(report: CheckReport): LastTurns | undefined {
    const { properties, limits, statistics } = report
    const { thresholds } = this.attempt
    this.#hasRun = (name) => properties[name]?.trace !== undefined
    if (limits.length === 0 || !this.hasBounds(report)) return undefined
    const isOpen = (name: string) => properties[name]?.verdict === 'unknown'
    const done = portionsOf(workOf(statistics), thresholds)
    const isOverdue = limits.some(({ limit }) => limit === 'seconds')
    const most = isOverdue || this.#isBelowBug ? portions.mostAfterLimit : Math.min(portions.mostAfterLimit, 4 * done)
    const maxWork = thresholds.portion * Math.max(portions.afterLimit, most)
    return { maxWork, isOpen, isWanted: () => this.#wanted((name) => properties[name]?.hints ?? []).some(isOpen) }
  }

  override merge(report: CheckReport): CheckReport {
    this.#hasRun = (name) => report.properties[name]?.trace !== undefined
    return withRunsOf(
      withHints(report, (name) => this.hintsOn(name)),
      this.#violations,
    )
  }

  /** The properties that its bounds may decide. */
  get #scope(): string[] {
    const { protocol } = this.attempt
    const isSafety = (name: string) => traitsOf(protocol.properties[name].kind).decidedBy !== 'path'
    return declaredNames(protocol).filter((name) => !this.cutsRuns || isSafety(name))
  }

  /** The properties for which it may still try a wider bound. */
  #wanted(hintsOn: (name: string) => readonly Hint[]): string[] {
    if (this.#isOver || (this.#isCostly && !this.#isBelowBug)) return []
    return this.#scope.filter((name) => {
      const own = this.#reached.get(name)
      const isOffer = (hint: Hint) =>
        hint.kind === 'tried' && !missesBug(hint) && !(own && hint.code.includes(own.bound.code))
      return !own?.turns.report?.properties[name].trace && !(this.isFallback && hintsOn(name).some(isOffer))
    })
  }

  get #violations(): Map<string, CheckReport> {
    const reports = [...this.#reached].map(([name, { turns }]) => [name, turns.report!] as const)
    const isViolated = ([name, { properties }]: (typeof reports)[number]) => properties[name].verdict === 'violated'
    return new Map(acceptsRuns(this.attempt) ? reports.filter(isViolated) : [])
  }

  /** Does the bound exclude a violation or a goal that the check has met? */
  #losesRun({ names, turns }: Trial): boolean {
    return names.some((name) => this.#hasRun(name) && !turns.report!.properties[name].trace)
  }

  /** @returns `undefined` if no earlier bug is known that can be compared */
  #neededBy({ bound, level }: Trial, name: string): Partial<TriedBound> | undefined {
    return bound.neededBy ? bound.neededBy(name) : this.#oldBugs.factsAt(level, bound)
  }

  /** Is a violation known that no bound includes yet? With a timing, a wider bound seldom ends. */
  get #isBelowBug(): boolean {
    const { protocol, earlier } = this.attempt
    const isBelow = (name: string): boolean => {
      const trial = this.#reached.get(name)
      if (!trial) return this.#reached.size === 0 && earlier?.versionOf(name) !== undefined
      return this.#losesRun(trial) || this.#neededBy(trial, name)?.includesBug === false
    }
    return protocol.timing.kind === 'asynchronous' && this.#scope.some(isBelow)
  }

  #replaysOldBug(): boolean {
    const bound = this.#oldBugs.sought && this.boundAt(this.#level)
    return bound !== undefined && this.#oldBugs.replay(this.#level, bound)
  }

  /** An earlier version comes first, because a bound under which it holds too is of no use. */
  #begin(isOpen: KnownResults['isOpen']): Trial | undefined {
    const { declared, thresholds, options } = this.attempt
    const level = this.#level
    const bound = this.boundAt(level)
    if (!bound) return undefined
    const sought = bound.neededBy ? undefined : this.#oldBugs.sought
    const names = sought?.names ?? this.#scope.filter((name) => isOpen(name) || this.#hasRun(name))
    const version: Protocol = sought?.version ?? declared
    const bounded = unlessThrown(() => version.with(bound.fields), ProtocolError)
    if (!bounded || names.length === 0) return undefined
    // A bounded model is small or hopeless, so it gets the stronger searches at once.
    const { few, some, idle } = thresholds
    const hasty = {
      ...thresholds,
      some: few,
      many: few,
      large: some,
      idle: sought ? idle : [...idle, ...searchesForBugs],
    }
    const limits: SearchOptions = {
      memory: (options.memory ?? defaultMemory) / 4,
      ...(sought && { untilViolation: true }),
    }
    this.turns.push(trialOf(this.attempt, bounded, names, limits, hasty))
    return { level, bound, names, turns: this.turns.at(-1)!, isOfOldBug: sought !== undefined }
  }

  /** Do values rise under a bound that leaves them alone? */
  async #isEndless({ hasEnded, work, attempt: { evidence } }: Turns): Promise<boolean> {
    const { clock, thresholds } = this.attempt
    const { portion } = thresholds
    const maySeemSo = work > portions.ofEndless * portion && doValuesRise(this.attempt.evidence.probe.rises)
    if (this.cutsRuns || hasEnded || !maySeemSo) return false
    if (evidence.probe.work < portions.ofProbe * portion) await evidence.probe.step(clock, portion)
    return doValuesRise(evidence.probe.rises)
  }

  async #give(trial: Trial): Promise<void> {
    const { turns, names, bound, level, isOfOldBug } = trial
    await turns.runTurn()
    if (await this.#isEndless(turns)) {
      this.#isOver = true
      return await turns.stop()
    }
    const { report, hasEnded } = turns
    if (!hasEnded) return
    // A short search never pauses, and so has told its turns nothing.
    turns.work = Math.max(turns.work, report ? workOf(report.statistics) : 0)
    if (report && isOfOldBug && this.#oldBugs.note(report, level, bound)) return
    this.#level++
    this.#isOver = !report || report.limits.length > 0
    if (!report || isOfOldBug) return
    const hasAnswer = (name: string) => {
      const { verdict, trace } = report.properties[name]
      // What no run inside the bound reaches may be reached outside.
      return (verdict !== 'violated' || trace) && triedHint(report, name, bound.code)
    }
    for (const name of names.filter(hasAnswer)) this.#reached.set(name, trial)
    this.#isCostly = turns.work > portions.ofLast * this.attempt.thresholds.portion
  }
}
