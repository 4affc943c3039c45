/**
 * Iterative deepening: checks the protocol under ever wider bounds. Each is an ordinary check, so it adds no
 * assumption. The author did not choose the bound, though, so a property that holds within it stays `unknown`.
 */

import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { type Hint, isOffered, type TriedBound } from '../../common/report/hints.js'
import { traitsOf } from '../../common/report/propertyKinds.js'
import type { CheckReport } from '../../common/report/report.js'
import { unlessThrown } from '../../common/util/errors.js'
import type { Attempt } from '../../engine/checker/attempts/attempt.js'
import { type CheckStatus, type LastTurns, Strategy } from '../../engine/checker/attempts/portfolio/strategy.js'
import { portionsOf } from '../../engine/checker/attempts/thresholds.js'
import {
  acceptsTrialTraces,
  counterexampleOf,
  hasVacuousProperty,
  trialHint,
  trialOf,
} from '../../engine/checker/attempts/trialRuns.js'
import type { Turns } from '../../engine/checker/attempts/turns.js'
import type { Evidence } from '../../engine/checker/gate/evidence.js'
import { inTask } from '../../engine/confinement/index.js'
import { baselineOf, declaredNames } from '../../engine/properties/index.js'
import type { BoundedVariant } from '../../engine/search/growth/valueBounds.js'
import { defaultMemory, doValuesRise, type SearchOptions, workOf } from '../../engine/search/index.js'
import { OldBugs } from './oldBugs.js'

export interface TrialBound extends BoundedVariant {
  readonly facts: TriedBound
  /** Returns the bound that an earlier version's counterexample needs. If absent, that version is checked instead. */
  neededBy?(name: string): Pick<TriedBound, 'needed' | 'includesBug'> | undefined
}

/** A trial: a check of the protocol under one bound. */
interface BoundedCheck {
  readonly level: number
  readonly bound: TrialBound
  readonly names: readonly string[]
  readonly turns: Turns
  /** Whether the trial checks an earlier, faulty version of the protocol instead of the current version. */
  readonly checksOldVersion: boolean
}

/**
 * Work thresholds, in portions. A bound that costs more than `lastBound` is the last, since the author will pay for it
 * in every check. After `beforeProbe`, a growth probe gets `probe` to show that the trial is endless. After the full
 * search hits a limit, the budget is four times its work, clamped between `afterLimit` and `mostAfterLimit`.
 */
const portions = { lastBound: 50, beforeProbe: 8, probe: 4, afterLimit: 4, mostAfterLimit: 128 }

/** The strategies that are switched off in a bounded trial, because the unbounded check already runs them. */
const bugFindingStrategies = ['mishaps', 'randomRuns', 'persuasion']

export abstract class BoundDeepening extends Strategy {
  /** Whether this strategy skips each property for which another strategy already suggests a bound. */
  protected readonly isFallback: boolean = false
  /** Whether this strategy's bounds cut runs short, in which case a trial cannot check liveness properties. */
  protected readonly truncatesRuns: boolean = false
  readonly #oldBugs = new OldBugs(this.attempt)
  /** By property name, the trial with the widest bound that gave the property a verdict. */
  readonly #widestTrials = new Map<string, BoundedCheck>()
  #runningTrial: BoundedCheck | undefined
  #boundLevel = 0
  #wasLastTrialCostly = false
  #hasStoppedDeepening = false
  #hasTraceFor: (name: string) => boolean = () => false

  static override isRuledOut({ declared, options, isSpeculative, isMain }: Attempt): boolean {
    const { from, order = 'breadth-first', untilViolation } = options
    const isSample = order !== 'breadth-first' && order !== 'depth-first'
    // A prefix of steps (`from`) or a serial baseline is only valid for the unbounded protocol, so no bound is tried.
    return !isMain || isSample || Boolean(isSpeculative || untilViolation || from || baselineOf(declared.properties))
  }

  /** Whether the model has anything to bound. @param report the full search's report, once it has ended */
  protected abstract hasBounds(report?: CheckReport): boolean
  /** Returns the bound for a deepening level, counted from 0; `undefined` if there is no wider bound. */
  protected abstract boundAt(level: number): TrialBound | undefined
  /** Recomputes the bounds from new evidence. @returns whether the previous bounds are outdated */
  protected update?(): Promise<boolean>

  /** The violations found under a bound. */
  override get evidence(): Evidence[] {
    if (!acceptsTrialTraces(this.attempt)) return []
    return [...this.#widestTrials].flatMap(([name, { turns }]) => counterexampleOf(turns, name))
  }

  /** An exhaustive or depth-first check without a time limit tries bounds only after its search hits a limit. */
  appliesTo({ awaits, hintsOn, hasRun }: CheckStatus): boolean {
    const { complete, order, seconds } = this.attempt.options
    const mayTakeTurns = seconds !== undefined || !(complete || order === 'depth-first')
    this.#hasTraceFor = hasRun
    return mayTakeTurns && this.hasBounds() && awaits(this.#propertiesNeedingWiderBound(hintsOn))
  }

  override hintsOn(name: string): Hint[] {
    const trial = this.#widestTrials.get(name)
    const isViolated = this.evidence.some(({ property }) => property === name)
    if (!trial || isViolated || this.#excludesFoundRun(trial)) return []
    const { bound, turns } = trial
    const hint = trialHint(turns.report!, name, bound.code)!
    const { anyMessages } = turns.report!.properties[name]
    const { earlier } = this.attempt
    const checksFix = earlier?.isNamed || earlier?.versionOf(name)
    const needed = this.#oldBugFactsFor(trial, name) ?? (checksFix ? { includesBug: false } : {})
    const isTooNarrow = this.#isTooNarrow(trial, name)
    const triedBound = {
      ...bound.facts,
      ...(anyMessages && { anyMessages }),
      ...needed,
      ...(isTooNarrow && { isTooNarrow }),
    }
    return [hint.verdict === 'holds' ? { ...hint, triedBound } : hint]
  }

  async step(): Promise<void> {
    const isOutdated = await this.update?.()
    const foundOldBug = await inTask(() => this.#replayOldBug())
    if (isOutdated || foundOldBug) await this.#runningTrial?.turns.stop()
    if (this.#runningTrial?.turns.hasEnded !== false) this.#runningTrial = this.#startTrial()
    if (this.#runningTrial) await this.#advanceTrial(this.#runningTrial)
    else this.#hasStoppedDeepening = true
  }

  /** If the full search hit a limit, extra turns look for a bound within which each `unknown` property holds. */
  override lastTurns(report: CheckReport): LastTurns | undefined {
    const { properties, limits, statistics } = report
    const { thresholds } = this.attempt
    this.#hasTraceFor = (name) => properties[name]?.trace !== undefined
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
      isWanted: () => this.#propertiesNeedingWiderBound((name) => properties[name]?.hints ?? []).some(isOpen),
    }
  }

  override finish(report: CheckReport): undefined {
    this.#hasTraceFor = (name) => report.properties[name]?.trace !== undefined
  }

  get #checkableProperties(): string[] {
    const { protocol } = this.attempt
    const isSafety = (name: string) => traitsOf(protocol.properties[name].kind).decidedBy !== 'path'
    return declaredNames(protocol).filter((name) => !this.truncatesRuns || isSafety(name))
  }

  #propertiesNeedingWiderBound(hintsOn: (name: string) => readonly Hint[]): string[] {
    if (this.#hasStoppedDeepening || (this.#wasLastTrialCostly && !this.#excludesKnownBug)) return []
    return this.#checkableProperties.filter((name) => {
      const own = this.#widestTrials.get(name)
      const suggestsBound = (hint: Hint) => isOffered(hint) && !(own && hint.code.includes(own.bound.code))
      return !own?.turns.report?.properties[name].trace && !(this.isFallback && hintsOn(name).some(suggestsBound))
    })
  }

  /** The first bound allows no premature timeout, or only a value's first rise, which may suffice for an old bug. */
  #isTooNarrow(trial: BoundedCheck, name: string): boolean {
    const { level, bound, turns } = trial
    const hasRoom = level > 0 || (bound.facts.prematureTimeouts !== 0 && this.#oldBugFactsFor(trial, name)?.includesBug)
    return !hasRoom || hasVacuousProperty(turns.report!, this.attempt)
  }

  /** Whether the bound excludes a violation or witness that the main check has found. */
  #excludesFoundRun({ names, turns }: BoundedCheck): boolean {
    return names.some((name) => this.#hasTraceFor(name) && !turns.report!.properties[name].trace)
  }

  /** Whether the trial's bound includes an earlier version's bug; `undefined` if no comparable bug is known. */
  #oldBugFactsFor({ bound, level }: BoundedCheck, name: string): Partial<TriedBound> | undefined {
    return bound.neededBy ? bound.neededBy(name) : this.#oldBugs.factsAt(level, bound)
  }

  /** Whether a known violation lies outside all bounds tried. Always false for timed models, which seldom finish. */
  get #excludesKnownBug(): boolean {
    const { protocol, earlier } = this.attempt
    const excludesBug = (name: string): boolean => {
      const trial = this.#widestTrials.get(name)
      if (!trial) return this.#widestTrials.size === 0 && earlier?.versionOf(name) !== undefined
      return this.#excludesFoundRun(trial) || this.#oldBugFactsFor(trial, name)?.includesBug === false
    }
    return protocol.timing.kind === 'asynchronous' && this.#checkableProperties.some(excludesBug)
  }

  #replayOldBug(): boolean {
    const bound = this.#oldBugs.nextUnreproducedBug && this.boundAt(this.#boundLevel)
    return bound !== undefined && this.#oldBugs.replay(this.#boundLevel, bound)
  }

  /** Starts the next trial. A faulty version is checked first: a bound that hides its bug says nothing of the fix. */
  #startTrial(): BoundedCheck | undefined {
    const { declared, thresholds, options } = this.attempt
    const level = this.#boundLevel
    const bound = this.boundAt(level)
    if (!bound) return undefined
    const sought = bound.neededBy ? undefined : this.#oldBugs.nextUnreproducedBug
    const names = sought?.names ?? this.#checkableProperties
    const version: Protocol = sought?.version ?? declared
    const bounded = unlessThrown(() => version.with(bound.fields), ProtocolError)
    if (!bounded || names.length === 0) return undefined
    // A bounded model is either small or far too large, so lower the thresholds to start the other strategies at once.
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

  /** Whether a trial will never finish, because values that its bound does not limit keep rising. */
  async #isTrialEndless({ hasEnded, work, attempt: { observations } }: Turns): Promise<boolean> {
    const { clock, thresholds } = this.attempt
    const { portion } = thresholds
    const isSuspect = work > portions.beforeProbe * portion && doValuesRise(this.attempt.observations.probe.rises)
    if (this.truncatesRuns || hasEnded || !isSuspect) return false
    if (observations.probe.work < portions.probe * portion) await observations.probe.step(clock, portion)
    return doValuesRise(observations.probe.rises)
  }

  async #advanceTrial(trial: BoundedCheck): Promise<void> {
    const { turns, names, bound, level, checksOldVersion } = trial
    await turns.runTurn()
    if (await this.#isTrialEndless(turns)) {
      this.#hasStoppedDeepening = true
      return await turns.stop()
    }
    const { report, hasEnded } = turns
    if (!hasEnded) return
    // Work is recorded when a search pauses. A short search never pauses, so take its work from the report.
    turns.work = Math.max(turns.work, report ? workOf(report.statistics) : 0)
    if (report && checksOldVersion && this.#oldBugs.recordReport(report, level, bound)) return
    this.#boundLevel++
    this.#hasStoppedDeepening = !report || report.limits.length > 0
    if (!report || checksOldVersion) return
    const hasAnswer = (name: string) => {
      const { verdict, trace } = report.properties[name]
      // A goal that is unreachable within the bound may still be reachable outside it.
      return (verdict !== 'violated' || trace) && trialHint(report, name, bound.code)
    }
    for (const name of names.filter(hasAnswer)) this.#widestTrials.set(name, trial)
    // The first bound is seldom offered, so the next one is tried whatever it costs.
    this.#wasLastTrialCostly = level > 0 && turns.work > portions.lastBound * this.attempt.thresholds.portion
  }
}
