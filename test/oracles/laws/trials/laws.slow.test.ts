/** The laws about models, on a few protocols. */
import { testLawsOf } from './shortTrials.js'

testLawsOf('laws')
