/** The laws on `noDeadEnd` and `noUnreachableState`. */
import { seedOfDeadEnds } from '../laws.js'
import { testLaw } from './testLaw.js'

testLaw('neutralOptions', { compared: 9, timeLimited: 2 }, seedOfDeadEnds)
testLaw('moreBehaviour', { compared: 12 }, seedOfDeadEnds)
testLaw('counterexamples', { compared: 10 }, seedOfDeadEnds)
testLaw('runsAreRuns', { compared: 5 }, seedOfDeadEnds)
testLaw('bounds', { compared: 3 }, seedOfDeadEnds)
