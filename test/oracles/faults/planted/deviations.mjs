/** Faults in the search of runs with few deviations, and in the random search for stuck systems. */

const folder = 'server/strategies/bugFinding/deviations'
const trap = 'test/server/strategies/bugFinding/deviations/stuck.slow.test.ts'
const piles = 'test/server/strategies/bugFinding/deviations/backlogs.test.ts'
const scopeLaw = {
  trap: 'test/oracles/horizons/scopes.test.ts',
  test: 'every run that a scope includes has been searched',
}

/** @type {Record<string, import('../faults.mjs').Fault>} */
export const deviations = {
  scopeIsOneTooWide: {
    file: `${folder}/iterativeDeepening.ts`,
    replace: 'onComplete(count,',
    by: 'onComplete(count + 1,',
    trap,
    test: 'a scope ends below the number of deviations that a bug needs',
  },
  horizonIsNotNamed: {
    file: `${folder}/iterativeDeepening.ts`,
    replace: 'this.hasTruncatedRuns ? {',
    by: 'false ? {',
    ...scopeLaw,
  },
  horizonIsTooFar: {
    file: `${folder}/iterativeDeepening.ts`,
    replace: 'Math.min(this.#horizonMs, this.#leastAgeMs[id])',
    by: 'Math.min(this.#horizonMs, 2 * this.#leastAgeMs[id])',
    ...scopeLaw,
  },
  earlierHorizonIsForgotten: {
    file: `${folder}/iterativeDeepening.ts`,
    replace: 'this.#levelStateIds = new Set()',
    by: 'this.#levelStateIds = new Set(); this.#horizonMs = Infinity',
    trap: 'test/server/strategies/bugFinding/deviations/horizons.slow.test.ts',
    test: 'a scope keeps the horizon of the fault-free schedule',
  },
  calmIgnoresTimers: {
    file: `${folder}/faultFreeInterval.ts`,
    replace: ' && this.milliseconds >= times * this.#longestTimerMs',
    by: '',
    trap: 'test/server/strategies/bugFinding/deviations/horizons.slow.test.ts',
    test: 'a recovery of five minutes beside a poll is not suspected, and leaves a scope',
  },
  blockerMayMove: {
    file: `${folder}/backlogs.ts`,
    replace: '!activeLinks.has(this.#linkIdOf(head)) && ',
    by: '',
    trap: piles,
    test: 'a pile that shrinks',
  },
  blockerIsNotAskedAgain: {
    file: `${folder}/loopProver.ts`,
    replace: 'backlogs.blockers.length === 0 || (yield*',
    by: 'true || (yield*',
    trap: piles,
    test: 'a blocker that a rising counter lets in',
  },
  goalOverlooksBlockedPile: {
    file: `${folder}/loopProver.ts`,
    replace: 'return !areRead || ',
    by: 'return backlogs.blockers.length > 0 || !areRead || ',
    trap: piles,
    test: 'a pile that the goal counts',
  },
  eachTraitorCounts: {
    file: `${folder}/disturbances.ts`,
    replace: 'envelopes.all[envelope].sent,',
    by: 'envelopes.all[envelope],',
    trap,
    test: 'the same lie from two traitors is one deviation',
  },
  lateMessageNeverArrives: {
    file: `${folder}/disturbances.ts`,
    replace: 'if (isHeld(entry)) this',
    by: 'if (false) this',
    trap,
    test: 'a message that is overtaken is one deviation',
  },
  unfairLoopCounts: {
    file: `${folder}/loopProver.ts`,
    replace: 'labels.levelOf(label) === LabelLevel.weak && ',
    by: '',
    trap,
    test: 'a recovery phase does not overlook a strongly fair input',
  },
  constantsAreNotProbed: {
    file: `${folder}/counterRates.ts`,
    replace: '[0, ...all]',
    by: '[0]',
    trap,
    test: 'a recovery phase does not overlook a limit that only one round meets',
  },
  readPileIsIgnored: {
    file: `${folder}/loopProver.ts`,
    replace: 'readsMessages ||',
    by: '',
    trap,
    test: 'a recovery phase does not overlook a goal that reads the pile',
  },
  stuckRunHasNoCalm: {
    file: 'server/strategies/bugFinding/random/statelessWalker.ts',
    replace: 'yield* stuck.checkRecoveryFrom(withoutDelays(end), luck)',
    by: 'void 0',
    trap,
    test: 'runs find a loop in which messages pile up before a partition',
  },
}
