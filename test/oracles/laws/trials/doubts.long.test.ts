/** The law of doubts, which makes a hundred checks of each protocol. */
import { testLaw } from './testLaw.js'

testLaw('doubts', { compared: 10 })
