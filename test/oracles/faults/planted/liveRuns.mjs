/** Faults in a run that a reader steers, which would show a past or a violation that the model does not have. */

const file = 'server/tools/simulator/live/liveRun.ts'
const trap = 'test/server/tools/simulator/live/interventions.test.ts'
const law = { trap: 'test/oracles/laws/simulations/steered.slow.test.ts', test: 'a steered run' }

/** @type {Record<string, import('../faults.mjs').Fault>} */
export const liveRuns = {
  pastShowsThePresent: { file, replace: ' && this.#run.now <= toMicros(at)', by: '', ...law },
  keptCellHasNoInterventions: {
    file,
    replace: 'interventions.filter((each) => each.at <= until)',
    by: '[]',
    ...law,
  },
  futureSurvivesIntervention: {
    file,
    replace: 'all.filter((each) => toMicros(each.at) <= toMicros(at))',
    by: 'all',
    trap,
    test: 'an intervention in the past',
  },
  excessIsNotNamed: {
    file: 'server/tools/simulator/live/excesses.ts',
    replace: 'count > max)',
    by: 'count > max + 1)',
    trap,
    test: 'what the model does not declare',
  },
}
