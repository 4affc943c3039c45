/** The laws, on machines that change their contexts in place without an error. */
import { seedOfWrites } from '../laws.js'
import { testLaw } from './testLaw.js'

testLaw('runsAreRuns', 12, { compared: 7, refused: 3, skipped: 2 }, seedOfWrites)
testLaw('counterexamples', 6, { compared: 5, refused: 1 }, seedOfWrites)
