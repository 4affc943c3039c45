/** The laws with connections (seed 6), and with endless crashes as well (seed 2). */
import { testLaw } from './testLaw.js'

testLaw('runsAreRuns', { compared: 27 }, 6)
testLaw('counterexamples', { compared: 23 }, 2)
testLaw('moreBehaviour', { compared: 14 }, 2)
