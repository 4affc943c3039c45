/** A hunt in several threads. Each thread hunts by itself with a seed of its own, until one of them finds a violation. */
import { setMaxListeners } from 'node:events'
import os from 'node:os'
import { type CheckOptions, defaultMemory } from '../../search/index.js'
import type { Channel } from '../../threads/channel.js'
import type { Pool } from '../../threads/pool.js'
import type { CheckReport } from '../../wire/report.js'
import { joined } from './joined.js'

// While a machine runs, `setTimeout` is replaced by a function that throws. This is the original.
const later = setTimeout

/** Delay before more threads are started, in milliseconds. A shorter hunt would not repay their startup cost. */
const worthThreads = 300

export interface HuntTask {
  readonly seed: number
  /** Limit for the tables, in bytes. */
  readonly memory: number
}

export type HunterPool = Pool<HuntTask, CheckReport>

/** @param search hunts in this thread */
export async function huntTogether(
  pool: HunterPool,
  options: CheckOptions,
  search: (options: CheckOptions) => Promise<CheckReport>,
): Promise<CheckReport> {
  const { seed = 1, threads = os.availableParallelism(), memory = defaultMemory, signal } = options
  const count = Math.min(threads, pool.maxThreads)
  if (count <= 1) return search(options)
  const share = Math.floor(memory / count)
  const stop = new AbortController()
  // Each thread listens, and Node.js would warn of more than ten listeners.
  setMaxListeners(0, stop.signal)
  let first: CheckReport | undefined
  const end = () => stop.abort()
  const take = (report: CheckReport) => {
    if (first || !report.statistics.hunt?.foundBy) return report
    first = report
    if (!options.complete) end()
    return report
  }
  // A thread that fails does not take part.
  const ignore = () => undefined
  const hunts: Promise<CheckReport | undefined>[] = []
  const join = (hunter: Channel<HuntTask, CheckReport>, number: number) => {
    if (stop.signal.aborted) return
    hunts.push(hunter.ask({ seed: seed + number, memory: share }, { signal: stop.signal }).then(take, ignore))
  }
  const timer = later(() => {
    for (const [index, ready] of pool.start(count - 1).entries())
      ready.then((hunter) => join(hunter, index + 1), ignore)
  }, worthThreads)
  signal?.addEventListener('abort', end, { once: true })
  try {
    const own = await search({
      ...options,
      memory: share,
      signal: signal ? AbortSignal.any([signal, stop.signal]) : stop.signal,
    })
    take(own)
    // Stop the other threads now: they started later, so they would reach their limits later.
    end()
    const reports = (await Promise.all(hunts)).filter((report) => report !== undefined)
    return joined(first ?? own, [own, ...reports])
  } finally {
    clearTimeout(timer)
    signal?.removeEventListener('abort', end)
    pool.end()
  }
}
