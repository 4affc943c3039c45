import { dropPremise } from '../../../engine/checker/attempts/rules/beginAgain.js'
import { headStartOf, type Strategy } from '../../../engine/checker/attempts/scheduler/strategy.js'
import { hasManyNodes } from '../../../engine/checker/attempts/scheduler/survey.js'
import { ProofTask } from './task.js'

/** Takes turns with message sets. Its work counts as theirs, so the search of all states loses no turn to it. */
export const proofs: Strategy<'proofs'> = {
  isRuledOut: () => false,
  from: (attempt) => (hasManyNodes(attempt.protocol) ? 2 : 20) * headStartOf(attempt.thresholds),
  gives: 'all',
  begin: async (attempt) => new (await import('./contender.js')).Proofs(attempt),
  joins: 'withinSets',
  purposes: {
    proofs: {
      rules: [dropPremise],
      inherits: ['memory', 'signal', 'expect', 'untilViolation'],
      isSpeculative: true,
      shownAs: 'proofs',
    },
  },
  search: {
    isNeeded: (_, { task }) => task instanceof ProofTask,
    load: async () => (await import('./search.js')).proofs,
  },
}
