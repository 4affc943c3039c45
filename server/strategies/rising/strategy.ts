import type { Strategy } from '../../engine/checker/attempts/scheduler/strategy.js'
import { propertiesOf } from '../../engine/properties/index.js'
import { obstacleInOptions } from '../../engine/search/index.js'

/** Decides liveness where terms or ballots rise without end, so that no other search can. */
export const rising: Strategy = {
  isRuledOut({ protocol, options, turns, evidence }) {
    if (turns || obstacleInOptions(options) || !propertiesOf(protocol).some(([, { demand }]) => demand)) return true
    const readsClocks = 'skew' in protocol.timing && protocol.timing.skew !== undefined
    if (readsClocks) evidence.obstacles.note('growing', 'machines read clocks')
    return readsClocks
  },
  from: ({ thresholds }) => thresholds.first,
  gives: 'all',
  shiftsCounters: true,
  begin: async (attempt, surveying) => new (await import('./contender.js')).Rising(attempt, surveying),
  joins: 'counters',
  search: {
    isNeeded: (plan) => plan.relative,
    load: async () => (await import('./relativeReduction.js')).relativeNumbers,
  },
}
