/** The laws, on protocols of `fromAsync` and `service`. */
import { seedOfHandlers } from '../laws.js'
import { testLaw } from './testLaw.js'

testLaw('moreBehaviour', { compared: 6 }, seedOfHandlers)
testLaw('neutralOptions', { compared: 4, timeLimited: 5 }, seedOfHandlers)
testLaw('runsAreRuns', { compared: 7 }, seedOfHandlers)
testLaw('counterexamples', { compared: 11 }, seedOfHandlers)
testLaw('fairness', { compared: 2 }, seedOfHandlers)
testLaw('declaredFaults', { compared: 4 }, seedOfHandlers)
testLaw('remembered', { compared: 5 }, seedOfHandlers)
testLaw('messageSets', { compared: 3 }, seedOfHandlers)
testLaw('doubts', { compared: 2 }, seedOfHandlers)
testLaw('bounds', { compared: 2 }, seedOfHandlers)
