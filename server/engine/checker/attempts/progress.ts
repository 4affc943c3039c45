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
  readonly #open = new Map<Attempt, CheckProgress | undefined>()
  /** The counts of the largest search, kept even after all searches have ended. */
  #largest: CheckProgress | undefined
  #first: Attempt | undefined
  #startedAt = 0
  #isSilent = true
  #failure: { readonly error: unknown } | undefined

  /** Runs `work` with a heartbeat that reports progress for silent phases, such as random searches and proofs. */
  async withHeartbeat<T>(first: Attempt, work: () => Promise<T>): Promise<T> {
    const { progress } = first.options
    this.#first = first
    this.#startedAt = now()
    if (!progress) return work()
    const heartbeat = realTimers.setInterval(() => {
      try {
        // A strategy's search may never get a turn in which to report its current activity (`stage`).
        const [stage] = [...this.#open.keys()].flatMap(({ options }) => options.task?.stage ?? [])
        if (this.#isSilent && this.#largest)
          progress({ ...this.#combined(), statesPerSecond: 0, ...(stage && { stage }) })
      } catch (error) {
        this.#failure ??= { error }
      }
      this.#isSilent = true
    }, heartbeatMs)
    const result = await work().finally(() => realTimers.clearInterval(heartbeat))
    this.#rethrow()
    return result
  }

  /** Registers a search. @returns its progress callback; `undefined` if nobody is listening */
  begin(attempt: Attempt): ((latest: CheckProgress) => void) | undefined {
    const { progress } = attempt.options
    this.#open.set(attempt, undefined)
    if (!progress) return undefined
    return ({ stage, ...latest }) => {
      this.#note(attempt, latest)
      this.#isSilent = false
      progress({ ...this.#combined(), ...(stage && { stage }) })
    }
  }

  /** Records the counts of a paused or finished search, which may not have reported any progress yet. */
  noteIdle(attempt: Attempt, search: Search): void {
    this.#rethrow()
    if (attempt.options.progress) this.#note(attempt, { ...this.#open.get(attempt), ...progressOf(search) })
  }

  end(attempt: Attempt): void {
    this.#open.delete(attempt)
  }

  #note(attempt: Attempt, latest: CheckProgress): void {
    this.#open.set(attempt, latest)
    // Show the counts of the largest search. Those of the running search would jump with each turn.
    this.#largest = [...this.#open.values()].reduce<CheckProgress>(
      (most, each) => (each && each.distinct > most.distinct ? each : most),
      latest,
    )
  }

  #combined(): CheckProgress {
    const { established, growing } = this.partialResults
    const open = [...this.#open.keys()].map((attempt) => attempt.shownAs ?? kindOf(attempt))
    const searches = searchKindsByStrength.filter((kind) => open.includes(kind))
    const isPlain = searches.every((kind) => kind === 'allStates')
    const endsBy = this.#first && this.#endsBy(this.#first, Boolean(this.#largest!.growing ?? growing))
    const joint = {
      ...(growing && { growing }),
      ...this.#largest!,
      // The largest search may be a trial of a smaller model, which has another name.
      ...(this.#first && { protocol: this.#first.declared.name }),
      ...this.early?.progress,
      ...(established && { established }),
      ...(!isPlain && { searches }),
      ...(endsBy && { endsBy }),
    }
    const report = this.#reportOf(joint)
    return report ? { ...joint, report } : joint
  }

  /** A provisional report on the properties without a verdict, once the check is long or has confirmed a fix. */
  #reportOf(progress: CheckProgress): CheckReport | undefined {
    const [first, open] = [this.#first, this.early?.open]
    if (!first || !open?.size) return undefined
    const seconds = (now() - this.#startedAt) / 1000
    const isLong = seconds >= first.thresholds.earlySeconds
    if (!isLong && !first.earlier) return undefined
    const report = runningReport(first, open, progress, seconds)
    return isLong || report.fixes ? report : undefined
  }

  #endsBy(first: Attempt, isGrowing: boolean): CheckProgress['endsBy'] {
    const { protocol, options, thresholds } = first
    const spent = (now() - this.#startedAt) / 1000
    if (spent < thresholds.earlySeconds) return undefined
    const sampled = ['hunt', 'walks'].includes(kindOf(first))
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
  #rethrow(): void {
    if (this.#failure) throw this.#failure.error
  }
}

function kindOf({ protocol, declared, options: { order, reductions } }: Attempt): SearchKind {
  if (order === 'hunt') return 'hunt'
  if (order === 'random' || order === 'priority') return 'walks'
  if (protocol.growing !== declared.growing) return 'growing'
  if (isLoosened(protocol)) return 'looserModel'
  const { partialOrder, symmetry } = typeof reductions === 'object' ? reductions : {}
  return partialOrder ? 'partialOrder' : symmetry ? 'symmetry' : 'allStates'
}
