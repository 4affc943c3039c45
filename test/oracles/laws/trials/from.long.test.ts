/** The law of the option `from`. */
import { testLaw } from './testLaw.js'

testLaw('from', { compared: 9 }, 4)
