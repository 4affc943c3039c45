/** The searches of a check take turns, and each reports its own progress. A reader gets one line for all of them. */
import { clearInterval, setInterval } from 'node:timers'
import type { CheckProgress, CheckReport, SearchKind } from '../../../common/report/report.js'
import { now } from '../../confinement/index.js'
import { optionNamesFor, progressOf, type Search, secondsOf } from '../../search/index.js'
import { isLoosened } from '../../semantics/index.js'
import type { Attempt } from './attempt.js'
import type { EarlyVerdicts } from './earlyVerdicts.js'
import { runningReport } from './runningReport.js'

/** The originals, because a check patches the timers. */
const timers = { setInterval, clearInterval }
/** Longer than the interval at which a search reports by itself. */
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
  /** What the check knows apart from the counts. */
  answer: Pick<CheckProgress, 'established' | 'growing'> = {}
  early: Pick<EarlyVerdicts, 'progress' | 'open'> | undefined
  /** The searches that are running or waiting for their turn, each with its latest report. */
  readonly #open = new Map<Attempt, CheckProgress | undefined>()
  /** The counts of the largest search, which stay when all searches have ended. */
  #largest: CheckProgress | undefined
  #first: Attempt | undefined
  #startedAt = 0
  #isSilent = true
  #failure: { readonly error: unknown } | undefined

  /** Reports for all work that does not do so itself, such as hunts, proofs and probes, between two of its slices. */
  async during<T>(first: Attempt, work: () => Promise<T>): Promise<T> {
    const { progress } = first.options
    this.#first = first
    this.#startedAt = now()
    if (!progress) return work()
    const heartbeat = timers.setInterval(() => {
      try {
        // A task's own search may get no turn in which it could report its stage.
        const [stage] = [...this.#open.keys()].flatMap(({ options }) => options.task?.stage ?? [])
        if (this.#isSilent && this.#largest)
          progress({ ...this.#combined(), statesPerSecond: 0, ...(stage && { stage }) })
      } catch (error) {
        this.#failure ??= { error }
      }
      this.#isSilent = true
    }, heartbeatMs)
    const result = await work().finally(() => timers.clearInterval(heartbeat))
    this.#rethrow()
    return result
  }

  /** @returns what the search reports to, if it reports at all */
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

  /** A search may pause or end before its first report, and leave the time to others. */
  noteIdle(attempt: Attempt, search: Search): void {
    this.#rethrow()
    if (attempt.options.progress) this.#note(attempt, { ...this.#open.get(attempt), ...progressOf(search) })
  }

  end(attempt: Attempt): void {
    this.#open.delete(attempt)
  }

  #note(attempt: Attempt, latest: CheckProgress): void {
    this.#open.set(attempt, latest)
    // The numbers of the running search would jump back and forth with the turns.
    this.#largest = [...this.#open.values()].reduce<CheckProgress>(
      (most, each) => (each && each.distinct > most.distinct ? each : most),
      latest,
    )
  }

  #combined(): CheckProgress {
    const { established, growing } = this.answer
    const open = [...this.#open.keys()].map((attempt) => attempt.shownAs ?? kindOf(attempt))
    const searches = searchKindsByStrength.filter((kind) => open.includes(kind))
    const isPlain = searches.every((kind) => kind === 'allStates')
    const endsBy = this.#first && this.#endsBy(this.#first, Boolean(this.#largest!.growing ?? growing))
    const joint = {
      ...(growing && { growing }),
      ...this.#largest!,
      // The largest search may be a trial of advice, which has another name.
      ...(this.#first && { protocol: this.#first.declared.name }),
      ...this.early?.progress,
      ...(established && { established }),
      ...(!isPlain && { searches }),
      ...(endsBy && { endsBy }),
    }
    const report = this.#reportOf(joint)
    return report ? { ...joint, report } : joint
  }

  /** A short check needs none, unless it has something to say about an old counterexample. */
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

  /** An error of the callback fails the check. Thrown in a timer, it would end the process. */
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
