/**
 * Threads that share a simulation, a check or a doubt: in a kernel, on a cluster worker, or in a Node program. Machines
 * are functions, which cannot be sent to a thread. So the first request to a thread makes it load the protocol itself.
 */
import { getHeapStatistics } from 'node:v8'
import { parentPort } from 'node:worker_threads'
import { type Channel, type Handler, serve } from './channel.js'
import { Thread } from './thread.js'

// While a machine runs, `setTimeout` is replaced by a function that throws. This is the original.
const later = setTimeout

/** Threads that know the same protocol and options, and end together. */
export interface Pool<Task, Result> {
  readonly maxThreads: number
  /** @returns a promise for each new thread, which is resolved when the thread has loaded the protocol */
  start(count: number): readonly Promise<Channel<Task, Result>>[]
  /** Ends all threads. */
  end(): void
}

interface PoolOptions {
  /** Entry point of each thread, which calls {@link servePool}, and its `workerData`. */
  readonly file: string | URL
  readonly data: () => unknown
  readonly maxThreads: number
  readonly maxLoadMs?: number
  /** Called for each thread that fails to start, unless the pool has ended it. */
  readonly onFailure?: (error: Error) => void
}

export function createPool<Task, Result>(options: PoolOptions): Pool<Task, Result> {
  const { file, data, maxThreads, maxLoadMs, onFailure } = options
  const threads: Channel<Task, Result>[] = []
  // Each gets a heap as large as this thread's, with the young generation of a kernel.
  const maxOldGenerationSizeMb = getHeapStatistics().heap_size_limit / 2 ** 20
  const resourceLimits = { maxOldGenerationSizeMb, maxYoungGenerationSizeMb: 96 }
  const startThread = async (workerData: unknown): Promise<Channel<Task, Result>> => {
    // The thread evaluates the user's code a second time, so its output is discarded.
    const thread = new Thread<Task | 'load', Result>(file, { workerData, resourceLimits, stdout: true, stderr: true })
    thread.worker.stdout.resume()
    thread.worker.stderr.resume()
    threads.push(thread)
    const timer = maxLoadMs === undefined ? undefined : later(() => thread.close(), maxLoadMs).unref()
    try {
      await thread.ask('load')
      return thread
    } catch (error) {
      thread.close()
      if (threads.includes(thread)) onFailure?.(error as Error)
      throw error
    } finally {
      clearTimeout(timer)
    }
  }
  return {
    maxThreads,
    start(count) {
      const workerData = data()
      return Array.from({ length: count }, () => startThread(workerData))
    },
    end() {
      for (const thread of threads.splice(0)) thread.close()
    },
  }
}

/** Serves the pool that started this thread. @param load loads the protocol. If it fails, the pool ends the thread. */
export function servePool<Task, Result>(load: () => Promise<Handler<Task, Result>>): void {
  let handle: Handler<Task, Result>
  serve(parentPort!, async (task: Task | 'load', controls) => {
    if (task !== 'load') return handle(task, controls)
    handle = await load()
    return undefined
  })
}
