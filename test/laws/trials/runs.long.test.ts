/** The laws about the runs of a model. */
import { testLaw } from './testLaw.js'

testLaw('runsAreRuns', 30, { compared: 24, refused: 1, skipped: 5 })
testLaw('counterexamples', 45, { compared: 28, refused: 8, skipped: 9 })
testLaw('fairness', 40, { compared: 24, refused: 6, skipped: 10 })
testLaw('declaredFaults', 20, { compared: 14, refused: 1, skipped: 5 })
