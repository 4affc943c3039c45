/** Who gets the next turn. Work is counted and not timed, so the speed of the computer decides no verdict. */
import { minBy } from 'es-toolkit'
import type { Attempt } from '../attempt.js'
import { doMessagesGrow, isGrowing, type ModelProfile } from './profile.js'
import type { Strategy, StrategyRow } from './strategy.js'

/** Portions of work that the full search does alone, so that a small model keeps its shortest counterexample. */
const fullSearchHeadStart = [4, 1]

/**
 * Near its limit on states, the full search waits up to this rank for the strategies that may finish in its place. A low
 * limit asks for a short check.
 */
const rankNearLimit = ({ options }: Attempt): number => Math.min(24, options.states! / 1000)

const nearsLimit = ({ states }: ModelProfile, { options }: Attempt): boolean =>
  states > (options.states ?? Number.POSITIVE_INFINITY) / 8

/** Is the full search within its head start? More states that only have more messages would show nothing new. */
export function isWithinHeadStart(profile: ModelProfile, attempt: Attempt): boolean {
  const { thresholds } = attempt
  const portions = fullSearchHeadStart[Number(isGrowing(profile, thresholds))]
  const isFutile =
    profile.isSample || nearsLimit(profile, attempt) || (doMessagesGrow(profile) && profile.states > thresholds.few)
  return profile.work <= portions * thresholds.portion && !isFutile && thresholds.waitsForProvers === 0
}

/** A full search that seems about to finish goes on alone, until its work has grown by this factor. */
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
}

/**
 * Weighted fair queueing: the turn goes to the search whose work after that turn, less its head start and divided by
 * its weight, is the least. The full search has the weight 1. Of equal ones, the first in the table wins.
 *
 * @param entries those that apply
 * @returns `undefined` if the full search goes on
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
  const leastRank = nearsLimit(profile, attempt) ? rankNearLimit(attempt) : waitsForProvers
  const isAhead = (entry: PortfolioEntry): boolean =>
    rankOf(entry) <= Math.max(profile.work / portion, entry.strategy.proves ? leastRank : 0)
  return minBy(entries.filter(isAhead), rankOf)
}
