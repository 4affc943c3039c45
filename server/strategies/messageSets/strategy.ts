import { obstacleText } from '../../common/wire/assumptions.js'
import type { Strategy } from '../../engine/checker/attempts/scheduler/strategy.js'
import { optionForAllStates } from '../../engine/search/index.js'
import { noteForBoth, obstacleToSets } from './scope.js'

/** Decides safety with any number of messages. Either search may be endless where the other is not. */
export const messageSets: Strategy = {
  isRuledOut(attempt) {
    const obstacle = obstacleToSets(attempt.protocol, attempt.options)
    if (obstacle) noteForBoth(attempt, obstacleText(obstacle))
    return obstacle !== undefined
  },
  // They may still follow a search of all states that the author insists on.
  from: ({ options, thresholds }) => (optionForAllStates(options) ? Number.POSITIVE_INFINITY : thresholds.first),
  prospect(standing, { since, coversAll, valuesRise }) {
    if (valuesRise) return 'fair'
    // Without a bound, the hunt first has to look for a value that rises.
    if (standing.isNetworkEndless) return standing.isBounded ? 'best' : since ? 'good' : 'slight'
    // If the states are finite, `complete` asks for all of them.
    if (standing.attempt.options.complete) return 'none'
    if (coversAll && standing.differsMostlyInMessages) return 'best'
    // A bound on messages often leaves few states. Then the sets wait until all of them are visited.
    return since !== undefined || (standing.isLong && standing.networkGrows) ? 'fair' : 'none'
  },
  leads: ({ isNetworkEndless }) => isNetworkEndless,
  leadsAlone: true,
  gives: 'all',
  begin: async (attempt) => new (await import('./contender.js')).MessageSets(attempt),
}
