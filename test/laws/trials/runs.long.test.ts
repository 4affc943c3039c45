/** The laws about the runs of a model. */
import { testLaw } from './testLaw.js'

testLaw('runsAreRuns', 60, {})
testLaw('counterexamples', 90, {})
testLaw('fairness', 75, {})
testLaw('declaredFaults', 40, {})
