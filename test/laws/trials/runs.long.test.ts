/** The laws about the runs of a model. */
import { testLaw } from './testLaw.js'

testLaw('runsAreRuns', 60, { compared: 45, refused: 3, skipped: 12 })
testLaw('counterexamples', 90, { compared: 53, refused: 16, skipped: 21 })
testLaw('fairness', 75, { compared: 47, refused: 9, skipped: 19 })
testLaw('declaredFaults', 40, { compared: 27, refused: 2, skipped: 11 })
