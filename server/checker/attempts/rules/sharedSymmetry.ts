/**
 * A search with symmetry takes turns with a large check in which the author has named no reductions. It may be refused
 * in any state, so it replaces the search of all states only once it has ended.
 */
import { ProtocolError } from '../../../../protocols/model/index.js'
import { defaultMemory, type Search, type SearchOptions, severalOf, workOf } from '../../../search/index.js'
import { foundAssumptions, withAssumptions } from '../../../wire/assumptions.js'
import type { CheckReport } from '../../../wire/report.js'
import type { Attempt, FollowUp, Proposal, Proposals, Rule } from '../attempt.js'
import { mergeVerdicts, noteReductions, shownByRun } from '../merge.js'
import { unfinished } from '../obstacles.js'
import { Share } from '../share.js'
import { portion } from '../turns.js'
import { minRenamings, ofRoom, renamingsOf, whyNone } from './chooseReductions.js'

/** Numbers of states. `small`: a check keeps its counts. `large`: turns begin, or else when half of the time is over. */
const sizes = { small: 100_000, large: 5_000_000 }
/** With symmetry, a unit of work takes about six times as long. So this share gives both searches the same time. */
const share = 1 / 6
/** Beyond this, a single step or predicate may have to be compared under so many renamings that no turn ends. */
const maxRenamings = 5040

export const shareWithSymmetry: Rule = (attempt, secondsLeft) => {
  const { protocol, options } = attempt
  const isFree = options.reductions === undefined && !options.cluster && !options.complete && !options.untilViolation
  const mayApply = isFree && severalOf(protocol).length > 0 && !whyNone(protocol, options)
  return mayApply ? new SharedSymmetry(attempt, secondsLeft) : undefined
}

class SharedSymmetry implements FollowUp {
  /** Number of states at the next turn, by the options of the search: a retry with other reductions counts anew. */
  readonly #nextTurn = new Map<SearchOptions, number>()
  /** Sets of roles that may be symmetric and have not been refused, the most promising first. */
  readonly #candidates: (readonly string[])[]
  #running: (Proposal & { readonly share: Share }) | undefined
  #report: CheckReport | undefined
  #work = 0
  /** Of the search of all states, at the first turn. */
  #earlierWork: number | undefined

  constructor(
    readonly attempt: Attempt,
    readonly secondsLeft: () => number | undefined,
  ) {
    const { protocol } = attempt
    const several = severalOf(protocol)
    this.#candidates = [several, ...(several.length > 1 ? several.map((role) => [role]) : [])]
      .filter((roles) => renamingsOf(protocol, roles) <= maxRenamings)
      .sort((one, other) => renamingsOf(protocol, other) - renamingsOf(protocol, one))
  }

  pauseAbove({ options }: Attempt): number {
    if (this.#renamings < minRenamings) return Number.POSITIVE_INFINITY
    return this.#nextTurn.get(options) ?? (options.seconds === undefined ? sizes.large : sizes.small)
  }

  *onPause(search: Search, searched: Attempt): Proposals<boolean> {
    const { size } = search.states
    if (size <= this.pauseAbove(searched)) return false
    const { options, evidence } = searched
    this.#nextTurn.set(options, size * 1.25)
    const isLate = options.seconds !== undefined && this.secondsLeft()! < options.seconds / 2
    // No reduction makes a growing network finite, and macro steps use symmetry themselves.
    if ((size <= sizes.large && !isLate) || evidence.isLeftToSets || evidence.awaitsMacroSteps) return false
    const work = workOf(search.countsNow())
    // Catching up at once would keep the other searches waiting for as long as the check has taken.
    this.#earlierWork ??= work / 1.25
    yield* this.#takeTurns(share * (work - this.#earlierWork), minRenamings)
    return this.#report?.limits.length === 0
  }

  *onError(error: unknown): Proposals {
    yield* this.#stop()
    throw error
  }

  *onReport(full: CheckReport): Proposals {
    const { statistics, limits, estimate } = full
    const lacksRoom = statistics.distinct >= sizes.small && limits.some(({ limit }) => ofRoom.includes(limit))
    // Few renamings save no time, but they may save enough room.
    const needed = estimate?.states ? 1 + estimate.states[0] / statistics.distinct : minRenamings
    if (lacksRoom) yield* this.#takeTurns(this.#work + 2 * workOf(statistics), needed)
    if (this.#running) this.attempt.evidence.obstacles.note('symmetry', unfinished)
    yield* this.#stop()
    const reduced = this.#report
    if (!reduced || limits.length === 0) return full
    // The runs of the search of all states are at least as short.
    const runs = { ...shownByRun(reduced), ...shownByRun(full) }
    if (reduced.limits.length > 0) return mergeVerdicts(withAssumptions(full, foundAssumptions(reduced)), runs)
    return noteReductions(mergeVerdicts(reduced, runs), { fullAbove: statistics.distinct })
  }

  /** Of the next candidate; 0 if none is left. */
  get #renamings(): number {
    return this.#report || this.#candidates.length === 0 ? 0 : renamingsOf(this.attempt.protocol, this.#candidates[0])
  }

  /** @param renamings the least number that is worth a search */
  *#takeTurns(allowedWork: number, renamings: number): Proposals<void> {
    const { signal } = this.attempt.options
    while (this.#work < allowedWork && this.#renamings >= renamings && this.secondsLeft() !== 0 && !signal?.aborted) {
      this.#running ??= this.#proposal()
      this.#running.share.allowedWork = this.#running.share.work + portion
      yield* this.#run(this.#running)
    }
  }

  #proposal() {
    const { signal, memory = defaultMemory } = this.attempt.options
    const share = new Share(signal)
    const reductions = { symmetry: this.#candidates[0] }
    const options = { reductions, signal: share.signal, memory: memory / 2, storage: 'exact' } as const
    return { purpose: 'reduction', options, share } as const
  }

  *#run(running: Proposal & { readonly share: Share }): Proposals<void> {
    const before = running.share.work
    try {
      this.#report = yield running
      if (!this.#report) return
    } catch (error) {
      // The search of all states may decide all properties before it gets to the same fault.
      if (!(error instanceof ProtocolError)) throw error
      this.#candidates.shift()
    } finally {
      this.#work += running.share.work - before
      if (this.attempt.share) this.attempt.share.work += running.share.work - before
    }
    this.#running = undefined
  }

  *#stop(): Proposals<void> {
    this.#running?.share.stop()
    if (this.#running) yield* this.#run(this.#running)
  }
}
