/** The laws about runs, on a few protocols. */
import { testLawsOf } from './shortTrials.js'

testLawsOf('runs')
