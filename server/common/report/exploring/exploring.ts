/** Walks: runs of a protocol that a reader chooses step by step. Plain JSON. */

import type { JsonValue } from '../../util/json.js'
import type { StateOutline } from '../outline.js'
import type { PropertyKind } from '../report.js'
import type { NodeId, Trace, TraceStep } from '../trace/trace.js'

/** An action that is possible in the current state. */
export interface EnabledAction {
  /** The step that follows if the action is taken, with its transitions and changes. */
  readonly step: TraceStep
  /** Node that acts. `undefined` for actions of the network and for passing time. */
  readonly node?: NodeId
  /** True if the action is a fault: a crash, a loss, a duplicate, a partition, or a message of a byzantine node. */
  readonly fault: boolean
  /** For a timer: its delay in milliseconds, or the least of its range. */
  readonly delay?: number
  /** Number of the state after the action. Equal states have equal numbers. */
  readonly to: number
  /** True if the next state lies outside the protocol's `within`, so that checks do not explore it. */
  readonly outside?: true
  /** Properties that are violated in the next state or by the step. */
  readonly violates: readonly string[]
  /** Index in `Exploration.moments` of the result, if the reader has taken this action here before. */
  readonly moment?: number
}

/**
 * Value of a property at a moment. `holds`, `violated`: the state, or the step that led to it, decides the property.
 * `true`, `false`: current value of the condition of a property that no single moment decides, because it is about
 * whole paths or about some state. `failed`: the property cannot be evaluated.
 */
export type PropertyValue = 'holds' | 'violated' | 'true' | 'false' | 'failed'

/** A node in the tree of a walk: the state after a step. Moment 0 is the initial state. */
export interface Moment {
  /** Index of the parent in `Exploration.moments`. `undefined` for the initial state. */
  readonly before?: number
  /** Description of the step that led to the moment. */
  readonly text: string
  /** Number of the state. Equal states have equal numbers. */
  readonly state: number
  /** Values of the properties, in the order of {@link Exploration.properties}. */
  readonly values: readonly PropertyValue[]
  /** Name that the reader gave to the moment. */
  readonly bookmark?: string
}

/** One of several initial states. */
export interface InitialState {
  /** What distinguishes this initial state from the others: `holder1 with hasToken true`. */
  readonly text: string
  /** Number of the state. Equal states have equal numbers. */
  readonly state: number
}

/** A walk, and the actions that are possible at its current moment. */
export interface Exploration {
  readonly type: 'exploration'
  readonly version: 1
  readonly protocol: string
  /** Id of this `explore` session in its kernel. */
  readonly walk: string
  /** The tree of all steps that the reader has taken. Other fields refer to its nodes (moments) by index. */
  readonly moments: readonly Moment[]
  /** The reader's current position, as an index into `moments`. */
  readonly at: number
  /** Trace from the initial state through the current moment to the last moment that *redo* can reach. */
  readonly trace: Trace
  /** Indices into `moments` along `trace`: the initial state, and the state after each step. */
  readonly path: readonly number[]
  readonly enabled: readonly EnabledAction[]
  /** Initial states in which the walk can begin, at most 200 of them. `undefined` if there is only one. */
  readonly starts?: readonly InitialState[]
  /** Reason why the possible actions are unknown: an error in a machine. `undefined` if there is none. */
  readonly fault?: string
  readonly properties: readonly { readonly name: string; readonly kind: PropertyKind }[]
  /** Outline of each role's machine, for drawing. */
  readonly machines?: { readonly [role: string]: StateOutline }
  /** The states that the properties name, such as `leader`. They stand out on the stage. */
  readonly namedStates?: readonly string[]
  /** Explanation of each property's value at the current moment. */
  readonly why: { readonly [property: string]: string }
}

/** Result of the search for a state. */
export interface Reached {
  /** Number of steps to the state. `undefined` if none was found. */
  readonly steps?: number
  /** Number of distinct states that were searched. */
  readonly states: number
  /** Result in one sentence. */
  readonly text: string
}

/** A state on a map of the state space. */
export interface MapState {
  /** Id that the walk gives to this state; see {@link Moment.state}. */
  readonly state: number
  /** Number of steps from the first state of the map. */
  readonly depth: number
  /** XState's state value of each node, in the order of the trace's nodes; `null` if the node is down. */
  readonly nodes: readonly JsonValue[]
  readonly violates: readonly string[]
  /** Number of steps to states outside the map. */
  readonly more: number
}

export interface MapEdge {
  readonly from: number
  readonly to: number
  /** Description of the step: `vote: server1 → server2`. */
  readonly text: string
  readonly fault: boolean
}

/** A map: a part of the state space that is small enough to draw, or all of it. */
export interface StateMap {
  /** Id of the state from which the map starts. */
  readonly from: number
  /** States in breadth-first order. */
  readonly states: readonly MapState[]
  readonly edges: readonly MapEdge[]
  /** True if the map contains the whole state space. */
  readonly complete: boolean
}

/** Placeholder for `Trace.property` when a walk or a simulated run ends without a violation. */
export const walked = 'a walk'

/**
 * Request about a walk, which the notebook's kernel answers. `at` is the moment that the client shows. The kernel
 * compares it with its own, so that a choice is not applied to another moment.
 */
export type WalkRequest =
  /**
   * Starts a walk of the protocol with this name. With a `trace`, the walk begins with the first `steps` steps of it.
   * Default: all of them.
   */
  | { readonly do: 'open'; readonly protocol: string; readonly trace?: Trace; readonly steps?: number }
  /**
   * Starts a walk along a run, in the protocol as the present text of its cell makes it. Steps that are no longer possible
   * are left out. The editor adds the `call`.
   */
  | { readonly do: 'adapt'; readonly protocol: string; readonly trace: Trace; readonly call?: ProtocolCall }
  | { readonly do: 'show'; readonly walk: string }
  /** `action`: index among the enabled actions. */
  | { readonly do: 'choose'; readonly walk: string; readonly at: number; readonly action: number }
  /** Begins in another initial state. `start`: its index among {@link Exploration.starts}. */
  | { readonly do: 'begin'; readonly walk: string; readonly start: number }
  | { readonly do: 'undo'; readonly walk: string }
  | { readonly do: 'redo'; readonly walk: string }
  | { readonly do: 'go'; readonly walk: string; readonly moment: number }
  /** Names a moment. An empty name removes the bookmark. */
  | { readonly do: 'bookmark'; readonly walk: string; readonly moment: number; readonly name: string }
  /**
   * Searches for a state. `condition` is the reader's input: "two leaders", the name of a property, or an expression
   * over the nodes. `faults`: whether the way to the state may contain faults.
   */
  | { readonly do: 'reach'; readonly walk: string; readonly condition: string; readonly faults: boolean }
  /**
   * Draws a map: the whole state space if it is small enough, otherwise the states around the current one. `depth`:
   * largest number of steps from the current state. `faults`: whether the map contains faults.
   */
  | { readonly do: 'map'; readonly walk: string; readonly depth: number; readonly faults: boolean }
  /**
   * Goes to a state of a map: to a moment of the walk with this state, or else along the shortest way from the current
   * state.
   */
  | { readonly do: 'goToState'; readonly walk: string; readonly state: number; readonly faults: boolean }
  /** Searches for a violation from the current moment. The walk stays there, and *redo* follows the run that is found. */
  | { readonly do: 'break'; readonly walk: string }
  /** Stops a search. */
  | { readonly do: 'stop'; readonly walk: string }
  | { readonly do: 'close'; readonly walk: string }

/** The call that has got a protocol. `nth` counts the cell's calls with protocols of the same name, from 0. */
export interface ProtocolCall {
  readonly cell: string
  readonly nth: number
}

export type WalkAnswer =
  | {
      readonly exploration: Exploration
      /** Result of a search, or how far a trace could be followed, in one sentence. */
      readonly said?: string
      /** True if the search found nothing, or if the trace could not be followed to the requested step. */
      readonly failed?: boolean
      /** Map of the state space. Only if the request asked for one. */
      readonly map?: StateMap
      /** The counterexample that `break` has found. */
      readonly found?: Trace
      /** Set if the run given to `adapt` has diverged, or no longer violates its property. */
      readonly changed?: Partial<Parting>
    }
  /** The request is not valid. `fault` says why. */
  | { readonly fault: string }
  /** The kernel does not have the walk or the protocol. `gone` says why, and what to do. */
  | { readonly gone: string }

export interface Parting {
  /** "server2 now keeps `votedFor` in step 4, and no longer sends `vote` to server3 in step 7." */
  readonly text: string
  /** Number of the first step that it names. */
  readonly step: number
}
