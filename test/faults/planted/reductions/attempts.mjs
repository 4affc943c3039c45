/** Faults in the verdicts that a check takes from other attempts. */
const attemptTraps = 'test/server/checker/attemptTraps.test.ts'

/** @type {Record<string, import('../../faults.mjs').Fault>} */
export const attempts = {
  looserViolationCounts: {
    file: 'server/checker/attempts/variantVerdicts.ts',
    replace: "decided.filter(([, { verdict }]) => verdict === 'holds')",
    by: 'decided',
    trap: attemptTraps,
    test: 'a violation in a looser model is none',
  },
  looserErrorIgnored: {
    file: 'server/checker/attempts/variantVerdicts.ts',
    replace: 'if (decided.some(([name]) => !names.includes(name))) return {}',
    by: '',
    trap: attemptTraps,
    test: 'in which a node fails',
  },
  looserGoalCounts: {
    file: 'server/checker/attempts/variants.ts',
    replace: ' && !isGoal',
    by: '',
    trap: attemptTraps,
    test: 'a goal that a looser model reaches',
  },
  looserDeadlocksCount: {
    file: 'server/checker/attempts/variants.ts',
    replace: "if (decidedBy === 'deadlock' || judges",
    by: 'if (judges',
    trap: attemptTraps,
    test: 'a way out of a deadlock',
  },
  untimedStepsCount: {
    file: 'server/checker/attempts/variants.ts',
    replace: "without.includes('timing') || isSet(",
    by: 'isSet(',
    trap: attemptTraps,
    test: 'no ticks for a step property',
  },
  untimedModelShowsStabilised: {
    file: 'server/semantics/loosened.ts',
    replace: "without?.includes('timing') ?? false",
    by: 'false',
    trap: attemptTraps,
    test: 'an untimed model never stabilises',
  },
  looserModelShowsMessages: {
    file: 'server/semantics/loosened.ts',
    replace: "what === 'contents' || ",
    by: '',
    trap: attemptTraps,
    test: 'lists the messages in another order',
  },
  looserSetIsCounted: {
    file: 'server/semantics/loosened.ts',
    replace: " || (network.order !== 'fifo' && network.duplication === 'unbounded')",
    by: '',
    trap: attemptTraps,
    test: 'keeps messages in a set has fewer',
  },
  abandonedPropertyHolds: {
    file: 'server/checker/attempts/rules/anyMessages.ts',
    replace: ' && !abandoned.has(name)',
    by: '',
    trap: attemptTraps,
    test: 'a property that the sets have abandoned',
  },
  doubtfulCutsIgnored: {
    file: 'server/checker/attempts/rules/anyMessages.ts',
    replace: ' && !hasDoubtfulCuts',
    by: '',
    trap: attemptTraps,
    test: 'sets prove nothing if the bound may admit more',
  },
}
