/** The laws about runs, on a few protocols. */
import { testLaw } from './testLaw.js'

testLaw('runsAreRuns', 5, { compared: 4, skipped: 1 })
testLaw('counterexamples', 4, { compared: 4 })
testLaw('fairness', 4, { compared: 4 })
