/** After a limit, random runs name what grows, and short checks try smaller models. No `holds` rests on them. */
import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { unlessThrown } from '../../common/wire/errors.js'
import type { Growing } from '../../common/wire/estimate.js'
import type { Hint } from '../../common/wire/hints.js'
import { traitsOf } from '../../common/wire/propertyKinds.js'
import type { CheckReport } from '../../common/wire/report.js'
import { neverTaken } from '../../common/wire/text/transitions.js'
import { type Attempt, only, type Proposal, type Proposals, type Rule } from '../../engine/checker/attempts/attempt.js'
import { noEvidence } from '../../engine/checker/attempts/evidence.js'
import { isHarmless } from '../../engine/checker/attempts/extraSearches.js'
import { isFound } from '../../engine/checker/attempts/scheduler/survey.js'
import { Surveying } from '../../engine/checker/attempts/scheduler/surveying.js'
import { Turns } from '../../engine/checker/attempts/scheduler/turns.js'
import { isLimitOfSize } from '../../engine/checker/limits.js'
import { now } from '../../engine/confinement/index.js'
import { baselineOf, declaredNames } from '../../engine/properties/index.js'
import { graceAfter, prepared, type Search, workOf } from '../../engine/search/index.js'
import { withGrowth } from './nextSteps.js'
import { changesFor, type Series, type Surveyed, withoutCopies } from './smallerModels.js'
import { acceptsRuns, withRunOf } from './trialRuns.js'

/** The survey or a trial may do as much work as the search has done, up to `max` portions, or a `share` if that is more. */
const portions = { min: 1, minOfSurvey: 4, ofClimb: 100, max: 32, share: 1 / 16 }
/** A search with a limit on time takes the survey once it has used this much of it. */
const surveyAfter = { seconds: 1, share: 0.2 }
/** If it shows growth, the trials then get this share of the time. */
const shareOfTrials = 0.2
/** A series of rising bounds may do the work of this many trials. */
const trialsPerSeries = 4

/** The survey ends once a value has risen so often. */
const enoughRecords = 100

export const tryAdvice: Rule = (attempt, secondsLeft, scheduler) => {
  const { from, order = 'breadth-first', seconds, spentSeconds = 0 } = attempt.options
  const isSample = order !== 'breadth-first' && order !== 'depth-first'
  // Given steps and serial orders belong to the protocol as it is.
  if (attempt.isSpeculative || isSample || from || baselineOf(attempt.declared.properties)) return undefined
  const deadline = seconds && now() + 1000 * (seconds + graceAfter(seconds) - spentSeconds)
  const trials = new Trials(attempt)
  // The grace may be too short for the survey and trials.
  function* anticipateIfDue(search: Search): Proposals<void> {
    if (scheduler.mayGiveUp) return
    if (seconds && seconds - secondsLeft()! > Math.max(surveyAfter.seconds, surveyAfter.share * seconds))
      yield* trials.anticipate(search, shareOfTrials * seconds, deadline!)
  }
  scheduler.afterTurn = anticipateIfDue
  return {
    *onPause(search) {
      yield* anticipateIfDue(search)
      return false
    },
    onReport: (report) => trials.advise(report, deadline),
  }
}

/** What one trial may spend. */
interface Budget {
  readonly maxWork: number
  readonly deadline: number | undefined
}

class Trials {
  readonly #tried = new Map<string, Hint>()
  /** By property, the trial whose counterexample is a run of the declared protocol, too. */
  readonly #violations = new Map<string, CheckReport>()
  #surveyed: Surveyed | undefined

  constructor(readonly attempt: Attempt) {}

  /** Surveys and tries once, while the search pauses. */
  *anticipate(search: Search, seconds: number, latest: number): Proposals<void> {
    if (this.#surveyed) return
    const { declared, protocol, thresholds } = this.attempt
    const maxWork = portions.max * thresholds.portion
    this.#surveyed = yield* this.#survey(maxWork)
    const { growing } = this.#surveyed
    if (growing.length === 0) return
    const deadline = Math.min(latest, now() + 1000 * seconds)
    const open = declaredNames(protocol).filter((name) => !isFound(search, name))
    for (const series of changesFor(declared, this.#surveyed, growing, []))
      yield* this.#try(series, open, { maxWork, deadline })
  }

  *advise(report: CheckReport, deadline: number | undefined): Proposals {
    const { attempt } = this
    const limit = report.limits.find(isLimitOfSize) ?? (report.growing && report.limits.at(-1))
    const open = declaredNames(attempt.protocol).filter((name) => report.properties[name]?.verdict === 'unknown')
    const hints = limit?.hints ?? []
    const loops = hints.some(({ kind }) => kind === 'loop' || kind === 'ids')
    // After so few states, a higher limit is the thing to try.
    const isTiny = !report.growing && !loops && report.statistics.distinct < attempt.thresholds.first
    if (!limit || isTiny || open.length === 0 || (this.#isOver(deadline) && !this.#surveyed)) return report
    const maxWork = this.#workAfter(report)
    const surveyWork = Math.max(maxWork, portions.minOfSurvey * attempt.thresholds.portion)
    const surveyed = this.#surveyed ?? (yield* this.#survey(surveyWork))
    const growing = joined(report.growing, surveyed.growing)
    const isLarge = loops || growing.length > 0 || report.statistics.distinct > attempt.thresholds.few
    for (const series of isLarge ? changesFor(attempt.declared, surveyed, growing, hints) : [])
      yield* this.#try(series, open, { maxWork, deadline })
    const properties = { ...report.properties }
    for (const [name, hint] of this.#tried)
      if (open.includes(name) && !this.#violations.has(name))
        properties[name] = { ...properties[name], hints: [...(properties[name].hints ?? []), hint] }
    const [first, ...others] = withoutCopies(surveyed, growing)
    let advised: CheckReport = { ...report, properties }
    for (const [name, trial] of this.#violations) if (open.includes(name)) advised = withRunOf(advised, trial, name)
    // The advice about the limits of a search is of no use once its properties are decided.
    if (open.every((name) => this.#violations.has(name)))
      return { ...advised, limits: [], estimate: undefined, large: undefined, growing: undefined }
    return first ? withGrowth(advised, { ...first, ...(others.length > 0 && { others }) }) : advised
  }

  /** Its runs take general steps, so that the advice can read their contexts and timers in the tables. */
  *#survey(maxWork: number): Proposals<Surveyed> {
    const surveying = new Surveying(this.attempt.protocol, false)
    yield* surveying.probe((surveyor) => surveyor.seekPile())
    const { portion } = this.attempt.thresholds
    const isOwed = () => surveying.work < Math.max(maxWork, surveying.rises.isClimbing ? portions.ofClimb * portion : 0)
    while (isOwed() && !surveying.isDone) {
      const { work, rises } = surveying
      yield* surveying.probe((surveyor) => surveyor.run(portion))
      if (surveying.work === work || rises.records > enoughRecords) break
    }
    const { rises, surveyor } = surveying
    return { ...rises, growing: [...rises.growing, ...(surveyor?.pile ? [surveyor.pile] : [])], model: surveyor?.model }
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

  /** Tries ever larger models, and keeps the verdicts of the largest one in which the check has ended. */
  *#try(series: Series, open: readonly string[], { maxWork, deadline }: Budget): Proposals<void> {
    const traits = (name: string) => traitsOf(this.attempt.protocol.properties[name].kind)
    let names = open.filter((name) => !this.#tried.has(name) && (!series[0].cuts || traits(name).decidedBy !== 'path'))
    let workLeft = maxWork * Math.min(series.length, trialsPerSeries)
    for (const { fields, code } of series) {
      if (names.length === 0 || this.#isOver(deadline)) return
      // A fault may name a node that the change removes.
      const declared = unlessThrown(() => this.attempt.declared.with(fields), ProtocolError)
      if (!declared || !names.every((name) => name in declared.properties)) return
      const turns = new Turns(this.attempt, this.#proposalFor(declared, names, deadline), isHarmless)
      while (!turns.hasEnded && turns.work < workLeft) yield* turns.give()
      const found = turns.report
      yield* turns.stop()
      if (!found) return
      // A short search never pauses, and so has told its turns nothing.
      const work = Math.max(turns.work, workOf(found.statistics))
      workLeft -= work
      // A transition that always leaves the bound is taken, but nothing is known of what follows it.
      const untaken = [
        ...new Set([...neverTaken(found), ...(found.bounds ?? []).flatMap((each) => each.alwaysCuts ?? [])]),
      ]
      const isKnown = found.statistics.complete && (found.exercised || untaken.length > 0)
      for (const name of names) {
        const { verdict, trace } = found.properties[name]
        // A goal that the smaller model cannot reach is no answer.
        if (verdict === 'unknown' || (verdict === 'violated' && traits(name).isGoal)) continue
        const isDeclaredRun = trace && Object.keys(fields).join() === 'within' && acceptsRuns(this.attempt)
        if (verdict === 'violated' && isDeclaredRun) this.#violations.set(name, found)
        this.#tried.set(name, { kind: 'tried', code: `.with({ ${code} })`, verdict, ...(isKnown && { untaken }) })
      }
      if (found.limits.length > 0 || work > workLeft) return
      // A run needs no larger model.
      names = names.filter((name) => !found.properties[name].trace)
    }
  }

  #proposalFor(declared: Protocol, names: string[], deadline: number | undefined): Proposal {
    const { signal, memory } = this.attempt.options
    const protocol = prepared(only(declared, names), declared, [])
    // A quarter of the time stays for the other trials.
    const seconds = deadline && (0.75 * Math.max(1, deadline - now())) / 1000
    const options = { signal, memory, seconds, only: names, threads: 1, storage: 'exact' } as const
    // What happens in another protocol must not count for this one.
    const audits = this.attempt.audits.map(({ read }) => ({ read }))
    return { purpose: 'variant', declared, protocol, options, evidence: noEvidence(protocol), audits }
  }
}

/** What the search has found comes first, because it may have a proof and a place. */
function joined(found: Growing | undefined, surveyed: readonly Growing[]): readonly Growing[] {
  if (!found) return surveyed
  const same = surveyed.find(({ of, unit }) => unit === found.unit && (of === found.of || unit === 'messages'))
  const { others, ...first } = found
  return [
    { ...same, ...first },
    ...joined(
      others?.[0],
      surveyed.filter((each) => each !== same),
    ),
  ]
}
