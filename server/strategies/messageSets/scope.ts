import type { Attempt } from '../../engine/checker/attempts/attempt.js'
import { areNodesFinite, doMessagesGrow, type ModelProfile } from '../../engine/checker/attempts/portfolio/profile.js'
import { optionForAllStates } from '../../engine/search/index.js'

/**
 * Whether a search for any number of messages is worth running alongside the full search. A bound on messages often
 * leaves few states, so wait until the full search has taken noticeable time, or used part of its state limit.
 */
export function needsUnboundedNetworkSearch(attempt: Attempt, profile: ModelProfile): boolean {
  const { options, thresholds } = attempt
  if (optionForAllStates(options) || !areNodesFinite(profile, attempt)) return false
  const isLong = profile.states > Math.min(thresholds.some / 2, (options.states ?? Number.POSITIVE_INFINITY) / 8)
  return doMessagesGrow(profile) || (!options.complete && isLong && profile.network === 'cut')
}

export const needsSetSearch = (attempt: Attempt, profile: ModelProfile): boolean =>
  needsUnboundedNetworkSearch(attempt, profile) ||
  (profile.differsMostlyInMessages &&
    areNodesFinite(profile, attempt) &&
    !attempt.options.complete &&
    !optionForAllStates(attempt.options))

/** Records why the message-set search does not apply. The same reason also rules out inductive proofs. */
export function noteSharedObstacle({ observations }: Attempt, reason: string, names?: readonly string[]): void {
  for (const search of ['messageSets', 'proofs'] as const) observations.obstacles.note(search, reason, names)
}
