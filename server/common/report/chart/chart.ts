/** Layout of a drawn machine: its states and transitions. Plain JSON; lengths are in CSS pixels. */

import type { StateOutline, TransitionOutline } from '../outline.js'
import type { CheckReport } from '../report.js'
import type { NodeId } from '../trace/trace.js'

/** A machine to draw, and the available width. */
export interface ChartRequest {
  /** Name of the machine: its role, or its variable. */
  readonly name: string
  readonly machine: StateOutline
  /** Available width in pixels. A chart that does not fit becomes wider, so that its text stays readable. */
  readonly room: number
  /** Notes for transitions, by key, and for states, by path. */
  readonly notes?: { readonly [keyOrPath: string]: string }
}

/**
 * Reference to a machine of a notebook: by its key in the index of machines, by the role that it plays in a
 * protocol, or as the value of a cell.
 */
export type MachineRef = { readonly machine: string } | MachineOfRole | MachineValue

/** What a running cell knows about a machine. */
export interface MachineValue {
  /** Name of its variable, if it has one. */
  readonly name: string
  /** Paths of its states. */
  readonly states: readonly string[]
  /** URI of the cell that shows it. */
  readonly cell?: string | undefined
}

export interface MachineOfRole {
  /** Name of the protocol. */
  readonly protocol: string
  readonly role: string
}

/** The machine at a source position, with the data needed to draw it. */
export interface StatechartAt {
  readonly type: 'machine'
  readonly version: 1
  /** URI of the notebook. */
  readonly notebook: string
  /** Key of the machine in the index of machines. */
  readonly machine: string
  readonly name: string
  readonly outline: StateOutline
  /** Parts of the source that could not be followed, and why. The outline may lack them. */
  readonly unfollowed: readonly string[]
  /** Roles that the machine plays. */
  readonly roles: readonly MachineOfRole[]
  /** Paths of the states and keys of the transitions at the requested source position. */
  readonly marked: readonly string[]
  /** State of a node with this machine in the selected trace. */
  readonly moment?: MachineMoment
  /** Coverage from the last check that included the current version of the machine. */
  readonly checked?: CheckedMachine
}

/** Position of a node in its machine after a step of a trace. */
export interface MachineMoment {
  /** The step in words: "Step 3 of 27: server1 receives vote(term 1) from server2". */
  readonly text: string
  readonly node: NodeId
  /** Node that acts in the step, or that acted last. */
  readonly acting?: NodeId
  /** Node that the reader chose. `undefined`: the chart follows the acting node. */
  readonly chosen?: NodeId
  /** Nodes of the trace that the reader can choose. */
  readonly nodes: readonly NodeId[]
  readonly up: boolean
  /** Paths of the active states. */
  readonly active: readonly string[]
  /** Keys of the transitions that the node took in the step. */
  readonly taken: readonly string[]
}

/** Coverage of the machines by some runs or searches, as far as it is known. */
export interface Exercised {
  readonly machines?: CheckReport['machines']
  readonly statistics: Pick<CheckReport['statistics'], 'reductions'>
  readonly vacuity: Pick<CheckReport['vacuity'], 'states' | 'transitions'>
  readonly exercised?: CheckReport['exercised']
}

/** Coverage of a role's machine, as a part of a report. */
export interface CheckedMachine {
  readonly role: string
  readonly report: Exercised
}

export interface Box {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

export interface Chart {
  readonly width: number
  readonly height: number
  /** States of the chart. An outer state comes before its inner states; the first one is the machine itself. */
  readonly states: readonly ChartState[]
  readonly arrows: readonly ChartArrow[]
  /** Dots that mark the start of the machine and of its states. */
  readonly starts: readonly Box[]
}

export interface ChartState extends Box {
  /** Path of the state, such as `a.b`. Empty for the machine. */
  readonly path: string
  readonly name: string
  readonly note?: string
  readonly type: StateOutline['type']
  /** Nesting depth: the number of ancestor states. */
  readonly depth: number
  /** Entry and exit actions, and transitions that do not leave the state. */
  readonly lines: readonly ChartLine[]
}

/** A line of text. `x` and `y` are the left end of its baseline. */
export interface ChartLine {
  readonly x: number
  readonly y: number
  /** Reserved width. The text must be squeezed if it is wider in the font of the viewer. */
  readonly width: number
  readonly text: string
  /** Note from {@link ChartRequest.notes}. It follows the text, and `width` includes it. */
  readonly note?: string
  /** True for the second and later lines of a label. */
  readonly continues?: true
  /** The whole transition with its target, shown when the reader points at the line. */
  readonly full?: string
  /** Key of the transition that the line describes, see `transitionKey`. */
  readonly transition?: string
}

export interface ChartArrow {
  /**
   * Kind of the arrow. `all`: from an outer state, whichever of its inner states is active; the arrow begins at its
   * label. `start`: from a start dot. `default`: from a history state that remembers nothing yet.
   */
  readonly kind: 'transition' | 'all' | 'start' | 'default'
  /** Paths of the arrow's source and target states. */
  readonly from: string
  readonly to: string
  /** Keys of the transitions that the arrow represents, see `transitionKey`. */
  readonly keys: readonly string[]
  /** Points of the arrow, at least two. The last one is its head. */
  readonly points: readonly (readonly [x: number, y: number])[]
  readonly label?: Box
  /** Text of the arrow, a label for each transition. Empty if another arrow of the same transition has the text. */
  readonly lines: readonly ChartLine[]
}

/** Returns a key that identifies a transition in its machine, see `TransitionId`. */
export const transitionKey = ({ state, on, order }: { state: string; on: string; order: number }): string =>
  JSON.stringify([state, on, order])

/** A transition with its key. */
export interface Keyed extends TransitionOutline {
  readonly key: string
  /** Description that reports and traces use: "follower on requestVote [upToDate] → candidate". */
  readonly words: string
  /** Index among the transitions of its state with the same trigger. */
  readonly order: number
}

/** A state of a machine and its path, such as `a.b`; the path of the machine itself is empty. */
export interface Located {
  readonly path: string
  readonly state: StateOutline
  readonly transitions: readonly Keyed[]
}
