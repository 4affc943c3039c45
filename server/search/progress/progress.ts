/** Reports the progress of a check, a few times a second. */

import { now } from '../../semantics/index.js'
import type { Growing } from '../../wire/estimate.js'
import type { LargeParts } from '../../wire/largeParts.js'
import type { CheckProgress } from '../../wire/report.js'
import { isNetworkCut } from '../limits.js'
import type { Search } from '../search.js'
import { estimateOf } from './estimate.js'
import { Growth } from './growth/growth.js'
import { endlessGrowthIn } from './growth/repetition.js'
import { largePartsOf } from './parts/largeParts.js'
import { Readers } from './parts/unread.js'

/** Time between two reports, in milliseconds. */
const intervalMs = 250
/** Time after which values that grow are looked for, in milliseconds. Most checks end earlier. */
const growthAfterMs = 1000
/** Milliseconds until the parts that multiply the states are first measured; again whenever the time has doubled. */
const largeAfterMs = 10_000
/** State counts above which a report names the parts that multiply the states: for a cut search, and a complete one. */
const large = { cut: 10_000, complete: 5_000_000 }
/**
 * Time of a search above which its report measures all parts, in milliseconds. After a shorter search that would take a
 * good part of the whole time, so only the budgets are measured.
 */
const thoroughAfterMs = 3000

export class Progress {
  readonly #startedAt = now()
  #reportedAt = this.#startedAt
  #reportedStates = 0
  #growth: Growth | undefined
  #endless: Growing | undefined
  /** Has a proof of unbounded growth been attempted? That happens when a value is first seen to grow. */
  #wasTried = false
  #large: LargeParts | undefined
  #largeAt = largeAfterMs

  /** @param mayProbe may machines be run mid-search? That numbers new values, which a checkpoint could not replay. */
  constructor(
    readonly progress: ((progress: CheckProgress) => void) | undefined,
    readonly mayProbe = true,
  ) {}

  /** Value of the search's model that grows without end, or seems to; `undefined` if there is none. */
  growing(search: Search): Growing | undefined {
    const { model } = search
    // A search with fingerprints that replaces another search may have a new model.
    if (this.#growth?.model !== model) this.#growth = new Growth(model)
    this.#growth.measure()
    const { found } = this.#growth
    if (found && this.mayProbe && !this.#wasTried && search.isConsistent) {
      this.#wasTried = true
      this.#endless = endlessGrowthIn(search)
    }
    return (
      found && (this.#endless ? { ...this.#endless, largest: Math.max(this.#endless.largest, found.largest) } : found)
    )
  }

  /** As {@link growing}, for a search that a limit has ended. */
  growingAtEnd(search: Search): Growing | undefined {
    const { done, isConsistent, cutByDepth, cuts } = search
    if (done && !cutByDepth && !isNetworkCut(cuts)) return undefined
    const growing = done ? undefined : this.growing(search)
    if (!isConsistent) return growing
    const found = growing?.endless ? growing : (endlessGrowthIn(search) ?? growing)
    return found && isUnread(search, found) ? { ...found, isUnread: true } : found
  }

  /** Parts of the protocol that multiply the states of a search that has ended; `undefined` if it was short. */
  largeParts(search: Search, growing: Growing | undefined): LargeParts | undefined {
    const { states, done, cutByDepth, cuts, result } = search
    const isCut = !done || cutByDepth > 0 || isNetworkCut(cuts)
    if (result.endedInLevel || states.size <= (isCut ? large.cut : large.complete)) return undefined
    return this.#measured(search, growing, now() - this.#startedAt < thoroughAfterMs)
  }

  /** Measures the parts that multiply the states. Returns the previous result if the states cannot be read now. */
  #measured(search: Search, growing: Growing | undefined, isQuick = false): LargeParts | undefined {
    if (search.isConsistent && search.store.isIndexed) this.#large = largePartsOf(search, growing, isQuick)
    return this.#large
  }

  /**
   * Reports the progress, if the last report is old enough.
   *
   * @param stage work that follows the search, if that is under way
   */
  report(search: Search, stage?: () => CheckProgress['stage']): void {
    const elapsed = now() - this.#reportedAt
    if (elapsed < intervalMs) return
    const growing = stage || now() - this.#startedAt < growthAfterMs ? undefined : this.growing(search)
    if (!this.progress) {
      this.#reportedAt = now()
      return
    }
    if (!stage && this.mayProbe && search.isConsistent && now() - this.#startedAt >= this.#largeAt) {
      this.#largeAt = 2 * (now() - this.#startedAt)
      this.#measured(search, growing)
    }
    this.#send(search, elapsed, growing, stage)
  }

  /**
   * Reports at once that a search has noticed an interrupt. Its report may take a second more, and a cell that stays silent
   * for so long is ended.
   */
  reportInterrupt(search: Search): void {
    this.#send(search, Math.max(1, now() - this.#reportedAt), this.#growth?.found)
  }

  /** @param elapsed time since the last report, in milliseconds */
  #send(search: Search, elapsed: number, growing: Growing | undefined, stage?: () => CheckProgress['stage']): void {
    const { generated, bytes, states, levelEnds } = search
    const { depth, queue } = search.schedule
    const statesPerSecond = Math.round((Math.max(0, states.size - this.#reportedStates) / elapsed) * 1000)
    const estimate =
      search.shortest && !stage && !growing ? estimateOf([0, ...levelEnds], states.size, statesPerSecond) : undefined
    this.progress?.({
      ...{ protocol: search.model.protocol.name, distinct: states.size, generated, depth, queue },
      ...{ statesPerSecond, memoryBytes: bytes },
      ...(estimate && { estimate }),
      ...(growing && { growing }),
      ...(this.#large && { large: this.#large }),
      ...(stage && { stage: stage() }),
    })
    this.#reportedAt = now()
    this.#reportedStates = states.size
  }
}

/** Is the growing context key never read? */
function isUnread(search: Search, { of, unit }: Growing): boolean {
  // A path such as `log.entries` leads to a part of the key `log`.
  const [, key, role] = /^([^.[]+).* of (.*)$/s.exec(of) ?? []
  if (unit === 'messages' || key === undefined || !search.store.isIndexed || search.reductions || search.model.relative)
    return false
  return !new Readers(search).reads({ role, key })
}
