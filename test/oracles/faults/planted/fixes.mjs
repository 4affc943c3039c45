/** Faults that would claim evidence for a fix that a check does not have. */

const trap = 'test/server/engine/checker/fixes.slow.test.ts'

/** @type {Record<string, import('../faults.mjs').Fault>} */
export const fixes = {
  everyRungIncludesBug: {
    file: 'server/engine/search/growth/valueBounds.ts',
    replace: 'largest.get(site)! <= this.#limitOf(site, rises)',
    by: 'true',
    trap,
    test: 'a bound below the old bug says so',
  },
  oldRunIsDropped: {
    file: 'server/engine/checker/attempts/earlierBugs.ts',
    replace: 'if (isViolation || isOfPaths)',
    by: 'if (isOfPaths)',
    trap,
    test: 'a counterexample that no search would find again',
  },
}
