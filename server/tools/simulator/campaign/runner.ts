/** Runners, which do the work of a campaign: this thread in slices, or another thread. */

import type { Protocol, SimulationOptions } from '../../../../protocols/model/index.js'
import type { Handler } from '../../../common/threads/channel.js'
import type { Pool } from '../../../common/threads/pool.js'
import { atOnce, type Hurriable, isLateFor, pure, Slices } from '../../../engine/confinement/index.js'
import { HdrHistogram, type PackedHistogram } from '../metrics/histogram.js'
import { mergedOptions } from '../setting.js'
import { type Plan, type Result, type Shrinking, type Shrunken, Work } from './work.js'

export interface Runner {
  /** Makes runs one after the other. A runner gets the plans in the order of their numbers. */
  run(plans: readonly Plan[]): Promise<readonly Result[]>
  /** @param steps maximum number of steps that may be tried */
  shrink(shrinking: Shrinking, steps: number): Promise<Shrunken>
}

/** Source of other threads that know the same protocol and options. */
export interface ThreadPool {
  /** Maximum number of threads. */
  readonly most: number
  /** @returns a promise for each thread, which is resolved when the thread is ready */
  start(count: number): readonly Promise<Runner>[]
  /** Called if a thread gets a different result for the same seed. That thread is not used. */
  reportDifference?(): void
  /** Ends all threads. */
  end(): void
}

/** Other computers that share the work. They come and go at any time. */
export interface OtherMachines {
  /**
   * @param first result of the first run, which each computer repeats. One with another result takes no part.
   * @param join called for each runner that becomes ready
   */
  start(first: Result, join: (runner: Runner) => void): void
  /** Ends the connection. */
  end(): void
}

/** The runner of this thread. */
export class LocalRunner implements Runner {
  #turn: Promise<unknown> = Promise.resolve()
  readonly #slices: Slices

  /** @param pause called between two slices */
  constructor(
    readonly work: Work,
    pause: () => void,
  ) {
    this.#slices = new Slices(pause)
  }

  run(plans: readonly Plan[]): Promise<readonly Result[]> {
    return this.#inTurn(() => this.#run(plans))
  }

  /** Redoes runs that another runner failed to finish, possibly after later runs. */
  repeat(plans: readonly Plan[]): Promise<readonly Result[]> {
    return this.#inTurn(() => {
      this.work.coverage.forget()
      return this.#run(plans)
    })
  }

  async #run(plans: readonly Plan[]): Promise<readonly Result[]> {
    const results: Result[] = []
    for (const plan of plans) {
      if (plan.number > 0 && this.work.options.signal?.aborted) break
      results.push(await this.#slices.run(this.work.run(plan)))
    }
    return results
  }

  shrink(shrinking: Shrinking, steps: number): Promise<Shrunken> {
    return this.perform(this.work.shrink(shrinking, steps))
  }

  /** Does a piece of work in slices, after all that was asked for earlier. */
  perform<T>(work: Hurriable<T>): Promise<T> {
    const { signal } = this.work.options
    return this.#inTurn(() => this.#slices.run({ next: () => work.next(isLateFor(signal)) }))
  }

  /** Runs share their tables, so they run one at a time. */
  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#turn.then(work)
    this.#turn = done.catch(() => {})
    return done
  }
}

// A runner in another thread or on another computer.

type PackedResult = Omit<Result, 'histograms'> & { readonly histograms: readonly PackedHistogram[] }

type Task =
  /** `afresh`: true if the runs may come in any order, so that each answer must be complete. */
  { readonly run: readonly Plan[]; readonly afresh?: boolean } | { readonly shrink: Shrinking; readonly steps: number }

/** Does the tasks of a {@link remoteRunner}. */
export function serveRunner(protocol: Protocol, options: SimulationOptions): Handler<Task, object> {
  const work = pure(() => new Work(protocol, mergedOptions(protocol, options)))
  return (task) => ('run' in task ? runAll(work, task.run, task.afresh) : atOnce(work.shrink(task.shrink, task.steps)))
}

function runAll(work: Work, plans: readonly Plan[], afresh = false): PackedResult[] {
  if (afresh) work.coverage.forget()
  return plans.map((plan) => {
    const result = atOnce(work.run(plan))
    return { ...result, histograms: result.histograms.map((histogram) => histogram.packed()) }
  })
}

/** @param ask sends a task to {@link serveRunner} */
export const remoteRunner = (ask: (task: Task) => Promise<object>): Runner => ({
  async run(plans) {
    const results = (await ask({ run: plans })) as PackedResult[]
    return results.map((result) => ({ ...result, histograms: result.histograms.map(HdrHistogram.from) }))
  },
  shrink: (shrink, steps) => ask({ shrink, steps }) as Promise<Shrunken>,
})

/** Gives a pool the form of the public option `threadPool`. */
export const threadPoolOf = (pool: Pool<Task, object>): ThreadPool => ({
  most: pool.maxThreads,
  start: (count) => pool.start(count).map((ready) => ready.then((thread) => remoteRunner((task) => thread.ask(task)))),
  end: () => pool.end(),
})
