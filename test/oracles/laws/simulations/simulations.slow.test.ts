/** The laws of simulations. Their seeds come from `seedOr(...)`, so the fuzzer runs this file with others. */
import { scaledTest } from '../../../effort.js'
import { testLaws } from './laws.js'
import { tryLaw } from './trial.js'

testLaws(scaledTest, tryLaw)
