/** Source locations at which the trace debugger can stop. Plain JSON. */
import type { SourceRange } from '../report/places.js'

/**
 * A part of the source at which the debugger can stop: when a transition is taken, when a state is entered, when a
 * declared fault or setting causes an action of the environment, or when a property becomes false.
 */
export interface BreakpointPlace extends SourceRange {
  readonly kind: 'transition' | 'await' | 'state' | 'fault' | 'setting' | 'property'
  /** Name of the transition ("follower on requestVote"), the fault, the setting or the property; path of the state. */
  readonly name: string
  /** Roles whose machine has the state. Only for states. */
  readonly roles?: readonly string[]
}

/** The protocol whose possible breakpoint locations are requested. */
export interface ProtocolInCell {
  readonly notebook: string
  /** URI of the document of the cell that checks the protocol. */
  readonly cell: string
  /** Name of the protocol, as in the report. */
  readonly protocol: string
  readonly property: string
}
