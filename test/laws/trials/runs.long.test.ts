/** The laws about the runs of a model. */
import { testLaw } from './testLaw.js'

testLaw('runsAreRuns', 60, { compared: 43, refused: 1, skipped: 16 })
testLaw('counterexamples', 90, { compared: 61, refused: 10, skipped: 19 })
testLaw('fairness', 75, { compared: 48, refused: 5, skipped: 22 })
testLaw('declaredFaults', 40, { compared: 19, refused: 6, skipped: 15 })
