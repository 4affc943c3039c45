/** Faults in judging fair paths and deadlocks. */

/** @type {Record<string, import('../faults.mjs').Fault>} */
export const liveness = {
  weakIsStrong: {
    file: 'server/search/liveness/fairComponents.ts',
    replace: 'else if (this.#counts[label] === states) return undefined',
    by: 'else return undefined',
    trap: 'test/server/search/liveness/fairnessTraps.test.ts',
    test: 'only strong fairness takes a way out that comes and goes',
  },
  restIsNotDecomposed: {
    file: 'server/search/liveness/fairComponents.ts',
    replace: 'if (rest.length > 0) work.push(Int32Array.from(rest))',
    by: '',
    trap: 'test/server/search/liveness/fairnessTraps.test.ts',
    test: 'a loop may avoid the states that owe a strongly fair action',
  },
  resetTimerStaysOwed: {
    file: 'server/search/liveness/obligations.ts',
    replace: 'return later && later.forgotten === timer.forgotten ? []',
    by: 'return true ? []',
    trap: 'test/server/search/liveness/fairnessTraps.test.ts',
    test: 'a timer that is reset for ever need not fire',
  },
  livenessHoldsAfterCut: {
    file: 'server/checker/pathVerdict.ts',
    replace:
      "if (search.outside > 0) return { verdict: 'unknown', text: beyondBound(search), ...hintsBeyondBound(search) }",
    by: '',
    trap: 'test/server/search/liveness/fairnessTraps.test.ts',
    test: 'a goal is unknown if a bound cuts a run that owes it',
  },
  duplicateIsProgress: {
    file: 'server/semantics/nodeActions.ts',
    replace: 'if (!arrived) this.progress = true',
    by: 'this.progress = true',
    trap: 'test/server/search/liveness/deadlockTraps.test.ts',
    test: 'a duplicate is no progress',
  },
  crashIsAWayOut: {
    file: 'server/search/liveness/traps.ts',
    replace: 'isFault(kind) ||',
    by: '',
    trap: 'test/server/search/liveness/deadlockTraps.test.ts',
    test: 'a crash is no way out of a trap',
  },
  restOfOneStateIsDropped: {
    file: 'server/search/liveness/fairComponents.ts',
    replace: 'if (rest.length > 0) work.push(Int32Array.from(rest))',
    by: 'if (rest.length > 1) work.push(Int32Array.from(rest))',
    trap: 'test/server/search/liveness/fairnessTraps.test.ts',
    test: 'may rest in the one state of a loop',
  },
  duplicateIsAWayOut: {
    file: 'server/search/liveness/traps.ts',
    replace: 'const isDuplicate = kind === ActionKind.deliver && envelopes.all[a].arrived',
    by: 'const isDuplicate = kind === ActionKind.duplicate && envelopes.all[a].arrived',
    trap: 'test/server/search/liveness/deadlockTraps.test.ts',
    test: 'a duplicate is no way out of a trap',
  },
}
