/** Faults in the steps of nodes that own their contexts, and in the live view of a run. */

const trap = 'test/server/tools/simulator/ownedContexts.slow.test.ts'
const ofJournal = 'test/server/engine/confinement/values/journal.test.ts'
const ofTracking = 'test/server/tools/simulator/trackedContexts.slow.test.ts'

/** @type {Record<string, import('../faults.mjs').Fault>} */
export const ownedContexts = {
  internedWithoutAliases: {
    file: 'server/engine/semantics/locals/ownedNode.ts',
    replace: 'withAliasing(nodes[this.#node].stepper.inPlace!, data)',
    by: 'data.snapshot',
    trap,
    test: 'owning its context changes no run with aliases, choices and timers without ids',
  },
  pastForgetsOrder: {
    file: 'server/engine/confinement/values/journal/past.ts',
    replace: 'deleted.set(key, rank)',
    by: 'deleted.clear()',
    trap: ofJournal,
    test: 'each earlier moment can be read, compared and restored',
  },
  holderMissesWrite: {
    file: 'server/engine/confinement/values/journal/journal.ts',
    replace: 'this.#touch(holder)',
    by: '',
    trap: ofJournal,
    test: 'the past shares all that has not changed, and refuses writes',
  },
  liveStepIsTrusted: {
    file: 'server/tools/simulator/judging/liveState.ts',
    replace: 'isComparisonDue(trust) || !exact',
    by: 'exact === undefined',
    trap: ofTracking,
    test: 'a step property that compares equal objects by identity sees them as in a check',
  },
  writesInPlaceGoUnnoticed: {
    file: 'server/tools/simulator/judging/liveState.ts',
    replace: ' || is.isLive',
    by: '',
    trap,
    test: 'owning its context changes no run with an invariant',
  },
  liveValueIsTrusted: {
    file: 'server/tools/simulator/judging/liveState.ts',
    replace: 'if (!isDue && !isEarlyChange) {',
    by: '{',
    trap,
    test: 'equal objects are one object for a property, although a node has its own copy',
  },
}
