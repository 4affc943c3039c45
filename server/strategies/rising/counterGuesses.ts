/** Candidate settings of `growing`, which a check tries in turn when it has seen counters rise without bound. */
import type { Protocol } from '../../../protocols/model/index.js'
import type { RisingCounters } from '../../engine/search/growth/growthFindings.js'
import { mayIgnoreDeadLetters } from '../../engine/search/reductions/dropping.js'
import type { Counters } from '../../engine/semantics/index.js'
import type { GrowingRefused } from './shiftInvariance.js'

/** Gaps between counters at or above a threshold are treated alike. It doubles after each inconclusive search. */
const gapWidths = { first: 4, last: 32 }

export class CounterGuesses {
  #counterKeys: readonly string[]
  #minWideGap = gapWidths.first
  #ignoresDeadLetters: boolean
  /** The remaining candidates for `period` and `countsFromZero`, the current one first. */
  readonly #candidates: Omit<Counters, 'keys'>[]

  constructor(
    readonly protocol: Protocol,
    readonly counters: RisingCounters,
  ) {
    const { keys, hasZero } = counters
    this.#counterKeys = keys
    this.#ignoresDeadLetters = mayIgnoreDeadLetters(protocol)
    const zeros = hasZero ? [true, false] : [false]
    // A leader may rotate among the nodes of a role.
    const periods = new Set([
      undefined,
      ...Object.values(protocol.nodes).flatMap(({ count = 1 }) => (count > 1 ? count : [])),
    ])
    this.#candidates = protocol.growing
      ? [{ period: protocol.growing.period }]
      : [...periods].flatMap((period) => zeros.map((countsFromZero) => ({ period, countsFromZero })))
  }

  /** The current guess, as a fresh object, because the search writes into it. */
  current(): Counters {
    const gaps = { width: this.#minWideGap, hasCut: false }
    const ignoresDeadLetters = this.#ignoresDeadLetters
    return {
      keys: this.#counterKeys,
      ...this.#candidates[0],
      gaps,
      ignoresDeadLetters,
      ...(!this.protocol.growing && { guess: {} }),
    }
  }

  /** Doubles the gap width. @returns `false` if that exceeds the maximum */
  doubleGapWidth(): boolean {
    this.#minWideGap *= 2
    return this.#minWideGap <= gapWidths.last
  }

  /** Stops ignoring dead letters. @returns `false` if they were already kept */
  keepDeadLetters(): boolean {
    const wereIgnored = this.#ignoresDeadLetters
    this.#ignoresDeadLetters = false
    return wereIgnored
  }

  /** Adapts the guess after a `GrowingRefused`, say by adding keys that hold copies. @returns whether to retry */
  adjustTo({ copiedTo = [], isAboutGap = false, needsDeadLetters }: GrowingRefused['facts']): boolean {
    if (needsDeadLetters) return this.keepDeadLetters()
    const more = copiedTo.filter((key) => !this.#counterKeys.includes(key))
    this.#counterKeys = [...this.#counterKeys, ...more].sort()
    return more.length > 0 || (isAboutGap && this.doubleGapWidth())
  }

  /** Moves on to the next candidate. @returns `false` if none is left */
  tryNextCandidate(): boolean {
    this.#minWideGap = gapWidths.first
    this.#candidates.shift()
    return this.#candidates.length > 0
  }
}
