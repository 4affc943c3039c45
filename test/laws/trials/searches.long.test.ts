/** The laws that compare two ways to search. */
import { testLaw } from './testLaw.js'

testLaw('neutralOptions', 100, { compared: 49, refused: 21, skipped: 13, timeLimited: 17 })
testLaw('remembered', 10, { compared: 7, refused: 3 })
testLaw('messageSets', 50, { compared: 36, refused: 3, skipped: 11 })
