/** The law of idle time: a jump changes nothing but the number of states. */
import { testLaw } from './testLaw.js'

testLaw('idleTime', { compared: 25 }, 5)
