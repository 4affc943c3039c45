/** The laws, on machines that change their contexts in place without an error. */
import { seedOfWrites } from '../laws.js'
import { testLaw } from './testLaw.js'

testLaw('runsAreRuns', { compared: 7 }, seedOfWrites)
testLaw('counterexamples', { compared: 5 }, seedOfWrites)
testLaw('neutralOptions', { compared: 10 }, seedOfWrites)
testLaw('scheduler', { compared: 10 }, seedOfWrites)
