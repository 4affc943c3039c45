/** Preconditions and options that all bug-finding searches share. */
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

/** Whether `growing.apart` is set. Counters are then stored as offsets, which shifts states between steps of a run. */
export const shiftsStates = ({ growing }: Protocol): boolean => growing?.apart !== undefined

/** Whether the limit on states is so low that the user evidently wants an immediate answer. */
export const hasTinyStateLimit = ({ options, thresholds }: Attempt): boolean =>
  options.order !== 'hunt' && options.states !== undefined && options.states <= thresholds.few
