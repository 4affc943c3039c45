/** A runner in another thread or on another machine. */

import type { Protocol, SimulationOptions } from '../../../protocols/model/index.js'
import { pure } from '../../semantics/index.js'
import type { Handler } from '../../threads/channel.js'
import type { Pool } from '../../threads/pool.js'
import { HdrHistogram, type PackedHistogram } from '../metrics/histogram.js'
import { mergedOptions } from '../setting.js'
import type { Runner, ThreadPool } from './runner.js'
import { type Plan, type Result, type Shrinking, type Shrunken, Work } from './work.js'

type PackedResult = Omit<Result, 'histograms'> & { readonly histograms: readonly PackedHistogram[] }

type Task =
  /** `afresh`: true if the runs may come in any order, so that each answer must be complete. */
  { readonly run: readonly Plan[]; readonly afresh?: boolean } | { readonly shrink: Shrinking; readonly steps: number }

/** Does the tasks of a {@link distantRunner}. */
export function serveRunner(protocol: Protocol, options: SimulationOptions): Handler<Task, object> {
  const work = pure(() => new Work(protocol, mergedOptions(protocol, options)))
  return (task) => ('run' in task ? runAll(work, task.run, task.afresh) : finish(work.shrink(task.shrink, task.steps)))
}

function runAll(work: Work, plans: readonly Plan[], afresh = false): PackedResult[] {
  if (afresh) work.startAfresh()
  return plans.map((plan) => {
    const result = finish(work.run(plan))
    return { ...result, histograms: result.histograms.map((histogram) => histogram.packed()) }
  })
}

/** Does work without pauses, because the thread has nothing else to do. */
const finish = <T>(work: Generator<undefined, T>): T =>
  pure(() => {
    for (;;) {
      const next = work.next()
      if (next.done) return next.value
    }
  })

/** @param ask sends a task to {@link serveRunner} */
export const distantRunner = (ask: (task: Task) => Promise<object>): Runner => ({
  async run(plans) {
    const results = (await ask({ run: plans })) as PackedResult[]
    return results.map((result) => ({ ...result, histograms: result.histograms.map(HdrHistogram.from) }))
  },
  shrink: (shrink, steps) => ask({ shrink, steps }) as Promise<Shrunken>,
})

/** Gives a pool the form of the public option `threadPool`. */
export const threadPoolOf = (pool: Pool<Task, object>): ThreadPool => ({
  most: pool.maxThreads,
  start: (count) => pool.start(count).map((ready) => ready.then((thread) => distantRunner((task) => thread.ask(task)))),
  end: () => pool.end(),
})
