/** When the searches for bugs apply. */
import type { Protocol } from '../../../protocols/model/index.js'
import type { Attempt } from '../../engine/checker/attempts/attempt.js'
import { mayRunAtRandom } from '../../engine/search/index.js'

/** The options of a check that also apply to its searches for bugs. */
export const inheritedOptions = [
  'depth',
  'inFlight',
  'signal',
  'expect',
  'seed',
  'milestones',
  'untilViolation',
] as const

export const areRunsRuledOut = ({ options, turns }: Attempt): boolean => turns !== undefined || !mayRunAtRandom(options)

/** Only relative counters keep to `apart`, and they would shift the states between the steps of a run or a plan. */
export const shiftsStates = ({ growing }: Protocol): boolean => growing?.apart !== undefined

/** A very low limit on states asks for a check that ends at once. */
export const asksForBrevity = ({ options, thresholds }: Attempt): boolean =>
  options.order !== 'hunt' && options.states !== undefined && options.states <= thresholds.few
