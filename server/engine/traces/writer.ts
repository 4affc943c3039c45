/** Turns a finding into a trace with an explanation. A check loads this on demand, through `index.ts`. */

export { partsAlong } from './explain/explanation.js'
export { directlyBefore } from './explain/happensBefore.js'
export { attachRun, failureIn, runTo } from './failure.js'
export { judgedHistory, type TraceObservation } from './judgedHistory.js'
export { Pictures } from './pictures.js'
export { withDeadlineReason } from './reason/reason.js'
export { untriedFairnessIn } from './reason/untriedFairness.js'
export {
  bareTraceOf,
  explained,
  lassoTraceOf,
  plainTraceOf,
  Replay,
  traceOf,
  traceOfRun,
  trapTraceOf,
  withHistory,
} from './replay.js'
export { examine } from './rules/examiner.js'
export { erasedKeyOf } from './rules/namedRule.js'
export { refusingIn, shownCondition, withStepConditions } from './rules/stepRules.js'
export { type ShownAction, shownAction, shownInput, shownPartition, shownTimer, withCause } from './shownActions.js'
export { withSlice } from './slice/withSlice.js'
export { timedStall } from './stall/stall.js'
export { clocksIn, initialText, startText } from './stateTexts.js'
