/** The settings of `growing` that a check tries in turn for counters that it has seen rising. */
import type { Protocol } from '../../../protocols/model/index.js'
import type { RisingCounters } from '../../engine/search/growth/growthFindings.js'
import { mayIgnoreDeadLetters } from '../../engine/search/reductions/dropping.js'
import type { Counters } from '../../engine/semantics/index.js'
import type { GrowingRefused } from './shiftInvariance.js'

/** Gaps between counters of at least this width are treated alike. It doubles whenever a search is inconclusive. */
const gapWidths = { first: 4, last: 32 }

export class CounterGuesses {
  #keys: readonly string[]
  #width = gapWidths.first
  #ignoresDeadLetters: boolean
  /** The remaining candidates for `period` and `countsFromZero`, the current one first. */
  readonly #candidates: Omit<Counters, 'keys'>[]

  constructor(
    readonly protocol: Protocol,
    readonly counters: RisingCounters,
  ) {
    const { keys, hasZero } = counters
    this.#keys = keys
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
  next(): Counters {
    const gaps = { width: this.#width, hasCut: false }
    const ignoresDeadLetters = this.#ignoresDeadLetters
    return {
      keys: this.#keys,
      ...this.#candidates[0],
      gaps,
      ignoresDeadLetters,
      ...(!this.protocol.growing && { guess: {} }),
    }
  }

  /** Doubles the gap width. @returns `false` if that exceeds the maximum */
  widen(): boolean {
    this.#width *= 2
    return this.#width <= gapWidths.last
  }

  /** Stops ignoring dead letters. @returns `false` if they were already kept */
  keepDeadLetters(): boolean {
    const wereIgnored = this.#ignoresDeadLetters
    this.#ignoresDeadLetters = false
    return wereIgnored
  }

  /** Adjusts the guess to a refusal, say by adding keys that counters are copied to. @returns whether it could */
  adjustTo({ copiedTo = [], isAboutGap = false, needsDeadLetters }: GrowingRefused['facts']): boolean {
    if (needsDeadLetters) return this.keepDeadLetters()
    const more = copiedTo.filter((key) => !this.#keys.includes(key))
    this.#keys = [...this.#keys, ...more].sort()
    return more.length > 0 || (isAboutGap && this.widen())
  }

  /** Moves on to the next candidate. @returns `false` if none is left */
  reject(): boolean {
    this.#width = gapWidths.first
    this.#candidates.shift()
    return this.#candidates.length > 0
  }
}
