/** Combines the progress reports of a check's interleaved searches into a single one. */
import { clearInterval, setInterval } from 'node:timers'
import type { CheckProgress, CheckReport, SearchKind } from '../../../common/report/report.js'
import { now } from '../../confinement/index.js'
import { optionNamesFor, progressOf, type Search, secondsOf } from '../../search/index.js'
import { isLoosened } from '../../semantics/index.js'
import type { Attempt } from './attempt.js'
import type { EarlyVerdicts } from './earlyVerdicts.js'
import { runningReport } from './runningReport.js'

/** The real timer functions, saved because a check patches the global ones. */
const realTimers = { setInterval, clearInterval }
/** Interval of the fallback progress report, which is sent only if no search has reported in the meantime. */
const heartbeatMs = 400

const searchKindsByStrength: readonly SearchKind[] = [
  'proofs',
  'messageSets',
  'macroSteps',
  'growing',
  'looserModel',
  'finerTick',
  'partialOrder',
  'symmetry',
  'hunt',
  'walks',
  'allStates',
]

export class CombinedProgress {
  /** What the check has established so far, and the value that seems to grow without bound, if any. */
  partialResults: Pick<CheckProgress, 'established' | 'growing'> = {}
  early: Pick<EarlyVerdicts, 'progress' | 'open'> | undefined
  /** The searches that are running or waiting for their turn, each with its latest progress report. */
  readonly #activeSearches = new Map<Attempt, CheckProgress | undefined>()
  /** The counts of the largest search, kept even after all searches have ended. */
  #largestSearch: CheckProgress | undefined
  #firstAttempt: Attempt | undefined
  #startedAtMs = 0
  #isSilentSinceHeartbeat = true
  #callbackError: { readonly error: unknown } | undefined

  /** Runs `work` with a heartbeat that reports progress for silent phases, such as random searches and proofs. */
  async withHeartbeat<T>(first: Attempt, work: () => Promise<T>): Promise<T> {
    const { progress } = first.options
    this.#firstAttempt = first
    this.#startedAtMs = now()
    if (!progress) return work()
    const heartbeat = realTimers.setInterval(() => {
      try {
        // A strategy's search may never get a turn in which to report its current activity (`stage`).
        const [stage] = [...this.#activeSearches.keys()].flatMap(({ options }) => options.task?.stage ?? [])
        if (this.#isSilentSinceHeartbeat && this.#largestSearch)
          progress({ ...this.#combinedProgress(), statesPerSecond: 0, ...(stage && { stage }) })
      } catch (error) {
        this.#callbackError ??= { error }
      }
      this.#isSilentSinceHeartbeat = true
    }, heartbeatMs)
    const result = await work().finally(() => realTimers.clearInterval(heartbeat))
    this.#rethrowCallbackError()
    return result
  }

  /** Registers a search. @returns its progress callback; `undefined` if nobody is listening */
  begin(attempt: Attempt): ((latest: CheckProgress) => void) | undefined {
    const { progress } = attempt.options
    this.#activeSearches.set(attempt, undefined)
    if (!progress) return undefined
    return ({ stage, ...latest }) => {
      this.#recordProgress(attempt, latest)
      this.#isSilentSinceHeartbeat = false
      progress({ ...this.#combinedProgress(), ...(stage && { stage }) })
    }
  }

  /** Records the counts of a paused or finished search, which may not have reported any progress yet. */
  noteIdle(attempt: Attempt, search: Search): void {
    this.#rethrowCallbackError()
    if (attempt.options.progress)
      this.#recordProgress(attempt, { ...this.#activeSearches.get(attempt), ...progressOf(search) })
  }

  /** Reports at once, because there is news. The counts must have been recorded before. */
  send(): void {
    this.#firstAttempt!.options.progress?.(this.#combinedProgress())
  }

  end(attempt: Attempt): void {
    this.#activeSearches.delete(attempt)
  }

  #recordProgress(attempt: Attempt, latest: CheckProgress): void {
    this.#activeSearches.set(attempt, latest)
    // Show the counts of the largest search. Those of the running search would jump with each turn.
    this.#largestSearch = [...this.#activeSearches.values()].reduce<CheckProgress>(
      (most, each) => (each && each.distinct > most.distinct ? each : most),
      latest,
    )
  }

  #combinedProgress(): CheckProgress {
    const { established, growing } = this.partialResults
    const open = [...this.#activeSearches.keys()].map((attempt) => attempt.shownAs ?? searchKindOf(attempt))
    const searches = searchKindsByStrength.filter((kind) => open.includes(kind))
    const isPlain = searches.every((kind) => kind === 'allStates')
    const { estimate, ...largest } = this.#largestSearch!
    const isGrowing = Boolean(largest.growing ?? growing)
    const endsBy = this.#firstAttempt && this.#remainingLimits(this.#firstAttempt, isGrowing)
    const joint = {
      ...(growing && { growing }),
      ...largest,
      ...(estimate && !isGrowing && { estimate }),
      // The largest search may be a trial of a smaller model, which has another name.
      ...(this.#firstAttempt && { protocol: this.#firstAttempt.declared.name }),
      ...this.early?.progress,
      ...(established && { established }),
      ...(!isPlain && { searches }),
      ...(endsBy && { endsBy }),
    }
    const report = this.#provisionalReportOf(joint)
    return report ? { ...joint, report } : joint
  }

  /** A provisional report on the properties without a verdict, once the check is long or has confirmed a fix. */
  #provisionalReportOf(progress: CheckProgress): CheckReport | undefined {
    const [first, open] = [this.#firstAttempt, this.early?.open]
    if (!first || !open?.size) return undefined
    const seconds = (now() - this.#startedAtMs) / 1000
    const isLong = seconds >= first.thresholds.earlySeconds
    if (!isLong && !first.earlier) return undefined
    const report = runningReport(first, open, progress, seconds)
    return isLong || report.fixes ? report : undefined
  }

  #remainingLimits(first: Attempt, isGrowing: boolean): CheckProgress['endsBy'] {
    const { protocol, options, thresholds, clock } = first
    if (clock.ownSeconds < thresholds.earlySeconds) return undefined
    const spent = clock.checkSeconds
    const sampled = ['hunt', 'walks'].includes(searchKindOf(first))
    const seconds = secondsOf({ sampled }, options)
    const isLimited = sampled || protocol.within || optionNamesFor('limit').some((name) => options[name] !== undefined)
    const givingUp = thresholds.endlessSeconds - spent
    return {
      ...(Number.isFinite(seconds) && { seconds: Math.max(0, seconds! - spent) }),
      ...(Number.isFinite(options.states) && { states: options.states }),
      ...(isGrowing && !isLimited && givingUp > 0 && { givingUp }),
    }
  }

  /** Rethrows an error of the progress callback, which would have crashed the process if thrown inside the timer. */
  #rethrowCallbackError(): void {
    if (this.#callbackError) throw this.#callbackError.error
  }
}

function searchKindOf({ protocol, declared, options: { order, reductions } }: Attempt): SearchKind {
  if (order === 'hunt') return 'hunt'
  if (order === 'random' || order === 'priority') return 'walks'
  if (protocol.growing !== declared.growing) return 'growing'
  if (isLoosened(protocol)) return 'looserModel'
  const { partialOrder, symmetry } = typeof reductions === 'object' ? reductions : {}
  return partialOrder ? 'partialOrder' : symmetry ? 'symmetry' : 'allStates'
}
