/** The laws, on protocols with ready-made stores. */
import { seedOfStores } from '../laws.js'
import { testLaw } from './testLaw.js'

testLaw('moreBehaviour', 8, { compared: 5, skipped: 3 }, seedOfStores)
testLaw('neutralOptions', 10, { compared: 1, skipped: 5, timeLimited: 4 }, seedOfStores)
testLaw('runsAreRuns', 8, { compared: 3, skipped: 5 }, seedOfStores)
testLaw('counterexamples', 8, { compared: 7, skipped: 1 }, seedOfStores)
testLaw('runsAreRuns', 8, { compared: 3, refused: 1, skipped: 4 }, seedOfStores + 30)
