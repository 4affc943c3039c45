import type { Strategy } from '../../engine/checker/attempts/scheduler/strategy.js'
import { incidentsOf, obstacleInOptions, unprepared } from '../../engine/search/index.js'
import { mayHaveVariants } from './variants.js'

/** Fewer properties, or a looser model, may allow searches that other properties, `fifo` or a timing rule out. */
export const variants: Strategy = {
  isRuledOut({ protocol, options, turns }) {
    const wantsThisSearch = obstacleInOptions(options) || options.untilViolation
    // The searches with and without reused ids confirm each other's verdicts.
    const isAboutIds = incidentsOf(protocol).some((incident) => incident === 'manyIds' || incident === 'freshIds')
    return Boolean(turns || wantsThisSearch || isAboutIds) || !mayHaveVariants(unprepared(protocol))
  },
  from: ({ thresholds }) => thresholds.few,
  gives: 'holds',
  begin: async (attempt) => new (await import('./contender.js')).Variants(attempt),
  joins: 'variants',
}
