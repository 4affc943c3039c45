/** Periods of a simulated run, in milliseconds of virtual time. */

/** A period. */
export interface Span {
  readonly from: number
  readonly to: number
}

/** The period of a fault, drawn as a band behind a time series. `from` equals `to` if the fault has no duration. */
export interface FaultBand extends Span {
  /** Kind of the fault: `crash`, `leave`, `cut`, `poison`, `slow`, `clockJump` or `lie`. In plots also `violation`. */
  readonly fault: string
  /** Description: "server1 is down", "server1 ↛ server2". */
  readonly text: string
  readonly nodes: readonly string[]
  /** For a `cut`: the one node that it isolates, or else all of `nodes`. */
  readonly cutOff?: readonly string[]
}

/** A period that a node spent in one state, drawn in the lane of the node. */
export interface StateSpan extends Span {
  readonly node: string
  /** State value in one line: "leader", "up.leader"; "down" for a node that is down. */
  readonly state: string
}

/** Is this the state of a node that runs? */
export const isUp = (state: string): boolean => state !== 'down' && state !== 'absent'
