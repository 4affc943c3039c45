/** Faults that make a counterexample blame too much or too little. */
const trap = 'test/server/engine/traces/deviations.test.ts'

/** @type {Record<string, import('../faults.mjs').Fault>} */
export const blame = {
  blamesWithoutExperiment: {
    file: 'server/engine/traces/blame/blame.ts',
    replace: 'else if (isGoneWithoutFaults(suspect)) blamed.push(suspect)',
    by: 'if (suspect.isSure) blamed.push(suspect)',
    trap,
    test: 'a given fault that does not matter is not blamed',
  },
  blamesOneMishap: {
    file: 'server/engine/traces/blame/blame.ts',
    replace: 'if (timing && blamed.some((other) => other.step === step)) continue',
    by: 'if (blamed.length > 0) continue',
    trap,
    test: 'each of two losses that are both needed is named',
  },
  blamesLossOfCrash: {
    file: 'server/engine/traces/blame/suspects.ts',
    replace: "if ('byCrash' in action || 'byPartition' in action) return undefined",
    by: "if ('byCrash' in action) return { step, at: 0, instead: [], dropped: [0, step] }",
    trap,
    test: 'a loss that follows from a crash is not blamed',
  },
  takeoverOvertakesNothing: {
    file: 'server/engine/traces/blame/earlyTimeouts.ts',
    replace: 'late.to === action.node',
    by: 'false',
    trap,
    test: 'a message that a takeover overtakes is late',
  },
  slowMessageIsInTime: {
    file: 'server/engine/traces/blame/suspects.ts',
    replace: 'moments[step].now - moments[sent].now',
    by: 'moments[step].now - moments[step].now',
    trap,
    test: 'a message that outlasts a lease is late',
  },
  rangeCountsAsShort: {
    file: 'server/engine/traces/blame/earlyTimeouts.ts',
    replace: 'most < long.least && latest < long.earliest',
    by: 'most > 0 && latest > 0',
    trap,
    test: 'a timer is not early if the other one may be as long',
  },
  timeStandsStill: {
    file: 'server/engine/traces/blame/earlyTimeouts.ts',
    replace: 'if (replayed.model.clock) return',
    by: 'if (replayed.model) return',
    trap,
    test: 'a timer is not early once shorter ones have used up its time',
  },
}
