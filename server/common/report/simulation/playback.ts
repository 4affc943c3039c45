/** A simulated run that the reader steers, and the requests by which its view asks the kernel for frames. */

import type { JsonValue } from '../../util/json.js'
import type { Trace } from '../trace/trace.js'
import type { Cast, Frame, Pace } from './frame.js'
import type { Parts } from './parts.js'
import type { SimulationReport } from './simulation.js'

/** A `TimedFault` as JSON. */
export type Intervention = { readonly at: number; readonly fault: string } & { readonly [field: string]: JsonValue }

/** The result of `play(...)`. */
export interface Playback {
  readonly type: 'playback'
  readonly version: 1
  readonly protocol: string
  /** Id of the run in its kernel. */
  readonly session: string
  readonly cast: Cast
  readonly pace: Pace
  /** Those of the call. */
  readonly interventions: readonly Intervention[]
  /** The first frames, for a reader without a kernel. They are packed, and `frames` has their indices in `parts`. */
  readonly recording: { readonly parts: Parts; readonly frames: readonly number[] }
}

/** The id under which a kernel knows the run that a report shows. The seconds tell two equal runs apart. */
export const sessionOf = ({ run, statistics }: SimulationReport): string => `${run.hash} ${statistics.seconds}`

/** A moment of a run. The view owns the interventions, so it can give them to another kernel. */
export interface LiveMoment {
  readonly at: number
  readonly interventions: readonly Intervention[]
}

export interface LiveRequests {
  open: { asked: object; answer: { readonly playback: Playback } }
  /**
   * The frame may be an earlier one: if there is much to catch up, or at a violation beyond the first `known` ones.
   */
  show: { asked: LiveMoment & { readonly known?: number | undefined }; answer: { readonly frame: Frame } }
  /** Drops the later interventions, and adds one. It is left out if it has no effect. */
  intervene: {
    asked: LiveMoment & { readonly fault: { readonly fault: string } }
    answer: LiveMoment & { readonly frame: Frame; readonly hasEffect: boolean }
  }
  /** The options to add to those of the call, so that `simulate` repeats the run up to that moment. */
  keep: { asked: LiveMoment; answer: { readonly options: { readonly [name: string]: JsonValue } } }
  /** The run up to that moment, as steps of a protocol in which a walk can begin. */
  trace: { asked: LiveMoment; answer: { readonly protocol: string; readonly trace: Trace } }
  explain: { asked: LiveMoment & { readonly property: string }; answer: { readonly trace?: Trace | undefined } }
}

interface Asker {
  readonly session: string
  /** Each view of one output has its own moment, so it gets its own run. */
  readonly view?: string
}

export type LiveRequest = {
  [Do in keyof LiveRequests]: { readonly do: Do } & Asker & LiveRequests[Do]['asked']
}[keyof LiveRequests]

/** `fault`: a machine or a property has failed. `gone`: the kernel does not have the run. */
export type LiveAnswer<Do extends keyof LiveRequests = keyof LiveRequests> =
  LiveRequests[Do]['answer'] | { readonly fault: string } | { readonly gone: true }
