/** Faults in judging with probability 1. */

const trap = 'test/server/engine/search/liveness/chanceTraps.test.ts'

/** @type {Record<string, import('../faults.mjs').Fault>} */
export const chance = {
  choiceIsChance: {
    file: 'server/engine/search/liveness/stateRandomChoices.ts',
    replace: 'isChance: choices[depth].isChance === true',
    by: 'isChance: true',
    trap,
    test: 'a choice after a coin knows it',
  },
  delayIsDrawnAgain: {
    file: 'server/engine/search/liveness/endComponents.ts',
    replace: 'if (carried[timer] < 0) continue',
    by: 'continue',
    trap,
    test: 'a draw is not repeated within a tick',
  },
  driftIsChance: {
    file: 'server/engine/search/liveness/stateRandomChoices.ts',
    replace: 'if (!hasRandomDelays(model, node)) return []',
    by: '',
    trap,
    test: 'drift is not chance',
  },
  delaysAreWholeTicks: {
    file: 'server/engine/search/liveness/stateRandomChoices.ts',
    replace: 'return (this.#model.clock?.tick ?? 1) > 1',
    by: 'return false',
    trap,
    test: 'a delay between two ticks is luck, too',
  },
  firingNeedsNoDelay: {
    file: 'server/engine/search/liveness/betweenTicks.ts',
    replace: '(due || notDue ? disabledEdge : enabledEdge)',
    by: 'enabledEdge',
    trap,
    test: 'a delay between two ticks is luck, too',
  },
  componentsAreRefinedOnce: {
    file: 'server/engine/search/liveness/endComponents.ts',
    replace: 'isStable = positions.refine(finer)',
    by: 'isStable = positions.refine(finer) || true',
    trap,
    test: 'luck is needed three times in a row',
  },
}
