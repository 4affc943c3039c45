/** Threads that help the kernel with a simulation or a hunt. See `thread.ts`. */
import { Worker } from 'node:worker_threads'
import type { FromThread, ThreadStart } from './thread.js'

// While a machine runs, `setTimeout` is replaced by a function that throws. This is the original.
const later = setTimeout

/** Time that a thread has to reach the call that needs help, in milliseconds. */
const patience = 30_000

/** Memory of a thread with full tables, in bytes. */
const threadBytes = 400 * 2 ** 20

/** Represents the other thread in this one. */
interface Helper {
  /** Handles an answer of the other thread. */
  receive(message: unknown): void
  /** Called when the other thread has ended. */
  lost(): void
}

interface Pool<H> {
  readonly most: number
  start(count: number): readonly Promise<H>[]
  end(): void
}

/**
 * @param start returns the data that a thread starts with
 * @param memoryBytes memory that all threads together may take
 */
export function threadPoolOf<H extends Helper>(
  Kind: new (port: Worker) => H,
  start: () => ThreadStart,
  memoryBytes: number,
): Pool<H> {
  const workers: Worker[] = []
  return {
    most: Math.max(1, Math.floor(memoryBytes / threadBytes)),
    start(count) {
      const workerData = start()
      return Array.from({ length: count }, () => {
        // The thread runs the same file as this process. The output of the cells is ignored, because the kernel has
        // printed it already.
        const worker = new Worker(process.argv[1], { workerData, stdout: true, stderr: true })
        workers.push(worker)
        return started(worker, new Kind(worker))
      })
    },
    end() {
      for (const worker of workers.splice(0)) void worker.terminate()
    },
  }
}

/** @returns the thread, as soon as it has reached the call that needs help */
function started<H extends Helper>(worker: Worker, helper: H): Promise<H> {
  return new Promise((resolve, reject) => {
    worker.stdout.resume()
    worker.stderr.resume()
    worker.unref()
    const timer = later(() => void worker.terminate(), patience)
    timer.unref()
    worker.on('message', (message: FromThread | { readonly type?: undefined }) => {
      switch (message.type) {
        case 'ready':
          clearTimeout(timer)
          resolve(helper)
          break
        case 'failed':
          break
        default:
          helper.receive(message)
      }
    })
    // After an uncaught error the thread also exits.
    worker.on('error', () => {})
    worker.on('exit', () => {
      clearTimeout(timer)
      helper.lost()
      reject(new Error('The thread ended before it was ready.'))
    })
  })
}
