/** The laws that compare two ways to search. */
import { testLaw } from './testLaw.js'

testLaw('neutralOptions', 100, {})
testLaw('remembered', 10, {})
testLaw('messageSets', 50, {})
