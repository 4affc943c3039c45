import { dropPremise } from '../../engine/checker/attempts/rules/beginAgain.js'
import type { Strategy } from '../../engine/checker/attempts/scheduler/strategy.js'
import { severalOf } from '../../engine/search/index.js'
import { dropReduction, whyNone } from '../reductions.js'

/** Symmetry can prove unsound at any state, so the full search continues until the reduced one finishes. */
export const symmetry: Strategy<'sendOrder' | 'symmetryGain'> = {
  isRuledOut({ protocol, options }) {
    const isFree = options.reductions === undefined && !options.cluster && !options.complete && !options.untilViolation
    return !isFree || severalOf(protocol).length === 0 || whyNone(protocol, options) !== undefined
  },
  from: ({ options, thresholds }) => (options.seconds === undefined ? thresholds.large : thresholds.some),
  gives: 'all',
  begin: async (attempt) => new (await import('./contender.js')).Symmetry(attempt),
  joins: 'reduced',
  purposes: {
    sendOrder: { rules: [dropPremise, dropReduction] },
    symmetryGain: { rules: [], inherits: [], isSpeculative: true },
  },
  // With partial order, that search adds symmetry itself.
  search: {
    isNeeded: (plan) => plan.symmetry && !plan.partialOrder,
    load: async () => (await import('./search.js')).symmetry,
  },
}
