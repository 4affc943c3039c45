/** Those who help with a call: threads of the kernel, and the workers of a cluster. */
import type { Protocol } from '../../../../protocols/model/index.js'
import type { Handler } from '../../../common/threads/channel.js'
import type { Pool } from '../../../common/threads/pool.js'
import type { CheckOptions, RemoteSearch } from '../../../engine/checker/index.js'
import type { OtherMachines } from '../../../tools/simulator/index.js'
import type { KernelXState } from '../modules/projectXState.js'
import type { Recorded } from '../modules/sources.js'
import type { NotebookLayout } from '../placeNames.js'
import type { CompiledCell } from './kernelMessages.js'

export interface Workers {
  /** @param what name of the work, for a warning @param point see {@link ThreadStart.point} */
  threads<Task, Result>(what: string, point?: number): Pool<Task, Result>
  /** @returns `undefined` if no other computer can help */
  cluster(point?: number): Promise<ClusterAccess | undefined>
}

/** Each method connects to the cluster, or warns and returns `undefined` if the user has set no address. */
export interface ClusterAccess {
  forCheck(): Promise<RemoteSearch | undefined>
  forSimulation(): Promise<OtherMachines | undefined>
}

export interface ClusterFeature {
  /** @param folder folder of the notebook @param title name of the call in dashboards */
  access(folder: string, title: string, start: () => ThreadStart): ClusterAccess
  /** Does a worker's part of a check. */
  serve(protocol: Protocol, options: CheckOptions): Handler<never, object>
}

/** A cell, and the results of its calls in their order. A result is `undefined` if the call has not ended. */
export interface EvaluatedCell {
  readonly cell: CompiledCell
  readonly answers: readonly unknown[]
}

/** Data that a thread starts with. */
export interface ThreadStart {
  readonly folder: string
  readonly layout?: NotebookLayout | undefined
  /** The cells to evaluate, in dependency order. The last one makes the call that this thread helps with. */
  readonly cells: readonly EvaluatedCell[]
  /** Index of the call to help with, among the last cell's calls of `check`, `simulate` and so on. */
  readonly call: number
  /** For a `sweep`, the index of the parameter value to simulate; otherwise `undefined`. */
  readonly point: number | undefined
  /** The kernel's recorded import resolutions and compiled files. */
  readonly record: Recorded
  /** Digest of the call's arguments in the kernel; `undefined` if they cannot be read. */
  readonly identity?: string | undefined
  /** Present if the cells come from another computer. */
  readonly sent?: { readonly xstate: KernelXState }
}
