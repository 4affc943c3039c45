/**
 * A part of a simulated run in which every message and every change of state can be watched. Plain JSON, limited in
 * size.
 */
import type { StateOrder } from '../chart/stateColours.js'
import type { Parts } from './parts.js'
import type { FaultBand } from './spans.js'

/** Fate of a message: delivered, lost, or still in flight at the end of the scene. */
export type Fate = 'delivered' | 'lost' | 'under way'

export const fates: readonly Fate[] = ['delivered', 'lost', 'under way']

export interface ScenePictures {
  /** The pictures, packed, because consecutive ones share most of their parts. */
  readonly parts: Parts
  /**
   * Start time of each picture, and its index in `parts`. A picture is shown until the next one starts; the first is
   * shown from the beginning.
   */
  readonly shown: readonly (readonly [time: number, picture: number])[]
}

/** An excerpt of a simulated run, for playback. All times are milliseconds from the start of the run. */
export interface Scene {
  /** Title: "the beginning", "the first fault", "the violation", "the end". */
  readonly title: string
  readonly from: number
  readonly to: number
  readonly nodes: readonly string[]
  /** Names of states. Other fields refer to them by index. */
  readonly states: readonly string[]
  /** Order of the machines' states, which decides their colours. `undefined` if it is not known. */
  readonly stateOrder?: StateOrder
  /** State of each node at the time `from`, as an index into `states`. */
  readonly start: readonly number[]
  /** Changes of states, in the order of time. */
  readonly changes: readonly (readonly [time: number, node: number, state: number])[]
  /** Types of messages. Other fields refer to them by index. */
  readonly types: readonly string[]
  /** Messages sorted by the time at which their flight ends. `fate` is an index into {@link fates}. */
  readonly messages: readonly (readonly [
    type: number,
    from: number,
    to: number,
    sent: number,
    ended: number,
    fate: number,
  ])[]
  /** Faults during the scene. */
  readonly faults: readonly FaultBand[]
  /** The protocol's pictures of the states. `undefined` if it draws none. */
  readonly pictures?: ScenePictures
}
