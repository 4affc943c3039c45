/** One small trial of every law. */
import { after } from 'node:test'
import { maxTries } from '../../../../server/strategies/rising/shiftInvariance.js'
import { usualTries } from '../laws.js'
import { testSamples } from './shortTrials.js'

after(() => Object.assign(maxTries, usualTries))

testSamples()
