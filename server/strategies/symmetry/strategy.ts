/** A search with symmetry, beside a large check in which the author has named no reductions. */
import { ProtocolError } from '../../../protocols/model/index.js'
import { foundAssumptions, withAssumptions } from '../../common/wire/assumptions.js'
import type { CheckReport } from '../../common/wire/report.js'
import { type Attempt, derive } from '../../engine/checker/attempts/attempt.js'
import { unfinished } from '../../engine/checker/attempts/evidence.js'
import { mergeVerdicts, noteReductions, shownByRun } from '../../engine/checker/attempts/merge.js'
import { type LastTurns, type Status, Strategy } from '../../engine/checker/attempts/portfolio/strategy.js'
import { Turns, waitingIn } from '../../engine/checker/attempts/turns.js'
import { defaultMemory, doValuesRise, severalOf, workOf } from '../../engine/search/index.js'
import { renamingsOf, symmetryCandidates } from '../../engine/search/symmetry/candidates.js'
import { ofRoom, searchReduced, whyNoReduction } from '../refusals.js'

/** Symmetry can prove unsound at any state, so the full search continues until the reduced one finishes. */
export class Symmetry extends Strategy {
  override readonly proves = true
  /** Sets of roles that may be symmetric and have not been refused, the most promising first. */
  readonly #candidates = symmetryCandidates(this.attempt.protocol)

  static override isRuledOut({ protocol, options }: Attempt): boolean {
    const isFree = options.reductions === undefined && !options.cluster && !options.complete && !options.untilViolation
    return !isFree || severalOf(protocol).length === 0 || whyNoReduction(protocol, options) !== undefined
  }

  get verdicts(): CheckReport['properties'] {
    return this.#report?.limits.length === 0 ? this.#report.properties : {}
  }

  /** No reduction makes an infinite model finite. */
  appliesTo({ profile, awaits }: Status): boolean {
    const { thresholds, protocol, options, clock } = this.attempt
    const isLate = options.seconds !== undefined && clock.secondsLeft! < options.seconds / 2
    const isLarge = profile.states > (isLate ? thresholds.some : thresholds.large)
    const pays = this.#renamings >= thresholds.renamings && !doValuesRise(profile)
    return isLarge && pays && awaits(Object.keys(protocol.properties))
  }

  async step(): Promise<void> {
    await waitingIn(this.turns, () => this.#begin()).give()
  }

  override lastTurns({ statistics, limits, estimate }: CheckReport): LastTurns | undefined {
    const { some, renamings } = this.attempt.thresholds
    if (statistics.distinct < some || !limits.some(({ limit }) => ofRoom.includes(limit))) return undefined
    // Few renamings save no time, but they may save enough room.
    const needed = estimate?.states ? 1 + estimate.states[0] / statistics.distinct : renamings
    const isWanted = () => this.#renamings >= needed
    return { maxWork: 2.2 * workOf(statistics), isWanted, isOpen: () => true }
  }

  override merge(full: CheckReport): CheckReport {
    const { statistics, limits } = full
    if (this.#report?.limits.length) this.attempt.evidence.obstacles.note('symmetry', unfinished)
    const reduced = this.#report
    if (!reduced || limits.length === 0) return full
    // The runs of the search of all states are at least as short.
    const runs = { ...shownByRun(reduced), ...shownByRun(full) }
    if (reduced.limits.length > 0) return mergeVerdicts(withAssumptions(full, foundAssumptions(reduced)), runs)
    return noteReductions(mergeVerdicts(reduced, runs), { fullAbove: statistics.distinct })
  }

  get #report(): CheckReport | undefined {
    return this.turns.at(-1)?.report
  }

  /** Number of renamings of the next candidate; 0 if none is left. */
  get #renamings(): number {
    return this.#report || this.#candidates.length === 0 ? 0 : renamingsOf(this.attempt.protocol, this.#candidates[0])
  }

  #begin(): Turns {
    const memory = (this.attempt.options.memory ?? defaultMemory) / 2
    const options = { reductions: { symmetry: this.#candidates[0] }, memory, storage: 'exact' } as const
    return new Turns(
      derive(this.attempt, { options, isSpeculative: true }),
      (error) => {
        this.#candidates.shift()
        // The search of all states may decide all properties before it gets to the same fault.
        return error instanceof ProtocolError
      },
      searchReduced,
    )
  }
}
