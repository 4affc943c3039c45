/** `replay`: are some given steps a run of the protocol? */

export { violatedConsistency } from './consistency.js'
export { type LoggedFact, type LogNames, type LogReading, UntranslatedEntry } from './logSteps.js'
export type { ReplayOptions } from './replayRun.js'
export { replay } from './replayRun.js'
export { partOf, type RunEntry, traceOf, traceSteps } from './runTrace.js'
export { widened } from './widened.js'
