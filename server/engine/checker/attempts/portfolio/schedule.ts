/** Picks the search that gets the next turn. Work is counted, not timed, so verdicts do not depend on the host. */

import { minBy } from 'es-toolkit'
import type { Evidence } from '../../gate/evidence.js'
import type { Attempt } from '../attempt.js'
import { doMessagesGrow, isGrowing, type ModelProfile } from './profile.js'
import type { Strategy, StrategyCoverage, StrategyRow } from './strategy.js'

/** Turns that the full search runs alone, for [finite, growing] models, so small ones get shortest traces. */
const fullSearchHeadStart = [4, 1]

/**
 * Near its state limit, the full search waits until the strategies that can prove properties reach this rank (see
 * {@link nextTurn}). A low limit implies a short check, and so a low rank.
 */
const proverRankNearStateLimit = ({ options }: Attempt): number => Math.min(24, options.states! / 1000)

const nearsLimit = ({ states }: ModelProfile, { options }: Attempt): boolean =>
  states > (options.states ?? Number.POSITIVE_INFINITY) / 8

/** True while the full search runs alone. That period ends early if further states would only add more messages. */
export function isWithinHeadStart(profile: ModelProfile, attempt: Attempt): boolean {
  const { thresholds } = attempt
  const portions = fullSearchHeadStart[Number(isGrowing(profile, thresholds))]
  const isFutile =
    profile.isSample || nearsLimit(profile, attempt) || (doMessagesGrow(profile) && profile.states > thresholds.few)
  return profile.work <= portions * thresholds.portion && !isFutile && thresholds.waitsForProvers === 0
}

/** A full search that seems about to finish runs alone until its work has grown by this factor. */
export const finishingFactor = 4

export const isFinishing = (profile: ModelProfile, attempt: Attempt): boolean =>
  profile.nearsEnd &&
  !doMessagesGrow(profile) &&
  !profile.hasDeadLetters &&
  !isGrowing(profile, attempt.thresholds) &&
  !nearsLimit(profile, attempt)

export interface PortfolioEntry {
  readonly row: StrategyRow
  readonly strategy: Strategy
  /** Those of the strategy's proposals that the gate has accepted. */
  evidence: readonly Evidence[]
  suspicions: StrategyCoverage['suspicions']
}

/**
 * Weighted fair queueing. A search's rank is its work after the next turn, less its head start, divided by its weight;
 * the lowest rank wins. The full search has weight 1, and ties go to the earlier row of the table.
 *
 * @param entries the applicable strategies
 * @returns `undefined` if it is the full search's turn
 */
export function nextTurn(
  entries: readonly PortfolioEntry[],
  profile: ModelProfile,
  attempt: Attempt,
): PortfolioEntry | undefined {
  const { portion, waitsForProvers } = attempt.thresholds
  const column = Number(isGrowing(profile, attempt.thresholds))
  const weightOf = ({ weights, forFixes = 1 }: StrategyRow): number =>
    weights[column] * (attempt.earlier ? forFixes : 1)
  const rankOf = ({ row, strategy }: PortfolioEntry): number =>
    Math.max(0, strategy.work / portion + 1 - (row.headStart?.[column] ?? 0)) / weightOf(row)
  const leastRank = nearsLimit(profile, attempt) ? proverRankNearStateLimit(attempt) : waitsForProvers
  const isAhead = (entry: PortfolioEntry): boolean =>
    rankOf(entry) <= Math.max(profile.work / portion, entry.strategy.proves ? leastRank : 0)
  return minBy(entries.filter(isAhead), rankOf)
}
