/** The laws about models, on a few protocols. The law of doubts is too costly for `npm test`. */
import { testLaw } from './testLaw.js'

testLaw('moreBehaviour', 5, { compared: 1, refused: 1, skipped: 3 })
testLaw('declaredFaults', 3, { compared: 3 })
