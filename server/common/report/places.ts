/** Source locations that traces and reports refer to. Plain JSON. */
import type { Trace } from './trace/trace.js'

/** A part of a cell or a file, like LSP's `Location`. Lines and columns count from 0, columns in UTF-16 units. */
export interface SourceRange {
  /** URI of the cell's document, or of the file. */
  readonly uri: string
  readonly range: { readonly start: SourceOffset; readonly end: SourceOffset }
}

export interface SourceOffset {
  readonly line: number
  readonly character: number
}

/**
 * Kind of the source at the place: a transition that was taken, a handler's `await`, a state that ignored an event, or
 * the fault or setting that allows an action of the environment.
 * If the exact part is not known: the machine, the role or the protocol.
 */
export type PlaceKind = 'transition' | 'await' | 'state' | 'fault' | 'setting' | 'machine' | 'role' | 'protocol'

export interface StepPlace extends SourceRange {
  readonly kind: PlaceKind
  /** Description of the transition as in the trace: "follower on requestVote → candidate". Of an `await`: its call. */
  readonly words?: string
  /** Event and target of a transition: "timeout → candidate". Its source line shows the rest. */
  readonly label?: string
}

/** A trace, and the cell that shows it. */
export interface TraceInCell {
  readonly notebook: string
  /** URI of the document of the cell whose output contains the trace. */
  readonly cell: string
  /** Name of the protocol, as in the report. */
  readonly protocol: string
  readonly trace: Trace
}

/** The current source locations of a trace's property and steps. */
export interface TracePlaces {
  /** Source range of the property's name in its declaration. */
  readonly property?: SourceRange
  /** For each step, its source locations in execution order: usually one transition. Empty if the source is unknown. */
  readonly steps: readonly (readonly StepPlace[])[]
}

/** How often the last check exercised a transition or a machine, with its source range. */
export interface CountPlace extends SourceRange {
  /**
   * For a transition, `count` is the number of different steps that took it. For a machine, it is the number of
   * different local states of its nodes.
   */
  readonly kind: 'transition' | 'machine'
  readonly count: number
  /** Trigger of the transition, or role of the machine. */
  readonly words: string
  /** One sentence for each role with this machine: the count, and the check that it is from. */
  readonly text: string
}
