/** `replay` and `conforms`: is a written run, or the log of a system, a run of the protocol? */

export { violatedConsistency } from './consistency.js'
export type { GrowingLog, LogNews } from './growing/followLog.js'
export { type LoggedFact, type LogNames, type LogReading, UntranslatedEntry } from './log/logSteps.js'
export type { LogOptions, ReplayOptions } from './options.js'
export { conforms, replay } from './replayRun.js'
export { partOf, traceOf, traceSteps } from './runTrace.js'
