/**
 * What the stage draws: the nodes and messages of a run at one moment. Plain JSON. Times are milliseconds of virtual
 * time, or in a trace the numbers of steps. Nodes are indices into {@link Cast.nodes}.
 */

import type { JsonValue } from '../../util/json.js'
import type { StateOrder } from '../chart/stateColours.js'
import type { Picture } from '../trace/picture.js'
import type { NodeId, TraceRefusal } from '../trace/trace.js'

/** What all frames of a run share. */
export interface Cast {
  readonly nodes: readonly CastNode[]
  readonly stateOrder?: StateOrder | undefined
  /** The states that the properties name, such as `leader`. */
  readonly namedStates?: readonly string[] | undefined
  /** Names of the properties that a single state or step can violate. */
  readonly watched?: readonly string[] | undefined
}

export interface CastNode {
  readonly id: NodeId
  readonly role: string
  /** The keys of {@link FrameNode.values} that are drawn beside it. Default: the first ones. */
  readonly keys?: readonly string[] | undefined
  /** Set if it stands for a whole role: the number of its nodes. */
  readonly count?: number
}

export interface Frame {
  /** Nothing but the time changes from `since` until `next`. Without `next`, nothing more happens by itself. */
  readonly since: number
  readonly next?: number | undefined
  /** Time of the latest step or fault. A cancelled timer also begins a frame. */
  readonly acted: number
  readonly nodes: readonly FrameNode[]
  readonly messages: readonly FrameMessage[]
  /** Links that are cut, each in one direction. */
  readonly cuts?: readonly (readonly [from: number, to: number])[]
  /** The faults that are in force, in words. */
  readonly faults?: readonly string[]
  readonly picture?: Picture | undefined
  readonly event?: FrameEvent | undefined
  /** All violations so far. */
  readonly violations?: readonly FrameViolation[]
  readonly excesses?: readonly Excess[]
  /** Hash of the run so far. */
  readonly hash?: string
}

/** The latest step or fault. */
export interface FrameEvent {
  /** "server2 receives vote(term 1) from server1". */
  readonly text: string
  /** The transitions that it took, as in a trace. */
  readonly transitions?: readonly string[]
  readonly refusal?: TraceRefusal
  /** Only a step of a trace has it. */
  readonly condition?: TraceRefusal
}

export interface FrameNode {
  /** Of a group: the most frequent state. */
  readonly state: string
  readonly condition?: 'down' | 'absent' | undefined
  /** Set if a recording says no more about the cuts than that they affect this node. */
  readonly isCut?: boolean
  /** Texts of its context by key. Of a group: the number of nodes in each state. */
  readonly values: { readonly [key: string]: string }
  readonly timers: readonly FrameTimer[]
  /** The declared inputs that its state has transitions for. */
  readonly inputs?: readonly JsonValue[]
  /** Only in a group: one of its nodes that is up, and one that is down. */
  readonly members?: { readonly up?: NodeId | undefined; readonly down?: NodeId | undefined }
}

export interface FrameTimer {
  readonly name: string
  /** When it was set, and when it runs out. `undefined` if it may fire at any time. */
  readonly span?: readonly [set: number, due: number]
}

export interface FrameMessage {
  /** The same in all frames of one run. */
  readonly id: string
  readonly from: number
  readonly to: number
  readonly type: string
  /** With its fields. */
  readonly text: string
  readonly sent: number
  /** When it arrives. `undefined` if it waits at its receiver. */
  readonly due?: number | undefined
  /** Set if it is lost on the way. */
  readonly isLost?: boolean
  /** Set if its receiver has just turned it down. */
  readonly isRefused?: boolean
  /** How an intervention names it. `undefined` if it can be neither lost nor delayed. */
  readonly name?: { readonly from: NodeId; readonly to: NodeId; readonly type: string; readonly index?: number }
}

export interface FrameViolation {
  readonly property: string
  readonly at: number
  readonly text: string
}

/** A kind of intervention of which a run has more than its protocol declares. */
export interface Excess {
  readonly kind: 'crashes' | 'down' | 'crash of' | 'restarts' | 'losses' | 'cuts' | 'timing' | 'inputs'
  /** The node for `crash of`, and the type of the event for `inputs`. */
  readonly of?: string
  readonly count: number
  readonly max: number
}

/** The typical times of a run in milliseconds, which decide how fast it is played. */
export interface Pace {
  readonly latency: number
  /** `undefined` if no timer is known. */
  readonly timer?: number | undefined
}
