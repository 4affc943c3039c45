/** The laws of verdicts on a few protocols. That of doubts is too costly for `npm test`. */
import { testLaw } from './testLaw.js'

testLaw('moreBehaviour', 4, { compared: 3, skipped: 1 })
testLaw('neutralOptions', 6, { compared: 3, refused: 1, timeLimited: 2 })
testLaw('runsAreRuns', 10, { compared: 7, skipped: 3 })
testLaw('counterexamples', 8, { compared: 6, skipped: 2 })
testLaw('fairness', 4, { compared: 3, skipped: 1 })
testLaw('declaredFaults', 3, { compared: 3 })
testLaw('remembered', 1, { compared: 1 })
testLaw('messageSets', 8, { compared: 5, refused: 1, skipped: 2 })
