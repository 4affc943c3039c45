/** The laws about the runs of a model. */
import { testLaw } from './testLaw.js'

testLaw('runsAreRuns', { compared: 42 })
testLaw('counterexamples', { compared: 57 })
testLaw('fairness', { compared: 40 })
testLaw('declaredFaults', { compared: 29 })
testLaw('randomRuns', { compared: 200 })
