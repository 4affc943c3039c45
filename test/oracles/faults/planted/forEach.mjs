/** Faults in `forEach`, and in inputs that are fair by themselves. */
const trap = 'test/server/engine/search/liveness/forEachTraps.test.ts'

/** @type {Record<string, import('../faults.mjs').Fault>} */
export const forEach = {
  onlyFirstInstance: {
    file: 'server/engine/search/liveness/liveness.ts',
    replace: 'return instancesOf(property).map((each, instance) => {',
    by: 'return instancesOf(property).slice(0, 1).map((each, instance) => {',
    trap,
    test: 'each instance is judged by itself, although no state satisfies both',
  },
  oneInstanceSuffices: {
    file: 'protocols/model/forEach.ts',
    replace: '!all.map((each) => truthOf(each(...given))).includes(false)',
    by: 'all.map((each) => truthOf(each(...given))).includes(true)',
    trap,
    test: 'a safety property is demanded of every instance',
  },
  lastDebtCounts: {
    file: 'server/engine/search/liveness/liveness.ts',
    replace: 'isOutside: isOutside || truncated.isOutside',
    by: 'isOutside: truncated.isOutside',
    trap,
    test: 'a bound that cuts one instance in debt leaves the whole unknown',
  },
  weakInputIsStrong: {
    file: 'server/engine/search/liveness/fairLabels.ts',
    replace: 'this.inputLevels[b])]',
    by: "this.inputLevels[b] === 'none' ? 'none' : 'strong')]",
    trap,
    test: 'an input that is weakly fair by itself, and comes and goes',
  },
  typeDecidesPayload: {
    file: 'server/engine/search/liveness/fairLabels.ts',
    replace: 'this.inputLevels[b])]',
    by: "this.declaredFor('inputs', type))]",
    trap,
    test: 'another payload does not stand in for an input that is fair by itself',
  },
}
