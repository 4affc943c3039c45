/** The laws about the ways to search, on a few protocols. */
import { testLaw } from './testLaw.js'

testLaw('neutralOptions', 3, { compared: 3 })
testLaw('remembered', 4, { compared: 1, refused: 2, skipped: 1 })
testLaw('bounds', 2, { compared: 2 })
