/** Faults in the facts of a proof, in its formula, and in its checker. */

/** @type {Record<string, import('../faults.mjs').Fault>} */
export const proofs = {
  conditionalInputsUnrecorded: {
    file: 'server/strategies/messageSets/proofs/tables/localSteps.ts',
    replace: 'for (const input of conditional) successors.expandInput(node, input, { successor })',
    by: '',
    trap: 'test/server/strategies/messageSets/proofs/proofTraps.test.ts',
    test: 'a table has the inputs with a condition',
  },
  budgetTooSmall: {
    file: 'server/strategies/messageSets/proofs/formula.ts',
    replace: 'uses > max ? []',
    by: 'uses >= max ? []',
    trap: 'test/server/strategies/messageSets/proofs/proofTraps.test.ts',
    test: 'one node may use up a budget',
  },
  classesIgnoreValues: {
    file: 'server/strategies/messageSets/proofs/goals/classes.ts',
    replace: 'this.#known.keys.has(key) && this.#numberOf(context[key])',
    by: 'this.#known.keys.has(key)',
    trap: 'test/server/strategies/messageSets/proofs/proofTraps.test.ts',
    test: 'classes differ by the keys',
  },
  checkerTrustsLemmas: {
    file: 'server/strategies/messageSets/proofs/checker.ts',
    replace: 'vertex === 0 || bits !== all',
    by: 'vertex !== 0 || bits !== all',
    trap: 'test/server/strategies/messageSets/proofs/forgedProofs.test.ts',
    test: 'a false lemma',
  },
  goalBelowMaxDown: {
    file: 'server/strategies/messageSets/proofs/goals/goalOf.ts',
    replace: 'if (maxDown && tuple.filter(({ state }) => isDown(state)).length > maxDown) return false',
    by: 'if (maxDown && tuple.filter(({ state }) => isDown(state)).length >= maxDown) return false',
    trap: 'test/server/strategies/messageSets/proofs/proofTraps.test.ts',
    test: 'exactly `maxDown` nodes are down',
  },
}
