/** Short checks try smaller models: once while a long check runs, or else after its limit. No `holds` rests on them. */
import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { unlessThrown } from '../../common/wire/errors.js'
import type { Growing } from '../../common/wire/estimate.js'
import type { Hint } from '../../common/wire/hints.js'
import { traitsOf } from '../../common/wire/propertyKinds.js'
import type { CheckReport } from '../../common/wire/report.js'
import { withHints } from '../../common/wire/withHints.js'
import type { Attempt, FollowUp } from '../../engine/checker/attempts/attempt.js'
import type { Evidence } from '../../engine/checker/attempts/evidence.js'
import { type Status, Strategy } from '../../engine/checker/attempts/portfolio/strategy.js'
import { acceptsRuns, trialOf, triedHint, withRunsOf } from '../../engine/checker/attempts/trialRuns.js'
import { isLimitOfSize } from '../../engine/checker/limits.js'
import { inTask, now } from '../../engine/confinement/index.js'
import { baselineOf, declaredNames } from '../../engine/properties/index.js'
import { graceAfter, withoutCopies, workOf } from '../../engine/search/index.js'
import { fewerNodesOf, withGrowth } from './nextSteps.js'
import { changesFor, type SmallerModel } from './smallerModels.js'

/** The growth probe or a trial may do as much work as the search has done, up to `max` portions, or a `share` if that is more. */
const portions = { min: 1, minOfProbe: 4, max: 32, share: 1 / 16 }
/** A check tries them while it runs once it has done so many portions of work, or has used this much of `seconds`. */
const triesAfter = { portions: 1000, seconds: 1, share: 0.2 }
/** The trials of a running check get this share of `seconds`. */
const shareOfTrials = 0.2

/** By the evidence of the first attempt. */
const begun = new WeakMap<Evidence, SmallerModels>()

export const tryAdvice: FollowUp = (report, attempt) =>
  SmallerModels.isRuledOut(attempt)
    ? report
    : (begun.get(attempt.evidence) ?? new SmallerModels(attempt)).advise(report)

/** What one trial may spend. */
interface Budget {
  readonly maxWork: number
  readonly deadline: number | undefined
}

/** It takes one turn in a long check, because an interruption leaves no time for trials, and a limit too little. */
export class SmallerModels extends Strategy {
  readonly verdicts = {}
  readonly #tried = new Map<string, Hint>()
  /** By property, the trial whose counterexample is a run of the declared protocol, too. */
  readonly #violations = new Map<string, CheckReport>()
  #hasProbed = false

  static override isRuledOut({ options, isSpeculative, declared, clock }: Attempt): boolean {
    const { from, order = 'breadth-first', untilViolation } = options
    const isSample = order !== 'breadth-first' && order !== 'depth-first'
    // Given steps and serial orders belong to the protocol as it is.
    return Boolean(
      clock.parent || isSpeculative || untilViolation || isSample || from || baselineOf(declared.properties),
    )
  }

  appliesTo({ totalWork, mayGiveUp }: Status): boolean {
    const { options, clock, thresholds } = this.attempt
    const isDue = options.seconds
      ? clock.spentSeconds > Math.max(triesAfter.seconds, triesAfter.share * options.seconds)
      : totalWork > triesAfter.portions * thresholds.portion
    return isDue && !mayGiveUp && !this.#hasProbed
  }

  async step({ isOpen, hintsOn }: Status): Promise<void> {
    const { protocol, thresholds, options, evidence } = this.attempt
    begun.set(evidence, this)
    const maxWork = portions.max * thresholds.portion
    const deadline = options.seconds && Math.min(this.#deadline!, now() + 1000 * shareOfTrials * options.seconds)
    await this.#probe(maxWork)
    const open = declaredNames(protocol).filter(isOpen)
    const fewerNodes = fewerNodesOf(protocol, open)
    const untried = open.filter((name) => !hasTrial(hintsOn(name)))
    await this.#tryAll(this.#probed, fewerNodes ? [fewerNodes] : [], untried, { maxWork, deadline })
  }

  override hintsOn(name: string): Hint[] {
    return this.#tried.has(name) && !this.#violations.has(name) ? [this.#tried.get(name)!] : []
  }

  get #deadline(): number | undefined {
    const { options, clock } = this.attempt
    return options.seconds && now() + 1000 * (options.seconds + graceAfter(options.seconds) - clock.spentSeconds)
  }

  async advise(report: CheckReport): Promise<CheckReport> {
    const { protocol, thresholds, evidence } = this.attempt
    const deadline = this.#deadline
    const limit = report.limits.find(isLimitOfSize) ?? report.limits.at(-1)
    const open = declaredNames(protocol).filter((name) => report.properties[name]?.verdict === 'unknown')
    const hints = limit?.hints ?? []
    const loops = hints.some(({ kind }) => kind === 'loop' || kind === 'ids')
    const isEndless = report.growing !== undefined || loops
    // After so few states, a higher limit is the thing to try.
    const isWorthIt = limit && (isEndless || (isLimitOfSize(limit) && report.statistics.distinct >= thresholds.first))
    if (open.length === 0 || !(isWorthIt || this.#hasProbed)) return report
    const maxWork = this.#workAfter(report)
    if (!this.#isOver(deadline)) await this.#probe(Math.max(maxWork, portions.minOfProbe * thresholds.portion))
    const growing = joined(report.growing, this.#probed)
    if (loops || growing.length > 0 || report.statistics.distinct > thresholds.few)
      await this.#tryAll(
        growing,
        hints,
        open.filter((name) => !hasTrial(report.properties[name].hints)),
        { maxWork, deadline },
      )
    const advised = withRunsOf(
      withHints(report, (name) => this.hintsOn(name)),
      this.#violations,
    )
    const [first, ...others] = withoutCopies(growing, evidence.probe.rises.copies)
    return first && advised.limits.length > 0
      ? withGrowth(advised, { ...first, ...(others.length > 0 && { others }) })
      : advised
  }

  get #probed(): readonly Growing[] {
    const { rises, surveyor } = this.attempt.evidence.probe
    return [...rises.growing, ...(surveyor?.pile ? [surveyor.pile] : [])]
  }

  async #probe(maxWork: number): Promise<void> {
    if (this.#hasProbed) return
    this.#hasProbed = true
    const { evidence, clock, thresholds } = this.attempt
    await evidence.probe.complete(clock, maxWork, thresholds.portion)
    await evidence.probe.run(clock, (surveyor) => surveyor.seekPile())
  }

  #workAfter({ statistics, limits }: CheckReport): number {
    const { portion } = this.attempt.thresholds
    // Rounded, because the counts of a cut search depend a little on its threads.
    const done = 2 ** Math.ceil(Math.log2(workOf(statistics) / portion))
    // If the time for an endless model is up, other searches may have done nearly all the work.
    const isOverdue = !this.attempt.options.seconds && limits.some(({ limit }) => limit === 'seconds')
    const least = isOverdue ? portions.max : portions.min
    return portion * Math.max(least, Math.min(portions.max, done), portions.share * done)
  }

  #isOver(deadline = Number.POSITIVE_INFINITY): boolean {
    return this.attempt.options.signal?.aborted || now() >= deadline
  }

  async #tryAll(
    growing: readonly Growing[],
    hints: readonly Hint[],
    open: readonly string[],
    budget: Budget,
  ): Promise<void> {
    const { evidence, clock, declared } = this.attempt
    const model = this.#isOver(budget.deadline) ? undefined : await evidence.probe.tables(clock)
    if (!model) return
    const changes = await inTask(() => [...changesFor(declared, model, evidence.probe.rises.copies, growing, hints)])
    for (const change of changes) await this.#try(change, open, budget)
  }

  async #try(change: SmallerModel, open: readonly string[], budget: Budget): Promise<void> {
    const { attempt } = this
    const isOfPaths = (name: string) => traitsOf(attempt.protocol.properties[name].kind).decidedBy === 'path'
    const names = open.filter((name) => !this.#tried.has(name) && !(change.cuts && isOfPaths(name)))
    const found = await this.#check(attempt.declared, change, names, budget)
    for (const name of found ? names : []) {
      const hint = triedHint(found!, name, change.code)
      const faulty = hint?.verdict === 'holds' ? attempt.earlier?.versionOf(name) : undefined
      const old = faulty && (await this.#check(faulty, change, [name], budget))
      // A model in which the faulty version holds too says nothing about its fix.
      if (!hint || (faulty && old?.properties[name].verdict !== 'violated')) continue
      this.#tried.set(name, hint)
      const isDeclaredRun = Object.keys(change.fields).join() === 'within' && acceptsRuns(attempt)
      if (hint.verdict === 'violated' && isDeclaredRun) this.#violations.set(name, found!)
    }
  }

  /** @returns `undefined` if the check of the smaller model does not end within the budget */
  async #check(
    protocol: Protocol,
    { fields }: SmallerModel,
    names: readonly string[],
    { maxWork, deadline }: Budget,
  ): Promise<CheckReport | undefined> {
    if (names.length === 0 || this.#isOver(deadline)) return undefined
    // A fault may name a node that the change removes.
    const smaller = unlessThrown(() => protocol.with(fields), ProtocolError)
    if (!smaller || !names.every((name) => name in smaller.properties)) return undefined
    // A quarter of the time stays for the other trials.
    const seconds = deadline && (0.75 * Math.max(1, deadline - now())) / 1000
    const turns = trialOf(this.attempt, smaller, names, { seconds })
    while (!turns.hasEnded && turns.work < maxWork) await turns.give()
    const { report } = turns
    await turns.stop()
    return report
  }
}

/** A bound on the rising values keeps more of the question, so a property that has one needs no other advice. */
const hasTrial = (hints: readonly Hint[] = []): boolean => hints.some(({ kind }) => kind === 'tried')

/** What the search has found comes first, because it may have a proof and a place. */
function joined(found: Growing | undefined, probed: readonly Growing[]): readonly Growing[] {
  if (!found) return probed
  const same = probed.find(({ of, unit }) => unit === found.unit && (of === found.of || unit === 'messages'))
  const { others, ...first } = found
  return [
    { ...same, ...first },
    ...joined(
      others?.[0],
      probed.filter((each) => each !== same),
    ),
  ]
}
