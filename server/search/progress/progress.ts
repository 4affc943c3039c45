/** Reports the progress of a check, a few times a second. */

import { now } from '../../semantics/index.js'
import type { Growing } from '../../wire/estimate.js'
import type { LargeParts } from '../../wire/largeParts.js'
import type { CheckProgress } from '../../wire/report.js'
import type { Search } from '../search.js'
import { estimateOf } from './estimate.js'

/** Time between two reports, in milliseconds. */
const intervalMs = 250
/** Time after which values that grow are looked for, in milliseconds. Most checks end earlier. */
const growthAfterMs = 1000
/** Explains why a search is large. That decides no verdict, so `checker/advice` does it. */
export interface Advisor {
  /** The latest results, which cost nothing to read. */
  readonly latest: { readonly growing: Growing | undefined; readonly large: LargeParts | undefined }
  /** Value of the search's model that grows without end, or seems to; `undefined` if there is none. */
  findGrowth(search: Search): Growing | undefined
  /** Measures the parts that multiply the states, if the last measurement is old enough. */
  measureIfDue(search: Search, growing: Growing | undefined): void
}

export class Progress {
  readonly #startedAt = now()
  #reportedAt = this.#startedAt
  #reportedStates = 0

  constructor(
    readonly progress: ((progress: CheckProgress) => void) | undefined,
    readonly advisor: Advisor | undefined,
  ) {}

  /**
   * Reports the progress, if the last report is old enough.
   *
   * @param stage work that follows the search, if that is under way
   */
  report(search: Search, stage?: () => CheckProgress['stage']): void {
    const elapsed = now() - this.#reportedAt
    if (elapsed < intervalMs) return
    const growing = stage || now() - this.#startedAt < growthAfterMs ? undefined : this.advisor?.findGrowth(search)
    if (!this.progress) {
      this.#reportedAt = now()
      return
    }
    if (!stage) this.advisor?.measureIfDue(search, growing)
    this.#send(search, elapsed, growing, stage)
  }

  /**
   * Reports at once that a search has noticed an interrupt. Its report may take a second more, and a cell that stays silent
   * for so long is ended.
   */
  reportInterrupt(search: Search): void {
    this.#send(search, Math.max(1, now() - this.#reportedAt), this.advisor?.latest.growing)
  }

  /** @param elapsed time since the last report, in milliseconds */
  #send(search: Search, elapsed: number, growing: Growing | undefined, stage?: () => CheckProgress['stage']): void {
    const { generated, bytes, states, levelEnds } = search
    const { depth, queue } = search.schedule
    const large = this.advisor?.latest.large
    const statesPerSecond = Math.round((Math.max(0, states.size - this.#reportedStates) / elapsed) * 1000)
    const estimate =
      search.shortest && !stage && !growing ? estimateOf([0, ...levelEnds], states.size, statesPerSecond) : undefined
    this.progress?.({
      ...{ protocol: search.model.protocol.name, distinct: states.size, generated, depth, queue },
      ...{ statesPerSecond, memoryBytes: bytes },
      ...(estimate && { estimate }),
      ...(growing && { growing }),
      ...(large && { large }),
      ...(stage && { stage: stage() }),
    })
    this.#reportedAt = now()
    this.#reportedStates = states.size
  }
}
