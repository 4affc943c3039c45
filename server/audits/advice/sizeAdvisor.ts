/** Says what makes a search large, and where that is in the source: a value that grows, or parts that multiply the states. */
import type { Growing } from '../../common/report/estimate.js'
import type { LargeParts } from '../../common/report/largeParts.js'
import { GrowthDetector } from '../../engine/search/growth/growth.js'
import { type Advisor, type Search, workOf } from '../../engine/search/index.js'
import { placeOf } from '../../engine/traces/index.js'
import { endlessGrowthIn } from './growth/repetition.js'
import { writerOf } from './growth/writer.js'
import { largePartsOf } from './parts/largeParts.js'
import { Readers } from './parts/unread.js'

/** Work until the parts that multiply the states are first measured, and again whenever it has doubled; see `workOf`. */
const largeAfterWork = 10_000_000
/** State counts above which a report names the parts that multiply the states: for a cut search, and a complete one. */
const large = { cut: 10_000, complete: 5_000_000 }
/**
 * Work above which a report measures all parts. After a shorter search that would take a good part of the whole time, so
 * only the budgets are measured.
 */
const thoroughAfterWork = 2_000_000

/** The searches that take turns with the measured one. */
export interface OtherSearches {
  readonly work: number
  /** Is one of them getting somewhere? Then the user need not shrink the model yet. */
  readonly hasLikelyProver: boolean
  readonly growing?: Growing | undefined
  /** Names of the values that rise only up to a ceiling. */
  readonly capped?: readonly string[] | undefined
}

export class SizeAdvisor implements Advisor {
  #growth: GrowthDetector | undefined
  #endless: Growing | undefined
  /** Has a proof of unbounded growth been attempted? That happens when a value is first seen to grow. */
  #wasTried = false
  #large: LargeParts | undefined
  #largeAt = largeAfterWork

  /**
   * @param mayProbe may machines be run mid-search? That numbers new values, which a checkpoint could not replay.
   * @param known growth that is known before the search
   */
  constructor(
    readonly mayProbe = true,
    readonly known?: Growing,
    readonly others: OtherSearches = { work: 0, hasLikelyProver: false },
  ) {}

  get latest() {
    return { growing: this.known ?? this.#found, large: this.#large }
  }

  get #found(): Growing | undefined {
    return this.#growth?.all.find(({ of }) => !this.others.capped?.includes(of))
  }

  measureIfDue(search: Search, growing: Growing | undefined): void {
    const work = this.#workWith(search)
    if (!this.mayProbe || !search.isConsistent || this.others.hasLikelyProver || work < this.#largeAt) return
    this.#largeAt = 2 * work
    this.#measure(search, growing)
  }

  conclude(search: Search, isLate: () => boolean): Advisor['latest'] {
    const growing = growingWithPlace(search, this.#growingAtEnd(search))
    return { growing, large: largeWithPlaces(search, this.#largeParts(search, growing, isLate)) }
  }

  findGrowth(search: Search): Growing | undefined {
    if (this.known) return this.known
    const { model } = search
    // A search with fingerprints that replaces another search may have a new model.
    if (this.#growth?.model !== model) this.#growth = new GrowthDetector(model)
    this.#growth.measure()
    const found = this.#found
    // The steps of the proof would change the course of a random search, at a moment that depends on the clock.
    if (found && this.mayProbe && !this.#wasTried && search.isConsistent && !search.sampled) {
      this.#wasTried = true
      this.#endless = endlessGrowthIn(search)
    }
    if (!found) return undefined
    const proved = this.#endless && { ...this.#endless, largest: Math.max(this.#endless.largest, found.largest) }
    return mainCause(proved ?? found, this.others.growing)
  }

  #workWith(search: Search): number {
    return workOf(search.countsNow()) + this.others.work
  }

  /** As {@link findGrowth}, for a search that a limit has ended. */
  #growingAtEnd(search: Search): Growing | undefined {
    const { done, isConsistent, cutByDepth, cutByInFlight } = search
    if (done && !cutByDepth && !cutByInFlight) return undefined
    const growing = done ? undefined : (this.findGrowth(search) ?? this.others.growing)
    if (!isConsistent) return growing
    const found = growing?.endless ? growing : mainCause(endlessGrowthIn(search), growing)
    return found && isUnread(search, found) ? { ...found, isUnread: true } : found
  }

  /** Parts of the protocol that multiply the states of a search that has ended; `undefined` if it was short. */
  #largeParts(search: Search, growing: Growing | undefined, isLate: () => boolean): LargeParts | undefined {
    const { states, done, cutByDepth, cutByInFlight, result } = search
    const isCut = !done || cutByDepth > 0 || cutByInFlight > 0
    if (result.endedInLevel || states.size <= (isCut ? large.cut : large.complete)) return undefined
    const earlier = this.#large
    // If something grows, the time is better spent on trying a bound.
    const isQuick = growing !== undefined || this.#workWith(search) < thoroughAfterWork
    const parts = this.#measure(search, growing, isQuick, isLate)
    return isLate() ? (earlier ?? parts) : parts
  }

  /** Measures the parts that multiply the states. Returns the previous result if the states cannot be read now. */
  #measure(
    search: Search,
    growing: Growing | undefined,
    isQuick = false,
    isLate?: () => boolean,
  ): LargeParts | undefined {
    if (search.isConsistent && search.store.isIndexed) this.#large = largePartsOf(search, growing, isQuick, isLate)
    return this.#large
  }
}

/** A value that the progress has named stays the cause, even if messages turn out to pile up as well. */
function mainCause(found: Growing | undefined, named: Growing | undefined): Growing | undefined {
  return found?.unit === 'messages' && named && named.unit !== 'messages'
    ? { ...named, others: [found] }
    : (found ?? named)
}

/** Is the growing context key never read? */
function isUnread(search: Search, { site, unit }: Growing): boolean {
  if (unit === 'messages' || !site) return false
  // A path such as `log.entries` leads to a part of the key `log`.
  const [key] = site.path.split(/[.[]/)
  if (!key || !search.store.isIndexed || search.reductions || search.model.relative) return false
  return !new Readers(search).reads({ role: site.role, key })
}

function growingWithPlace(search: Search, growing: Growing | undefined): Growing | undefined {
  if (!growing?.site?.path) return growing
  // A path such as `log.entries` leads to a part of the key `log`.
  const [key] = growing.site.path.split(/[.[]/)
  return { ...growing, ...placeIn(search, growing.site.role, key) }
}

function largeWithPlaces(search: Search, large: LargeParts | undefined): LargeParts | undefined {
  const parts = large?.parts.map((part) =>
    part.kind === 'context' ? { ...part, ...placeIn(search, part.role!, part.name) } : part,
  )
  return large && { ...large, parts: parts! }
}

function placeIn(search: Search, role: string, key: string): Pick<Growing, 'place' | 'at'> {
  const writer = writerOf(search, role, key)
  const place = writer && placeOf(stackIn(writer))
  return place ? { place: place.text, ...(place.at && { at: place.at }) } : {}
}

/** Captures a stack trace inside an author's function, by passing it an argument that throws when it is read. */
function stackIn(author: (given: object) => unknown): string | undefined {
  const fault = new Error()
  const read = () => {
    Error.captureStackTrace(fault, read)
    throw fault
  }
  try {
    author(new Proxy({}, { get: read }))
  } catch {
    return fault.stack
  }
  return undefined
}
