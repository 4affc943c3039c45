/**
 * The interfaces through which the parts of a run see it. A part that needs more declares its own next to its class.
 */

import type { EventObject } from 'xstate'
import type { Fault } from '../../../../protocols/model/index.js'
import type { Random } from '../../../engine/search/index.js'
import type { InputCondition, Step } from '../../../engine/semantics/index.js'
import type { Ticket } from '../metrics/entries.js'
import type { Ledger } from '../metrics/ledger.js'
import type { Effects } from '../record/effects.js'
import type { Setting } from '../setting.js'
import type { Flights } from './flights.js'
import type { StepCache } from './memory.js'

/** See `NodeSteps`. */
interface Steps {
  readonly hasLiveStates: boolean
  interned(node: number): number
  onMessage(node: number, envelope: number): Step
  tryMessage(node: number, envelope: number): Step
}

export interface World {
  /** Current virtual time, in microseconds. */
  readonly now: number
  readonly setting: Setting
  readonly memory: StepCache
  readonly steps: Steps
  readonly effects: Effects
  /** Local states of the nodes. The last number is 1 if the network is stable, else 0. */
  readonly state: Int32Array
  /** Is the run taking the steps of `from`? They say what happens, so nothing is drawn, queued or judged. */
  readonly isInPrefix: boolean
  /** Is the run going on after its duration? Then nothing is measured, and only the deadlines open then are judged. */
  readonly isInOvertime: boolean
  /** A random stream derived from the run's seed, independent for each `purpose`. */
  random(purpose: string): Random
  /** Calls a function at a virtual time. @param time in microseconds */
  later(time: number, call: () => void): void
  /** Like `later`, but a call after the duration does not keep the run from ending with nothing left. */
  laterIfRunning(time: number, call: () => void): void
  isUp(node: number): boolean
}

/** A run whose state can be read by conditions, and by functions that choose nodes. */
export interface VisibleWorld extends World {
  readonly view: object
  holds(name: string, condition: (state: never) => unknown): boolean
  /** Is the condition of an input true now, or absent? */
  meets(condition: InputCondition | undefined): boolean
}

/** A run into which faults can be injected. */
export interface FaultableWorld extends World {
  readonly timeline: readonly Fault[]
  readonly faults: { readonly haveSplitWrites: ReadonlySet<number> }
  readonly traffic: { readonly flights: Pick<Flights, 'messages'> }
  /** @param struck called when a crash or an input has reached its node @returns whether the fault had an effect */
  inflict(fault: Fault, struck?: () => void): boolean
}

/** Follows an input, which may have to wait in its node's queue. */
export interface Giver {
  /** Must still be true when the input leaves the queue. */
  readonly isAllowed?: () => boolean
  readonly onTaken?: (() => void) | undefined
  /** Called if the queue sheds the input, or loses it in a crash. */
  readonly onDropped?: () => void
}

/** A run whose nodes accept external events. */
export interface OpenWorld extends World {
  readonly ledger: Ledger
  /** Is the node up, with a transition for this event? */
  takes(node: number, event: EventObject): boolean
  /**
   * Gives a node an event from outside.
   *
   * @param ticket the event's entry in the ledger, if it is a request
   * @returns whether the node takes the event, at once or into its queue
   */
  give(node: number, event: EventObject, giver?: Giver, ticket?: Ticket): boolean
}
