/** The laws about the ways to search, on a few protocols. */
import { testLaw } from './testLaw.js'

testLaw('neutralOptions', 6, { compared: 4, skipped: 1, timeLimited: 1 })
testLaw('remembered', 2, { compared: 1, refused: 1 })
testLaw('messageSets', 8, { compared: 5, refused: 3 })
testLaw('bounds', 2, { compared: 2 })
