import type { Strategy } from '../../engine/checker/attempts/scheduler/strategy.js'
import { baselineOf } from '../../engine/properties/index.js'
import { optionForAllStates } from '../../engine/search/index.js'

/** Checks under ever wider bounds on the values that rise. They are evidence, and may find a bug, but give no `holds`. */
export const ladder: Strategy = {
  isRuledOut({ purpose, declared, options, isSpeculative, turns }) {
    const { from, order = 'breadth-first', untilViolation } = options
    const isSample = order !== 'breadth-first' && order !== 'depth-first'
    const isMain = (purpose === 'asked' || purpose === 'incident') && !isSpeculative && !turns
    // Given steps and serial orders belong to the protocol as it is.
    return !isMain || isSample || Boolean(untilViolation || from || baselineOf(declared.properties))
  },
  // Whoever asks for all states gets the ladder after a limit, unless that leaves no time.
  from({ options, thresholds }) {
    const wantsAllStates = optionForAllStates(options) || options.complete || options.order === 'depth-first'
    const mayPause = options.seconds !== undefined && options.checkpoint === undefined && !options.cluster
    return wantsAllStates && !mayPause ? Number.POSITIVE_INFINITY : thresholds.first
  },
  gives: 'runs',
  begin: async (attempt, surveying) => new (await import('./contender.js')).Ladder(attempt, surveying),
  joins: 'rungs',
}
