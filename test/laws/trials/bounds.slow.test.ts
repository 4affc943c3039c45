/** The laws about bounds, and about the search without one on messages, on a few protocols. */
import { testLaw } from './testLaw.js'

testLaw('messageSets', 8, { compared: 3, 'only proofs': 3, refused: 1, skipped: 1 })
testLaw('bounds', 2, { compared: 2 })
