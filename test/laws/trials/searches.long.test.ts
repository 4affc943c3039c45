/** The laws that compare two ways to search. */
import { testLaw } from './testLaw.js'

testLaw('neutralOptions', 60, { compared: 36, refused: 10, skipped: 7, timeLimited: 7 })
testLaw('remembered', 20, { compared: 5, refused: 10, skipped: 5 })
testLaw('messageSets', 30, { compared: 24, 'only proofs': 4, refused: 1, skipped: 1 })
testLaw('bounds', 20, { compared: 13, refused: 1, skipped: 6 })
testLaw('macroSteps', 40, { compared: 19, refused: 11, skipped: 10 })
