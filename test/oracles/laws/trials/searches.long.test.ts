/** The laws that compare two ways to search. */
import { strategies } from '../../../../server/strategies/index.js'
import { testLaw } from './testLaw.js'

testLaw('neutralOptions', { compared: 51, timeLimited: 17 })
testLaw('remembered', { compared: 12 })
testLaw('messageSets', { compared: 35, 'only proofs': 9 })
testLaw('retries', { compared: 100, 'every feature and retrying': 20 })
testLaw('lostMessages', { compared: 100, 'no more states': 15 })
testLaw('bounds', { compared: 25 })
testLaw('macroSteps', { compared: 60, 'liveness in fewer states': 8 })
testLaw('scheduler', {
  compared: 150,
  macroSteps: 10,
  'message sets': 20,
  runs: 10,
  growing: 8,
  'both searches for bugs': 1,
})
testLaw('eachStrategy', { compared: 100, ...Object.fromEntries(strategies.map(({ name }) => [name, 3])) })
