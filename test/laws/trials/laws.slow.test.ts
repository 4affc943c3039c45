/** The laws about models and their runs, on a few protocols. The law of doubts is too costly for `npm test`. */
import { testLaw } from './testLaw.js'

testLaw('moreBehaviour', 4, { compared: 2, refused: 1, skipped: 1 })
testLaw('runsAreRuns', 10, { compared: 9, skipped: 1 })
testLaw('counterexamples', 8, { compared: 5, refused: 1, skipped: 2 })
testLaw('fairness', 4, { compared: 3, skipped: 1 })
testLaw('declaredFaults', 3, { compared: 2, skipped: 1 })
