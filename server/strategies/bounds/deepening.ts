/**
 * Iterative deepening: checks the protocol under ever wider bounds. Each is an ordinary check, so it adds no
 * assumption. The author did not choose the bound, though, so a property that holds within it stays `unknown`.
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

export interface TrialBound extends BoundedVariant {
  readonly facts: TriedBound
  /** The bound that an earlier version's counterexample needs. If absent, that version is checked under the bound. */
  neededBy?(name: string): Pick<TriedBound, 'needed' | 'includesBug'> | undefined
}

/** The check of the protocol under one bound. */
interface BoundedCheck {
  readonly level: number
  readonly bound: TrialBound
  readonly names: readonly string[]
  readonly turns: Turns
  /** Whether it checks an earlier, faulty version instead of the current one. */
  readonly checksOldVersion: boolean
}

/**
 * Work thresholds, in portions. A bound that costs more than `lastBound` is the last, since the author will pay for it
 * in every check. After `beforeProbe`, a growth probe gets `probe` to show that the trial is endless. After the full
 * search hits a limit, the budget is four times its work, clamped between `afterLimit` and `mostAfterLimit`.
 */
const portions = { lastBound: 50, beforeProbe: 8, probe: 4, afterLimit: 4, mostAfterLimit: 128 }

/** Switched off in trials: the main check runs these searches on a superset of a trial's runs. */
const bugFindingStrategies = ['mishaps', 'randomRuns', 'rounds', 'novelty', 'persuasion']

export abstract class BoundDeepening extends Strategy {
  /** Whether to run only if no other strategy has a bound to suggest. */
  protected readonly isFallback: boolean = false
  /** Whether its bounds truncate runs. If so, they cannot decide liveness properties. */
  protected readonly truncatesRuns: boolean = false
  readonly #oldBugs = new OldBugs(this.attempt)
  /** By property, the trial with the widest bound that has decided it. */
  readonly #widestTrials = new Map<string, BoundedCheck>()
  #running: BoundedCheck | undefined
  #level = 0
  #isCostly = false
  #isOver = false
  #hasRun: (name: string) => boolean = () => false

  static override isRuledOut({ declared, options, isSpeculative, isMain }: Attempt): boolean {
    const { from, order = 'breadth-first', untilViolation } = options
    const isSample = order !== 'breadth-first' && order !== 'depth-first'
    // A given prefix of steps, or a serial baseline, is only valid for the unbounded protocol.
    return !isMain || isSample || Boolean(isSpeculative || untilViolation || from || baselineOf(declared.properties))
  }

  /** Whether the model has anything to bound. @param report the full search's report, once it has ended */
  protected abstract hasBounds(report?: CheckReport): boolean
  /** @param level from 0 @returns `undefined` if there is no wider bound */
  protected abstract boundAt(level: number): TrialBound | undefined
  /** Refreshes the bounds. @returns whether the earlier ones are outdated */
  protected update?(): Promise<boolean>

  /** A bound only removes runs, so a counterexample inside it is one of the declared protocol. */
  get verdicts(): CheckReport['properties'] {
    return Object.fromEntries([...this.#violations].map(([name, report]) => [name, report.properties[name]]))
  }

  /** A check that asks for all states gets trials only after it hits a limit, unless that is a time limit. */
  appliesTo({ awaits, hintsOn, hasRun }: CheckStatus): boolean {
    const { complete, order, seconds } = this.attempt.options
    const mayTakeTurns = seconds !== undefined || !(complete || order === 'depth-first')
    this.#hasRun = hasRun
    return mayTakeTurns && this.hasBounds() && awaits(this.#toWiden(hintsOn))
  }

  override hintsOn(name: string): Hint[] {
    const trial = this.#widestTrials.get(name)
    if (!trial || this.#violations.has(name) || this.#excludesFoundRun(trial)) return []
    const { bound, turns } = trial
    const hint = triedHint(turns.report!, name, bound.code)!
    const { anyMessages } = turns.report!.properties[name]
    const { earlier } = this.attempt
    const checksFix = earlier?.isNamed || earlier?.versionOf(name)
    const needed = this.#neededBy(trial, name) ?? (checksFix ? { includesBug: false } : {})
    const triedBound = { ...bound.facts, ...(anyMessages && { anyMessages }), ...needed }
    return [hint.verdict === 'holds' ? { ...hint, triedBound } : hint]
  }

  async step({ isOpen }: KnownResults): Promise<void> {
    const isOutdated = await this.update?.()
    const foundOldBug = await inTask(() => this.#replayOldBug())
    if (isOutdated || foundOldBug) await this.#running?.turns.stop()
    if (this.#running?.turns.hasEnded !== false) this.#running = this.#startTrial(isOpen)
    if (this.#running) await this.#advance(this.#running)
    else this.#isOver = true
  }

  /** If the full search hit a limit, extra turns look for a bound within which each `unknown` property holds. */
  override lastTurns(report: CheckReport): LastTurns | undefined {
    const { properties, limits, statistics } = report
    const { thresholds } = this.attempt
    this.#hasRun = (name) => properties[name]?.trace !== undefined
    if (limits.length === 0 || !this.hasBounds(report)) return undefined
    const isOpen = (name: string) => properties[name]?.verdict === 'unknown'
    const done = portionsOf(workOf(statistics), thresholds)
    const hitTimeLimit = limits.some(({ limit }) => limit === 'seconds')
    const most =
      hitTimeLimit || this.#excludesKnownBug ? portions.mostAfterLimit : Math.min(portions.mostAfterLimit, 4 * done)
    const maxWork = thresholds.portion * Math.max(portions.afterLimit, most)
    return {
      maxWork,
      isOpen,
      isWanted: () => this.#toWiden((name) => properties[name]?.hints ?? []).some(isOpen),
    }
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
    return declaredNames(protocol).filter((name) => !this.truncatesRuns || isSafety(name))
  }

  /** The properties for which it may still try a wider bound. */
  #toWiden(hintsOn: (name: string) => readonly Hint[]): string[] {
    if (this.#isOver || (this.#isCostly && !this.#excludesKnownBug)) return []
    return this.#scope.filter((name) => {
      const own = this.#widestTrials.get(name)
      const suggestsBound = (hint: Hint) =>
        hint.kind === 'tried' && !missesBug(hint) && !(own && hint.code.includes(own.bound.code))
      return !own?.turns.report?.properties[name].trace && !(this.isFallback && hintsOn(name).some(suggestsBound))
    })
  }

  get #violations(): Map<string, CheckReport> {
    const reports = [...this.#widestTrials].map(([name, { turns }]) => [name, turns.report!] as const)
    const isViolated = ([name, { properties }]: (typeof reports)[number]) => properties[name].verdict === 'violated'
    return new Map(acceptsRuns(this.attempt) ? reports.filter(isViolated) : [])
  }

  /** Whether the bound excludes a violation or witness that the main check has found. */
  #excludesFoundRun({ names, turns }: BoundedCheck): boolean {
    return names.some((name) => this.#hasRun(name) && !turns.report!.properties[name].trace)
  }

  /** Whether the trial's bound includes the earlier bug. @returns `undefined` if no comparable bug is known */
  #neededBy({ bound, level }: BoundedCheck, name: string): Partial<TriedBound> | undefined {
    return bound.neededBy ? bound.neededBy(name) : this.#oldBugs.factsAt(level, bound)
  }

  /** Whether a known violation lies outside all bounds so far. False for timed models: wider bounds seldom finish. */
  get #excludesKnownBug(): boolean {
    const { protocol, earlier } = this.attempt
    const excludesBug = (name: string): boolean => {
      const trial = this.#widestTrials.get(name)
      if (!trial) return this.#widestTrials.size === 0 && earlier?.versionOf(name) !== undefined
      return this.#excludesFoundRun(trial) || this.#neededBy(trial, name)?.includesBug === false
    }
    return protocol.timing.kind === 'asynchronous' && this.#scope.some(excludesBug)
  }

  #replayOldBug(): boolean {
    const bound = this.#oldBugs.nextUncovered && this.boundAt(this.#level)
    return bound !== undefined && this.#oldBugs.replay(this.#level, bound)
  }

  /** Starts the next trial. An earlier version goes first: a bound that hides its bug says nothing about the fix. */
  #startTrial(isOpen: KnownResults['isOpen']): BoundedCheck | undefined {
    const { declared, thresholds, options } = this.attempt
    const level = this.#level
    const bound = this.boundAt(level)
    if (!bound) return undefined
    const sought = bound.neededBy ? undefined : this.#oldBugs.nextUncovered
    const names = sought?.names ?? this.#scope.filter((name) => isOpen(name) || this.#hasRun(name))
    const version: Protocol = sought?.version ?? declared
    const bounded = unlessThrown(() => version.with(bound.fields), ProtocolError)
    if (!bounded || names.length === 0) return undefined
    // A bounded model is either small or hopeless, so lower the thresholds to start the stronger searches at once.
    const { few, some, idle } = thresholds
    const loweredThresholds = {
      ...thresholds,
      some: few,
      many: few,
      large: some,
      idle: sought ? idle : [...idle, ...bugFindingStrategies],
    }
    const limits: SearchOptions = {
      memory: (options.memory ?? defaultMemory) / 4,
      ...(sought && { untilViolation: true }),
    }
    this.turns.push(trialOf(this.attempt, bounded, names, limits, loweredThresholds))
    return { level, bound, names, turns: this.turns.at(-1)!, checksOldVersion: sought !== undefined }
  }

  /** Whether values keep rising in a trial whose bound does not limit them, so that it will never finish. */
  async #isEndless({ hasEnded, work, attempt: { evidence } }: Turns): Promise<boolean> {
    const { clock, thresholds } = this.attempt
    const { portion } = thresholds
    const isSuspect = work > portions.beforeProbe * portion && doValuesRise(this.attempt.evidence.probe.rises)
    if (this.truncatesRuns || hasEnded || !isSuspect) return false
    if (evidence.probe.work < portions.probe * portion) await evidence.probe.step(clock, portion)
    return doValuesRise(evidence.probe.rises)
  }

  async #advance(trial: BoundedCheck): Promise<void> {
    const { turns, names, bound, level, checksOldVersion } = trial
    await turns.runTurn()
    if (await this.#isEndless(turns)) {
      this.#isOver = true
      return await turns.stop()
    }
    const { report, hasEnded } = turns
    if (!hasEnded) return
    // A short search never pauses, so its work has not been recorded yet.
    turns.work = Math.max(turns.work, report ? workOf(report.statistics) : 0)
    if (report && checksOldVersion && this.#oldBugs.recordReport(report, level, bound)) return
    this.#level++
    this.#isOver = !report || report.limits.length > 0
    if (!report || checksOldVersion) return
    const hasAnswer = (name: string) => {
      const { verdict, trace } = report.properties[name]
      // A goal that is unreachable within the bound may still be reachable outside it.
      return (verdict !== 'violated' || trace) && triedHint(report, name, bound.code)
    }
    for (const name of names.filter(hasAnswer)) this.#widestTrials.set(name, trial)
    this.#isCostly = turns.work > portions.lastBound * this.attempt.thresholds.portion
  }
}
