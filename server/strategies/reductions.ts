import { type Protocol, ProtocolError } from '../../protocols/model/index.js'
import type { CheckReport, ReductionReport } from '../common/wire/report.js'
import { number } from '../common/wire/text/amounts.js'
import {
  type Attempt,
  catchProtocolError,
  type FollowUp,
  type Proposal,
  type Proposals,
  type Rule,
  type Scheduling,
} from '../engine/checker/attempts/attempt.js'
import { mergeVerdicts, noteReductions, shownByRun } from '../engine/checker/attempts/merge.js'
import { restartFor, TimedOut } from '../engine/confinement/index.js'
import { propertiesOf } from '../engine/properties/index.js'
import { type CheckOptions, ReductionRefused, type Reductions, type Search, severalOf } from '../engine/search/index.js'
import { renamingsOf } from '../engine/search/symmetry/candidates.js'

/** State limits of trial searches: with partial-order reduction (`ordered`), and with symmetry (`probe`). */
const maxTrialStates = { ordered: 10_000, probe: 500 }

/** Largest number of renamings that are tried if the author has not asked for reductions. */
const maxUnaskedRenamings = 24

/** Searches all states. If they are many, the search pauses, and goes on only if no reduction helps. */
export const chooseReductions: Rule = (attempt, _, scheduler) => {
  const { reductions, cluster } = attempt.options
  if (cluster || (reductions !== undefined && reductions !== 'auto')) return undefined
  const why = whyNone(attempt.protocol, attempt.options)
  if (!why) return new ReductionChoice(attempt, scheduler)
  return reductions && { amend: (report) => noteReductions(report, { refused: [`No reduction is used: ${why}`] }) }
}

/** Ends with the report of a reduced search, if one is of use. */
type Reduced = Proposals<CheckReport | undefined>

/** @param refused receives the reason if the reductions cannot be used */
function* tryReductions(proposal: Proposal, refused: Set<string>): Reduced {
  try {
    return yield proposal
  } catch (error) {
    if (error instanceof TimedOut) refused.add(`A search with reductions was dropped: ${error.message}.`)
    else if (error instanceof ReductionRefused || restartFor(error, 'savesTooLittle'))
      refused.add((error as Error).message)
    else throw error
    return undefined
  }
}

/** Limits on space, which a reduced search may stay within. */
export const ofRoom: readonly string[] = ['memory', 'states', 'fingerprints']

class ReductionChoice implements FollowUp {
  /** Reasons why reductions are not used. */
  readonly refused = new Set<string>()
  /** Has the author asked for reductions? Otherwise only those are tried that cost little. */
  readonly #isAsked: boolean
  /**
   * Up to here no reduction is tried: a full search is fast, finds the shortest counterexamples, and reports what was never
   * exercised. By default it is higher, so that failed attempts take only a small share of the time.
   */
  readonly #maxStates: number
  #hasPaused = false
  #hasTried = false
  /** Report of the reduced search that replaces the search of all states. */
  #chosen: CheckReport | undefined
  /** Roles whose nodes seem interchangeable, and the number of their renamings. */
  #symmetry: { readonly roles: readonly string[]; readonly renamings: number } | undefined

  constructor(
    readonly attempt: Attempt,
    readonly scheduler: Scheduling,
  ) {
    this.#isAsked = attempt.options.reductions === 'auto'
    this.#maxStates = this.#isAsked ? attempt.thresholds.some : attempt.thresholds.large
  }

  pauseAbove(): number {
    return this.#hasPaused && !this.#chosen ? Number.POSITIVE_INFINITY : this.#maxStates
  }

  *onPause({ states, schedule }: Search): Proposals<boolean> {
    if (states.size <= this.pauseAbove()) return false
    this.#hasPaused = true
    if (!this.scheduler.isLeftToOthers) this.#chosen ??= yield* this.#tryFaster(schedule.depth)
    return this.#chosen !== undefined
  }

  *onReport(full: CheckReport): Proposals {
    const { distinct, depth } = full.statistics
    const lacksRoom = distinct > this.#maxStates && full.limits.some(({ limit }) => ofRoom.includes(limit))
    if (!this.#hasTried && !lacksRoom) return full
    if (!this.#hasTried) this.#chosen = yield* this.#tryFaster(depth)
    const reduced = this.#chosen ?? (yield* this.#trySmaller(lacksRoom))
    const refused = [...this.refused]
    if (!reduced) return noteReductions(full, { refused })
    // The counterexamples of the full search are shorter.
    return noteReductions(mergeVerdicts(reduced, shownByRun(full)), { fullAbove: this.#maxStates, refused })
  }

  /**
   * Report of a reduced search that ends sooner than the search of all states; `undefined` if none is likely to.
   *
   * @param depth number of levels that the search of all states has found
   */
  *#tryFaster(depth: number): Reduced {
    this.#hasTried = true
    const ordered = yield* this.#try({ partialOrder: true }, maxTrialStates.ordered)
    if (!this.#isAsked && !isCutByStates(ordered)) return ifUnlimited(ordered)
    this.#symmetry = yield* this.#findSymmetry()
    const symmetry = this.#symmetry?.roles
    const both = ordered && symmetry && (yield* this.#try({ symmetry, partialOrder: true }, maxTrialStates.ordered))
    const best = ifUnlimited(both) ?? ifUnlimited(ordered)
    if (best) return best
    const whole = ordered && isCutByStates(ordered) && (yield* this.#tryPartialOrder(ordered.statistics.depth > depth))
    if (whole) return whole
    if (!this.#isAsked || !this.#symmetry || this.#symmetry.renamings < this.attempt.thresholds.renamings)
      return undefined
    return yield* this.#search({ reductions: { symmetry } })
  }

  /** Falls back on a symmetry that saves memory but no time, if the full search has run out of room. */
  *#trySmaller(lacksRoom: boolean): Reduced {
    if (!this.#isAsked || !this.#symmetry || this.#symmetry.renamings >= this.attempt.thresholds.renamings)
      return undefined
    const { roles: symmetry, renamings } = this.#symmetry
    if (lacksRoom) return yield* this.#search({ reductions: { symmetry } })
    this.refused.add(
      `The reduction \`symmetry\` is not used: with only ${renamings} renamings, it is faster to visit all states.`,
    )
    return undefined
  }

  /** @param savesMuch has a short search with the reduction come further than the search of all states? */
  *#tryPartialOrder(savesMuch: boolean): Reduced {
    const report = savesMuch ? ifUnlimited(yield* this.#try({ partialOrder: true })) : undefined
    const why = savesMuch
      ? 'it has met a limit, too'
      : `it leaves more than ${number(maxTrialStates.ordered)} states of the first levels`
    if (report) return report
    this.refused.add(`The reduction \`partialOrder\` is not used: ${why}.`)
    this.attempt.evidence.obstacles.note('partialOrder', why)
    return undefined
  }

  /** Roles whose nodes seem interchangeable: all, or those that are accepted one by one. */
  *#findSymmetry(): Proposals<ReductionReport['symmetry']> {
    const several = severalOf(this.attempt.protocol)
    let found = yield* this.#probeSymmetry(true, several)
    for (const role of found || several.length < 2 ? [] : several) {
      const roles = [...(found?.roles ?? []), role]
      found = (yield* this.#probeSymmetry(roles, roles)) ?? found
    }
    return found
  }

  *#probeSymmetry(symmetry: true | string[], roles: readonly string[]): Proposals<ReductionReport['symmetry']> {
    const renamings = renamingsOf(this.attempt.protocol, roles)
    if (this.#isAsked || renamings <= maxUnaskedRenamings)
      return (yield* this.#try({ symmetry }, maxTrialStates.probe))?.statistics.reductions?.symmetry
    const why = `comparing the properties under all ${number(renamings)} renamings may take long`
    this.refused.add(`The reduction \`symmetry\` is not tried unless you ask for it: ${why}.`)
    return undefined
  }

  /** @param states limit of a short search. It shows no progress, because the numbers would jump back and forth. */
  *#try(reductions: Reductions, states?: number): Reduced {
    const short = states && { states: Math.min(states, this.attempt.options.states ?? states), progress: undefined }
    const report = yield* catchProtocolError(this.#search({ reductions, ...short }))
    if (!(report instanceof ProtocolError)) return report
    // Not fatal: the full search may decide all properties before it reaches this error.
    this.refused.add(`A search with reductions has failed: ${report.message}`)
    return undefined
  }

  #search(options: CheckOptions): Reduced {
    return tryReductions({ purpose: 'reduction', options }, this.refused)
  }
}

const isCutByStates = (report: CheckReport | undefined): boolean =>
  report?.limits.some(({ limit }) => limit === 'states') ?? false

/** The report, unless it met a limit: a cut reduced search may know less than a full one, as its runs are longer. */
const ifUnlimited = (report: CheckReport | undefined) => (report?.limits.length === 0 ? report : undefined)

/** Reason why no reduction can be used, whatever the machines do. */
export function whyNone(protocol: Protocol, { order, storage, checkpoint }: CheckOptions): string | undefined {
  if (order !== undefined && order !== 'breadth-first') return `the order is ${order}.`
  if (storage === 'fingerprints') return 'states are stored as fingerprints.'
  if (checkpoint !== undefined) return 'a checkpoint belongs to one search. Name the reductions to use them.'
  const ofPaths = propertiesOf(protocol).find(([, { decidedBy }]) => decidedBy === 'path')
  return ofPaths && `"${ofPaths[0]}" is a liveness property.`
}

/**
 * Retries for the reductions that the author has named. If partial order saves too little, or one of its trials does
 * not end, the search goes without it.
 *
 * The core refuses a reduction for a whole level, although part of the level may decide all properties. So retry with
 * the direct expander, which stops at its last finding. Its runs are real even if the nodes are not symmetric.
 */
export const dropReduction: Rule = (attempt) => {
  const { reductions, complete, depth: maxDepth = Number.POSITIVE_INFINITY } = attempt.options
  if (typeof reductions !== 'object') return undefined
  let dropped: string | undefined
  let refusal: ReductionRefused | undefined
  return {
    retry(error, { options }) {
      const isTimedOut = error instanceof TimedOut && reductions.partialOrder
      if ((restartFor(error, 'savesTooLittle') || isTimedOut) && !dropped) {
        dropped = isTimedOut
          ? `The reduction \`partialOrder\` is not used: ${error.message}.`
          : (error as Error).message
        refusal = undefined
        const { symmetry } = reductions
        // After a timeout the checkpoint stays, and belongs to the reduced search.
        const own = { reductions: symmetry ? { symmetry } : undefined, ...(isTimedOut && { checkpoint: undefined }) }
        return { ...attempt, options: { ...attempt.options, ...own } }
      }
      if (!(error instanceof ReductionRefused) || error.depth === undefined || complete || refusal) return undefined
      refusal = error
      const depth = Math.min(error.depth + 1, maxDepth)
      return { ...attempt, options: { ...options, depth, isDirect: true, checkpoint: undefined } }
    },
    amend(report) {
      const properties = Object.values(report.properties)
      if (refusal && !(properties.length > 0 && properties.every(({ trace }) => trace))) throw refusal
      return dropped ? noteReductions(report, { refused: [dropped] }) : report
    },
  }
}

/** `reductions: 'verify'`: compares the verdicts of a small instance with and without reductions. */
export const verifyReductions: Rule = ({ protocol, options }) =>
  options.reductions === 'verify' ? { onReport: (full) => verify(protocol, full) } : undefined

/**
 * Checks a protocol again with each reduction that is not refused.
 *
 * @returns the report of a reduced check, with the sizes of the other state spaces and the reasons for refusals
 * @throws ProtocolError if a reduction changes a verdict
 */
function* verify(protocol: Protocol, full: CheckReport): Proposals {
  const refused = new Set<string>()
  function* reduceBy(reductions: Reductions): Proposals<CheckReport | undefined> {
    const reduced = yield* tryReductions({ purpose: 'verification', options: { reductions, complete: true } }, refused)
    if (reduced) compare(protocol, full, reduced)
    return reduced
  }
  let symmetric = yield* reduceBy({ symmetry: true })
  // One role may be symmetric even if not all are.
  const several = severalOf(protocol)
  for (const role of several.length > 1 ? several : []) symmetric ??= yield* reduceBy({ symmetry: [role] })
  const ordered = yield* reduceBy({ partialOrder: true })
  const roles = symmetric?.statistics.reductions?.symmetry?.roles
  if (roles && ordered) yield* reduceBy({ symmetry: roles, partialOrder: true })
  const { distinct, generated } = full.statistics
  // Counterexamples come from the check without reductions, because it also looks for the fewest faults.
  return noteReductions(mergeVerdicts(symmetric ?? ordered ?? full, shownByRun(full)), {
    ...(ordered && { partialOrder: partialOrderOf(ordered) }),
    full: { distinct, generated },
    ...(refused.size > 0 && { refused: [...refused] }),
  })
}

function compare(protocol: Protocol, full: CheckReport, reduced: CheckReport): void {
  for (const [name, { verdict }] of Object.entries(full.properties)) {
    const other = reduced.properties[name].verdict
    // A limit may have cut only one of the two searches.
    if (other === verdict || other === 'unknown' || verdict === 'unknown') continue
    throw new ProtocolError(
      `"${protocol.name}": the reductions change the verdict on "${name}": ${verdict} in full, ${other} reduced. ` +
        'This is a fault of the checker; check without reductions, and please report it.',
    )
  }
}

function partialOrderOf({ statistics: { distinct, generated, reductions } }: CheckReport) {
  return { reduced: reductions?.partialOrder?.reduced ?? 0, distinct, generated }
}
