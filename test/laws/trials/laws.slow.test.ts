/** The laws about models and their runs, on a few protocols. The law of doubts is too costly for `npm test`. */
import { testLaw } from './testLaw.js'

testLaw('moreBehaviour', 5, { compared: 1, refused: 1, skipped: 3 })
testLaw('runsAreRuns', 5, { compared: 4, skipped: 1 })
testLaw('counterexamples', 4, { compared: 4 })
testLaw('fairness', 4, { compared: 4 })
testLaw('declaredFaults', 3, { compared: 3 })
