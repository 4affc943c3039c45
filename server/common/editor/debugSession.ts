/** Messages between the editor and a debug session of a trace, in addition to the Debug Adapter Protocol. */

import type { Trace } from '../report/trace/trace.js'

/** The type of debug configurations for traces. */
export const debugType = 'protocol-notebook'

/** Custom requests of a session. */
export const debugRequests = {
  /** Returns the actions that are possible after the current step: `{ possible: Possibility[], step: number }`. */
  possible: 'possible',
  /** Takes one of the actions that the `possible` request returned: `{ action: number, text: string }`. */
  choose: 'choose',
  /** Returns all runs of the session: {@link DebugRuns}. */
  runs: 'runs',
  /** Goes to a step of a run: `{ run: number, step: number }`. */
  goTo: 'goTo',
} as const

/** Custom event: the session has moved to another step. Its body is a {@link DebugMoved}. */
export const movedEvent = 'moved'

export interface DebugMoved {
  readonly protocol: string
  readonly property: string
  /** Index of the run. 0 is the trace itself. */
  readonly run: number
  readonly step: number
  /** Current step of the trace itself. In a branch: the last step that the branch shares with the trace. */
  readonly drawn: number
  /** The current run if it is a branch. */
  readonly branch?: { readonly title: string; readonly trace: Trace }
}

export interface DebugRuns {
  /** The trace itself, followed by its branches. */
  readonly runs: readonly DebugRun[]
  /** Current run and step of the session. */
  readonly run: number
  readonly step: number
}

export interface DebugRun {
  readonly title: string
  /** Name of the state before the first step. */
  readonly start: string
  /** Number of earlier steps that `steps` omits, if the trace shows only part of a run. */
  readonly before: number
  /** Run from which this run branches off, and the last step that they share. `undefined` for the trace itself. */
  readonly fork?: { readonly run: number; readonly step: number }
  readonly steps: readonly {
    readonly text: string
    /** Node that acts. `undefined` for actions of the network and for passing time. */
    readonly node?: string
    /** True if the property of the trace becomes false in this step. */
    readonly violation: boolean
  }[]
}
