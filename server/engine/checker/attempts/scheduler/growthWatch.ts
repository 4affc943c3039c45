/**
 * What grows in a protocol, and whether it does so for ever. A breadth-first search is seldom deep enough to notice, so
 * the long runs of the searches for bugs tell. All of this is a guess: it shares out work, and may end a check as `unknown`.
 */
import type { Growing } from '../../../../common/wire/estimate.js'
import { now } from '../../../confinement/index.js'
import { isUnlimited, recordsOfSearch, type Search } from '../../../search/index.js'
import type { Attempt, Proposals } from '../attempt.js'
import { type Aim, ceilingPortions, walk } from '../extraSearches.js'
import type { Standing } from './standing.js'
import { type Contender, headStartOf } from './strategy.js'

/** Portions of work for a short walk, which has a few thousand steps. */
const walkPortions = 16

/** A search with more levels may get as deep as a short walk. */
const maxShallowLevels = 200

export class GrowthWatch {
  /** Names of the rising values that have a ceiling; `undefined` until a walk has looked for one. */
  capped: readonly string[] | undefined
  readonly #started = now()
  /** What rises in short walks that hold messages back, which a hunt seldom does; `undefined` until they were taken. */
  #walked: readonly Growing[] | undefined
  /** What has no ceiling while a reply is late. */
  #retried: readonly Growing[] = []
  #outgrownDepth = -1
  #hasEndlessValue: boolean | undefined

  constructor(
    readonly attempt: Attempt,
    readonly contenders: () => readonly Contender[],
  ) {}

  get growing(): Growing | undefined {
    return this.#seen[0]
  }

  /** Does a value rise that the code does not seem to limit? Unlike {@link growing}, this does not depend on the time. */
  get risesFreely(): boolean {
    return this.rising.some((each) => !this.#mayLimit(each))
  }

  /** The values that rise in the long runs so far. This does not depend on the time. */
  get rising(): readonly Growing[] {
    return this.#found.filter(isInNode)
  }

  /** Has a long run shown growth beyond this depth, so that an unlimited search has no end in sight? */
  outgrows(depth: number): boolean {
    if (this.#retried.some(({ largest }) => largest > depth)) return true
    return this.#outgrownDepth >= depth && this.capped !== undefined && this.growing !== undefined
  }

  /** Takes the walks that are due, and reads the latest long runs. The search must be paused. */
  *update(standing: Standing): Proposals<void> {
    const { options, thresholds } = this.attempt
    const { search, isBounded } = standing
    // Short checks do without the walk to a ceiling. Late pauses are rare, so it cannot wait until the time is up.
    const isLate = isUnlimited(search, options) && now() - this.#started >= (1000 * thresholds.endlessSeconds) / 3
    const isLong = isLate || (!isBounded && standing.work >= headStartOf(standing))
    if (isLong && !this.#seen.some(isInNode) && standing.hasTimers)
      this.#walked ??= yield* this.#risingIn('seekRetries')
    if (isLate && !this.capped && (this.#seen.some(isInNode) || this.contenders().some((each) => each.valuesRise))) {
      const { capped, growing } = yield* walk(this.attempt, ceilingPortions * thresholds.portion, 'seekCeiling')
      this.capped = capped
      this.#retried = growing
    }
    if (!isUnlimited(search, options) || this.#outgrownDepth >= search.levelEnds.length) return
    const depth = Math.max(recordsOfSearch, search.levelEnds.length)
    if (this.contenders().some((each) => each.outgrows?.(depth))) this.#outgrownDepth = depth
  }

  /** Do walks show a value that rises without a ceiling? Unlike {@link outgrows}, this does not depend on the time. */
  *hasEndlessValue(search: Search): Proposals<boolean> {
    const { attempt } = this
    // A bound may end the growth where no walk gets to, and walks merge no states.
    if (attempt.protocol.within || search.isRelative) return false
    if (this.#hasEndlessValue !== undefined) return this.#hasEndlessValue
    // The searches for bugs may not have had a turn yet.
    if (this.rising.length === 0) this.#walked = yield* this.#risingIn('seekGrowth')
    const { rising } = this
    // A narrow search may get to a ceiling that is too high for a walk.
    const [suspects, portions] = keepsWidening(search)
      ? [rising, walkPortions]
      : [rising.filter((each) => !this.#mayLimit(each)), ceilingPortions]
    const maxWork = portions * attempt.thresholds.portion
    const capped = suspects.length > 0 ? (yield* walk(attempt, maxWork, 'seekCeiling')).capped : []
    this.#hasEndlessValue = suspects.some(({ of }) => !capped.includes(of))
    return this.#hasEndlessValue
  }

  get #found(): Growing[] {
    return [...this.contenders().flatMap(({ growing }) => growing ?? []), ...(this.#walked ?? [])]
  }

  get #seen(): Growing[] {
    return [...this.#found, ...this.#retried].filter(({ of }) => !this.capped?.includes(of))
  }

  #mayLimit(growing: Growing): boolean {
    return this.contenders().some((each) => each.mayLimit?.(growing))
  }

  *#risingIn(aim: Aim): Proposals<readonly Growing[]> {
    const maxWork = walkPortions * this.attempt.thresholds.portion
    return (yield* walk(this.attempt, maxWork, aim)).growing.filter(isInNode)
  }
}

const isInNode = ({ unit }: Growing): boolean => unit === 'value' || unit === 'entries'

/** Does the second half of a search's levels have at least twice the states of the first, and is it still shallow? */
const keepsWidening = ({ levelEnds }: Search): boolean =>
  levelEnds.length <= maxShallowLevels && levelEnds.at(-1)! > 3 * levelEnds[levelEnds.length >> 1]
