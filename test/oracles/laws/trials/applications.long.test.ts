/** The laws, on machines that use an outside actor and a counter of ids. */
import { seedOfApplications } from '../laws.js'
import { testLaw } from './testLaw.js'

// The first such seed takes too long for this law.
testLaw('moreBehaviour', { compared: 4 }, seedOfApplications + 10)
testLaw('neutralOptions', { compared: 2 }, seedOfApplications)
testLaw('runsAreRuns', { compared: 3 }, seedOfApplications)
testLaw('counterexamples', { compared: 3 }, seedOfApplications)
