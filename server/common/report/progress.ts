/** Progress of a running cell. */

import type { CheckTable } from './checkTable.js'
import type { CheckProgress } from './report.js'
import type { SimulationProgress } from './simulation/simulation.js'

/** Progress of `conforms` while it follows a log that grows. */
export interface LogProgress {
  readonly protocol: string
  /** Name of the log's file. */
  readonly file: string
  /** Number of entries so far. */
  readonly entries: number
  /** Place of the latest entry, such as `line 7`. `undefined` if there is none. */
  readonly place?: string
}

/** Progress of a check of several protocols. It is sent only when the table changes, so none may be dropped. */
export interface TableProgress {
  /** The first row that has not ended. */
  readonly protocol: string
  readonly table: CheckTable
}

export type Progress = CheckProgress | SimulationProgress | LogProgress | TableProgress

/** Output of a cell while it simulates. Later progress reaches the viewer as messages with the same `cell`. */
export interface LiveOutput {
  readonly type: 'live'
  readonly version: 1
  /** URI of the cell. */
  readonly cell: string
  readonly progress: SimulationProgress
}

/** Output of a cell whose check runs on. A new `status` and `report` reach the viewer as a message. */
export interface EarlyOutput {
  readonly type: 'early'
  readonly version: 1
  /** URI of the cell. */
  readonly cell: string
  readonly protocol: string
  readonly verdicts: NonNullable<CheckProgress['verdicts']>
  readonly suspicions?: CheckProgress['suspicions']
  /** On the other properties. */
  readonly report?: CheckProgress['report']
  /** Says when the check will end. */
  readonly status: string
  /** Set if it has ended without a report. */
  readonly hasEnded?: true
}

/** All verdicts that a running check can show. */
export const verdictsIn = ({ verdicts, provisional }: CheckProgress): EarlyOutput['verdicts'] => ({
  ...verdicts,
  ...provisional,
})

export const hasVerdicts = (progress: Progress): progress is CheckProgress =>
  'verdicts' in progress || 'provisional' in progress

export const isSimulating = (progress: Progress): progress is SimulationProgress => 'eventsPerSecond' in progress

export const isFollowing = (progress: Progress): progress is LogProgress => 'entries' in progress
