/** The settings of `growing` that a check tries for counters which it has seen rising, one after the other. */
import type { Protocol } from '../../../protocols/model/index.js'
import type { RisingCounters } from '../../engine/search/growth/growthFindings.js'
import { mayIgnoreDeadLetters } from '../../engine/search/reductions/dropping.js'
import type { Counters } from '../../engine/semantics/index.js'
import type { GrowingRefused } from './invariance.js'

/** Gaps from this width on count as one. It doubles whenever a narrower one has left something open. */
const widths = { first: 4, last: 32 }

export class Guesses {
  #keys: readonly string[]
  #width = widths.first
  #ignoresDeadLetters: boolean
  /** The first is the current one. */
  readonly #kinds: Omit<Counters, 'keys'>[]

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
    this.#kinds = protocol.growing
      ? [{ period: protocol.growing.period }]
      : [...periods].flatMap((period) => zeros.map((countsFromZero) => ({ period, countsFromZero })))
  }

  /** For one search, which writes into it. */
  next(): Counters {
    const gaps = { width: this.#width, hasCut: false }
    const ignoresDeadLetters = this.#ignoresDeadLetters
    return {
      keys: this.#keys,
      ...this.#kinds[0],
      gaps,
      ignoresDeadLetters,
      ...(!this.protocol.growing && { guess: {} }),
    }
  }

  /** @returns `false` if no guess is left */
  widen(): boolean {
    this.#width *= 2
    return this.#width <= widths.last
  }

  /** @returns `false` if they were kept already */
  keepDeadLetters(): boolean {
    const wereIgnored = this.#ignoresDeadLetters
    this.#ignoresDeadLetters = false
    return wereIgnored
  }

  /** Counters that are copied to other keys take these along. @returns `false` if the refusal suggests no remedy */
  mend({ copiedTo = [], isAboutGap = false, needsDeadLetters }: GrowingRefused['facts']): boolean {
    if (needsDeadLetters) return this.keepDeadLetters()
    const more = copiedTo.filter((key) => !this.#keys.includes(key))
    this.#keys = [...this.#keys, ...more].sort()
    return more.length > 0 || (isAboutGap && this.widen())
  }

  /** @returns `false` if no guess is left */
  reject(): boolean {
    this.#width = widths.first
    this.#kinds.shift()
    return this.#kinds.length > 0
  }
}
