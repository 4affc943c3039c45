/** After a limit, long walks name what grows, and short checks try smaller models. No verdict rests on them. */
import { type Protocol, ProtocolError } from '../../../protocols/model/index.js'
import { unlessThrown } from '../../common/wire/errors.js'
import type { Growing } from '../../common/wire/estimate.js'
import type { Hint } from '../../common/wire/hints.js'
import { traitsOf } from '../../common/wire/propertyKinds.js'
import type { CheckReport } from '../../common/wire/report.js'
import { neverTaken } from '../../common/wire/text/transitions.js'
import { type Attempt, only, type Proposal, type Proposals, type Rule } from '../../engine/checker/attempts/attempt.js'
import { noEvidence } from '../../engine/checker/attempts/evidence.js'
import { isHarmless, walk } from '../../engine/checker/attempts/extraSearches.js'
import { isFound } from '../../engine/checker/attempts/scheduler/standing.js'
import { Turns } from '../../engine/checker/attempts/scheduler/turns.js'
import { isLimitOfSize, setNetwork } from '../../engine/checker/limits.js'
import { now } from '../../engine/confinement/index.js'
import { baselineOf, declaredNames } from '../../engine/properties/index.js'
import type { LongWalks } from '../../engine/search/growth/longWalks.js'
import { graceAfter, prepared, type Search, workOf } from '../../engine/search/index.js'
import { withGrowth } from './nextSteps.js'
import { type Change, changesFor } from './smallerModels.js'

/** A walk or a trial may do as much work as the search has done, up to `max` portions, or a `share` if that is more. */
const portions = { min: 1, max: 32, share: 1 / 16 }
/** A search with a limit on time takes the walks once it has used this much of it. */
const walksAfter = { seconds: 1, share: 0.2 }
/** If they show growth, the trials then get this share of the time. */
const shareOfTrials = 0.15

export const tryAdvice: Rule = (attempt, secondsLeft, scheduler) => {
  const { from, order = 'breadth-first', seconds, spentSeconds = 0 } = attempt.options
  const isSample = order !== 'breadth-first' && order !== 'depth-first'
  // Given steps and serial orders belong to the protocol as it is.
  if (attempt.isSpeculative || isSample || from || baselineOf(attempt.declared.properties)) return undefined
  const deadline = seconds && now() + 1000 * (seconds + graceAfter(seconds) - spentSeconds)
  const trials = new Trials(attempt)
  return {
    // The grace may be too short for walks and trials, and late pauses are rare.
    *onPause(search) {
      if (scheduler.mayGiveUp) return false
      if (seconds && seconds - secondsLeft()! > Math.max(walksAfter.seconds, walksAfter.share * seconds))
        yield* trials.anticipate(search, Math.min(deadline!, now() + 1000 * shareOfTrials * seconds))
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
  #walks: LongWalks | undefined

  constructor(readonly attempt: Attempt) {}

  /** Walks and tries once, while the search pauses. */
  *anticipate(search: Search, deadline: number): Proposals<void> {
    if (this.#walks) return
    const { protocol, thresholds } = this.attempt
    const maxWork = portions.max * thresholds.portion
    this.#walks = yield* walk(this.attempt, maxWork, 'seekGrowth')
    const { model, growing } = this.#walks
    if (protocol.within || growing.length === 0) return
    const open = declaredNames(protocol).filter((name) => !isFound(search, name))
    const hint = setNetwork({ search })
    for (const change of changesFor(model, growing, hint ? [hint] : []))
      yield* this.#try(change, open, { maxWork, deadline })
  }

  *advise(report: CheckReport, deadline: number | undefined): Proposals {
    const { attempt } = this
    const limit = report.limits.find(isLimitOfSize) ?? (report.growing && report.limits.at(-1))
    const open = declaredNames(attempt.protocol).filter((name) => report.properties[name]?.verdict === 'unknown')
    const hints = limit?.hints ?? []
    const loops = hints.some(({ kind }) => kind === 'loop' || kind === 'ids')
    // After so few states, a higher limit is the thing to try.
    const isTiny = !report.growing && !loops && report.statistics.distinct < attempt.thresholds.first
    if (!limit || isTiny || open.length === 0 || (this.#isOver(deadline) && !this.#walks)) return report
    const maxWork = this.#workAfter(report)
    const walks = this.#walks ?? (yield* walk(attempt, maxWork, 'seekGrowth'))
    // The walks do not heed `within`.
    const growing = joined(report.growing, attempt.protocol.within ? [] : walks.growing)
    const isLarge = loops || growing.length > 0 || report.statistics.distinct > attempt.thresholds.few
    for (const change of isLarge ? changesFor(walks.model, growing, hints) : [])
      yield* this.#try(change, open, { maxWork, deadline })
    const properties = { ...report.properties }
    for (const [name, hint] of this.#tried)
      if (open.includes(name))
        properties[name] = { ...properties[name], hints: [...(properties[name].hints ?? []), hint] }
    const [first, ...others] = growing
    const advised = { ...report, properties }
    return first ? withGrowth(advised, { ...first, ...(others.length > 0 && { others }) }) : advised
  }

  #workAfter({ statistics }: CheckReport): number {
    const { portion } = this.attempt.thresholds
    // Rounded, because the counts of a cut search depend a little on its threads.
    const done = 2 ** Math.ceil(Math.log2(workOf(statistics) / portion))
    return portion * Math.max(portions.min, Math.min(portions.max, done), portions.share * done)
  }

  #isOver(deadline = Number.POSITIVE_INFINITY): boolean {
    return this.attempt.options.signal?.aborted || now() >= deadline
  }

  *#try({ fields, code, cuts }: Change, open: readonly string[], { maxWork, deadline }: Budget): Proposals<void> {
    const traits = (name: string) => traitsOf(this.attempt.protocol.properties[name].kind)
    const names = open.filter((name) => !this.#tried.has(name) && (!cuts || traits(name).decidedBy !== 'path'))
    if (names.length === 0 || this.#isOver(deadline)) return
    // A fault may name a node that the change removes.
    const declared = unlessThrown(() => this.attempt.declared.with(fields), ProtocolError)
    if (!declared || !names.every((name) => name in declared.properties)) return
    const turns = new Turns(this.attempt, this.#proposalFor(declared, names, deadline), isHarmless)
    while (!turns.hasEnded && turns.work < maxWork) yield* turns.give()
    const found = turns.report
    yield* turns.stop()
    if (!found) return
    const untaken = neverTaken(found)
    const isKnown = found.statistics.complete && (found.exercised || untaken.length > 0)
    for (const name of names) {
      const { verdict } = found.properties[name]
      // A goal that the smaller model cannot reach is no answer.
      if (verdict === 'unknown' || (verdict === 'violated' && traits(name).isGoal)) continue
      this.#tried.set(name, { kind: 'tried', code: `.with({ ${code} })`, verdict, ...(isKnown && { untaken }) })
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
function joined(found: Growing | undefined, walked: readonly Growing[]): readonly Growing[] {
  if (!found) return walked
  const same = walked.find(({ of, unit }) => unit === found.unit && (of === found.of || unit === 'messages'))
  const { others, ...first } = found
  return [
    { ...same, ...first },
    ...joined(
      others?.[0],
      walked.filter((each) => each !== same),
    ),
  ]
}
