/** The law about the choice of searches. */
import { testLaw } from './testLaw.js'

testLaw('lessBehaviour', { compared: 40 }, 5)
