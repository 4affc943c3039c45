/** The laws, on machines that use browser storage. */
import { seedOfBrowsers } from '../laws.js'
import { testLaw } from './testLaw.js'

testLaw('moreBehaviour', { compared: 7 }, seedOfBrowsers)
testLaw('neutralOptions', { compared: 3, timeLimited: 2 }, seedOfBrowsers)
testLaw('runsAreRuns', { compared: 3 }, seedOfBrowsers)
testLaw('counterexamples', { compared: 5 }, seedOfBrowsers)
