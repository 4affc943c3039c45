/** Replays some runs of a node side by side, as they lived in its process. A run that shares no memory is replayed alone. */

import { executionAsyncResource } from 'node:async_hooks'
import type { Advanced, Handler, Place, SharedClient } from '../../../../protocols/model/roles/asyncRuntime.js'
import { getOrMake } from '../../../common/util/collections.js'
import type { AnyFunction } from '../../../engine/code/functions.js'
import { drainMicrotasks, prepareDraining } from '../../../engine/confinement/effects/microtasks.js'
import { BlockedEffect } from '../../../engine/confinement/values/purity.js'
import { isRefusal } from '../../../engine/semantics/machine/machineError.js'
import type { ClientState } from './clientState.js'
import { type Guest, Host } from './host.js'
import type { Lines } from './lines.js'
import { idOf, type Log } from './logs.js'
import { Replay, type ReplayHost } from './replay.js'
import type { Sleep } from './sleep.js'

export class Process implements Guest, ReplayHost {
  readonly host = new Host(this)
  readonly runs: ReadonlyMap<number, Replay>
  /** The calls and sleeps that are new, in order. */
  readonly begun: Place[] = []
  /** The runs whose functions have ended anew, in order. */
  readonly ended: Replay[] = []
  isInLastStep = false
  sharedClients: readonly SharedClient[] | undefined
  #stepping: Replay
  /** The run that has made each promise, tick and timer. What continues there belongs to that run. */
  readonly #owners: WeakMap<object, Replay> | undefined
  #aborted: { readonly error: unknown } | undefined

  /** @param lines receives the stack of each call and sleep. That is slow. */
  constructor(
    readonly handler: Handler,
    readonly log: Log,
    readonly node: string,
    readonly clientState?: ClientState,
    readonly lines?: Lines,
  ) {
    this.runs = new Map(log.runs.map((run) => [idOf(run), new Replay(handler, run, this)]))
    this.#stepping = this.runs.get(log.steps[0])!
    if (log.runs.length > 1) this.#owners = new WeakMap()
  }

  get execution(): Replay {
    return this.#owners?.get(executionAsyncResource()) ?? this.#stepping
  }

  get isLive(): boolean {
    return this.execution.isLive
  }

  get isAborted(): boolean {
    return this.#aborted !== undefined
  }

  /** The log with all that has been recorded since. */
  get longerLog(): Log {
    return { ...this.log, runs: [...this.runs.values()].map(({ recording, history }) => ({ ...recording, history })) }
  }

  /**
   * @param prepare runs first, and may make promises
   * @returns how far each run has come, by its id
   */
  run(prepare?: () => void): Map<number, Advanced> {
    prepareDraining()
    const advanced = new Map<number, Advanced>()
    this.host.run(() => {
      prepare?.()
      for (const [at, id] of this.log.steps.entries()) {
        if (this.#aborted) break
        this.isInLastStep = at === this.log.steps.length - 1
        this.#stepping = this.runs.get(id)!
        this.#stepping.step()
        drainMicrotasks()
      }
      for (const [id, run] of this.runs) advanced.set(id, run.finish())
    })
    if (!this.#aborted) return advanced
    this.host.ignoreRejections()
    throw this.#aborted.error
  }

  abort(error: unknown): void {
    // The host reports a blocked effect itself, and a refusal counts more than an error that it may have caused.
    if (error instanceof BlockedEffect) return
    if (!this.#aborted || (isRefusal(error) && !isRefusal(this.#aborted.error))) this.#aborted = { error }
  }

  noteResource(resource: object): void {
    this.lines?.noteResource(resource)
    this.#owners?.set(resource, this.execution)
  }

  draw<T>(source: string, fresh: () => T, asked?: AnyFunction): T {
    return this.execution.draw(source, fresh, asked)
  }

  /** A timer stays with its run, also if another one refreshes it. */
  sleep(sleep: Sleep): void {
    const run = this.#owners ? getOrMake(this.#owners, sleep, () => this.execution) : this.#stepping
    run.sleep(sleep)
  }

  leavesOut(sleep: Sleep, hook: AnyFunction): boolean {
    return this.execution.leavesOut(sleep, hook)
  }
}
