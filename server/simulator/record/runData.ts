import type { Trace } from '../../wire/trace/trace.js'
import type { RunCoverage } from '../campaign/runCoverage.js'
import type { Happening } from './eventLog.js'

/** Optional data that a run collects besides its log. */
export interface RunData {
  readonly recorded?: Happening[]
  readonly coverage?: RunCoverage
  /** What the nodes have to choose at their start, if the run follows a trace. */
  readonly chosenAtStart?: Trace['initial']['chosen']
  /**
   * Amount of data that is measured. `in full`: everything, with time series and scenes. `in short`, for one of many
   * runs: one number for each quantity, histograms, and the latest events for progress reports. `undefined`: nothing.
   */
  readonly detail?: 'in full' | 'in short'
}
