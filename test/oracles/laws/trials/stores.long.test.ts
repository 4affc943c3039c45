/** The laws, on protocols with ready-made stores. */
import { seedOfStores } from '../laws.js'
import { testLaw } from './testLaw.js'

testLaw('moreBehaviour', { compared: 5 }, seedOfStores)
testLaw('neutralOptions', { compared: 1, timeLimited: 4 }, seedOfStores)
testLaw('runsAreRuns', { compared: 4 }, seedOfStores)
testLaw('counterexamples', { compared: 7 }, seedOfStores)
testLaw('runsAreRuns', { compared: 4 }, seedOfStores + 30)
