/** The law that compares a model with a wider one. */
import { testLaw } from './testLaw.js'

testLaw('moreBehaviour', 125, { compared: 75, refused: 8, skipped: 42 })
