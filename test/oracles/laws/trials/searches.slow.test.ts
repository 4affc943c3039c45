/** The laws about the ways to search, on a few protocols. */
import { testLawsOf } from './shortTrials.js'

testLawsOf('searches')
