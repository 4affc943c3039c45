/** The laws with connections (seed 6), and with endless crashes as well (seed 2). */
import { testLaw } from './testLaw.js'

testLaw('runsAreRuns', 25, { compared: 11, refused: 2, skipped: 12 }, 6)
testLaw('counterexamples', 15, { compared: 12, refused: 1, skipped: 2 }, 2)
testLaw('moreBehaviour', 15, { compared: 10, refused: 2, skipped: 3 }, 2)
