/** The law that compares a model with a wider one. */
import { testLaw } from './testLaw.js'

testLaw('moreBehaviour', { compared: 81 })
